# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# transcript_lib.sh - runs the examples of the manual; sourced after cli_lib.sh.
# Every command after a "$ " is typed in the order of the text, and must print what
# stands below it, where "..." is anything. A command that shows "Ctrl-C stops
# all." at its end has a terminal of its own and runs until the last one is done;
# it also gets $serve_options. A block with title="PATH" is written to that file.
network=
trap 'rm -f "$work/running"; [ -z "$network" ] || kill -TERM "$network"; wait
    rm -rf "$work"' EXIT

# One file with each command, one with what it is said to print.
extract_steps()
{
    mkdir steps
    awk '
        function step() { file = sprintf("steps/%03d", ++n) }
        /^```/ {
            inside = $0 == "```console"
            titled = split($0, part, "\"") == 3
            if (titled) {
                step()
                print "cp " file ".text " part[2] >file
            }
            next
        }
        titled { print >(file ".text") }
        !inside { next }
        /^\$ / { step(); print substr($0, 3) >file; next }
        /^>( |$)/ { print substr($0, 3) >file; next }
        { print >(file ".shown") }' "$@"
}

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
    sh -c "exec $1 ${serve_options-}" >printed.txt 2>&1 </dev/null &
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

# The steps run in this shell, so `timeout` cannot limit them. This ends the test
# when one of them stays in the file `running` for too long.
watch_steps()
{
    last='' waited=0 limit=${step_seconds:-600}
    while command sleep 1 && now=$(cat "$work/running" 2>/dev/null); do
        [ "$now" = "$last" ] || waited=0
        last=$now
        waited=$((waited + 1))
        if [ "$waited" -gt "$limit" ]; then
            echo "FAIL: no end after $limit s: $now"
            command kill -TERM $$
            return
        fi
    done
}

# run_transcript COUNT FILE...: the files must have more than COUNT steps.
run_transcript()
{
    least=$1
    shift
    extract_steps "$@"
    : >"$work/running"
    watch_steps &
    for step in steps/???; do
        command=$(tee "$work/running" <"$step")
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
    [ "$checks" -gt "$least" ] || fail "only $checks commands were found"

    kill -TERM "$network"
    wait "$network"
    same $? 0 "exit code of the network"
    network=
}
