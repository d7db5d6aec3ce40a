#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench.sh [MIB] - stores a large file in two copies and fetches it. It fails if
# the command or a node needs 64 MiB more memory than for a file of one byte.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

mib=${1:-1024}
"$vtchain" dev --no-web --keep "$net" --nodes 2 --engines '' --json \
    >dev.json 2>dev.log &
if ! until_true 60 grep -q accounts dev.json; then
    fail "no network: $(cat dev.log)"
    finish
fi

# timed NAME COMMAND...: its seconds and its peak memory in KiB go to NAME.used.
timed()
{
    name=$1
    shift
    expect 0 python3 -c '
import resource, subprocess, sys, time
start = time.monotonic()
code = subprocess.call(sys.argv[2:])
with open(sys.argv[1], "w") as used:
    print(round(time.monotonic() - start, 1),
          resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, file=used)
sys.exit(code)' "$name.used" "$@"
}

# round_trip FILE
round_trip()
{
    timed "$1.put" vtchain file put "$1" --copies 2 --key alice --json
    timed "$1.get" vtchain file get "$(json .id)" "$1.copy"
    expect 0 cmp "$1" "$1.copy"
    for n in 0 1; do
        awk '/^VmHWM/ { print "-", $2 }' \
            "/proc/$(jq ".nodes[$n].pid" dev.json)/status" >"$1.node$((n + 1)).used"
    done
}

printf x >small
head -c $((mib << 20)) /dev/urandom >large
round_trip small
round_trip large
printf '%s MiB\n%-6s %8s %10s %10s\n' "$mib" '' seconds 'peak MiB' 'extra MiB'
for part in put get node1 node2; do
    read -r _ before <"small.$part.used"
    read -r seconds peak <"large.$part.used"
    printf '%-6s %8s %10s %10s\n' "$part" "$seconds" $((peak >> 10)) \
        $(((peak - before) / 1024))
    [ $((peak - before)) -lt 65536 ] || fail "$part needs too much memory"
done
finish
