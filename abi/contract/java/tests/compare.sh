#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do ordinary Java programs print the same as a contract as on the JVM?
# Usage: compare.sh [--engine] [FILE.java...]
# Each file has a class of its name with a main method. All become one contract.
# It runs on V8, or with --engine optimised and on the node's engine.
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

need node
engine=no
if [ "${1:-}" = --engine ]; then
    engine=yes
    unset VTCHAIN_JAVA_OPTIMIZE
    shift
fi
[ $# -gt 0 ] || set -- "$sdk"/tests/programs/*.java
mkdir "$work/source"
cp "$@" "$sdk/tests/Console.java" "$work/source"
names=$(for file in "$@"; do basename "$file" .java; done)
cat >"$work/source/Programs.java" <<END
@vtchain.Contract
public class Programs {
    @vtchain.View
    public String run(String name) throws Throwable {
        start(name);
        return Console.TEXT.toString();
    }

    public static void main(String[] names) throws Throwable {
        for (String name : names) {
            System.out.println("== " + name);
            start(name);
        }
    }

    private static void start(String name) throws Throwable {
        switch (name) {
$(echo "$names" | sed 's/.*/case "&" -> &.main(new String[0]);/')
        }
    }
}
END

"$jdk/bin/javac" -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -cp "$classes/sdk" \
    -d "$work/jvm" "$work"/source/*.java
# shellcheck disable=SC2086
"$jdk/bin/java" -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -Duser.language=en \
    -Duser.country=US -cp "$work/jvm:$classes/sdk" Programs $names >"$work/expected"

if [ $engine = yes ]; then
    node "$sdk/tests/run.js" --scenario "$work/expected" >"$work/programs.test"
    scenario "$work/source" "$work/programs.test"
    exit
fi
"$sdk/build" "$work/source" "$work/out"
# shellcheck disable=SC2086
node "$sdk/tests/run.js" "$work/out/code" $names >"$work/actual"
diff -u -F '^== ' "$work/expected" "$work/actual"
echo "$# programs print the same $(wc -l <"$work/actual") lines;" \
    "the module has $(wc -c <"$work/out/code") bytes"
