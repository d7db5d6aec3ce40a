#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# private.sh - private files on two real nodes, checked with the program age.
for tool in age openssl python3; do
    command -v "$tool" >/dev/null || {
        echo "$tool is not installed: skipped"
        exit 77
    }
done
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=core/modules/hosting/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/modules/hosting/tests/lib.sh"

nodes=2
make_net
sed -i 's/^block_interval .*/block_interval = 50ms/
    s/^signatures .*/signatures = schnorr, ed25519/' "$net/chains/main.ini"
start_data_nodes

echo 'a long password' >password
chmod 600 password
expect 0 vtchain key new lender --password-file password
expect 0 vtchain key new stranger --scheme ed25519 --no-password
alice=$(vtchain key address alice)
bob=$(vtchain key address bob)
lender=$(vtchain key address lender)
secret='credit record of an invented borrower'
yes "$secret" | head -c 1200000 >record

# refused EXIT CODE COMMAND...: vtchain fails with this error code.
refused()
{
    status=$1
    name=$2
    shift 2
    expect "$status" vtchain "$@" --json
    same "$(json .error.code)" "$name" "the error of $*"
}

readers()
{
    vtchain file readers "$id" --json | jq -r '[.[].reader] | sort | join(" ")'
}

sorted()
{
    printf '%s\n' "$@" | LC_ALL=C sort | xargs
}

unhex()
{
    tr -d '\n' | tr a-f A-F | basenc -d --base16
}

# identity NAME: writes NAME.age-key, for a key without a password.
identity()
{
    sed -n 's/^secret = //p' "$net/keys/$1.key" | unhex |
        python3 "$VT_TEST_SRC_DIR/core/modules/hosting/tests/age_identity.py" >"$1.age-key"
}

# ---- nothing is paid for while a reader is wrong -------------------------------
refused 1 no_reader_key file put record --readers bob --key alice
has "$out" "$bob" "vtchain file reader-key publish --chain main --key NAME"
refused 4 bad_input file put record --readers nobody --key alice
has "$out" "reader 'nobody'"
refused 4 bad_input file put record --readers '' --key alice
echo "main reader_key $(printf %064d 0)" >weak.actions
expect 0 vtchain tx compound weak.actions --key bob
refused 1 bad_reader_key file put record --readers bob --key alice
expect 0 vtchain key multisig board alice bob --threshold 2
refused 4 bad_input file reader-key publish --key board
has "$out" "multisig"
expect 0 vtchain file list --erased --json
same "$(json length)" 0 "files after refusals"

# ---- storing and reading -------------------------------------------------------
example 'file reader-key publish'
key=$(sed -n 's/.*the reader key of .* is //p' err.txt)
example 'file reader-key show' --json
same "$(json .key)" "$key" "the published key"
expect 0 vtchain file put record --readers "bob, $bob,alice" --key alice --json
id=$(json .id)
root=$(json .root)
same "$(json '"\(.size) \(.held)"')" "1200488 2" "the encrypted file"
same "$(readers)" "$(sorted "$alice" "$bob")" "readers"
example 'file readers' --json
same "$(json '.[] | select(.owner) | .reader')" "$alice" "the owner"
expect 0 vtchain file get "$id" copy --key bob --json
same "$(json .size) $(stat -c %a copy)" "1200000 600" "size and mode"
expect 0 cmp record copy
expect 0 sh -c "vtchain file get $id - --key alice | cmp - record"

# Repeating the command finds the same file, and has nothing left to send.
sent_by_alice()
{
    vtchain tx export "$alice" 2>/dev/null | cut -d, -f4,7 | grep ",$alice"
}
sent=$(sent_by_alice) || fail "no export"
expect 0 vtchain file put record --readers bob --key alice --json
same "$(json .id)" "$id" "the id on repeating"
expect 0 vtchain file put record --private --key alice
has "$err" "$bob still has an earlier grant"
same "$(sent_by_alice)" "$sent" "transactions on repeating"

refused 1 no_grant file get "$id" denied --key stranger
has "$out" "vtchain file grant $id"
refused 1 private file get "$id" denied
same "$(find . -name 'denied*')" "" "files after refusals"
: >busy.part
refused 4 bad_input file get "$id" busy --key bob
has "$out" busy.part

# A replaced key gets no download, and the new one does with a new grant.
expect 0 vtchain key new successor --no-password
expect 0 vtchain account rotate --to successor --key bob
expect 1 vtchain file get "$id" denied --key bob
has "$err" "current key"
refused 1 no_reader_key file put record --readers "$bob" --key alice
expect 0 vtchain file reader-key publish --key successor
expect 0 vtchain file put record --readers "$bob" --key alice
expect 0 vtchain file get "$id" inherited --key successor
expect 0 cmp inherited record
rm -f denied*
expect 0 vtchain account rotate --to bob --key successor
expect 0 vtchain file reader-key publish --key bob
expect 0 vtchain file grant "$id" "$bob" --key alice

# ---- age reads it: the owner as it is, a reader with its grant as the header ---
identity alice
identity bob
expect 0 vtchain file get "$id" stored --encrypted --key bob
expect 0 sh -c 'age -d -i alice.age-key stored | cmp - record'
expect 1 age -d -i bob.age-key stored
curl -s "http://$VTCHAIN_NODE/rpc" -d "{\"jsonrpc\": \"2.0\", \"id\": 1,
    \"method\": \"hosting.grant\", \"params\": {\"chain\": \"main\",
    \"file\": \"$id\", \"reader\": \"$bob\"}}" | jq -j .result.value.wrapped_key |
    unhex >grant
expect 0 sh -c 'tail -c +169 stored | cat grant - | age -d -i bob.age-key |
    cmp - record'
for size in 0 65536; do
    head -c "$size" record >edge
    expect 0 vtchain file put edge --private --copies 1 --key alice --json
    edge=$(json .id)
    expect 0 sh -c "vtchain file get $edge - --encrypted --key alice |
        age -d -i alice.age-key >edge.plain && cmp edge.plain edge"
    expect 0 vtchain file get "$edge" edge.copy --key alice --force
    expect 0 cmp edge edge.copy
    expect 0 vtchain file erase "$edge" --key alice
done

# ---- a file from age is read, and one that is cut off leaves nothing -----------
# store_foreign FILE: stores it as it is but private, with its header as bob's
# grant. Only the reader's 21 bytes are taken from a grant that the command makes.
expect 0 vtchain file grant "$id" bob --key alice --add-to sample.actions
store_foreign()
{
    expect 0 vtchain file put "$1" --dry-run --key alice --json
    foreign=$(json .id)
    size=$(printf %016x "$(json .size)" | fold -w2 | tac | tr -d '\n')
    echo "main file_store $(json .root)${size}01$(printf %032d 0)01$(printf %042d 0)" >store.actions
    expect 0 vtchain tx compound store.actions --key alice
    expect 0 vtchain file put "$1" --key alice
    echo "main read_grant $foreign$(cut -d' ' -f3 sample.actions |
        cut -c65-106)a8$(head -c 168 "$1" | basenc -w0 --base16)" >grant.actions
    expect 0 vtchain tx compound grant.actions --key alice
}
age -e -i bob.age-key -o whole record
store_foreign whole
expect 0 sh -c "vtchain file get $foreign - --key bob | cmp - record"
expect 0 vtchain file erase "$foreign" --key alice
head -c $((184 + 3 * 65552)) whole >short
store_foreign short
expect 4 vtchain file get "$foreign" denied --key bob
has "$err" "the owner stored a damaged file" "cut off"
same "$(find . -name 'denied*')" "" "plaintext of a damaged file"
expect 0 vtchain file erase "$foreign" --key alice

# ---- granting and revoking -----------------------------------------------------
refused 1 no_reader_key file grant "$id" lender --key alice
expect 0 vtchain sponsor set 10 --anybody --key alice
expect 0 vtchain file reader-key publish --key lender --password-file password \
    --sponsor "$alice"
refused 1 not_file_owner file grant "$id" lender --key bob
repeats vtchain file grant "$id" "$lender" --key alice
expect 0 vtchain file get "$id" lender.copy --key lender --password-file password
expect 0 cmp record lender.copy

# download [QUERY]: the status of a request that does not go through vtchain.
download()
{
    curl -s -o body -w '%{http_code}' "http://$VTCHAIN_NODE/files/main/$id/0${1:-}"
}
# pass_of NAME: follows docs/private-files.md, for a plain Ed25519 key.
pass_of()
{
    expiry=ffffffffffffff7f
    tag=$(printf VTC/filepass/1 | sha256sum | cut -c1-64)
    sed -n 's/^secret = /302e020100300506032b657004220420/p' \
        "$XDG_DATA_HOME/vtchain/keys/$1.key" | unhex >key.der
    { echo "$tag$tag$id$expiry" | unhex && printf main; } |
        openssl dgst -sha256 -binary >digest
    {
        echo "${expiry}0220" | unhex
        openssl pkey -in key.der -inform der -pubout -outform der | tail -c 32
        openssl pkeyutl -sign -rawin -inkey key.der -keyform der -in digest
    } | basenc -w0 --base16
}
expect 0 vtchain file reader-key publish --key stranger --sponsor "$alice"
expect 0 vtchain file grant "$id" stranger --key alice
pass=$(pass_of stranger)
same "$(download "?pass=$pass")" 200 "a reader's download"
expect 0 cmp -n 1048576 body stored
same "$(download) $(download "?pass=${pass}00")" "403 403" "downloads without a pass"
expect 0 vtchain file revoke "$id" stranger --key alice
same "$(download "?pass=$pass")" 403 "a revoked reader's download"
has "$(cat body)" "no grant"

example 'file revoke'
has "$err" "data nodes will refuse the reader"
# The old grant does not open the next version.
echo amended | cat record - >next
expect 0 vtchain file put next --private --copies 1 --key alice --json
next=$(json .id)
expect 1 sh -c "vtchain file get $next - --encrypted --key alice | tail -c +169 |
    cat grant - | age -d -i bob.age-key"
expect 0 vtchain file erase "$next" --key alice
refused 1 no_grant file get "$id" denied --key bob
refused 1 no_grant file revoke "$id" bob --key alice
refused 4 bad_input file revoke "$id" alice --key alice
same "$(readers)" "$(sorted "$alice" "$lender")" "readers after revoking"
example 'file grant'
expect 0 sh -c "vtchain file get $id - --key bob | cmp - record"

# A repeat does not restore a grant that was revoked since.
echo keyed >keyed
expect 0 vtchain file put keyed --readers bob --key alice --request-id keyed --json
keyed=$(json .id)
expect 0 vtchain file revoke "$keyed" bob --key alice
expect 0 vtchain file put keyed --readers bob --key alice --request-id keyed
refused 1 no_grant file get "$keyed" denied --key bob
expect 0 vtchain file erase "$keyed" --key alice

# An erased file that is stored again is closed to its former readers.
echo again >again
expect 0 vtchain file put again --readers bob --key alice --json
again=$(json .id)
expect 0 vtchain file erase "$again" --key alice
expect 0 vtchain file put again --readers lender --key alice --json
same "$(json .id)" "$again" "the id of the same content"
refused 1 no_grant file get "$again" denied --key bob
expect 0 vtchain file get "$again" again.copy --key lender --password-file password
expect 0 vtchain file erase "$again" --key alice

# ---- a file about a person -----------------------------------------------------
refused 2 usage file put next --subject bob --readers lender --key alice
refused 1 no_reader_key file put next --subject carol --key alice
expect 0 vtchain file put next --subject bob --key alice --json
about=$(json .id)
same "$(json .subject)" "$bob" "the subject"
expect 0 vtchain file list --subject bob --json
same "$(json '[.[].id] | join(" ")')" "$about" "files about the subject"
expect 0 vtchain file put next --subject stranger --dry-run --key alice --json
same "$(json ".id == \"$about\"")" false "equal bytes about somebody else"
refused 1 not_file_subject file grant "$about" stranger --key alice
refused 1 no_grant file get "$about" denied --key stranger
has "$out" "its subject can run"
expect 0 vtchain file grant "$about" stranger --key bob
expect 0 vtchain file put next --subject bob --key alice
for reader in alice bob stranger; do
    expect 0 sh -c "vtchain file get $about - --key $reader | cmp - next"
done
expect 0 vtchain file readers "$about" --json
same "$(json '.[] | select(.subject) | .reader')" "$bob" "the subject's grant"
refused 1 not_file_subject file revoke "$about" stranger --key alice
refused 4 bad_input file revoke "$about" bob --key bob
expect 0 vtchain file revoke "$about" stranger --key bob
refused 1 no_grant file get "$about" denied --key stranger

# The subject's new key renews the grants that it wants, and takes over its own.
expect 0 vtchain file grant "$about" stranger --key bob
heir=$(vtchain key show successor --json | jq -r .address)
refused 1 old_key_needed account rotate --to "$heir" --key bob
has "$out" --old-key --keep-old-key
expect 5 vtchain account rotate --to "$heir" --key bob --keep-old-key
expect 0 vtchain account accept --account "$bob" --key successor
refused 1 no_grant file get "$about" denied --key stranger
expect 0 vtchain file readers "$about" --json
same "$(json '[.[] | select(.ended | not) | .owner] | tostring')" "[true]" "the valid grants"
expect 0 vtchain file grant "$about" stranger --key successor
refused 1 bad_grant file get "$about" denied --key successor
has "$out" --old-key
refused 1 bad_grant file grant "$about" "$bob" --key successor --old-key stranger
expect 0 vtchain file grant "$about" "$bob" --key successor --old-key bob
for reader in alice successor stranger; do
    expect 0 sh -c "vtchain file get $about - --key $reader | cmp - next"
done

# With both keys at hand, the files of an owner and of a subject come along.
expect 0 vtchain file put record --private --key successor --json
own=$(json .id)
expect 0 vtchain account rotate --to bob --key successor
expect 0 sh -c "vtchain file get $about - --key bob | cmp - next"
expect 0 sh -c "vtchain file get $own - --key bob | cmp - record"
for file in "$about" "$own"; do
    expect 0 vtchain file erase "$file" --key bob
done
expect 0 vtchain file reader-key publish --key bob
refused 1 erased_for_good file put next --subject bob --key alice

# ---- erasing -------------------------------------------------------------------
# on_disk TEXT: the number of the nodes' files that contain it.
on_disk()
{
    grep -rlaF -- "$1" "$net"/node* 2>/dev/null | wc -l
}
same "$(on_disk "$secret")" 0 "files with plaintext"
expect 1 has_no_chunks '*'
expect 0 vtchain file erase "$id" --key alice
await has_no_chunks '*'
refused 1 erased file get "$id" denied --key bob
refused 1 erased file grant "$id" bob --key alice
expect 0 vtchain file show "$id" --json
same "$(json '"\(.root) \(.rent.state)"')" "$root erased" "what stays"
same "$(on_disk "$secret")" 0 "files with plaintext after erasing"

# ---- a rotation reaches the files of a subchain --------------------------------
printf '%s\n' '[chain]' 'name = gold' 'parent = main' 'consensus = pbft' \
    "genesis_time = $(($(date +%s) - 60))000" '[economy]' 'token = GLD' \
    'token_supply = 1000' '[registrars]' "alice = $alice" '[governors]' "alice = $alice" \
    '[genesis]' "$alice = 500 GLD" "$bob = 500 GLD" >gold.ini
expect 0 vtchain chain create gold --genesis gold.ini --validators 'node1; node2' --key alice
await vtchain account show "$alice" --chain gold
expect 0 vtchain data-node add "$net"/node*/node.crt --chain gold --key alice
eventually 'length == 2' data-node list --chain gold
expect 0 vtchain file put next --private --chain gold --key bob --json
id=$(json .id)
expect 0 vtchain account rotate --to successor --key bob
expect 0 sh -c "vtchain file get $id - --chain gold --key successor | cmp - next"

# A file that cannot be moved leaves the command pending, until it is repeated.
expect 0 vtchain key new keeper --password-file password
keeper=$(vtchain key address keeper)
refused 1 old_key_needed account rotate --to "$keeper" --key successor
has "$out" 'on gold'
expect 5 vtchain account rotate --to "$keeper" --key successor --keep-old-key
expect 0 vtchain account accept --account "$bob" --key keeper --password-file password
expect 5 vtchain account rotate --to keeper --key successor
has "$err" 'open only with the old one'
expect 0 vtchain account rotate --to keeper --key successor --password-file password
expect 0 sh -c "vtchain file get $id - --chain gold --key keeper --password-file password | cmp - next"
finish
