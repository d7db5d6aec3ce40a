#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154,SC2317
#
# protocol.sh - the signer's answers to a client of our own, its guard across
# restarts and damage, and the plugin's conformance.
# shellcheck source=plugins/signer/remote/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/signer/remote/tests/lib.sh"

session=0123456789abcdef0123456789abcdef
client=node1

# post PATH [OPTIONS...]: sends the file `body`, and prints the HTTP status.
post()
{
    path=$1
    shift
    curl -s -m 60 --noproxy '*' --connect-to "::$signer_at" -o answer \
        --cacert "$net/node1/ca.crt" -w '%{http_code}' --data-binary @body \
        "$@" "https://signer/v1/$path"
}

post_as_client()
{
    post "$1" --cert "$net/$client/node.crt" --key "$net/$client/tls.key"
}

# request PURPOSE ROLE EPOCH MAJOR MESSAGE: roles 1 and 2 exclude each other.
request()
{
    python3 -c 'import struct, sys
purpose, role, epoch, major = map(int, sys.argv[1:5])
head = struct.pack("<IIQQQQ", purpose, role, epoch, major, 0, 6)
sys.stdout.buffer.write(head + b"c" * 32 + bytes([epoch]) * 32 + sys.argv[5].encode())' \
        "$@" >body
}

# vote STATUS ROLE EPOCH MAJOR MESSAGE
vote()
{
    wanted_status=$1
    shift
    request 2 "$@"
    same "$(post_as_client "sign/v1?session=$session")" "$wanted_status" "vote $*"
}

# conforms KEY PASSED: so many tests of R47 pass, and none fails.
conforms()
{
    files="ca=$net/node1/ca.crt&cert=$net/node1/node.crt&key=$net/node1/tls.key"
    expect 0 vtchain plugin check --conformance "$VT_TEST_PLUGIN_DIR/remote.so" \
        --json --options "signer.uri = $(uri_of "$1")&$files"
    same "$(json '[.. | objects | select(.rule == "R47" and .result == "pass")] | length')" \
        "$2" "tests of $1 that pass: $out"
}

# forget CHAIN_ID
forget()
{
    vtchain signer forget "$net/signer/v1.key" "$1" --state "$net/signer/state"
}

serve_again()
{
    vtchain signer serve "$net/signer/v1.key" --identity "$net/signer" \
        --clients node1 --state "$net/signer/state" --listen "$signer_at"
}

make_chain pbft 1
move_key 1
require vtchain key new "$net/signer/v2.key" --scheme ed25519 --no-password
require vtchain ca issue stranger --ca "$net/ca" --out "$net" --unencrypted-key
require vtchain ca init other --ca other --no-password
require vtchain ca issue node1 --ca other --out "$net/other" --unencrypted-key
start_signer

echo "conformance, with and without a VRF, and with a signer that hangs"
conforms v1 4
conforms v2 4
kill -STOP "$signer_pid"
expect 0 vtchain plugin check --conformance "$VT_TEST_PLUGIN_DIR/remote.so" --json \
    --options "signer.absent_uri = $(uri_of v1)&$files"
same "$(json '[.. | objects | select(.rule == "R47" and .result == "pass")] | length')" 1 "$out"
kill -CONT "$signer_pid"

echo "who may ask, and what"
request 1 0 0 0 payment
same "$(post_as_client sign/v1)" 200 "a transaction"
same "$(post sign/v1)" 403 "no certificate"
for client in stranger other/node1; do
    same "$(post_as_client sign/v1)" 403 "the certificate of $client"
done
client=node1
same "$(post_as_client sign/v9)" 404 "an unknown key"
same "$(post_as_client 'sign/v1?session=short')" 400 "a bad session"
request 2 1 0 1 a
same "$(post_as_client sign/v1)" 400 "a vote without a session"
head -c 103 /dev/zero >body
same "$(post_as_client sign/v1)" 400 "a short request"
head -c 131177 /dev/zero >body
same "$(post_as_client sign/v1)" 413 "a long request"
expect 1 serve_again
has "$err" "served already"

echo "the guard survives a crash, also one in the middle of a write"
vote 200 1 0 5 a
guard=$net/signer/state/$(vtchain key address "$net/signer/v1.key").guard
for torn in 0 50 128; do
    kill_signer
    head -c "$torn" /dev/zero >>"$guard"
    start_signer --lease 1h
    vote 409 1 0 5 b
    vote 409 2 0 5 a
    vote 409 1 0 4 a
    vote 200 1 0 5 a
done

echo "a second session waits for the first, and inherits its votes"
first=$session
session=ffffffffffffffffffffffffffffffff
vote 423 1 0 6 a
same "$(post_as_client "release/v1?session=$first")" 200 "the release"
vote 409 1 0 5 b
vote 200 1 0 6 a

echo "only inherited votes exclude the earlier positions of another role"
vote 409 2 0 4 a
vote 200 2 0 9 a
vote 200 1 0 7 a
same "$(post_as_client "release/v1?session=$session")" 200 "the release"
session=$first
vote 409 1 0 8 a
vote 200 1 0 7 a
vote 200 1 0 10 a

echo "an epoch that is forgotten stays closed"
vote 200 1 4 1 a
kill_signer
start_signer
vote 409 1 0 6 b
vote 200 1 1 1 a

echo "a stopped signer forgets one chain, and keeps the others"
chain_c=$(printf '63%.0s' $(seq 32))
chain_d=$(printf '64%.0s' $(seq 32))
expect 1 forget "$chain_c"
has "$err" "stop the other signer"
kill_signer
expect 2 forget main
expect 4 forget "$chain_d"
has "$err" "no vote on this chain"
size=$(wc -c <"$guard")
expect 0 forget "$chain_c"
expect 0 test "$(wc -c <"$guard")" -gt 0 -a "$(wc -c <"$guard")" -lt "$size"
start_signer
vote 200 1 0 6 b

echo "a full guard refuses a new role, but lets an epoch replace an old one"
kill_signer
python3 -c 'import hashlib, struct, sys
tag = hashlib.sha256(b"VTC/signer-guard/1").digest()
for role in range(8192):
    chain = b"d" if role else b"c"
    record = chain * 32 + bytes(64) + struct.pack("<QQQI", 0, 1, 0, role)
    sys.stdout.buffer.write(record + hashlib.sha256(tag * 2 + record).digest()[:4])' \
    >"$guard"
start_signer
vote 409 1 0 1 a
has "$(cat answer)" "signer forget"
vote 200 1 4 1 a
kill_signer
expect 0 forget "$chain_d"
start_signer
vote 409 1 4 1 b
vote 200 3 4 1 a

echo "a damaged record stops the signer"
kill_signer
printf damage | dd of="$guard" bs=1 seek=70 conv=notrunc status=none
expect 4 serve_again
has "$err" "$guard" "byte 0"

echo "a custody key signs digests that OpenSSL verifies, and nothing else"
start_signer --custody
conforms v1 2
: >body
same "$(post_as_client public-key/v1)" 200 "the public key"
mv answer key.bin
request 5 0 0 0 "$session"
same "$(post_as_client sign/v1)" 200 "a digest"
printf %s "$session" >digest
python3 -c 'prefix = bytes.fromhex("3036301006072a8648ce3d020106052b8104000a032200")
open("key.der", "wb").write(prefix + open("key.bin", "rb").read()[-33:])
raw = open("answer", "rb").read()
numbers = [int.from_bytes(raw[at:at + 32], "big") for at in (0, 32)]
parts = [n.to_bytes(n.bit_length() // 8 + 1, "big") for n in numbers]
body = b"".join(bytes([2, len(part)]) + part for part in parts)
open("signature.der", "wb").write(bytes([48, len(body)]) + body)'
expect 0 openssl pkeyutl -verify -pubin -keyform DER -inkey key.der -in digest \
    -sigfile signature.der
kill_signer

echo "a careless plugin fails the tests, and PoS refuses it for lack of a VRF"
mkdir plugins
# shellcheck disable=SC2086
require $VT_TEST_CC -shared -fPIC -fvisibility=hidden -I"$VT_TEST_SRC_DIR/abi" \
    -o plugins/novrf.so "$VT_TEST_SRC_DIR/plugins/signer/remote/tests/novrf.c"
chmod 755 plugins plugins/novrf.so
for test in refuses_a_foreign_uri signs_for_the_right_purposes refuses_conflicting_votes; do
    expect 1 vtchain plugin check --conformance plugins/novrf.so --test "$test" \
        --options 'signer.uri = novrf:key'
    has "$out$err" "$test"
done
make_fast_chain pos 1
move_key 1
sed -i 's/^signer = .*/signer = novrf:key/' "$net/node1/node.key"
set_option "$net/node1/node.ini" plugins path "$work/plugins"
start_node 1
eventually 60 logged 1 'pos needs a verifiable random function, which the signer novrf:key lacks'
finish
