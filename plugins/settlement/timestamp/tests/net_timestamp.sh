#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_timestamp.sh - a real time-stamping authority (openssl ts) gets to know the
# blocks of a chain: by a node that runs the plugin itself, and over TLS by one that
# has it in a process without network and files. Anybody can check a stamp with
# openssl. An authority that is busy, or stamps something else, delays it and is
# named.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

command -v openssl >/dev/null && command -v python3 >/dev/null || exit 77
here=$VT_TEST_SRC_DIR/plugins/settlement/timestamp/tests

make_authority()
{
    mkdir tsa
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=root -days 30 \
        -keyout tsa/root.key -out tsa/root.crt 2>log
    openssl req -newkey rsa:2048 -nodes -subj /CN=stamps \
        -keyout tsa/tsa.key -out tsa/tsa.csr 2>log
    echo "extendedKeyUsage = critical,timeStamping" >tsa/use
    openssl x509 -req -in tsa/tsa.csr -CA tsa/root.crt -CAkey tsa/root.key \
        -CAcreateserial -days 20 -extfile tsa/use -out tsa/tsa.crt 2>log
    openssl req -newkey rsa:2048 -nodes -subj /CN=server \
        -keyout tsa/tls.key -out tsa/tls.csr 2>log
    echo "subjectAltName = DNS:localhost" >tsa/use
    openssl x509 -req -in tsa/tls.csr -CA tsa/root.crt -CAkey tsa/root.key \
        -CAcreateserial -days 20 -extfile tsa/use -out tsa/tls.crt 2>log
    cat tsa/tls.key tsa/tls.crt >tsa/tls.pem
    echo 01 >tsa/serial
    cat >tsa/tsa.cnf <<CNF
[tsa]
default_tsa = one
[one]
serial = $work/tsa/serial
signer_cert = $work/tsa/tsa.crt
certs = $work/tsa/root.crt
signer_key = $work/tsa/tsa.key
signer_digest = sha256
default_policy = 1.2.3.4
digests = sha256
ess_cert_id_alg = sha256
CNF
    python3 "$here/authority.py" tsa >tsa/log 2>&1 &
}

# fingerprint CERTIFICATE
fingerprint()
{
    openssl x509 -in "$1" -noout -fingerprint -sha256 | cut -d= -f2
}

# settles N NAME ISOLATION PIN URL: node N has its chain stamped.
settles()
{
    cat >>"$net/node$1/node.ini" <<INI

[settlements]
$2 = timestamp

[settlement.$2]
every = 1s
hosts = $(echo "$5" | cut -d/ -f3)
isolation = $3
url = $5
trust = $4
INI
}

pay()
{
    expect 0 vtchain tx send "$bob" 1 --key alice --keys "$net/keys" \
        --node "$(api_of 2)"
}

# field N PATH: of the settlement of node N
field()
{
    vtchain settlement list --node "$(api_of "$1")" --json |
        jq -r ".[0]$2 // \"\""
}

# used by until_true
# shellcheck disable=SC2317
knows()
{
    [ "$(field "$1" .settled.height)" -ge "$2" ]
}

# used by until_true
# shellcheck disable=SC2317
complains()
{
    field "$1" .trouble | grep -q "$2"
}

# used by until_true
# shellcheck disable=SC2317
remembers()
{
    [ "$(field 1 .asked.height)" = "$1" ]
}

# is_proven N: what node N shows convinces openssl
is_proven()
{
    expect 0 vtchain settlement proof notary "proof$1" --node "$(api_of "$1")" \
        --json
    block=$(json .block)
    expect 0 openssl ts -verify -digest "$block" -in "proof$1" \
        -CAfile tsa/root.crt -untrusted tsa/tsa.crt
    run openssl ts -verify -digest "$(echo "$block" | tr '0-9a-f' '1-9a-f0')" \
        -in "proof$1" -CAfile tsa/root.crt -untrusted tsa/tsa.crt
    same "$code" 1 "a stamp for another block"
}

make_authority
make_net
bob=$(vtchain key address bob --keys "$net/keys")
checks=$((checks + 1))
until_true 20 test -s tsa/ports || fail "no authority: $(cat tsa/log)"
read -r port tls_port <tsa/ports
settles 1 notary none "$(fingerprint tsa/tsa.crt)" "http://127.0.0.1:$port/"
settles 3 notary process "$(fingerprint tsa/root.crt)" \
    "https://localhost:$tls_port/stamp"
# its certificate is for another name
settles 3 stranger none "$(fingerprint tsa/root.crt)" \
    "https://127.0.0.1:$tls_port/stamp"
SSL_CERT_FILE=$work/tsa/root.crt
export SSL_CERT_FILE
check_calls
start_all
ready 1 2 3 4
run vtchain settlement proof notary early --node "$(api_of 1)"
has "$err" "has not recorded a block yet"

pay
height=$(height_of 2 main)
for n in 1 3; do
    checks=$((checks + 1))
    until_true 30 knows "$n" "$height" ||
        fail "node$n: not stamped: $(field "$n" .trouble)" \
            "$(tail -n 5 "$net/node$n/node.log")"
    is_proven "$n"
done
expect 0 vtchain settlement list --node "$(api_of 1)"
has "$out" "NAME" "notary" "UTC, number "
expect 0 vtchain settlement list --node "$(api_of 3)" --json
has "$(json '.[1].trouble')" "its certificate is not trusted" "mismatch"

# what it asked for before it was killed it asks for again
echo busy >tsa/mode
pay
checks=$((checks + 2))
until_true 30 complains 1 "HTTP 503" || fail "busy: [$(field 1 .trouble)]"
until_true 30 complains 3 "HTTP 503" || fail "busy: [$(field 3 .trouble)]"
asked=$(field 1 .asked.height)
stop_node KILL 1
echo other >tsa/mode
start_node 1
ready 1
checks=$((checks + 2))
until_true 10 remembers "$asked" || fail "forgot block $asked: $(field 1 .asked)"
until_true 30 complains 1 "no time stamp" || fail "other: [$(field 1 .trouble)]"
echo honest >tsa/mode
height=$(height_of 2 main)
for n in 1 3; do
    checks=$((checks + 1))
    until_true 60 knows "$n" "$height" || fail "not again: $(field "$n" .trouble)"
    same "$(field "$n" .trouble)" "" "trouble that is over"
    is_proven "$n"
done
no_breach
finish
