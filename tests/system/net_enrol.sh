#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_enrol.sh - four nodes get their certificates over HTTPS from an authority
# elsewhere: by a token that serves once, by approval, after a refusal, and with
# a key that never leaves its PKCS#11 token. Then they are a network.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

# token_of NODE: one that lets its request through, once.
token_of()
{
    vtchain ca token "$1" --json | jq -r .token
}

# ask CODE NODE TOKEN DIR [OPTION...]: its files go to a folder in DIR.
ask()
{
    want=$1
    name=$2
    token=$3
    shift 3
    expect "$want" vtchain ca request "$name" --from "https://$authority" \
        --token "$token" --json --out "$@"
}

# state TEXT: what became of the last request.
state()
{
    same "$(json '.[0].state')" "$1" "request of $name"
}

# used by until_true
# shellcheck disable=SC2317
answers()
{
    curl -sk "https://$authority/" -o /dev/null
}

for tool in softhsm2-util p11tool; do
    command -v "$tool" >/dev/null || { echo "no $tool: skipped"; exit 77; }
done
make_net
authority=127.0.0.1:$((first_port + 200))
expect 0 vtchain ca init bank --no-password
expect 0 vtchain ca serve --check --listen "$authority" --json
queue=:$(json .pin)
vtchain ca serve --listen "$authority" >serve.log 2>&1 &
server=$!
checks=$((checks + 1))
until_true 10 answers || fail "no authority: $(cat serve.log)"

# It speaks only TLS 1.3, and keeps its port and its limits.
expect 35 curl -sk --tls-max 1.2 "https://$authority/"
expect 0 curl -s "http://$authority/enrol"
has "$out" "use https://"
head -c 65537 /dev/zero >large
expect 0 curl -sk --data-binary @large -H 'Expect: 100-continue' "https://$authority/enrol"
has "$out" "too large"
expect 1 vtchain ca serve --check --listen "$authority"
has "$err" "cannot listen on $authority"

# ---- a token for each ----------------------------------------------------------

ask 1 node2 "$(token_of node1)" got --unencrypted-key
has "$out" "for 'node1', not for 'node2'"
token=$(token_of node1)
ask 0 node1 "$token" got --unencrypted-key
state issued
ask 1 node1 "$token" again --unencrypted-key
has "$out" used

# who pretends to be the authority has another key
ask 1 node2 "${token%:*}:$(printf %044d 0)" got --unencrypted-key
has "$out" authority

# ---- a person decides ----------------------------------------------------------

ask 0 node2 "$queue" got --unencrypted-key
state waiting
same "$(vtchain ca pending --json | jq -r '.[].name')" node2 "the queue"
expect 0 vtchain ca approve node2 --out approved
ask 0 node2 "$queue" got --unencrypted-key
state issued

ask 0 node3 "$queue" got --unencrypted-key
expect 0 vtchain ca reject node3 --reason "call us first"
ask 1 node3 "$queue" got --unencrypted-key
has "$out" "call us first"
rm -r got/node3
ask 0 node3 "$(token_of node3)" got --unencrypted-key
state issued

# ---- a key that stays where it was made ----------------------------------------

mkdir tokens
echo "directories.tokendir = $work/tokens" >softhsm.conf
export SOFTHSM2_CONF="$work/softhsm.conf"
# The PKCS #11 engine and p11-kit leak when they are unloaded.
export ASAN_OPTIONS="${ASAN_OPTIONS-}:detect_leaks=0"
uri='pkcs11:token=vault;object=node4'
echo 482913 >pin
chmod 600 pin
expect 0 softhsm2-util --init-token --free --label vault --pin 482913 \
    --so-pin 482913
GNUTLS_PIN=482913 expect 0 p11tool --login --generate-privkey ecdsa \
    --curve secp256r1 --label node4 --outfile public.pem pkcs11:token=vault
ask 0 node4 "$(token_of node4)" got --key-uri "$uri" --key-password-file pin
state issued
checks=$((checks + 1))
[ ! -e got/node4/tls.key ] || fail "a key in a file beside that in the token"

# ---- they know each other ------------------------------------------------------

kill "$server"
for n in 1 2 3 4; do
    wear "$n" "got/node$n"
    sed -i 's/^ca .*/ca = ca.crt\ncrl = crl.pem/' "$net/node$n/node.ini"
done
rm "$net/node4/tls.key"
cp pin "$net/node4/pin"
sed -i "s/^certificate_key .*/certificate_token = $uri\ncertificate_password = pin/" \
    "$net/node4/node.ini"
start_all
ready 1 2 3 4
expect 0 vtchain tx send "$(vtchain key address bob --keys "$net/keys")" 1 \
    --key alice --keys "$net/keys" --node "$(api_of 4)" --json
final_everywhere "$(json .id)" main

# another PIN opens nothing, and says so
stop_node TERM 4
echo 111111 >"$net/node4/pin"
expect 1 vtchain node "$net/node4/node.ini"
has "$err" "$uri" PIN
stop_all TERM
finish
