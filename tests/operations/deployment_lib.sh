# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# deployment_lib.sh - a deployment on loopback whose hosts come and go. Host N
# is called nodeN.

# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

nodes=4
pid_1='' pid_2='' pid_3='' pid_4=''
sections=

api() { echo "https://127.0.0.1:$((first_port + 10 + $1))"; }
deploy() { vtchain net init d.ini --out "$net" --json --no-password "$@"; }
steps() { json '[(.error // .).steps[] | "\(.state) \(.chain): \(.text)"] | join("; ")'; }

# describe N...: writes d.ini with these hosts and $sections.
describe()
{
    echo '[hosts]'
    for number; do
        echo "node$number = 127.0.0.1:$((first_port + number)):$((first_port + 10 + number))"
    done
    printf '%s\n' '[nodes]' 'network.reconnect_max = 500ms' 'workers = 1' "$sections"
} >d.ini

# use N...: later commands go to these hosts.
use()
{
    require vtchain context set net "$(for number; do api "$number"; done | paste -sd,)" \
        --token-file "$net/admin/api.token" --tls-ca "$net/admin/ca/trust.crt" \
        --keys "$net/admin/keys"
}

restart()
{
    for number; do
        stop_node TERM "$number"
        start_node "$number"
    done
}

# found N...: makes and starts a network of these hosts.
found()
{
    describe "$@"
    expect 5 deploy
    restart "$@"
    use "$@"
    require deploy --wait 3m
}
