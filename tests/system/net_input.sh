#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_input.sh - files as Windows saves them and values as people type them
# give the same result as their plain forms; see docs/input.md.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

for tool in iconv openssl; do
    command -v "$tool" >/dev/null || { echo "skipped: no $tool" && exit 77; }
done
umask 077
mark=$(printf '\357\273\277')
nbsp=$(printf '\302\240')
forms="notepad powershell unicode_be mac"

# save FORM: standard input as that program would save it.
save()
{
    case $1 in
    notepad) printf %s "$mark" && sed 's/$/\r/' ;;
    powershell) save notepad | iconv -f UTF-8 -t UTF-16LE ;;
    unicode_be) save notepad | iconv -f UTF-8 -t UTF-16BE ;;
    mac) tr '\n' '\r' ;;
    pasted) sed "s/^/$nbsp /; s/ = /$nbsp= /; s/\$/ /" && echo ;;
    esac
}

echo "== secrets, passwords and keys"
secret=$(printf 'c3%.0s' $(seq 32))
bob=vt1q8vtqsdaxetgr824j8g2vwlhwz7kr0ue9yg63w6m
echo " 上海 horse " >password
for form in $forms; do
    echo "0x$secret" | save "$form" >secret
    save "$form" <password >saved
    expect 0 vtchain key import "./$form.key" --secret-file secret \
        --password-file saved
    save pasted <"$form.key" | save "$form" >copy.key
    expect 0 vtchain key export ./copy.key --out "$form.secret" \
        --password-file password
    same "$(cat "$form.secret")" "$secret" "the secret saved by $form"
done
echo "上海 horse" >trimmed
expect 1 vtchain key export ./mac.key --out none --password-file trimmed
has "$err" "wrong password"
echo " 上海 horse  " >padded
expect 1 vtchain key export ./mac.key --out none --password-file padded
has "$err" "wrong password" "spaces around the first line"

echo "== UTF-16 without a mark opens the key that release 0.3.0 made with it, and no new one"
iconv -f UTF-8 -t UTF-16BE password >unmarked
expect 0 vtchain key export ./mac.key --out unmarked.secret --password-file unmarked
expect 4 vtchain key new ./none.key --password-file unmarked
has "$err" unmarked:1 "save it as UTF-8"

echo "== keys that were encrypted with the raw bytes of a password file"
echo "correct horse" >password
save powershell <password >saved
# Release 0.1.0 made this key with the file `saved`.
cat >old.key <<'END'
; VTChain key: whoever can open it can spend. Keep a copy elsewhere.
[key]
version = 1
scheme = schnorr
public_key = 438a4f623099e7c238970a8481b03d449fd45cc2c2185e739b28f28ce5342bb3
address = vt1q8vtqsdaxetgr824j8g2vwlhwz7kr0ue9yg63w6m
protection = scrypt-aes-256-gcm
salt = 7d79e08f9c9b6c90e02d665e397100df
nonce = 9b024bed9348026574d2a9c3
secret = 6cbbe2f189670462ac08e7cefa4a7e318326777e847d7a6ca40369f48afab048
tag = 9190c5caf23af4b3605235d2ede59df1
END
expect 1 vtchain key export ./old.key --out none --password-file password
expect 0 vtchain key password ./old.key --password-file saved \
    --new-password-file saved
has "$out" "$bob"
has "$err" "raw bytes"
expect 0 vtchain key export ./old.key --out old.secret --password-file password
same "$(cat old.secret)" "$secret" "the secret of the old key"

echo "${mark}correct horse" >saved
expect 0 vtchain ca init old --ca old-ca --password-file saved
expect 0 vtchain ca issue one --ca old-ca --unencrypted-key --password-file password
for key in old-ca/roots/*.key old-ca/issuers/*.key; do
    expect 0 openssl pkey -in "$key" -passin file:password -aes256 \
        -passout file:saved -out sealed
    mv sealed "$key"
done
expect 0 vtchain ca issue two --ca old-ca --unencrypted-key --password-file saved
has "$err" "raw bytes"

echo "== amounts, addresses and ids"
start_single_node
expect 0 vtchain tx send "$nbsp$bob " "１，２５０。５" bvc --key alice \
    --wait FINAL --json
id=$(json .id)
expect 0 vtchain tx show "0x$(echo "$id" | tr a-f A-F)" --json
same "$(json .tx.amount)" 1250.5 "a full-width amount"
expect 0 vtchain account show '“'"$bob"'”'
expect 4 vtchain tx send "$bob" 1,250 --key alice
has "$err" ambiguous "write 1250" "or 1.250"
expect 4 vtchain tx send "$bob" 1.25E+03 --key alice
has "$err" "all digits"
expect 0 vtchain asset register GLD --decimals 2 --key alice
gold=$(vtchain key address alice)/GLD
expect 4 vtchain asset issue "$bob" 1.001 "$gold" --key alice
has "$err" "too many decimal places" "GLD has 2"
expect 4 vtchain asset issue "$bob" 1.250 "$gold" --key alice
has "$err" ambiguous "write 1250" "or 1.25 if"
expect 1 vtchain asset show GLD
has "$err" ISSUER/SYMBOL
expect 1 vtchain rpc nope
has "$err" "no method nope" rpc.discover
expect 4 vtchain block show 1.000
has "$err" ambiguous
expect 0 vtchain block show 0x1 --json
expect 0 vtchain block show "0x$(json .id)" --json
same "$(json .height)" 1 "a block by its id"

echo "== proofs"
expect 0 vtchain tx send "$bob" 1 --key alice --proof
cp out.txt proof.json
expect 0 vtchain tx verify proof.json --genesis main.ini
verdict=$out
for form in $forms pasted; do
    save "$form" <proof.json >saved
    same "$(vtchain tx verify - --genesis main.ini <saved 2>&1)" "$verdict" \
        "a proof saved by $form"
done
{
    printf '%s\n' '```json' '// "the proof'
    sed '$s/}$/,}/' proof.json
    echo '```'
} >chat.json
expect 0 vtchain tx verify chat.json --genesis main.ini
same "$out" "$verdict" "a proof copied from a chat"
printf '{\n"a": "\261\261"}' >gbk.json
expect 4 vtchain tx verify gbk.json --genesis main.ini
has "$err" gbk.json:2 "save it as UTF-8"

echo "== organisations"
# allow OPTION...: sets the read policy; its organisations are then in $names.
allow()
{
    expect 0 vtchain read-policy set main --access Listed --key alice "$@"
    warning=$err
    run vtchain read-policy show main --json
    names=$(json '.organisations | join("|")')
}
allow --organisations "Acme Co., Ltd."
same "$names" "Acme Co.|Ltd." "names without quotes"
has "$warning" warning '"Acme Co., Ltd."'
allow --organisations '"Acme Co., Ltd."，北京示例银行、"""A"" Bank"'
same "$names" '"A" Bank|Acme Co., Ltd.|北京示例银行' "names in quotes"
allow --admit node9
same "$names" '"A" Bank|Acme Co., Ltd.|北京示例银行' "names that were not given"

echo "== parameters reach the chain in the strict spelling"
expect 0 vtchain chain set main chain.block_max=1536KiB economy.burn_max=1000.5 \
    --at 1000 --key alice --dry-run
strict=$out
expect 0 vtchain chain set main "Chain.Block_Max = 1.5 mib" \
    economy.burn_max=1,000.5 --at 1,000 --key alice --dry-run
# Only the payload, which begins with the height, has nothing random.
payload='s/.*\(e8030000000000000500.*\).\{128\}$/\1/'
same "$(echo "$out" | sed "$payload")" "$(echo "$strict" | sed "$payload")" "the payload"
finish
