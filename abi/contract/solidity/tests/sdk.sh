#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# sdk.sh - builds and tests Solidity without a node.
# shellcheck source=abi/contract/solidity/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/contract/solidity/tests/lib.sh"

expect 0 vtchain contract new counter --language solidity
expect 0 vtchain contract new token --language solidity --template token
if ! command -v solc >/dev/null; then
    refused 1 "npm install solc ox" vtchain contract build counter
fi
refused 4 "npm install @openzeppelin/contracts" vtchain contract build token

# A compiler on the PATH has the options of the native one.
mkdir native
cat >native/solc <<END
#!/usr/bin/env node
const solc = require('$tools/solc');
console.log(process.argv[2] === '--version' ? \`Version: \${solc.version()}\`
    : solc.compile(require('node:fs').readFileSync(0, 'utf8')));
END
chmod +x native/solc
expect 0 env PATH="$work/native:$PATH" vtchain contract build counter --json
same "$(json '.interface.methods[1] | [.name, .returns] | join(" ")')" "add int" "the interface"
native_package=$(json .package)

install_packages
copy_store
for project in counter token store; do
    expect 0 vtchain contract test "$project"
    has "$out" "tests passed"
done
expect 0 vtchain contract build counter --json
same "$(json .package)" "$native_package" "the package of either compiler"
expect 0 env PATH="$work/bin:$PATH" node --test counter/tests/counter.test.mjs

printf 'deploy counter\nask counter get => 1\n' >wrong.test
expect 1 vtchain contract test counter wrong.test
has "$out" "expected  1" "got       0"
refused 4 "build/abi.json" vtchain contract bindings counter --language go

sed -i 's/count += amount/count += missing/' counter/contract.sol
refused 4 "contract.sol:12: Undeclared identifier" vtchain contract build counter
printf '[solidity]\noptimiser = yes\n' >>counter/contract.ini
refused 4 "unknown key 'optimiser'" vtchain contract build counter
finish
