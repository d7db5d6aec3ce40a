# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2317,SC2154
#
# hosts_lib.sh - hosts for the commands of the manual. Each is a network namespace
# with its own home folder, on a bridge that leads nowhere else. Source this first:
# it starts the script again in a namespace of its own, from which all are reached.
if [ -z "${VT_TEST_ISOLATED:-}" ]; then
    export VT_TEST_ISOLATED=1
    [ "$(id -u)" = 0 ] || exec unshare --map-root-user --net --mount "$0" "$@"
    exec unshare --net --mount "$0" "$@"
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

# follow PAGE HEADING: runs the commands in that section of a page of the manual,
# with the examples of the source tree, or of $examples, for the installed ones.
follow()
{
    awk -v heading="## $2" '/^## / { inside = $0 == heading }
        /^```/ { code = $0 == "```sh"; next }
        inside && code' "$VT_TEST_SRC_DIR/docs/$1" |
        sed "s|/usr/share/doc/vtchain/examples|${examples:-$VT_TEST_SRC_DIR}|" >commands
    require test -s commands
    while read -r line; do
        case $line in
        'vtchain net init '*.ini' --out net') expect 5 eval "$line" ;;
        *) require eval "$line" ;;
        esac
    done <commands
}

# make_hosts NAME...: they get 192.0.2.1 and so on. The first also has the names
# of the pages in market.ini. New keys get the password in $VTCHAIN_PASSWORD_FILE.
make_hosts()
{
    require ip link set lo up
    require ip link add name lan type bridge
    require ip address add 192.0.2.100/24 dev lan
    require ip link set dev lan up
    printf '%s\n' '127.0.0.1 localhost' \
        '192.0.2.1 market.example wallet.market.example' >etc-hosts
    number=0
    for name; do
        number=$((number + 1))
        make_host "$name" "192.0.2.$number"
    done
    require mount --bind etc-hosts /etc/hosts
    (umask 077 && echo 'correct horse' >password)
    export VTCHAIN_PASSWORD_FILE="$work/password" no_proxy='*'
}

# deploy_market: after `make_hosts a b c d`, runs the five commands that deploy
# market.ini. `vtchain` then reaches it, with the key `governor`. The pages are at
# $site and $wallet, with certificates below $roots.
# shellcheck disable=SC2034
deploy_market()
{
    site=https://market.example:8443
    wallet=https://wallet.market.example:8443
    roots=$work/net/admin/ca/trust.crt
    follow deployment.md "Four hosts with two applications"
}
