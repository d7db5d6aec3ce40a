#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# authorities.sh - the isolated adapter against the kinds of authority that
# exist: P-384, RSA-PSS, one that wants a password and one that refuses. The
# README's check accepts their stamps after the certificates have expired.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

needs openssl python3 faketime
here=$VT_TEST_SRC_DIR/plugins/settlement/timestamp

# authority NAME MODE KEY-OPTIONS...: starts one, with a root of its own.
authority()
{
    name=$1
    mkdir "$name"
    echo "$2" >"$name/mode"
    shift 2
    require openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-384 -nodes \
        -subj /CN=root -days "${root_days:-2}" \
        -keyout "$name/root.key" -out "$name/root.crt"
    require openssl req -x509 -newkey "$@" -nodes -subj /CN=stamps -days "${days:-1}" \
        -CA "$name/root.crt" -CAkey "$name/root.key" \
        -addext basicConstraints=CA:FALSE \
        -addext extendedKeyUsage=critical,timeStamping \
        -keyout "$name/tsa.key" -out "$name/tsa.crt"
    cat "$name/tsa.key" "$name/tsa.crt" >"$name/tls.pem"
    echo 01 >"$name/serial"
    printf '%s\n' '[tsa]' 'default_tsa = one' '[one]' "serial = $name/serial" \
        "signer_cert = $name/tsa.crt" "signer_key = $name/tsa.key" \
        "certs = $name/root.crt" 'signer_digest = sha384' 'digests = sha256' \
        'default_policy = 1.2.3.4' >"$name/tsa.cnf"
    python3 "$here/tests/authority.py" "$name" >"$name/log" 2>&1 &
}

# settle NAME AUTHORITY PINNED-CERTIFICATE [USERINFO@]
settle()
{
    eventually 60 test -s "$2/ports"
    host=127.0.0.1:$(cut -d' ' -f1 "$2/ports")
    set_option "$net/node1/node.ini" settlements "$1" timestamp
    printf '%s\n' "[settlement.$1]" 'every = 1s' 'isolation = process' \
        "hosts = $host" "url = http://${4:-}$host/" \
        "trust = $(openssl x509 -in "$3" -noout -fingerprint -sha256 | cut -d= -f2)" \
        >>"$net/node1/node.ini"
}

# field NAME FILTER; fails if the result is null or false.
field()
{
    on_node 1 settlement list --json | jq -er ".[] | select(.name == \"$1\") | $2"
}

# troubled NAME TEXT
troubled()
{
    eventually 60 field "$1" ".trouble // \"\" | contains(\"$2\")" ||
        field "$1" .trouble
}

# check_later NAME ROOT: the README's commands, when the certificates have expired.
check_later()
{
    require on_node 1 settlement proof "$1" block.tsr
    cp "$2" authority.pem
    # shellcheck disable=SC2016
    sed -n '/^```sh/,/^```$/{/^```/!p}' "$here/README.md" >check.sh
    run faketime '+30 days' sh -e check.sh
}

authority p384 honest ec -pkeyopt ec_paramgen_curve:P-384
authority pss pss rsa:2048
echo 'jörg:p@ss' >pss/login
authority refusing reject ec -pkeyopt ec_paramgen_curve:P-256
authority forging forged rsa:2048
make_chain pbft 1
cp "$net/node1/node.ini" plain.ini
settle p384 p384 p384/root.crt
settle pss pss pss/tsa.crt 'j%C3%B6rg:p%40ss@'
settle guessing pss pss/tsa.crt 'joerg:secret-word@'
settle unparsed pss pss/tsa.crt 'joerg:secret-word@x@'
settle stranger p384 pss/root.crt
settle refusing refusing refusing/root.crt
settle forging forging forging/root.crt
start_all
ready 1
require pay_bob 1 1
height=$(height_of 1 main)

for name in p384 pss; do
    eventually 60 field "$name" ".settled.height >= $height" || field "$name" .trouble
    check_later "$name" "$name/root.crt"
    same "$code" 0 "the README's check of $name [$err]"
    expect 0 on_node 1 block show "$out" --json
    same "$(json ".height >= $height")" true "the block that the check prints"
done
check_later pss p384/root.crt
same "$((code > 0))" 1 "the README's check with another authority's root"

troubled guessing 'HTTP 401'
troubled unparsed 'is not an http'
troubled stranger 'fingerprint'
troubled refusing 'status rejection, badAlg: Message digest algorithm is not supported'
troubled forging 'no time stamp'
same "$(field forging .settled)" null "a stamp with a wrong signature"
run on_node 1 settlement list --json
same "$(cat out.txt "$net/node1/node.log" | grep secret-word)" "" "a password in messages"

# Certificates are judged as of the stamp, also after 2038. In `orphan`, only the
# root has expired.
authority early honest ec -pkeyopt ec_paramgen_curve:P-256
echo '-1 day' >early/clock
authority expired honest ec -pkeyopt ec_paramgen_curve:P-256
echo '+36 hours' >expired/clock
days=20000
authority orphan honest ec -pkeyopt ec_paramgen_curve:P-256
echo '+3 days' >orphan/clock
root_days=20000
authority late honest ec -pkeyopt ec_paramgen_curve:P-256
echo '2070-01-31 12:00:00 UTC' >late/clock
stop_node TERM 1
cp plain.ini "$net/node1/node.ini"
for name in early expired orphan late; do
    settle "$name" "$name" "$name/root.crt"
done
start_node 1
ready 1
eventually 60 field late '.settled.reference // "" | contains("2070-01-31 12:00")' ||
    field late .
troubled early 'certificate is not yet valid'
troubled expired 'certificate has expired'
troubled orphan 'certificate has expired'
finish
