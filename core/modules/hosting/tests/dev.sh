#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# dev.sh - `vtchain file` on a development network as it comes, its routes, and
# bad input.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=core/modules/hosting/tests/lib.sh
. "$VT_TEST_SRC_DIR/core/modules/hosting/tests/lib.sh"

"$vtchain" dev --no-web --keep "$net" --nodes 2 --engines '' --json \
    --port "$(reserve_ports)" >dev.json 2>dev.log &
if ! until_true 60 grep -q accounts dev.json; then
    fail "no network: $(cat dev.log)"
    finish
fi
api=$(jq -r '.nodes[0].api' dev.json)

# http STATUS PATH [CURL OPTIONS]: the body goes to the file `body`.
http()
{
    status=$1
    path=$2
    shift 2
    same "$(curl -s -o body -w '%{http_code}' "$@" "http://$api/files/$path")" \
        "$status" "$path $*"
}

# Nothing is sent before the first file.
expect 0 vtchain chain status main --json
same "$(json .txs_total)" 0 "transactions of a new network"
expect 0 vtchain data-node status --json
same "$(json '"\(.state) \(.problem)"')" "uncertified null" "an idle service"

head -c 2100000 /dev/urandom >report.pdf
expect 0 vtchain file put report.pdf --key alice --dry-run --json
id=$(json .id)
expect 0 vtchain file list
has "$out" "no files"
http 404 "main/$id"

# ---- the examples ------------------------------------------------------------
example 'file put' --json
same "$(json '"\(.id) \(.held) \(.rent.state)"')" "$id 2 paid" "the stored file"
example 'file get'
expect 0 cmp report.pdf copy.pdf
expect 1 vtchain chain set main chain.tx_max=4KiB --key alice
has "$err" "would break the proofs of hosted files" "the smallest value that works is 5"
for command in 'file list' 'file show'; do
    example "$command"
    has "$out" "$id" paid
done
example 'data-node list'
has "$out" "http://$api"
example 'data-node add'
expect 0 vtchain file list --owner bob --json
same "$(json length)" 0 "bob's files"

# A subchain has no registrars at first, and this one has a minimum fee.
repeats vtchain file put report.pdf --chain trade --key bob
same "$(json .held)" 2 "copies on trade"
expect 1 vtchain file put copy.pdf --copies 1 --chain trade --key bob --request-id "$request_id"
has "$err" "other contents"

# ---- downloads -----------------------------------------------------------------
served()
{
    for node in $(jq -r '.nodes[].api' dev.json); do
        curl -s "http://$node/metrics"
    done | awk '/^vtchain_hosting_served_bytes_total/ { n += $2 } END { print n }'
}
# Of a longer partial file with a wrong second chunk, only that is fetched.
{ head -c 1500000 report.pdf && printf wrong && tail -c +1500006 report.pdf &&
    echo more; } >resumed.pdf.part
before=$(served)
expect 0 vtchain file get "$id" resumed.pdf
expect 0 cmp report.pdf resumed.pdf
same $(($(served) - before)) 1048576 "bytes fetched on resuming"
# shellcheck disable=SC2016
expect 0 sh -c 'vtchain file get "$1" - | cmp - report.pdf' sh "$id"
expect 4 vtchain file get "$id" copy.pdf
has "$err" --force
expect 0 vtchain file get "$id" copy.pdf --force

# ---- the routes ----------------------------------------------------------------
http 200 "main/$id"
same "$(wc -c <body)" 96 "the length of the chunk list"
cp body list
http 200 "main/$id" --data-binary @list
same "$(od -An -tx1 body)" " 00" "the chunks that a holder lacks"
http 200 "main/$id/2"
expect 0 sh -c 'tail -c +2097153 report.pdf | cmp - body'
http 400 "main/$id/3"
http 400 "main/$id/x"
http 400 "main/$id" --data-binary @report.pdf
http 400 "main/$id" --data-binary "$(printf %096d 0)"
http 400 "main/$id/2" --data-binary @list
http 404 "nowhere/$id"

# ---- bad input -----------------------------------------------------------------
: >empty
mkfifo pipe
for row in 'empty:is empty' 'pipe:not a regular file' '.:not a regular file' \
    'absent:No such file'; do
    expect 4 vtchain file put "${row%:*}" --key alice
    has "$err" "${row%:*}" "${row#*:}"
done
expect 4 vtchain file put report.pdf --copies 3 --key alice
has "$err" "has 2 data nodes"
expect 4 vtchain file show report.pdf
expect 4 vtchain file grant "$id" bob --key alice
has "$err" "is public"
expect 1 vtchain file show "$(printf %064d 0)" --json
same "$(json .error.code)" not_found "an unknown file"
expect 1 vtchain file erase "$id" --key bob --json
same "$(json .error.code)" not_file_owner "erasing another's file"
while IFS='|' read -r edit message; do
    sed "$edit; s/^data .*/data = unused/" "$net/node1/node.ini" >"$net/node1/bad.ini"
    expect 4 vtchain node "$net/node1/bad.ini" --check
    has "$err" "[hosting]" "$message"
done <<'END'
s,^url .*,url = example.org:80,|give http://host:port
s,^url .*,url = http://example.org,|the port is missing
END
sed 's/^roles .*/roles = consensus/; s/^data .*/data = unused/' \
    "$net/node1/node.ini" >"$net/node1/bad.ini"
expect 0 vtchain node "$net/node1/bad.ini" --check
has "$err" "keeps no files" "the role data"

# ---- erasing -------------------------------------------------------------------
example 'file erase'
await has_no_chunks '*'
http 410 "main/$id/0"
expect 1 vtchain file get "$id" gone.pdf --json
same "$(json .error.code)" erased "getting an erased file"
expect 1 test -e gone.pdf.part
expect 0 vtchain file list --erased --json
same "$(json '.[0].rent.state')" erased "the erased file"
finish
