# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# certificates_lib.sh - helpers for the tests of certificates and CRLs.

# shellcheck source=tests/operations/lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

ca()
{
    vtchain ca "$@" --ca "$net/ca"
}

# One validator and one other node, both with CRLs in use.
make_pair()
{
    make_chain pbft 1 2
    set_option "$net/node1/node.ini" network crl crl.pem
    set_option "$net/node2/node.ini" network crl crl.pem
}

# warns N FIELD REGEX: whether certificate.FIELD of node N's status matches.
warns()
{
    on_node "$1" status --json |
        jq -e --arg regex "$3" ".certificate.$2 | test(\$regex)"
}

# rejects REGEX: whether node1 has no connection to node2, for that reason.
rejects()
{
    logged 1 "$1" && ! sees 1 node2
}

restart_node1()
{
    stop_node TERM 1
    : >"$net/node1/node.log"
    start_node 1
}
