#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Do ordinary Java programs print the same as a contract as on the JVM?
# Usage: compare.sh [--engine | --stress] [FILE.java...]
# Each file has a class of its name with a main method. All become one contract.
# It runs on V8, or with --engine optimised and on the node's engine. With
# --stress it is optimised, and collects garbage at every safe point.
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

need node
mode=plain
case ${1:-} in
--engine | --stress)
    mode=${1#--}
    unset VTCHAIN_JAVA_OPTIMIZE
    shift
    ;;
esac
if [ $# = 0 ]; then
    set -- "$sdk"/tests/programs/*.java
    # These take as long to build as all the others.
    [ "$mode" = plain ] || set -- "$@" "$sdk"/tests/programs/data/*.java
    ! grep -q '^JAVA_VERSION="21' "$jdk/release" || set -- "$@" "$sdk"/tests/programs/21/*.java
fi
programs_contract "$work/source" "$@"

"$jdk/bin/javac" -J-XX:TieredStopAtLevel=1 -encoding UTF-8 -cp "$classes/sdk" \
    -d "$work/jvm" "$work"/source/*.java
# shellcheck disable=SC2086
"$jdk/bin/java" -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 \
    -Duser.language=en -Duser.country=US -cp "$work/jvm:$classes/sdk" \
    Programs $names >"$work/expected"

if [ "$mode" = engine ]; then
    node "$sdk/tests/run.js" --scenario "$work/expected" >"$work/programs.test"
    scenario "$work/source" "$work/programs.test"
    exit
fi
if [ "$mode" = stress ]; then
    mkdir "$work/out"
    translate "$work/source" "$work/out"
    compile_c "$work/out/program.c" "$work/out/code" -Os -DGC_STRESS
else
    "$sdk/build" "$work/source" "$work/out"
fi
# shellcheck disable=SC2086
node "$sdk/tests/run.js" "$work/out/code" $names >"$work/actual"
diff -u -F '^== ' "$work/expected" "$work/actual"
echo "$# programs print the same $(wc -l <"$work/actual") lines;" \
    "the module has $(wc -c <"$work/out/code") bytes"
