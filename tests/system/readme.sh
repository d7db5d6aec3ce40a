#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# readme.sh - the examples of README.md and of the manual's first pages work. Every
# command after a "$ " is typed in the order of the text, and must print what
# stands below it, where "..." is anything. A command that shows "Ctrl-C stops
# all." at its end has a terminal of its own and runs until the last one is done.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"

network=
trap '[ -z "$network" ] || kill -TERM "$network"; wait; rm -rf "$work"' EXIT

# as after the build that the text speaks of
unset VT_PLUGIN_PATH
ln -s "$VT_TEST_BUILD_DIR" build

# One file with each command, one with what it is said to print.
mkdir steps
awk '
/^```/ { inside = $0 == "```console"; next }
!inside { next }
/^\$ / { file = sprintf("steps/%03d", ++n); print substr($0, 3) >file; next }
/^>( |$)/ { print substr($0, 3) >file; next }
{ print >(file ".shown") }' "$VT_TEST_SRC_DIR/README.md" \
    "$VT_TEST_SRC_DIR/docs/accounts.md" "$VT_TEST_SRC_DIR/docs/proofs.md" \
    "$VT_TEST_SRC_DIR/docs/subchains.md" "$VT_TEST_SRC_DIR/docs/staking.md"

# alike TEXT FILE: the text is what the file shows
alike()
{
    pattern=$(sed -e 's/[][*?\\]/\\&/g' -e 's/\.\.\./*/g' "$2")
    # a pattern on purpose
    # shellcheck disable=SC2254
    case $1 in
    $pattern) ;;
    *) return 1 ;;
    esac
}

# serve COMMAND: start it, and wait until it has said all it has to say
serve()
{
    sh -c "exec $1" >printed.txt 2>&1 </dev/null &
    network=$!
    tries=600
    until grep -q '^Ctrl-C stops all' printed.txt; do
        tries=$((tries - 1))
        if [ "$tries" = 0 ] || ! kill -0 "$network" 2>/dev/null; then
            fail "not started: $1: $(cat printed.txt)"
            finish
        fi
        sleep 0.1
    done
}

for step in steps/???; do
    command=$(cat "$step")
    checks=$((checks + 1))
    touch "$step.shown"
    if grep -q '^Ctrl-C stops all' "$step.shown"; then
        serve "$command"
    else
        # in this shell, whose variables later commands use
        eval "$command" >printed.txt 2>&1 </dev/null ||
            fail "exit code $?: $command"
    fi
    alike "$(cat printed.txt)" "$step.shown" ||
        fail "$command: printed [$(cat printed.txt)], the text shows" \
            "[$(cat "$step.shown")]"
done
[ "$checks" -gt 40 ] || fail "only $checks commands were found"

kill -TERM "$network"
wait "$network"
same $? 0 "exit code of the network"
network=
finish
