# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# lib.sh - runs commands and nodes from either of two builds: $current, this
# tree, and $release, the build in RELEASE_BUILD of the commit in RELEASE.

# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

compat=$VT_TEST_SRC_DIR/tests/compat
current=$VT_TEST_BUILD_DIR
release=${RELEASE_BUILD:-}

# The newest rule version that the release has.
case ${RELEASE:-} in
877ebae) release_rules=1 ;;
bac1b6e) release_rules=2 ;;
9b45f879) release_rules=3 ;;
esac

# make_release_chain ARGUMENT...: make_chain, with the release's newest rules.
make_release_chain()
{
    make_chain "$@"
    [ "$release_rules" = 1 ] ||
        set_option "$net/main.ini" chain rules "$release_rules"
}

# use_cli BUILD: `vtchain` is this build's from now on.
use_cli()
{
    ln -sf "${1:?set RELEASE_BUILD, or run make check-release}/vtchain" \
        "$work/bin/vtchain"
    VT_PLUGIN_PATH=$1/plugins-built
    export VT_PLUGIN_HOST="$1/vtchain-plugin-host"
}

# start_from BUILD N...: starts nodes with this build's daemon and plugins.
start_from()
{
    from=$1
    shift
    for number; do
        VT_PLUGIN_PATH=$from/plugins-built \
            VT_PLUGIN_HOST=$from/vtchain-plugin-host \
            "$from/vtchain" node "$net/node$number/node.ini" \
            >>"$net/node$number/node.log" 2>&1 &
        eval "pid_$number=$!"
    done
}

# require_ready N...: ends the test unless these nodes become ready.
require_ready()
{
    for number; do
        eventually 120 answer_is "$number" .ready status || finish
    done
}

# sources_of BUILD: prints the source folder that it was configured from.
sources_of()
{
    sed -n 's/^abs_top_srcdir = //p' "$1/Makefile"
}

# compile_plugin BUILD FOLDER [ARGUMENT...]: compiles FOLDER against this
# build's headers into plugins/, named after the folder.
compile_plugin()
{
    headers=$(sources_of "$1")/abi
    folder=$2
    shift 2
    mkdir -p plugins
    rm -f "$folder"/check_*.c
    # The compiler may be two words.
    # shellcheck disable=SC2086
    require $VT_TEST_CC -std=c11 -shared -fPIC -fvisibility=hidden -pthread \
        -I"$headers" -Wl,-z,now,-z,nodelete -o "plugins/${folder##*/}.so" \
        "$folder"/*.c "$@"
    chmod 755 plugins plugins/*.so
}

# draft_vm_source NAME: writes the release's virtual machine of the draft
# interface to the folder NAME. Only the first release has it as a template.
draft_vm_source()
{
    if [ "$RELEASE" = 877ebae ]; then
        require "$release/vtchain" plugin new engine "$1"
        return
    fi
    mkdir "$1"
    for file in "$(sources_of "$release")"/tests/support/draft_vm/*; do
        sed "s/newplugin/$1/g" "$file" >"$1/${file##*/}"
    done
}

# open_fixture NAME: unpacks the nodes of a fixture. Their INI files change only
# in their ports, to the range that this test holds.
open_fixture()
{
    require tar -xmf "$compat/$1.tar.xz"
    [ ! -d forth ] || compile_plugin "$current" forth
    nodes=$(find "$net" -name node.ini | wc -l)
    for number in $(seq "$nodes"); do
        sed -Ei "s/(127\.0\.0\.1:)[0-9]{3}/\1$((first_port / 100))/" \
            "$net/node$number/node.ini"
        eval "api_$number=127.0.0.1:$((first_port + 50 + number)) pid_$number="
    done
}

# has_kinds CHAIN_PATTERN KIND...: answers.jsonl has a success of each kind.
has_kinds()
{
    jq -r --arg chains "^$1\$" 'select(.[0][1] == "tx.get")
        | select(.[0][2].chain | test($chains))
        | .[1] | select(.receipt.code == "done") | .tx.kind' answers.jsonl >succeeded
    shift
    same "$(printf '%s\n' "$@" | grep -vxFf succeeded)" '' 'the kinds that are missing'
    expect 0 test $# -gt 0
}

# quick_options ENGINE: options with which an epoch change takes seconds.
quick_options()
{
    case $1 in
    pbft | raft) echo 'window = 4' ;;
    dpos) echo 'slot = 200ms;run = 1' ;;
    pos) echo 'slot = 200ms;active_permille = 500' ;;
    pow) echo 'interval = 200ms;halflife = 20s;first = 131072;limit = 16384;depth = 8' ;;
    universal) echo 'batch_delay = 10ms' ;;
    esac
}

# set_consensus FILE ENGINE
set_consensus()
{
    set_option "$1" chain consensus "$2"
    set_option "$1" chain switch_freeze 32
    echo "[consensus.$2];$(quick_options "$2")" | tr ';' '\n' >>"$1"
}

# transact KEY ARGUMENT...: a command that sends a transaction through node 1.
transact()
{
    signer=$1
    shift
    require on_node 1 "$@" --key "$signer" --timeout 60s --json
}

# answer_is N FILTER ARGUMENT...: whether a jq filter holds for a command.
answer_is()
{
    asked=$1
    filter=$2
    shift 2
    reply=$(on_node "$asked" "$@" --json) &&
        printf %s "$reply" | jq -e "$filter" >/dev/null && return
    # Callers poll, and should leave the processors to the nodes.
    sleep 0.5
    return 1
}

# next_epoch CHAIN COMMAND [ARGUMENT...]: runs `vtchain chain COMMAND` and waits
# for the new epoch. By design, a change lapses if the validators do not report
# ready in time, so it is proposed again with more notice.
next_epoch()
{
    changed=$1
    change=$2
    shift 2
    require on_node 1 chain status "$changed" --json
    epoch=$(json .epoch)
    for notice in ${notices:-80 160 320}; do
        transact alice chain "$change" "$changed" "$@" --at "+$notice"
        eventually 600 answer_is 1 '.switch == null' chain status "$changed" ||
            finish
        until_true 1 answer_is 1 ".epoch > $epoch" chain status "$changed" &&
            return
    done
    fail "chain $change $changed $* lapsed three times"
    finish
}

# has_newest_rules N CHAIN...: ends the test unless these chains get there on
# node N by themselves.
has_newest_rules()
{
    follower=$1
    newest=$("$current/vtchain" version --json | jq .rules)
    shift
    for upgraded; do
        eventually 300 answer_is "$follower" ".rules == $newest" \
            chain status "$upgraded" || finish
    done
}

# interrupt ARGUMENT...: runs our vtchain several times, and kills it before one
# of its first syncs and renames, or else after three seconds.
interrupt()
{
    # shellcheck disable=SC2086 # The compiler may be two words.
    [ -f kill_at.so ] || require $VT_TEST_CC -D_GNU_SOURCE -shared -fPIC \
        -o kill_at.so "$VT_TEST_SRC_DIR/tests/operations/kill_at.c"
    kills=0
    for point in 1 2 3 5 8 13; do
        # Without --foreground, timeout kills itself too, before the locks are free.
        run timeout --foreground -s KILL 3 env KILL_AT=$point \
            LD_PRELOAD="${LD_PRELOAD:+$LD_PRELOAD }$work/kill_at.so" \
            ASAN_OPTIONS="${ASAN_OPTIONS:-}:verify_asan_link_order=0" \
            "$current/vtchain" "$@"
        [ "$code" != 0 ] || break
        same "$code" 137 "exit code of $* at point $point: $err"
        kills=$((kills + 1))
    done
    expect 0 test "$kills" -gt 0
}

# Pays through the first $turns nodes and appends each receipt to paid. Like a
# careful client, it submits the same bytes again until they are final.
keep_paying()
{
    turn=0
    raw=
    while [ -n "$raw" ] || [ ! -e load.stop ]; do
        turn=$((turn % ${turns:-4} + 1))
        if [ -z "$raw" ]; then
            raw=$(on_node "$turn" tx send "$bob" 1 --key carol --dry-run \
                --nonce "$(wc -l <paid)" "$@")
        fi
        # Exit code 6 says that an earlier submission has run.
        if receipt=$(on_node "$turn" tx submit "$raw" --timeout 20s --json) || [ $? = 6 ]; then
            echo "$receipt" | jq -c '.error // .' >>paid
            raw=
        fi
        sleep 0.2
    done 2>>load.err
    touch load.done
}

# shellcheck disable=SC2317 # It is called through eventually.
has_paid()
{
    [ "$(wc -l <paid)" -ge "$1" ]
}

# payments_go_on WHEN
payments_go_on()
{
    eventually 300 has_paid $(($(wc -l <paid) + 2)) || finish
    echo "$(wc -l <paid) payments $1"
}

# start_paying [OPTION...]: the options are those of `tx send`.
start_paying()
{
    rm -f load.stop load.done
    : >paid
    keep_paying "$@" &
    payments_go_on 'before the upgrade'
}

stop_paying()
{
    touch load.stop
    eventually 300 test -e load.done || finish
}

# While one node is down, a BFT quorum needs all of the others. So progress
# also shows that the nodes upgraded earlier vote.
upgrade()
{
    stop_node TERM "$1"
    payments_go_on "with node$1 stopped"
    start_from "$current" "$1"
    require_ready "$1"
    in_step main
}
