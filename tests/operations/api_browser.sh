#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# api_browser.sh - Chromium and Prometheus, directly and behind the nginx file.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

for program in nginx chromium prometheus openssl; do
    command -v $program >/dev/null || { echo "no $program: skipped"; exit 77; }
done

site_port=$((first_port + 90))
relay=127.0.0.1:$((first_port + 91))
monitor=127.0.0.1:$((first_port + 92))
site=https://vtchain.example:$site_port

# Node 1 is behind nginx and not exposed yet; node 2 serves HTTPS itself.
make_chain pbft 2
set_option "$net/main.ini" channel access listed
use_https 2
direct=$url
set_option "$net/node2/node.ini" api grants "$net/node1/grants"
set_option "$net/node2/node.ini" api origins "https://app.example:$site_port"
new_token page '*:read+subscribe'
start_all
ready 1
require pay_bob 1 1

cp "$VT_TEST_SRC_DIR/tests/operations/api_page.html" page.html
sed -e "s/listen 443/listen 127.0.0.1:$site_port/" \
    -e "s/127\.0\.0\.1:7201/$(api_of 1)/" \
    -e "s,/etc/ssl/vtchain.crt,$work/localhost/node.crt," \
    -e "s,/etc/ssl/private/vtchain.key,$work/localhost/tls.key," \
    -e "/^ *server_name/a location = /page.html { root $work; }" \
    "$VT_TEST_SRC_DIR/packaging/nginx/vtchain.conf" >site.conf
# The relay stands in for DNS: it takes requests for any name to node 1.
cat >nginx.conf <<END
pid nginx.pid;
daemon off;
master_process off;
events {}
http {
    access_log off;
    $(printf '%s_temp_path temp;\n' client_body proxy fastcgi uwsgi scgi)
    include site.conf;
    server {
        listen $relay;
        location / {
            proxy_set_header Host \$http_host;
            proxy_pass http://$(api_of 1);
        }
    }
}
END
nginx -p "$work" -e stderr -c "$work/nginx.conf" 2>nginx.log &
url=https://localhost:$site_port
eventually 30 responds 200 /ready

# The nginx file hides a listed chain even if `expose = on` was forgotten.
has "$(rpc block.get '{"chain":"main"}')" "no chain"
lacks "$(fetch /ready)" main
has "$(rpc block.get '{"chain":"main"}' -H "$(bearer page)")" '"result"'

stop_node TERM 1
expect 0 responds 502 '/events?chain=main'
has "$(fetch '/events?chain=main' -i --http1.1 -H 'Accept: text/event-stream')" \
    "200 OK" "Content-Type: text/event-stream" "retry: 1000"
set_option "$ini" api expose on
set_option "$ini" api hosts node1.example
set_option "$ini" api origins "https://app.example:$site_port"
start_node 1
eventually 60 responds 200 /ready

cat >prometheus.yml <<END
global: {scrape_interval: 2s}
scrape_configs:
  - job_name: by-name
    proxy_url: http://$relay
    authorization: {credentials_file: page.token}
    static_configs: [{targets: [node1.example]}]
  - job_name: https
    scheme: https
    tls_config: {ca_file: $ca}
    authorization: {credentials_file: page.token}
    static_configs: [{targets: ["${direct#https://}"]}]
END
prometheus --config.file=prometheus.yml --storage.tsdb.path=series \
    --web.listen-address="$monitor" >prometheus.log 2>&1 &

key_pin=$(openssl pkey -in localhost/tls.key -pubout -outform der |
    openssl dgst -sha256 -binary | base64)
settings="token=$(cat page.token)&api=$site&api=$direct&next=app.example,other.example"
set -- "$site/page.html#$settings"
[ "$(id -u)" != 0 ] || set -- --no-sandbox "$@"
chromium --headless --disable-gpu --disable-quic --no-first-run --disable-sync \
    --disable-background-networking --disable-component-update --no-proxy-server \
    --user-data-dir="$work/profile" --enable-logging=stderr \
    --host-resolver-rules='MAP *.example 127.0.0.1, MAP localhost 127.0.0.1, MAP * ~NOTFOUND' \
    --ignore-certificate-errors-spki-list="$key_pin" "$@" >browser.log 2>&1 &
browser=$!
eventually 180 grep -q 'RESULT done' browser.log
kill "$browser"
works="main -32001 401 final"
has "$(grep -o 'RESULT[^"]*' browser.log)" \
    "vtchain.example $site $works" "vtchain.example $direct blocked" \
    "app.example $site $works" "app.example $direct $works" \
    "other.example $site blocked" "other.example $direct blocked"

scraped_both()
{
    curl -s --noproxy '*' "http://$monitor/api/v1/query?query=vtchain_chain_final_height" |
        jq -en 'input.data.result | length == 2'
}
eventually 120 scraped_both
url=http://$(api_of 1)
expect 0 responds 403 /metrics -H 'Host: unlisted.example'
finish
