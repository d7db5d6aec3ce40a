# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# api_lib.sh - helpers for the tests of API access. They address node 1 at $url.

# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

ini=$net/node1/node.ini
ca=$net/node1/ca.crt

# issue NAME [OPTIONS...]: a certificate and key in the folder NAME.
issue()
{
    require vtchain ca issue "$@" --ca "$net/ca" --unencrypted-key
}

# use_https N: node N serves HTTPS as localhost, at $url.
use_https()
{
    issue localhost --roles ordinary
    set_option "$net/node$1/node.ini" api certificate "$work/localhost/node.crt"
    set_option "$net/node$1/node.ini" api certificate_key "$work/localhost/tls.key"
    url=https://localhost:$((first_port + 50 + $1))
}

# new_token NAME RIGHTS [OPTIONS...]: writes NAME.token.
new_token()
{
    token_name=$1
    shift
    require vtchain access token "$token_name" --config "$ini" \
        --out "$token_name.token" --rights "$@"
}

bearer()
{
    echo "Authorization: Bearer $(cat "$1.token")"
}

anonymous()
{
    vtchain "$@" --node "$url" --tls-ca "$ca"
}

# with_token NAME ARGUMENTS...
with_token()
{
    token_name=$1
    shift
    anonymous "$@" --token-file "$token_name.token"
}

# fetch PATH [CURL OPTIONS...]
fetch()
{
    fetch_path=$1
    shift
    curl -sS --noproxy '*' --max-time 120 --cacert "$ca" "$@" "$url$fetch_path"
}

# rpc METHOD PARAMS [CURL OPTIONS...]
rpc()
{
    request="{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"$1\",\"params\":$2}"
    shift 2
    fetch /rpc -d "$request" "$@"
}

# responds STATUS PATH [CURL OPTIONS...]
responds()
{
    wanted_status=$1
    shift
    got_status=$(fetch "$@" -o /dev/null -w '%{http_code}')
    echo "$got_status"
    [ "$got_status" = "$wanted_status" ]
}

# subscribe FILE QUERY [CURL OPTIONS...]: streams events into FILE.
subscribe()
{
    stream=$1
    query=$2
    shift 2
    fetch "/events?$query" -N "$@" >"$stream" 2>&1 &
    eventually 30 grep -q '^:' "$stream"
}

was_evicted()
{
    eventually 30 grep -q 'the right to subscribe has ended' "$1"
}

# lacks TEXT PATTERN: no line of TEXT matches an extended regex.
lacks()
{
    same "$(printf '%s\n' "$1" | grep -E -e "$2" 2>&1)" "" "lines with $2"
}
