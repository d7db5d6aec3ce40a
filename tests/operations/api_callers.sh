#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2154
#
# api_callers.sh - a caller that takes all it can leaves room for the others.

# shellcheck source=tests/operations/api_lib.sh
. "$VT_TEST_SRC_DIR/tests/operations/api_lib.sh"

make_chain raft 1 1
set_option "$ini" api expose on
set_option "$ini" api proxies 127.0.0.1
set_option "$ini" api anonymous read+submit
set_option "$ini" api sign_in https://apps.example
set_option "$ini" api sign_in_rights main:own
new_token operator '*:all'
for name in shop bank mill farm mine; do
    new_token $name main:read+submit+subscribe
done
start_node 1
ready 1
VTCHAIN_NODE=http://$(api_of 1)
export VTCHAIN_NODE

echo "== naming a governor does not make the node load a plugin"
url=$VTCHAIN_NODE
payload=$(PYTHONPATH=$VT_TEST_BUILD_DIR/client-built/python "$VT_TEST_PYTHON" -Bc '
from vtchain_client.codec import encode_record
from vtchain_client.records import TxSwitch
print(encode_record(TxSwitch(at=100000, engine="absent", options=b"", members=[])).hex())')
# checked [CURL OPTIONS...]
checked()
{
    rpc proposal.check "{\"chain\":\"main\",\"caller\":\"$alice\",\"payload\":\"$payload\"}" "$@" |
        jq -r .result.code
}
vtchain access sign-in --audience https://apps.example --key alice >alice.token
vtchain access sign-in --audience https://apps.example --key bob --account "$alice" >pretender.token
same "$(checked) $(checked -H "$(bearer pretender)")" 'done done' 'the check for strangers'
same "$(checked -H "$(bearer alice)") $(checked -H "$(bearer shop)")" 'switch_unable switch_unable' \
    'the check for the governor and for a grant'

echo "== shares"
expect 0 python3 "$VT_TEST_SRC_DIR/tests/operations/api_callers.py" "$(api_of 1)"
finish
