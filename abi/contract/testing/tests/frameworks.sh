#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# frameworks.sh - the protocol of `contract test --serve`, and the unit test of
# the counter template in each framework. `make check` runs only JavaScript's,
# and `make check-frameworks` all of them.
# shellcheck disable=SC2317 # The functions test_* are called by a computed name.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"

mkdir till
printf '[contract]\nlanguage = javascript\n' >till/contract.ini
cat >till/contract.js <<'END'
import { chain, ContractError, event } from 'vtchain';
export class Closed extends ContractError {}
export default class Till {
  static methods = {
    pay: 'payable (note: string, to: address, n: bigint) -> bigint',
    now: 'view () -> int',
    fail: '()',
  };
  Paid = event({ note: 'string', by: 'address', to: 'address' });
  pay(note, to, n) {
    chain.log('paid');
    this.Paid.emit({ note, by: chain.caller, to });
    return n + chain.amount;
  }
  now() { return chain.time; }
  fail() { throw new Closed('say "why"'); }
}
END
run vtchain contract build till --json
[ "$(json .error.code)" != missing_tool ] || exit 77

# serve FILE: the replies become one JSON array.
serve()
{
    expect 0 sh -c "vtchain contract test till --serve <$1 >replies"
    expect 0 jq -s . replies
}
printf '["deploy",{}]\n["address",{},"bob"]\n' >requests
serve requests
till=$(json '.[0].result') bob=$(json '.[1].result')
cat >>requests <<END
["call",{"as":"bob","value":7},"$till","pay","--as \\n账本","bob",100000000000000000000]
["events",{}]
["logs",{}]
["gas",{}]
["balance",{},"$till"]
["wait",{},"2s"]
["ask",{},"$till","now"]
["call",{},"$till","fail"]
["pause",{"as":"bob"},"$till"]
["call",{"as":"nobody"},"$till","fail"]
["call",{"all":true},"$till","fail"]
["call",{}]
["frob",{}]
{}
[

END
printf '["%070000d"]\n["ask",{},"%s","now"]' 0 "$till" >>requests
serve requests
same "$(json '.[2].result')" 100000000000000000007 "a long number and a payment"
same "$(json '.[3].result[] | [.contract, .name, .fields[]] | tojson')" \
    "[\"$till\",\"Paid\",\"--as \\n账本\",\"$bob\",\"$bob\"]" "the event"
same "$(json '[.[4].result[], .[5].result > 0, .[6,8].result] | join(" ")')" \
    "paid true 7 1800000002000" "logs, gas, a balance and the time"
has "$(json '.[9].message')" 'say "why"' contract.js:16
same "$(json '[.[9,10].error] | join(" ")')" "Closed not_publisher" "failures"
same "$(json '[.[11:-1][].error] | [length, unique[]] | join(" ")')" "8 bad_input" \
    "malformed requests"
same "$(json '.[-1].result')" 1800000002000 "a step after the failures"
refused 2 "neither files nor --on-chain" vtchain contract test till --serve --on-chain

# Copies its input to both outputs.
shown() { awk '{ print; print | "cat >&2" }'; }

# These run in the project, and fail if no test has run.
test_javascript() { node --test --test-reporter=tap | shown | grep -x '# pass 1'; }
test_typescript() { test_javascript; }
test_go() { go test -count=1 -v ./tests | shown | grep '^--- PASS'; }
test_rust() { cargo test --offline | shown | grep 'ok. 1 passed'; }

test_python()
{
    python3 -m unittest discover tests 2>&1 | shown | tr '\n' ' ' |
        grep 'Ran 1 test .* OK' &&
        { ! command -v pytest-3 || pytest-3 -q | shown | grep '^1 passed'; }
}

# Maven runs offline, on links to Debian's repository.
test_java()
{
    cp -Rs /usr/share/maven-repo ../repository
    set -- ../repository/org/apache/maven/surefire/surefire-junit-platform/[0-9]*
    mvn --offline --batch-mode -Dmaven.repo.local=../repository -Dsurefire.version="${1##*/}" test |
        shown | grep 'Tests run: 1, Failures: 0, Errors: 0, Skipped: 0'
}

test_csharp()
{
    cp "$VT_TEST_SRC_DIR/abi/contract/testing/tests/WithoutXunit.cs" tests
    sed -i 's/<PackageReference \(Include="[^"]*"\).*/<!-- \1 -->/' tests/Tests.csproj
    export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1
    dotnet build tests -o build/tests --source "$PWD/build" --disable-build-servers \
        -p:OutputType=Exe -p:UseAppHost=false -p:NuGetAudit=false &&
        dotnet build/tests/Tests.dll
}

has_framework()
{
    case $1 in
    javascript | typescript) command -v node ;;
    python) command -v python3 ;;
    java) command -v mvn && ls /usr/share/maven-repo/org/apache/maven/surefire ;;
    rust) command -v cargo ;;
    csharp) command -v dotnet ;;
    *) command -v "$1" ;;
    esac >/dev/null 2>&1
}

missing=
for language in ${VT_TEST_LANGUAGES:-javascript}; do
    echo "== $language"
    expect 0 vtchain contract new "$language" --language "$language"
    run vtchain contract build "$language" --json
    if [ "$(json .error.code)" = missing_tool ] || ! has_framework "$language"; then
        missing="$missing $language"
        continue
    fi
    same "$code" 0 "building $language: $out"
    checks=$((checks + 1))
    (cd "$language" && "test_$language") 2>&1 || fail "the unit test in $language"
done
if [ -n "$missing" ] && [ "$failures" = 0 ]; then
    echo "passed without:$missing"
    exit 77
fi
finish
