#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# schema_errors.sh - the generator refuses a bad schema, and names the file, the
# place and the cause.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"

python=${VT_TEST_PYTHON:-python3}
"$python" -c 'import jinja2, yaml' || exit 77 # A tarball builds without them.
mkdir -p modules/demo
used=

# refuses SECTIONS WORDS...: the error has the name of the file and these words.
refuses()
{
    printf 'help: A demo.\n%s\n' "$1" >modules/demo/schema.yaml
    shift
    # shellcheck disable=SC2086 # It is a list.
    expect 1 "$python" -B "$VT_TEST_SRC_DIR/core/tools/generate/generate.py" \
        out 0.1 "$VT_TEST_SRC_DIR/core/ledger/schema.yaml" $used modules/demo/schema.yaml
    has "$err" "schema error: " modules/demo/schema.yaml "$@"
}

mkdir modules/rates
printf 'help: Rates without transactions.\nsince: 2\n' >modules/rates/schema.yaml
expect 1 "$python" -B "$VT_TEST_SRC_DIR/core/tools/generate/generate.py" \
    out 0.1 "$VT_TEST_SRC_DIR/core/ledger/schema.yaml" modules/rates/schema.yaml
has "$err" "optional.yaml: rates differs from its schema" "kinds: []"

refuses 'records: {r: {help: R., fields: {f: {type: u9, help: F.}}}}' \
    "r: f: 'u9' is not defined"
refuses 'records: {r: {help: R., fields: {f: {type: text, help: F.}}}}' \
    "r: f: " "add \`max\`"
refuses 'records: {r: {help: R., fields: {f: {type: u8, help: F., mx: 1}}}}' \
    "r: f: " "unexpected argument 'mx'"
refuses 'records: {r: {help: R., like: counter}, r: {}}' \
    "r is repeated" "line 2, column 41"
refuses 'records: {counter: {help: R., like: counter}}' \
    "counter: another record has this name"
refuses 'records: [r]' "expected a mapping"
refuses 'records: {r: {' "line 3"
refuses 'transactions: {t: {help: T., like: counter}}' "t: missing" "'kind'"
refuses 'state: {e: {help: E., tag: 50, domain: demo, like: counter}}' \
    "e: tag 50 of the log ledger is taken by " "ledger/schema.yaml: timer"
refuses 'errors: {e: {code: 5, text: e}}' "e: code 5 is taken by " replay
refuses 'uses: [bank]' "list bank before demo"
refuses 'transactions: {t: {help: T., kind: 54, like: counter}}' \
    "t: kind 54 is reserved for the module exchange"
refuses 'api: {methods: {chain.status: {}}}' "chain.status is declared already"
refuses 'node: [daemon]' "node lists some of"
refuses 'events: {Sold: {help: S., fields: {n: units N.}}}' "add contracts to"
refuses 'events: {sold: {help: S., fields: {n: units N.}}}' "sold: " "a name such as"
refuses 'events: {Sold: {help: S., fields: {n: hash N.}}}' "Sold: n: " "units, address"
refuses 'events: {Sold: {help: S., fields: {"n?": units N.}}}' "Sold: n?: " "is required"
refuses 'stat: {}' "unknown section stat"
entry='state: {e: {help: E., tag: 9, domain: demo, key: {n: u64}, like: counter}}'
refuses "$entry
queries: {q: {help: Q., entry: e, scan: []}}" "q: " "\`ordered\` entry"
refuses "${entry%??}, in_index: true}}" "e: " "\`in_index\` is for"
refuses "${entry%??}, ordered: true, in_index: true}}
queries: {q: {help: Q., entry: e}}" "q: " "can only be scanned"
refuses "$entry
queries: {q: {help: Q., entry: timer}}" "q: 'timer' is not defined"
refuses 'commands: {c: {help: c, example: ""}}' "c: give exactly one of"
payment='transactions: {t: {help: T., kind: 1, fields: {token: {type: amount, help: T.}}}}'
refuses "$payment"'
commands: {c: {help: c, example: "", send: t}}' "c: token: an argument has"
refuses "$payment"'
commands: {c: {help: c, send: t, args: {TOKEN: {type: asset, help: a}}}}' \
    "c: TOKEN: the type asset is for a field of hash"
refuses 'commands: {c: {help: c, call: chain.status}}' "c: add " fields columns print
refuses 'commands: {c: {help: c, call: m, print: f, args: {N: {type: flag, help: n}}}}' \
    "c: N: a flag is an option"
refuses 'commands: {c: {help: c, call: m, print: f, chain: none, args: {N: {help: n}}}}' \
    "c: " "without arguments"
kinds='transactions: {t: {help: T., kind: 1, fields: {act: {type: u8, values: {a: 1}, help: A.}}}}'
refuses "$kinds
commands: {c: {help: c, send: t, args: {}}}" "c: act needs a value"
refuses "$kinds
commands: {c: {help: c, send: t, args: {}, set: {act: b}}}" "c: 'b' is not defined"

# The methods of the core refer to the records of the modules that every node has.
ln -s "$VT_TEST_SRC_DIR/core" core
used=$(sed -n 's|^include \(.*\)/module.am$|\1/schema.yaml|p' core/modules/modules.am)
refuses 'api: {methods: {demo.get: {help: G., result: bool, compute: pool}}}' \
    "demo.get: \`compute\` is one of loop, state, chain, blocks"
refuses 'api: {methods: {demo.get: {help: G., result: bool, compute: loop}}}' \
    "demo.get: " "an object or an array"
refuses 'api: {methods: {demo.get: {help: G., result: peer, compute: chain, access: public}}}' \
    "demo.get: " "needs \`compute: loop\`"
says() { echo "transactions: {t: {help: T., kind: 999, like: tx_asset_control, says: $1}}"; }
refuses "$(says '[]')" "t: says: every kind needs its wording"
refuses "$(says '["do/did it"]')" "[ENGLISH, CHINESE]"
refuses "$(says '["do/did it", "do it"]')" "the Chinese follows"
refuses "$(says '["did it", "办理"]')" "past tense"
refuses "$(says '["do/did {asset}", "办理"]')" "the same placeholders"
refuses "$(says '["do/did {sum}", "办理 {sum}"]')" "sum is no field"
refuses "$(says '["do/did {act}", "办理 {act}"]')" "cannot show act"
refuses "$(says '{act=pause: ["do/did it", "办理"]}')" "end with \`else\`"
refuses "$(says '{act=halt: ["do/did it", "办理"]}')" "act has no value halt"
refuses 'params: {demo: {struct: demo, since: "0.3", keys: {k: {type: u64}}}}' \
    "params: demo: k: missing" "'default'"
finish
