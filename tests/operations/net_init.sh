#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_init.sh - what `vtchain net` writes and refuses. network.sh runs it on
# several hosts.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# refused WORDS OPTIONS...: net init says WORDS and leaves no file behind.
refused()
{
    reason=$1
    shift
    expect 4 vtchain net init --out refused "$@"
    has "$err" "$reason"
    same "$(ls -A refused 2>/dev/null)" "" "left behind by $*"
}

contents_of()
{
    find "$1" -type f -exec cksum {} + | sort
}

for host in ../up 192.0.2.256 0.0.0.0 '[::1' 'a;b' a..b; do
    refused "ADDRESS must" --hosts "$host"
done
for host in a:0 a:65536 a: a:1:1 a:1:2:3 https://a; do
    refused ports --hosts "$host"
done
refused "NAME must" --hosts admin=a
refused "same name" --hosts a,A
refused "same address and port" --hosts '::1,[0::1]:7201'
refused "at most 64" --hosts "$(seq -s, -f h%g 65)"
refused --consensus --hosts a --consensus paxos
refused --governors --hosts a --governors nobody
expect 2 vtchain net init --out refused
expect 4 vtchain net add --hosts a --out refused
has "$err" "vtchain net init"

require vtchain net init --out books --hosts a=127.0.0.1,b=127.0.0.2
require vtchain net add --out books --hosts c=127.0.0.3 --coordinator
same "$(grep -l '^roles.*coordinator' books/?/node.ini | xargs)" \
    "books/a/node.ini books/c/node.ini" "coordinators"
sed -i 's/^roles.*/&, coordinator/' books/b/node.ini
expect 0 vtchain node books/b/node.ini --check

# These folders are only inspected; no node dials their addresses.
require vtchain net init --out forms --json \
    --hosts 'a.example, 192.0.2.1:9000,east=[2001:db8::1]:9000:8443'
same "$(json '[.hosts[] | .name, .api] | join(" ")')" "a.example \
https://a.example:7201 node2 https://192.0.2.1:9100 east \
https://[2001:db8::1]:8443" "names and URLs"
has "$(json .next)" "not encrypted"
same "$(cd forms/east && find . -type f | LC_ALL=C sort | xargs)" "./api.crt ./ca.crt \
./crl.pem ./data.token ./grants/token-admin.ini ./grants/token-data-nodes.ini \
./main.ini ./node.crt ./node.ini ./node.key ./tls.key" "a host's files"
expect 1 grep -rF -e "$(cat forms/admin/api.token)" -e "$work" forms/east

before=$(contents_of forms)
expect 1 vtchain net init --hosts other --out forms
expect 4 vtchain net add --hosts a.example --out forms
mkdir forms/taken
expect 1 vtchain net add --hosts fresh,taken --out forms
same "$(contents_of forms)" "$before" "files after refused commands"

require vtchain ca renew east --ca forms/admin/ca --out forms
run openssl x509 -in forms/east/api.crt -noout -checkip 2001:db8::1
has "$out" "does match"
require vtchain ca renew east --hosts new.example --ca forms/admin/ca --out forms
run openssl x509 -in forms/east/api.crt -noout -checkhost new.example
has "$out" "does match"
# Go clients reject the OID of the roles, which starts with 2.25.
expect 1 sh -c "openssl x509 -in forms/east/api.crt -text | grep ' 2[.]25[.]'"

for plugin in universal pbft raft dpos pos pow; do
    require vtchain net init --consensus "$plugin" --out "$plugin" \
        --hosts "$(seq -s, -f "127.0.0.%g:$first_port:$((first_port + 1))" 4)"
    expect 0 grep -x "consensus = $plugin" "$plugin/node1/main.ini"
    expect 0 grep -x "access = listed" "$plugin/node1/main.ini"
    expect 0 vtchain node "$plugin/node1/node.ini" --check
done

# Two organisations found a chain on IPv4 and IPv6. It needs both to commit.
require vtchain net request "node2=[::1]:$((first_port + 2)):$((first_port + 3))" \
    --organisation 'The Bank' --out "$net" --json
fingerprint=$(json '.hosts[0].fingerprint')
{ printf '\357\273\277' && sed 's/.*/ & \r/' "$net/node2/request.json"; } >mailed.json
sed 's/node2=/other=/' mailed.json >edited.json
refused "edited or damaged" --requests edited.json
refused "vtchain net request" --requests "$net/node2/tls.key"
require vtchain key new bob --no-password
bob=$(vtchain key address bob)
require vtchain net init --hosts "127.0.0.1:$first_port:$((first_port + 1))" \
    --requests mailed.json --governors "$bob" --consensus pbft --open --out "bob's net"
has "$out" "$fingerprint" "The Bank"
require sh -c "$(sed -n '/vtchain context set/,/[^\\]$/p' out.txt)"
same "$(cd "bob's net/node2" && echo *)" \
    "api.crt ca.crt crl.pem main.ini node.crt node.ini" "the answer to a request"
cp -rp "bob's net"/node? "$net"
expect 0 grep -x "governor2 = $bob" "$net/node2/main.ini"
nodes=2
start_all
eventually 60 sh -c 'vtchain status --json | jq -en input.ready'
expect 0 vtchain tx send "$bob" 1 --key governor --timeout 60s
expect 0 vtchain chain status main --node "https://[::1]:$((first_port + 3))" \
    --tls-ca "$net/node2/ca.crt"

# The context gives the authority and the token; without it the INI gives the first.
expect 0 vtchain doctor "$net/node1/node.ini"
expect 0 env XDG_CONFIG_HOME="$work/no-contexts" "$VT_TEST_BUILD_DIR/vtchain" doctor \
    "$net/node1/node.ini" --token-file "bob's net/admin/api.token"

# An old request cannot bring a compromised key back.
require vtchain net init --hosts a --out again
cp again/admin/hosts.json without-bank.json
require vtchain net add --requests mailed.json --out again
require vtchain ca revoke node2 --reason keyCompromise --ca again/admin/ca
rm -r again/node2
cp without-bank.json again/admin/hosts.json
expect 1 vtchain net add --requests mailed.json --out again
has "$err" "revoked as compromised"
finish
