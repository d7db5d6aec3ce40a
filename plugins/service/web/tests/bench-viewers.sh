#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench-viewers.sh [VIEWERS [PART...]]: what the viewers of an auction cost their
# node. The parts are `memory` and `rate`. README.md has the method.
# shellcheck disable=SC2034,SC2154
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"
# shellcheck source=plugins/service/sql/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/sql/tests/lib.sh"
set +e
need_runtime
viewers=${1:-10000}
[ $# -gt 1 ] || set -- "$viewers" memory rate
shift
ini=$net/node1/node.ini
nodes=1
net_vms=wasm

expect 0 vtchain ca init example --ca ca --no-password
expect 0 vtchain ca issue server --ca ca --hosts 127.0.0.1 --unencrypted-key
expect 0 vtchain contract new auction --template counter
cat >auction/contract.js <<END
import { chain, event } from 'vtchain';
export default class Auction {
  static methods = { bid: '(price: int)' };
  Bid = event({ price: 'int', bidder: 'address' });
  bid(price) { this.Bid.emit({ price, bidder: chain.caller }); }
}
END
rm -f auction/wording.ini
printf '\n[customers]\nevents = Bid\n' >>auction/contract.ini

# configure SCHEME: a new network whose node serves both origins on one port.
configure()
{
    rm -rf "$net"
    make_net
    port=$((${api_1##*:} + 1))
    site=$1://apps.example
    sed -i -e '/^sign_in/d' -e "s|^\[api\]|&\nsign_in = $site\nsign_in_rights = main:own|" "$ini"
    cat >>"$ini" <<END
[services]
web = web
$(web_section web "$port" "http://${2:-$api_1}" | grep -v ^wallet_listen)
wallet_listen = 127.0.0.1:$port
origin = $site
wallet_origin = $1://wallet.example
clients = $((2 * viewers + 100))
END
    [ "$1" = http ] ||
        printf 'certificate = %s\ncertificate_key = %s\n' "$work/server/api.crt" \
            "$work/server/tls.key" >>"$ini"
}

# measure PART PID
measure()
{
    VTCHAIN_NODE=$api_1 VTCHAIN_KEY=$net/keys/carol.key # alice pays the load
    export VTCHAIN_NODE VTCHAIN_KEY
    expect 0 vtchain contract deploy auction --key "$VTCHAIN_KEY" --json
    contract=$(json .contract)
    expect 0 vtchain access sign-in --key "$net/keys/bob.key" --audience "$site"
    checks=$((checks + 1))
    "$python" "$web/tests/bench-viewers.py" "$1" "$2" "$viewers" "$site" "$port" \
        "$contract" "$out" || fail "the $1 of $viewers viewers at $site"
}

for part; do
    if [ "$part" = memory ]; then
        for scheme in http https; do
            configure $scheme
            start_node 1
            ready 1
            measure memory "$(pid_of 1)"
            stop_node TERM 1
        done
    else
        # `vtchain bench` takes the default ports if they are free.
        configure https 127.0.0.1:7201
        BENCH_ARGS='--nodes 1 --seconds 70' start_bench
        [ "$api_1" = 127.0.0.1:7201 ] || fail "vtchain bench needs the ports 7101 and 7201"
        measure rate "$bench_pid"
        kill -TERM "$bench_pid" 2>/dev/null
        wait "$bench_pid" 2>/dev/null
    fi
done
finish
