#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# certificate_forms.sh - certificates, keys, CRLs and requests in the forms that
# other tools write, between peers, on the API and in the ca commands.
# shellcheck source=tests/operations/certificates_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/certificates_lib.sh"

needs openssl iconv
umask 077
p384='ec -pkeyopt ec_paramgen_curve:P-384'
cat >req.cnf <<'CNF'
[req]
distinguished_name = none
string_mask = ${ENV::MASK}
[none]
[ca]
basicConstraints = critical, CA:TRUE
keyUsage = keyCertSign, cRLSign
[node]
keyUsage = digitalSignature
extendedKeyUsage = serverAuth, clientAuth
subjectAltName = DNS:node1, DNS:node2, DNS:localhost
2.25.337903845593736095694878380230985108040.1 = DER:030206C0
[crl]
database = index
default_md = sha256
default_crl_days = 1
CNF
MASK=utf8only
export MASK

# certify STEM SUBJECT KEY SECTION [ISSUER]: writes STEM.crt and STEM.key.
certify()
{
    # KEY is a list of words
    # shellcheck disable=SC2086
    require openssl req -x509 -config req.cnf -utf8 -subj "$2" -newkey $3 -noenc \
        -extensions "$4" -keyout "$1.key" -out "$1.crt" ${5:+-CA $5.crt -CAkey $5.key}
}

# resave FORM: PEM on standard input as an editor would save it.
resave()
{
    case $1 in
    bom) printf '\357\273\277' && sed 's/$/\r/' ;;
    indented) sed 's/^/    /' | tr '\n' '\r' ;;
    *) resave bom | iconv -f UTF-8 -t "$1" ;;
    esac
}

inspect()
{
    expect 0 vtchain ca inspect "$1" --json
}

make_pair
ini=$net/node1/node.ini
certify root /CN=根证书 rsa:2048 ca
certify upper /CN=Upper "$p384" ca root
certify lower /CN=Lower "$p384" ca upper
certify one '/O=Müller GmbH/CN=node1' rsa:2048 node lower
certify two /O=北京示例银行/CN=node2 "$p384" node lower
: >index
require openssl ca -config req.cnf -name crl -gencrl -cert lower.crt -keyfile lower.key \
    -out lower.crl
echo 'correct horse' >password
for stem in root upper lower one two; do
    openssl x509 -in "$stem.crt" -outform DER -out "$stem.der"
done

# ---- organisations ----

# organisation MASK ASN1-TYPE NAME
organisation()
{
    MASK=$1
    certify named "/O=$3/CN=node1" "$p384" node lower
    MASK=utf8only
    has "$(openssl asn1parse -in named.crt)" "$2"
    inspect named.crt
    same "$(json '[.organisation, .warning, .fitness] | join("|")')" "$3||yes" "$2"
}

longest=$(printf '银%.0s' $(seq 64))
organisation utf8only UTF8STRING "$longest"
organisation MASK:0x800 BMPSTRING 北京示例银行
organisation MASK:0x4 T61STRING 'Société Générale'
for row in '/O=One/O=Two|more than once' '/O=MÃ¼ller|-utf8' "/O=a$(printf '\033')b|control"; do
    certify odd "${row%|*}/CN=node1" "$p384" node lower
    expect 0 vtchain ca inspect odd.crt
    has "$err" "${row#*|}"
done
expect 0 ca issue long --unencrypted-key --organisation "$longest" --key-type p384
expect 0 ca renew long --json
same "$(json '.[0].organisation')" "$longest" "a renewed organisation"
expect 4 ca issue longer --unencrypted-key --organisation "$longest银"
has "$err" '64 characters'

# ---- requests ----

# request NAME SUBJECT KEY: writes the PEM request NAME.csr.
request()
{
    mkdir "$1"
    # shellcheck disable=SC2086
    require openssl req -new -config req.cnf -utf8 -subj "$2/CN=$1" -newkey $3 -noenc \
        -keyout "$1/tls.key" -out "$1.csr"
    cp "$1.csr" "$1/node.csr"
}

for form in der bom UTF-16LE; do
    request "$form" /O=北京示例银行 "$p384"
    case $form in
    der) openssl req -in der.csr -outform DER ;;
    *) resave "$form" <"$form.csr" ;;
    esac >"$form/node.csr"
    expect 0 ca request "$form" --unencrypted-key
    expect 0 ca approve "$form" --json
    same "$(json '.[0].organisation')" 北京示例银行 "a request in $form"
done
request twice /O=One/O=Two "$p384"
expect 4 ca request twice --unencrypted-key
has "$err" 'more than once'
request weak '' rsa:1024
expect 4 ca request weak --unencrypted-key
has "$err" 'weak key'
expect 0 ca issue rsa --unencrypted-key --key-type rsa2048
has "$(openssl x509 -in rsa/node.crt -noout -text)" '(2048 bit)'

# ---- files that cannot work ----

# refused CERTIFICATE KEY CA WORDS
refused()
{
    cp "$1" "$net/node1/node.crt"
    cp "$2" "$net/node1/tls.key"
    cp "$3" "$net/node1/ca.crt"
    run vtchaind --check "$ini"
    same "$((code > 0))" 1 "failure for $4"
    has "$out$err" "$4"
}

ln -s "$VT_TEST_BUILD_DIR/vtchaind" bin/vtchaind
cat upper.crt root.crt one.crt lower.crt >one.pem
refused one.crt one.key root.crt 'append its intermediate'
refused one.pem one.key lower.crt 'no root certificate'
openssl pkcs12 -export -in one.crt -inkey one.key -passout pass:x -out one.pfx
refused one.pfx one.key root.crt 'openssl pkcs12'
refused one.pem one.pfx root.crt 'openssl pkcs12'
certify small /CN=node1 rsa:1024 node root
refused small.crt small.key root.crt 'RSA of 2048'

# ---- peers, the API and its client ----

# save FORM STEM FOLDER: the four files of a node, the chain out of order.
save()
{
    cat upper.crt "$2.crt" lower.crt >chain.pem
    case $1 in
    der)
        cat lower.der upper.der "$2.der" >"$3/node.crt"
        openssl pkey -in "$2.key" -outform DER -out "$3/tls.key"
        ;;
    p7b)
        openssl crl2pkcs7 -nocrl -certfile chain.pem -out "$3/node.crt"
        openssl pkcs8 -topk8 -in "$2.key" -passout file:password -outform DER \
            -out "$3/tls.key"
        ;;
    *)
        resave "$1" <chain.pem >"$3/node.crt"
        openssl pkey -in "$2.key" -traditional -aes256 -passout file:password |
            resave "$1" >"$3/tls.key"
        resave "$1" <root.crt >"$3/ca.crt"
        resave "$1" <lower.crl >"$3/crl.pem"
        return
        ;;
    esac
    cp root.der "$3/ca.crt"
    openssl crl -in lower.crl -outform DER -out "$3/crl.pem"
}

# The CLI presents node2's files to node1's API; used by eventually.
# shellcheck disable=SC2317
connected()
{
    vtchain peers --json --node "https://localhost:$((first_port + 51))" \
        --tls-ca "$net/node2/ca.crt" --tls-cert "$net/node2/node.crt" \
        --tls-key "$net/node2/tls.key" --tls-password-file password |
        jq -e 'any(.[]; .name == "node2" and .connected)'
}

for n in 1 2; do
    set_option "$net/node$n/node.ini" network certificate_password "$work/password"
done
set_option "$ini" api certificate node.crt
set_option "$ini" api certificate_key tls.key
set_option "$ini" api certificate_password "$work/password"
set_option "$ini" api client_certificates required
for form in der p7b bom indented UTF-16LE UTF-16BE; do
    save "$form" one "$net/node1"
    save "$form" two "$net/node2"
    inspect "$net/node1/node.crt"
    same "$(json '.name + " " + .fitness')" "node1 yes" "a chain in $form"
    start_all
    eventually 30 connected || { echo "in $form: $(connected 2>&1)" && finish; }
    stop_all KILL
done
finish
