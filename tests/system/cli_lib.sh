# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# cli_lib.sh - what the tests of the command line share; sourced, not run.
# A check that fails prints one line and the script goes on; finish() gives the
# exit code.
set -u
# shellcheck source=tests/support/supervised.sh
. "$VT_TEST_SRC_DIR/tests/support/supervised.sh"

vtchain=$VT_TEST_BUILD_DIR/vtchain
checks=0
failures=0

work=$(mktemp -d "${TMPDIR:-/tmp}/vt-cli-XXXXXX") || exit 99
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
cd "$work" || exit 99
chmod 700 .

# A home of our own: nothing of the caller's is read or written.
HOME=$work/home
XDG_DATA_HOME=$work/data
XDG_CONFIG_HOME=$work/config
TERM=xterm
export HOME XDG_DATA_HOME XDG_CONFIG_HOME TERM
unset NO_COLOR VTCHAIN_NODE VTCHAIN_PASSWORD_FILE VT_PLUGIN_PATH
unset VTCHAIN_TOKEN VTCHAIN_TOKEN_FILE VTCHAIN_TLS_CA VTCHAIN_TLS_CERT \
    VTCHAIN_TLS_KEY VTCHAIN_TLS_PASSWORD_FILE
mkdir -p "$HOME" bin
ln -s "$vtchain" bin/vtchain
VT_PLUGIN_PATH=$VT_TEST_PLUGIN_DIR
PATH=$work/bin:$PATH
export PATH VT_PLUGIN_PATH

fail()
{
    failures=$((failures + 1))
    record_failure "$*"
}

reserve_ports()
{
    "$VT_TEST_SRC_DIR/tests/support/reserve-ports" $$
}

# run COMMAND...: its stdout, stderr and exit code into $out, $err and $code.
run()
{
    code=0
    "$@" >out.txt 2>err.txt </dev/null || code=$?
    out=$(cat out.txt)
    err=$(cat err.txt)
    [ -z "$err" ] || printf '%s\n' "$err" >>"$hidden_errors"
}

# expect CODE COMMAND...: run it and compare the exit code.
expect()
{
    wanted=$1
    shift
    checks=$((checks + 1))
    run "$@"
    [ "$code" = "$wanted" ] ||
        fail "exit code $code instead of $wanted: $* [$out] [$err]"
}

# satisfies FILTER [JQ-OPTION...]: whether the JSON on standard input does. A
# refusal or an empty input satisfies nothing.
satisfies()
{
    jq_filter=$1
    shift
    jq -en "$@" "input | if type == \"object\" and keys == [\"error\"] then false
        else $jq_filter end"
}

# has TEXT WORDS...: each of WORDS is in TEXT.
has()
{
    text=$1
    shift
    [ -n "$*" ] || fail "nothing to look for in: $text"
    for words; do
        checks=$((checks + 1))
        case $text in
        *"$words"*) ;;
        *) fail "no '$words' in: $text" ;;
        esac
    done
}

# same A B WHAT: two equal errors do not count as equal values.
same()
{
    checks=$((checks + 1))
    if [ "$1" != "$2" ]; then
        fail "$3: '$1' instead of '$2'"
        return
    fi
    case $1 in
    'not one JSON value: '* | 'an error reply: '* | 'jq: '*error* | 'parse error: '* | \
        '{"error":'*)
        fail "$3: both values are errors: $1"
        ;;
    esac
}

# The last run said why on one line of stderr and nothing on stdout.
one_line()
{
    checks=$((checks + 1))
    [ "$(wc -l <err.txt)" = 1 ] || fail "not one line of error: $err"
    [ -z "$out" ] || fail "stdout beside an error: $out"
}

# json FILTER: of the last run's stdout, which must be exactly one JSON value.
# An error reply is given only to a filter that mentions "error". Any other would
# turn it into a plausible null or 0.
json()
{
    case $1 in
    *error*) is_error=false ;;
    *) is_error='type == "object" and keys == ["error"]' ;;
    esac
    jq -rs "if length != 1 then \"not one JSON value: \\(.)\"
            elif .[0] | $is_error then \"an error reply: \\(.[0])\"
            else .[0] | ($1) end" out.txt 2>&1
}

# repeats COMMAND...: runs it twice with --json under a new $request_id. The
# second answer, which stays in $out, must report the first transaction.
repeats()
{
    repeat_count=$((${repeat_count:-0} + 1))
    request_id=repeat-$repeat_count
    expect 0 "$@" --request-id "$request_id" --json
    same "$(json .repeated)" null "the first run of $*"
    first_result=$(json '[.id, .number] | tostring')
    expect 0 "$@" --request-id "$request_id" --json
    same "$(json '"\(.repeated) \([.id, .number])"')" "true $first_result" "the repeat of $*"
}

# The examples of a module's commands run in that module's own tests.
without_modules()
{
    grep -l '^commands:' "$VT_TEST_SRC_DIR"/core/modules/*/schema.yaml |
        sed 's,.*/\(.*\)/schema.yaml,^vtchain \1 ,' >module.patterns
    printf '%s\n' '^vtchain app [^n]' '^vtchain rewards' '^vtchain ide' \
        '^vtchain \(pay\|exchange\|rates\|evm\) ' '^vtchain \(backup\|db\) ' \
        '^vtchain \(archive\|chain keep-history\) ' >>module.patterns
    printf '^vtchain account %s \n' keys rotate accept withdraw-offer guardians \
        recover object limit revoke >>module.patterns
    grep -v -f module.patterns
}

# template_vm NAME FOLDER [SED-PROGRAM]: builds FOLDER/NAME.so from the template of
# a virtual machine, with these edits. template_vm/pack.sh makes its packages.
template_vm()
{
    mkdir -p template_vm
    for source in newplugin.c words.c words.h pack.sh; do
        sed -e "s/newplugin/$1/g" -e "${3:-}" \
            "$VT_TEST_SRC_DIR/packaging/kit/engine/$source" >"template_vm/$source"
    done
    $VT_TEST_CC -std=gnu11 -O1 -shared -fPIC -fvisibility=hidden -w \
        -I"$VT_TEST_SRC_DIR/abi" template_vm/*.c -Wl,-z,relro,-z,now,-z,nodelete \
        -o "$2/$1.so" 2>cc.log || fail "cannot compile $1: $(cat cc.log)"
    chmod 755 "$2/$1.so"
}

finish()
{
    failures=$(count_failures)
    [ $((checks + failures)) -gt 0 ] || fail "the test has checked nothing"
    printf '%s: %d checks, %d failed\n' "${0##*/}" "$checks" "$failures"
    [ "$failures" = 0 ] || exit 1
    exit 0
}
