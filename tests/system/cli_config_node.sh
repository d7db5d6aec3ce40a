#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# cli_config_node.sh - `config check` and the node judge a configuration alike,
# and a node finds its data however the path is written.
# shellcheck source=tests/system/cli_lib.sh
. "${VT_TEST_SRC_DIR:?run me with make check}/tests/system/cli_lib.sh"

umask 077
pid=
trap '[ -z "$pid" ] || kill "$pid"; rm -rf "$work"' EXIT
vtchain key new ./node.key --no-password --quiet >/dev/null
vtchain ca init test --ca ca --no-password >/dev/null 2>&1
vtchain ca issue node1 --ca ca --unencrypted-key >/dev/null 2>&1
cat >chain.base <<END
[chain]
name = main
consensus = pbft
genesis_time = 2025-03-01
[validators]
node1 = 0x$(vtchain key show ./node.key --json | jq -r .public_key)
END
cat >node.base <<END
[node]
name = node1
data = store
[network]
certificate = node1/node.crt
certificate_key = node1/tls.key
ca = node1/ca.crt
[api]
listen = unix:$work/api
[chains]
main = chain.ini
END

# edit FILE SCRIPT: the usual two files, one of them changed by sed.
edit()
{
    cp node.base node.ini
    cp chain.base chain.ini
    sed -i "$2" "$1.ini"
}

start()
{
    : >node.log
    "$vtchain" node node.ini >>node.log 2>&1 &
    pid=$!
    until grep -q 'runs 1 chains' node.log; do
        kill -0 "$pid" 2>/dev/null || {
            fail "the node does not start: $(cat node.log)"
            break
        }
        sleep 0.05
    done
}

stop()
{
    kill "$pid"
    wait "$pid"
    pid=
}

# refused FILE SCRIPT WORDS
refused()
{
    edit "$1" "$2"
    expect 4 vtchain config check node.ini
    has "$err" "$3"
    run timeout 60 "$vtchain" node node.ini
    case $code in 0 | 124) fail "the node runs with $2" ;; esac
    has "$err" "$3"
    rm -rf store node.key.votes
}

# warned FILE SCRIPT WORDS...
warned()
{
    edit "$1" "$2"
    shift 2
    expect 0 vtchain config check node.ini --json
    has "$(json '.files[].warnings[]')" "$@"
    start
    stop
    has "$(cat node.log)" "$@"
    rm -rf store node.key.votes
}

refused node '2a log = loud' "not a log level"
refused node 's/^name = .*/name = node2/' "that of validator node1"
refused node 's/^data = .*/data = no\/such/' "[node] data"
refused node 's/^data = .*/data = # later/' "needs a value"
refused node 's/^main =/other =/' "use one name"
refused node 's/^listen = .*/listen = 7201/' "give 127.0.0.1:PORT"
refused node 's/^listen = .*/listen = 0.0.0.0:0/' "expose = on"
refused node 's/unix:/unix:\/no/' "cannot make the socket"
refused node '4a listen = 7101' "not host:port"
refused node '4a listen = 127.0.0.1:seven' "[network] listen"
refused node 's/^ca = .*/ca = none.crt\nlisten = 127.0.0.1:0/' "none.crt"
refused node '1i [plugins]\nsignature = enforce\ncache = off' "needs cache = on"
refused node 's/^listen = .*/[services]\nfeed = nats/' "set [api] listen"
refused chain '/^node1/d' "0 members"
refused chain '1i [settlement.timestamp]\nurl = x' "does not use"
refused chain '1i [economy]\nburn_max = 1,250' "1250"

warned node '2a key = none.key' "runs as a non-validator"
warned chain '1a log_storage = MEMORY' "kept in memory"
warned chain "/^node1/a node2 = $(printf 'f%.0s' $(seq 64))" "'node2' has no public key"
warned chain 's/2025-03-01/20261225/' "1970-01-01" "2026-12-25"
warned chain 's/0x//; s/2025-03-01/1740787200000/; 1i [economy]\ngas = BVG # fees' \
    "chain.ini:2" "the comment" "write \`BVG\`"

# A chain's file alone gets a trial start, too.
edit chain 's/^node1 = .*/node1 = abcd/'
expect 4 vtchain config check chain.ini
has "$err" "node1"

# Quotes and comments are no part of a new folder's name.
edit node 's/^data = .*/Data = "store" # on the SSD/'
start
same "$(echo ./*store*)" ./store "the data folder"

# A changed parameter is found beside a running node, and in its stored data.
expect 0 vtchain config check node.ini
sed -i '1a fee_min = 7' chain.ini
expect 4 vtchain config check node.ini
has "$err" "parameters differ"
stop
expect 4 vtchain config check node.ini
has "$err" "chain.fee_min: ours 7, chain 0"

# A folder that was named after the whole text stays in use.
for name in '"store"' 'store # ssd'; do
    mv store "$name"
    edit node "s/^data = .*/data = $name/"
    expect 0 vtchain config check node.ini
    has "$err" "node.ini:3" "because \`$name\` exists"
    start
    stop
    has "$(cat node.log)" "because \`$name\` exists"
    expect 1 test -e store
    vtchain config dump node.ini >dumped.ini
    expect 0 vtchain config dump dumped.ini --json
    same "$(json '.[] | select(.key == "data") | .value')" "$work/$name" "dump"
    mv "$name" store
done

# Long lines and names, and a dump with services and settlements.
long=$(printf 'n%.0s' $(seq 40))
edit node "/^listen/a hosts = $(seq -s ', ' -f '"host%g.example.org"' 30)"
printf '%s\n' '[Settlements]' "$long = Timestamp" "[Settlement.$long]" \
    'URL = "http://127.0.0.1/a ;b" # c' 'every = 2 h' \
    "trust = $(printf 'ab%.0s' $(seq 32))" >>node.ini
vtchain config dump node.ini >dumped.ini
has "$(cat dumped.ini)" "$long = timestamp" "[settlement.$long]" "every = 2h" \
    'url = "http://127.0.0.1/a ;b"' "host29.example.org, host30.example.org"
for file in node dumped; do
    vtchain config dump $file.ini --json | jq -c 'map(del(.origin))' >$file.json
done
expect 0 cmp node.json dumped.json

# The storage options of subchains are judged by their plugin.
refused node '/^.chains/i [subchains.storage.memory]\nmax_size = 1GiB' \
    "subchains do not use the plugin of [subchains.storage.memory]"
refused node '/^.chains/i [subchains.storage.leveldb]\nwrite_bufer = 1MiB' "node.ini:11"
has "$err" write_buffer
refused node '/^.chains/i [subchains]\nstorage = levldb' '[subchains] storage'
has "$err" levldb
refused node '/^.chains/i [subchains]\nlog_storage = pbft' '[subchains] log_storage'
edit node '/^.chains/i [subchains.storage.leveldb]\nwrite_buffer = "2 MiB" # small'
expect 0 vtchain config dump node.ini
has "$out" "write_buffer = 2MiB" "bloom_bits = 10"

finish
