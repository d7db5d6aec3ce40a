#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_certs.sh - an authority made by one command and four nodes enrolled by
# another; a running network refuses each kind of wrong certificate, with the
# reason in both logs, takes new ones without a restart and cuts off whom the
# main chain revokes.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# used by until_true
# shellcheck disable=SC2317
misses()
{
    ! sees "$1" "$2"
}

# logged N WORDS...: a line of node N's log has them all; used by until_true.
# shellcheck disable=SC2317
logged()
{
    cp "$net/node$1/node.log" lines
    shift
    for words; do
        grep -F -e "$words" lines >lines.new
        mv lines.new lines
    done
    [ -s lines ]
}
says()
{
    checks=$((checks + 1))
    until_true 30 logged "$@" ||
        fail "no line with [$*] in: $(tail -n 5 "$net/node$1/node.log")"
}

# used by expect
# shellcheck disable=SC2317
as_alice()
{
    "$@" --key alice --keys "$net/keys" --node "$(api_of 1)"
}
pay()
{
    expect 0 as_alice vtchain tx send "$bob" 1
}

# refused DIR HERE THERE: node 4 with the files of DIR is refused by node 1, whose
# log says HERE while that of node 4 says THERE.
refused()
{
    stop_node TERM 4
    wear 4 "$1"
    : >"$net/node1/node.log"
    : >"$net/node4/node.log"
    start_node 4
    says 1 node4 "$2"
    says 4 node1 "$3"
    checks=$((checks + 1))
    misses 1 node4 || fail "node1 has a link with node4 of $1"
}

make_net
bob=$(vtchain key address bob --keys "$net/keys")

# two commands
expect 0 vtchain ca init bank --no-password
expect 0 vtchain ca issue node1 node2 node3 node4 --unencrypted-key --out good
for n in 1 2 3 4; do
    wear "$n" "good/node$n"
    sed -i 's/^ca .*/ca = ca.crt\ncrl = crl.pem/' "$net/node$n/node.ini"
done
start_all
ready 1 2 3 4

# none at all
port=$(sed -n '/^\[network\]/,/^\[/s/^listen = .*://p' "$net/node1/node.ini")
run curl -sSk "https://127.0.0.1:$port/"
has "$err" certificate
says 1 "showed no certificate"

# of an authority the others do not know
expect 0 vtchain ca init rival --no-password --ca rival
expect 0 vtchain ca issue node4 --unencrypted-key --out other --ca rival
cat good/node4/ca.crt >>other/node4/ca.crt
refused other/node4 "another CA" "refuses our certificate"

# of a node that may not vote
expect 0 vtchain ca issue node4 --roles data --unencrypted-key --out mute
sed -i 's/^roles .*/roles = data/' "$net/node4/node.ini"
refused mute/node4 "wrong role" "wrong role"

# expired: by the clock and by the last block
expect 0 vtchain ca issue node4 --valid 1s --unencrypted-key --out old
until_true 30 has_expired old/node4/node.crt
pay
refused old/node4 expired "refuses our certificate: expired"

# a good one brings it back, without a restart
wear 4 good/node4
says 4 "certificate files reloaded"
checks=$((checks + 1))
until_true 30 sees 1 node4 || fail "node1 does not take node4 back"

# a renewed one serves beside the old one; no link is lost
: >"$net/node2/node.log"
expect 0 vtchain ca renew node1 --out good
wear 1 good/node1
says 1 "certificate files reloaded"
checks=$((checks + 1))
sees 2 node1 || fail "a renewal cost the link of node1 and node2"

# only a registrar revokes
expect 0 as_alice vtchain tx certify good/node4/node.crt
expect 1 vtchain tx revoke good/node4/node.crt --key bob --keys "$net/keys" \
    --node "$(api_of 1)"
has "$err" registrars

# governors change who is one, and the new one answers for what there was
expect 4 as_alice vtchain registrars set main ""
has "$err" "say nobody"
expect 0 as_alice vtchain registrars set main "$bob"
expect 0 vtchain registrars show main --node "$(api_of 1)"
same "$out" "$bob" "the registrars"
: >"$net/node4/node.log"
expect 0 vtchain tx revoke good/node4/node.crt --reason keyCompromise \
    --key bob --keys "$net/keys" --node "$(api_of 1)"
for n in 1 2 3; do
    checks=$((checks + 1))
    until_true 10 misses "$n" node4 || fail "node$n keeps its link with node4"
    says "$n" node4 revoked
done
says 4 revoked
expect 0 vtchain chain revocations main --node "$(api_of 2)" --json
same "$(json '.[0] | .name + " " + .reason')" "node4 keyCompromise" revocations

# the others go on, and know it after a start, too
pay
stop_node TERM 2
: >"$net/node2/node.log"
start_node 2
ready 2
says 2 node4 revoked
stop_all TERM
finish
