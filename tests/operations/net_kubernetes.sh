#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154
#
# net_kubernetes.sh - what `net init` writes for the Helm chart, and what it
# refuses. `make check-kubernetes` installs the result.
# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# No host of these deployments may be looked up or dialled.
unshare -rn true || exit 77

# deploy CODE HOSTS ROWS...
deploy()
{
    {
        echo '[hosts]'
        for host in $2; do echo "$host = $host.ledger.svc"; done
        printf '%s\n' '[kubernetes]' 'namespace = ledger'
        (shift 2 && printf '%s\n' "$@")
    } >ledger.ini
    expect "$1" unshare -rn vtchain net init ledger.ini --out "$net" --no-password
}

# Recreates the folder of a host from its Secrets.
unpack()
{
    rm -rf unpacked
    tr -d '"' <"$net/kubernetes/secrets/$1.yaml" | while read -r key value; do
        case $key in
        name:) folder=unpacked/$(echo "$value" | cut -s -d . -f 2) ;;
        *.*:) mkdir -p "$folder" && echo "$value" | base64 -d >"$folder/${key%:}" ;;
        esac
    done
}

values()
{
    cat "$net/kubernetes/values.yaml"
}

echo "refusals come before the first file"
deploy 4 'a' 'image = x'
has "$err" ledger.ini:5 'to Helm'
deploy 4 'A1'
has "$err" ledger.ini:2 lower-case
for address in a.other.svc 127.0.0.1; do
    deploy 4 '' '[hosts]' "a = $address"
    has "$err" 'use a.ledger.svc'
done
deploy 4 'a' '[pages]' 'origin = https://a.example' 'wallet_origin = https://w.example'
has "$err" 'proxy = on'
expect 1 test -e "$net"

echo "each Secret has exactly its host's files"
deploy 5 'a b c d' '[archive]' 'hosts = b'
for host in a b c d; do
    unpack "$host"
    expect 0 diff -r unpacked "$net/$host"
done
has "$(cat "$net/b/node.ini")" 'probes = 0.0.0.0:7301' 'folder = data/local.archive'
has "$(values)" 'maxUnavailable: 1' '{name: "d", port: 7101, apiPort: 7201, probePort: 7301'
same "$(stat -c %a "$net/kubernetes/secrets/a.yaml")" 600 "the mode of a Secret"
deploy 5 'a b c d' '[archive]' 'hosts = b'
has "$out" 'up to date'

echo "no Secret loses a key"
mv "$net/a/node.key" .
deploy 1 'a b c d' '[archive]' 'hosts = b'
has "$err" 'a/node.key is missing'
expect 0 grep -q node.key "$net/kubernetes/secrets/a.yaml"
mv node.key "$net/a"

echo "a host leaves the cluster"
deploy 5 'a b c d' 'hosts = a, b, c'
expect 1 test -e "$net/kubernetes/secrets/d.yaml"
expect 1 grep probes "$net/d/node.ini"

echo "a removed host keeps its pod until it has handed over"
deploy 5 'a b d' 'hosts = a, b'
has "$(values)" '{name: "c"'
expect 0 test -e "$net/kubernetes/secrets/c.yaml"

echo "the budget keeps the quorum"
rm -rf "$net"
deploy 5 'a b c d' '[chain.main]' 'validators = a, b, c'
has "$(values)" 'maxUnavailable: 0' 'validator: false'
rm -rf "$net"
deploy 5 'a b c' '[chain.main]' 'consensus = raft'
has "$(values)" 'maxUnavailable: 1'

echo "the values list the ports of each host's services"
rm -rf "$net"
deploy 5 'a b' '[chain.main]' 'consensus = raft' 'evm = on' 'evm_port = 7301' \
    '[pages]' 'origin = https://a.example' 'wallet_origin = https://w.example' 'proxy = on' \
    '[host.b]' 'service.eth.listen = 127.0.0.1:8545'
has "$(values | grep '"a"')" 'probePort: 7302, otherPorts: [7301],'
has "$(values | grep '"b"')" 'probePort: 7301, otherPorts: [],'
has "$(cat "$net/a/node.ini")" 'probes = 0.0.0.0:7302'

echo "a group whose file no Secret can hold"
rm -rf "$net"
deploy 4 a '[oidc]' 'issuer = https://127.0.0.1:1' 'audience = x' '[groups]' 'bank/audit = *:read'
has "$err" 'group-bank%2Faudit.ini: a Secret cannot'
finish
