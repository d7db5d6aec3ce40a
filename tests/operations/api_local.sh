#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154
#
# api_local.sh - a node that is not exposed trusts no forwarded request, and
# lets nobody administer it without a token.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

main='{"chain":"main"}'
admin_token=$net/node1/data/admin.token
make_chain raft 1 1
set_option "$net/main.ini" channel access listed
new_token reader main:read
new_token operator '*:all'
url=http://$(api_of 1)
start_node 1
ready 1

echo "== a forwarded request is anonymous"
has "$(rpc chain.status "$main")" '"result"'
for field in 'Forwarded: for=192.0.2.9' 'Via: 1.1 proxy' 'X-Forwarded-For: 192.0.2.9' \
    'X-Forwarded-Host: example.org' 'X-Forwarded-Proto: https' 'X-Real-IP: 192.0.2.9'; do
    has "$(rpc chain.status "$main" -H "$field")" 'no chain'
done
has "$(rpc chain.status "$main" --http1.0)" 'no chain'
has "$(rpc chain.status "$main" --http1.0 -H "$(bearer reader)")" '"result"'

echo "== administration needs a token, which the command finds by itself"
has "$(rpc backup.begin "$main")" -32005 "$admin_token"
has "$(rpc backup.begin "$main" -H "$(bearer reader)")" -32005
has "$(rpc backup.begin "$main" -H "$(bearer operator)")" '"session"'
has "$(rpc events.seek '{"chain":"main","cursor":"service.shop","height":1}')" -32005
same "$(stat -c %a "$admin_token")" 600 "the mode of the token"
expect 0 on_node 1 backup create direct
expect 0 vtchain backup create named --node "localhost:${url##*:}"

echo "== the command sends that token to no other port or address, such as a tunnel's"
for tunnel in "127.0.0.1:$((first_port + 90))" "127.0.0.2:${url##*:}"; do
    python3 -c 'import asyncio, sys
async def copy(source, target):
    while data := await source.read(65536):
        target.write(data)
    target.close()
async def serve(reader, writer):
    answer, node = await asyncio.open_connection("127.0.0.1", sys.argv[2])
    await asyncio.gather(copy(reader, node), copy(answer, writer))
async def main():
    await (await asyncio.start_server(serve, *sys.argv[1].split(":"))).serve_forever()
asyncio.run(main())' "$tunnel" "${url##*:}" 2>tunnel.log &
    relay=$!
    eventually 30 vtchain chain status main --node "$tunnel"
    expect 1 vtchain backup create tunnelled --node "$tunnel"
    has "$err" "--token-file $admin_token"
    expect 0 vtchain backup create tunnelled --node "$tunnel" --token-file "$admin_token"
    kill "$relay"
done

echo "== the token ends with the node"
cp "$admin_token" old.token
stop_node TERM 1
expect 1 test -e "$admin_token"
start_node 1
ready 1
has "$(rpc backup.begin "$main" -H "$(bearer old)")" -32005
finish
