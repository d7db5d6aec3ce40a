#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# network.sh - runs the commands of docs/network.md. Each host is a network
# namespace with its own home folder, on a bridge that leads nowhere else.
# shellcheck disable=SC2317 # the page and `eventually` call the functions
if [ "${1:-}" != isolated ]; then
    [ "$(id -u)" = 0 ] || set -- --map-root-user
    exec unshare "$@" --net --mount "$0" isolated
fi
PATH=$PATH:/usr/sbin:/sbin
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

trap 'cat "$work"/hosts/*/node.pid | xargs -r kill -KILL; end_all' EXIT

# ssh HOST COMMAND... and scp [-rp] FROM TO stand in for the real programs.
ssh()
(
    cd "$work/hosts/$1" || exit
    shift
    nsenter --net --target "$(cat namespace.pid)" env -u XDG_CONFIG_HOME \
        -u XDG_DATA_HOME -u VTCHAIN_PASSWORD_FILE HOME="$PWD" sh -c "$*"
)

scp()
{
    for word; do
        shift
        set -- "$@" "$(echo "$word" | sed 's|^\([a-z]\):|hosts/\1/|')"
    done
    cp "$@"
}

# make_host NAME ADDRESS
make_host()
{
    mkdir -p "hosts/$1"
    unshare --net sh -c "echo \$\$ >hosts/$1/namespace.pid; exec sleep 3600" &
    eventually 60 test -s "hosts/$1/namespace.pid"
    require ip link add name "to-$1" type veth peer name eth0 netns "$!"
    require ip link set dev "to-$1" master lan up
    require ssh "$1" "ip address add $2/24 dev eth0 && ip link set eth0 up &&
        ip link set lo up"
    mkdir -p "$net"
    ln -s "$work/hosts/$1" "$net/node-$1" # where `eventually` finds logs
    echo "$2 $1" >>etc-hosts
}

# follow HEADING: runs the commands in that section of the page.
follow()
{
    awk -v heading="## $1" '/^## / { inside = $0 == heading }
        /^```/ { code = $0 == "```sh"; next }
        inside && code' "$VT_TEST_SRC_DIR/docs/network.md" >commands
    require test -s commands
    while read -r line; do
        require eval "$line"
    done <commands
}

# holds HOST FILTER COMMAND...: whether a jq filter holds for the host's answer.
holds()
{
    url=https://$1:7201
    filter=$2
    shift 2
    vtchain "$@" --json --node "$url" --token-file "$token" --tls-ca "$roots" |
        satisfies "$filter"
}

# The default economy burns 0.001 % of the 25 BVC.
has_payment()
{
    holds "$1" 'any(.balances[]; .amount == "24.99975")' account show "$bob"
}

require ip link set lo up
require ip link add name lan type bridge
require ip address add 192.0.2.100/24 dev lan
require ip link set dev lan up
number=0
for name in a b c d e f; do
    number=$((number + 1))
    make_host "$name" "192.0.2.$number"
done
require mount --bind etc-hosts /etc/hosts
(umask 077 && echo 'correct horse' >password)
export VTCHAIN_PASSWORD_FILE="$work/password" no_proxy='*'
token=net/admin/api.token
roots=net/admin/ca/trust.crt

follow "Set up four hosts"
expect 0 test "$(wc -l <commands)" -le 6
expect 0 grep ENCRYPTED net/admin/ca/roots/1.key
expect 0 grep scrypt net/admin/keys/governor.key
rm -r net/a net/b net/c net/d
for name in a b c d; do
    eventually 90 holds "$name" .ready status
done

follow Pay
bob=$(vtchain key address bob)
for name in a b c d; do
    eventually 60 has_payment "$name" || finish
done

# Without the token there is no such chain, not even on the node's own host.
for from in a b; do
    anonymous="--node https://a:7201 --tls-ca $from/ca.crt --json"
    expect 0 ssh "$from" "vtchain chain list $anonymous"
    same "$(json length)" 0 "chains seen from $from"
    expect 0 ssh "$from" "! vtchain account show $bob $anonymous"
    same "$(json 'keys == ["error"]')" true "an account seen from $from"
done
expect 0 curl -sS --cacert "$roots" https://a:7201/metrics
same "$(grep -c '"main"' out.txt)" 0 "metrics of the listed chain"

follow "Add a host"
eventually 90 has_payment e
follow "Make it a validator"
eventually 300 holds e '.[0].role == "member"' chain list

follow "Organisations that keep their own keys"
expect 0 holds a '.certificates == ["e", "f"]' channel show main
token=hosts/f/bank.token
eventually 90 has_payment f
token=net/admin/api.token
expect 1 holds f 'has("balances")' account show "$bob"
finish
