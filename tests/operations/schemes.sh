#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# schemes.sh - validators vote with P-256 and SM2 keys, and an account of each
# scheme on OpenSSL pays with a key that was exported and imported.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# vote_with SCHEME OTHERS: starts a chain of two validators with such keys.
vote_with()
{
    make_chain universal 2
    set_option "$net/main.ini" chain signatures "$1, $2"
    for n in 1 2; do
        rm "$net/node$n/node.key"
        require vtchain key new "$net/node$n/node.key" --scheme "$1" --no-password
        set_option "$net/main.ini" validators "node$n" "$(public_key_of "$n")"
    done
    start_node 1
    start_node 2
    ready 1 2
}

# pays_with SCHEME: the payment has a proof that holds without a node.
pays_with()
{
    require vtchain key new "$1" --scheme "$1" --no-password
    require vtchain key export "$1" --out "$1.secret"
    require vtchain key import "$1-copy" --scheme "$1" --secret-file "$1.secret" \
        --no-password
    rm "$1.secret"
    require on_node 1 tx send "$(vtchain key address "$1")" 5 --key alice --wait executed
    require on_node 1 tx send "$bob" 1 --key "$1-copy" --wait executed --json
    paid=$((paid + 1))
    require on_node 1 tx show "$(json .id)" --proof
    cp out.txt proof.json
    expect 0 vtchain tx verify proof.json --genesis "$net/main.ini"
    has "$out" "$(vtchain key address "$1")"
    eventually 60 bob_owns 2 "$paid"
}

large=passkey
[ ! -f "$VT_TEST_PLUGIN_DIR/mldsa.so" ] || large="$large mldsa"

echo "== P-256 signs the votes"
paid=0
vote_with p256 "schnorr, $(echo "$large" | tr ' ' ,)"
for scheme in p256 $large; do
    pays_with "$scheme"
done

echo "== SM2 signs the votes"
paid=0
vote_with sm2 schnorr
pays_with sm2
require vtchain key new unlisted --scheme p256 --no-password
expect 0 on_node 1 tx send "$(vtchain key address unlisted)" 1 --key alice --dry-run
has "$err" "until the governors add its signature scheme"

echo "== the manual's commands"
awk '/^```/ { inside = !inside; next } inside' "$VT_TEST_SRC_DIR/docs/signatures.md" >manual
expect 0 sh -e manual
same "$(vtchain key address li2)" "$(vtchain key address li)" "the imported key"
finish
