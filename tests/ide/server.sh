#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# server.sh - the guards of `vtchain ide`: its secret, its origin, its folder,
# its list of commands and its limits.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"
command -v curl >/dev/null || { echo "needs curl"; exit 77; }

mkdir project outside
echo private >outside/file
expect 4 vtchain ide missing
has "$err" "missing: No such file" "name a folder"

vtchain ide project --json --node "unix:$work/none.sock" >ide.json &
server=$!
trap 'kill $server 2>/dev/null; rm -rf "$work"' EXIT
while [ ! -s ide.json ] && kill -0 $server; do sleep 0.05; done
[ "$(jq -r .error.code ide.json)" != no_pages ] || { echo "needs npm for the page"; exit 77; }
url=$(jq -r .url ide.json)
origin=${url%%/#*}
secret=${url##*=}
same "${origin%:*} ${#secret}" "http://127.0.0.1 64" "the address"

# ask STATUS PATH [CURL-OPTION...]: without the secret. The body is in $out.
ask()
{
    status=$1
    route=$2
    shift 2
    same "$(curl -s --noproxy '*' --max-time 120 --path-as-is -o out.txt -D head.txt \
        -w '%{http_code}' "$@" "$origin$route")" "$status" "$route $*"
    out=$(head -c 2000 out.txt)
}

api()
{
    ask "$@" -H "Authorization: Bearer $secret"
}

version()
{
    sed -n 's/^File-Version: \([0-9a-f]*\).*/\1/p' head.txt
}

# job STATUS JSON
job()
{
    api "$1" /api/run -d "$2"
}

# The page needs no secret, and all else does.
ask 200 /
has "$(cat head.txt)" "default-src 'none'" "frame-ancestors 'none'" nosniff
ask 200 /sandbox.js -H 'Origin: null'
ask 403 /main.js -H 'Origin: null'
ask 200 /sandbox.html
has "$(cat head.txt)" "sandbox allow-scripts allow-forms; default-src 'none'"
for path in /api/session /api/files/ /api/sdk/; do
    ask 401 $path
    ask 401 $path -H "Authorization: Bearer ${secret%?}"
    ask 401 $path -H "Authorization: Bearer ${secret%?}x"
    api 200 $path
done
ask 401 /api/files/new -X PUT -d text
ask 401 /api/run -d '{"command": "key list"}'
ask 401 /rpc -d '{"id": 1, "method": "chain.list"}'
api 403 /api/session -H "Host: example.invalid:${origin##*:}"
api 403 /api/session -H "Origin: http://example.invalid"
api 403 /api/session -H "Origin: null"
api 200 /api/session -H "Origin: $origin"
api 503 /rpc -d '{"id": 1, "method": "chain.list"}'
ask 400 /../ide/index.html
ask 200 / -H 'Sec-Fetch-Site: cross-site' # a link on another page

# The guards of a node's API hold here too.
ask 431 / -H "X-Long: $(printf '%16384s' x | tr ' ' x)"
ask 414 "/$(printf '%2048s' x | tr ' ' x)"
ask 405 / -X TRACE
has "$(cat head.txt)" "PUT, DELETE"
api 400 /api/files/new -X PUT -d text -H 'Content-Length: 4' -H 'Transfer-Encoding: chunked'

# Browsers leave these characters unencoded.
api 200 '/api/files/[a]|100%' --globoff -X PUT -d text -H 'Transfer-Encoding: chunked'
same "$(cat 'project/[a]|100%')" text "a file with an unusual name"
api 200 '/api/files/[a]|100%25' --globoff -X DELETE

# A save keeps every byte and the mode, and never overwrites what it has not seen.
printf '\377\376a\0\r\0\n\0' >bytes
api 200 /api/files/a/%E5%90%88%E7%BA%A6%20+.txt -X PUT --data-binary @bytes
expect 0 cmp bytes "project/a/合约 +.txt"
printf one >project/file
chmod 750 project/file
api 409 /api/files/file -X PUT -d two
api 200 /api/files/file
first=$(version)
api 200 /api/files/file -X PUT -d two -H "File-Version: $first"
second=$(version)
same "$(cat project/file) $(stat -c %a project/file)" "two 750" "a saved file"
api 409 /api/files/file -X PUT -d three -H "File-Version: $first"
printf own >project/file
api 409 /api/files/file -X PUT -d three -H "File-Version: $second"
same "$(json .error.code) $(cat project/file)" "changed own" "a change on disk"
api 409 /api/files/gone/file -X PUT -d three -H "File-Version: $second"
api 409 /api/move -d '{"from": "file", "to": "a"}'
api 200 /api/move -d '{"from": "file", "to": "b/c/moved"}'
same "$(cat project/b/c/moved)" own "a moved file"

# No path leaves the folder.
ln -s ../outside project/link
ln -s ../outside/file project/alias
ln -s ../../outside project/b/link
mkdir project/.git
mkfifo project/pipe
for path in ../outside/file a/../../outside/file %2e%2e/outside/file a%2f..%2f..%2foutside%2ffile \
    "$work/outside/file" a//b .git/config a%00b a%0ab %ff 1/2/3/4/5/6/7/8/9/0/1/2/3/4/5/6/7; do
    api 400 "/api/files/$path"
    api 400 "/api/files/$path" -X PUT -d text
    api 400 "/api/files/$path" -X DELETE
done
for path in link/file alias; do
    api 403 /api/files/$path
    api 403 /api/files/$path -X PUT -d text -H "File-Version: $(sha256sum <outside/file | cut -c-64)"
done
api 403 /api/files/link/new -X PUT -d text
api 403 /api/files/link/file -X DELETE
api 403 /api/move -d '{"from": "link/file", "to": "taken"}'
api 403 /api/move -d '{"from": "b/c/moved", "to": "link/moved"}'
api 400 /api/move -d '{"from": "b/c/moved", "to": "../moved"}'
api 400 /api/files/pipe
api 400 /api/sdk/../../COPYING
api 404 /api/sdk/new -X PUT -d text
api 200 /api/files/b -X DELETE
api 200 /api/files/
same "$(json '[.entries[] | .path + ":" + .kind] | sort | join(" ")')" \
    "a/合约 +.txt:file a:folder alias:other link:other pipe:other" "the listing"

# Only the listed commands run, with the listed options, in the folder.
job 200 '{"command": "contract new", "args": ["a b;c"], "options": {"language": "python"}}'
expect 0 test -f "project/a b;c/contract.py"
job 200 '{"command": "contract new", "args": ["--help"]}'
expect 0 test -f project/--help/contract.js
job 200 '{"command": "contract show", "args": ["a b;c"]}'
same "$(json .error.code)" unreachable "the error of a command"
for call in '"command": "key export", "args": ["alice"]' '"command": "contract"' \
    '"command": "contract build", "options": {"plugins": "a"}' \
    '"command": "contract build", "options": ["--plugins=a"]' \
    '"command": "contract query", "options": {"node": "unix:a"}' \
    '"command": "contract call", "options": {"key": "../outside/file"}' \
    '"command": "contract build", "args": [1]' \
    '"command": "contract new", "args": ["../outside/new"]' \
    '"command": "contract test", "args": [".", "a", "../outside/file"]' \
    '"command": "npm install"' '"command": "npm install", "args": ["../outside"]' \
    '"command": "npm install", "args": ["a", "--global"]' \
    '"command": "npm install", "args": ["a", "../outside"]' \
    '"command": "app new", "options": {"describe": "../outside/file"}' \
    '"command": "app new", "options": {"describe": "alias "}'; do
    job 400 "{$call}"
done
job 403 '{"command": "contract new", "args": ["link/new"]}'
job 403 '{"command": "app new", "options": {"describe": "alias"}}'
job 400 "$(jq -n '{command: "contract call", args: [range(200) | tostring]}')"
job 400 '{"command": '
same "$(ls outside) $(cat outside/file)" "file private" "the folder beside the project"

# Limits
truncate -s 8M project/large
api 200 /api/files/large
echo >>project/large
api 413 /api/files/large
api 413 /api/files/copy -X PUT --data-binary @project/large
mkdir project/many
(cd project/many && seq 5000 | xargs touch)
api 200 /api/files/
same "$(json '[(.entries | length), .truncated] | join(" ")')" "5000 true" "a large folder"
same "$(find project -name '.vtchain-save*')" "" "temporary files"

kill $server
expect 0 wait $server

# Without a network, it starts one and takes it down again.
expect 0 sh -c "$(vtchain help ide --json | jq -r '.commands[0].example') --json --port $(reserve_ports)"
expect 3 vtchain status --node "$(json .node)"
finish
