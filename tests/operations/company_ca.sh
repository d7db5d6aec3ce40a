#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# company_ca.sh - runs the recipe of docs/company-ca.md, with other ports.
# shellcheck source=tests/operations/certificates_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/certificates_lib.sh"

needs openssl
mkdir "$net"
awk '/^```$/ { inside = 0 } inside { print >("step" step) } /^```sh$/ { inside = ++step }' \
    "$VT_TEST_SRC_DIR/docs/company-ca.md"
sed -i "s/:740/:$((first_port / 10))/; s/:750/:$((first_port / 10 + 5))/" step3
same "$(echo step*)" "step1 step2 step3 step4" "the steps of the recipe"

step()
{
    run sh -c "cd '$net' && umask 077 && exec sh -e ../step$1"
    for n in 1 2; do
        eval "api_$n=127.0.0.1:$((first_port + 50 + n))"
        eval "pid_$n=$(cat "$net/node$n/node.pid" 2>/dev/null)"
    done
    same "$code" 0 "step $1 [$out] [$err]"
    [ "$code" = 0 ] || finish
}

step 1
step 2
has "$out" 'Müller GmbH' 北京示例银行 'Müller Issuing CA'
# A signed notice shows the identity that a node has for its peers.
# shellcheck disable=SC2016
sed -i 's/^\[api\]$/&\npublic = node$n.example:443/' step3
step 3
ready 1 2
eventually 60 sees 1 node2
eventually 60 sees 2 node1
expect 0 on_node 1 status --json
same "$(json .certificate.issuer)" 'Müller Issuing CA' "the issuer"
same "$(json .certificate.crl_warning)" "" "the warning about CRLs"

# lists N NAME ORGANISATION; used by eventually
# shellcheck disable=SC2317
lists()
{
    on_node "$1" chain directory main --json |
        jq -e "any(.[]; .name == \"$2\" and .organisation == \"$3\")"
}
eventually 60 lists 1 node2 北京示例银行
eventually 60 lists 2 node1 'Müller GmbH'

step 4
eventually 60 rejects "node2.* revoked"
finish
