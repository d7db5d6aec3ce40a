#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_proxy.sh - packaging/nginx/vtchain.conf as it is, but for addresses and
# files: calls and events of a node come over HTTPS, and nothing else does.
command -v nginx >/dev/null || { echo "no nginx: skipped"; exit 77; }
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# ask PATH [OPTION...]: status and body of an answer through the proxy
ask()
{
    path=$1
    shift
    run curl -sSk -w '\n%{http_code}' "$@" "https://$site$path"
}
call()
{
    ask /rpc -H 'Content-Type: application/json' -d \
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"$1\",\"params\":$2}"
}
# used by until_true
# shellcheck disable=SC2317
answers()
{
    curl -sk "https://$site/ready"
}

nodes=1
make_net
site=127.0.0.1:$((first_port + 210))
sed -i '/^\[api\]/a expose = on' "$net/node1/node.ini"
expect 0 vtchain ca init proxy --no-password
expect 0 vtchain ca issue web --unencrypted-key --out .
sed -e "s/listen 443/listen $site/" -e "s/127\.0\.0\.1:7201/$(api_of 1)/" \
    -e "s,/etc/ssl/vtchain.crt,$work/web/node.crt," \
    -e "s,/etc/ssl/private/vtchain.key,$work/web/tls.key," \
    "$VT_TEST_SRC_DIR/packaging/nginx/vtchain.conf" >site.conf
cat >nginx.conf <<END
pid $work/nginx.pid;
error_log $work/error.log;
daemon off;
events {
}
http {
    access_log off;
    client_body_temp_path $work/body;
    proxy_temp_path $work/proxy;
    fastcgi_temp_path $work/fastcgi;
    uwsgi_temp_path $work/uwsgi;
    scgi_temp_path $work/scgi;
    include $work/site.conf;
}
END
start_node 1
ready 1
nginx -p "$work" -c "$work/nginx.conf" 2>nginx.log &
checks=$((checks + 1))
until_true 20 answers || fail "no proxy: $(cat nginx.log error.log)"

call chain.status '{"chain":"main"}'
has "$out" '"engine"' 200
call subchain.leave '{"chain":"main","name":"gold"}'
has "$out" "needs a token"
ask /metrics
same "$(tail -n 1 out.txt)" 404 "metrics"
ask /rpc
same "$(tail -n 1 out.txt)" 403 "a call without a body"
ask /rpc -H 'Origin: https://elsewhere.example' \
    -H 'Content-Type: application/json' -d '{}'
same "$(tail -n 1 out.txt)" 403 "a page of another site"

# A token as large as one with 200 groups gets as far as the node's own refusal.
for version in --http1.1 --http2; do
    for name in 127.0.0.1 vtchain.example; do
        run curl -sSk --noproxy '*' -w '\n%{http_code}' "$version" -d '{}' \
            -H "Authorization: Bearer $(head -c 10000 /dev/urandom | base64 -w 0)" \
            --connect-to "::$site" "https://$name/rpc"
        same "$(tail -n 1 out.txt)" 401 "a large token for $name with $version"
    done
done

# an event comes when it happens, not when a buffer is full
curl -skN "https://$site/events?chain=main&types=final" >events &
sleep 0.5
expect 0 vtchain tx send "$(vtchain key address bob --keys "$net/keys")" 1 \
    --key alice --keys "$net/keys" --node "$(api_of 1)" --json
checks=$((checks + 1))
until_true 5 grep -q "$(json .id)" events || fail "no event: $(cat events)"
kill "$(cat nginx.pid)"
stop_all TERM
finish
