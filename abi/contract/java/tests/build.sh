#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does a build report mistakes with their lines, name missing tools, and give
# the same bytes for the same source in any folder and encoding?
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

# refused TEXT MEMBER: a contract with this member on line 2 does not build.
refused() {
    mkdir -p "$work/wrong"
    printf 'import vtchain.*; @Contract class A {\n%s\n}\n' "$2" >"$work/wrong/A.java"
    expect 1 "wrong/A.java:2: $1" "$sdk/build" "$work/wrong" "$work/out"
}

refused "incompatible types" 'public long get() { return "1"; }'
refused "the chain has no type for double" 'public void set(double x) {}'
refused "changes to the field count are lost" 'long count;'
refused "the chain calls methods by name" 'public void f() {} public void f(int x) {}'
refused "a key must be" 'final StorageMap<java.math.BigDecimal, Long> map = null;'
refused "an index names the field x" \
    '@StorageIndex(name = "i", fields = "x") final StorageMap<Long, Long> map = null;'

# Each line that ends in a comment must be reported, with that text.
for file in unsupported/Unsupported.java lost/Lost.java; do
    expect 1 "" "$sdk/build" "$sdk/tests/${file%/*}" "$work/out"
    grep -n '; // ' "$sdk/tests/$file" | sed "s|:.*; // |: .*|; s|^|$file:|" >"$work/patterns"
    while read -r pattern; do
        grep -q -- "$pattern" "$work/log" || fail "no '$pattern' in $(cat "$work/log")"
    done <"$work/patterns"
    [ "$(wc -l <"$work/log")" = "$(wc -l <"$work/patterns")" ] ||
        fail "too many errors: $(cat "$work/log")"
done

expect 3 "apt install libasm-java" env ASM_HOME="$work" "$sdk/build" . "$work/out"
expect 3 "apt install clang" env CLANG=no-such-clang "$sdk/build" . "$work/out"

mkdir "$work/windows copy"
printf '// \351\n' >"$work/windows copy/Counter.java"
expect 1 "Counter.java:1: the text is not UTF-8" "$sdk/build" "$work/windows copy" "$work/out"
sed 's/$/\r/' "$sdk/templates/counter/src/main/java/Counter.java" |
    iconv -f UTF-8 -t UTF-16 >"$work/windows copy/Counter.java"
mkdir -p "$work/windows copy/src/test/java"
echo 'import org.junit.Test;' >"$work/windows copy/src/test/java/CounterTest.java"
"$sdk/build" "$sdk/templates/counter" "$work/first"
(cd "$work/windows copy" && TZ=Asia/Tokyo LC_ALL=C "$sdk/build" . ../second)
diff -r "$work/first" "$work/second"
[ "$(cut -d' ' -f1 "$work/first/tools" | xargs)" = \
    "jdk asm clang wasm-ld wasi-libc compiler-rt vtchain-java-sdk VTCHAIN_JAVA_OPTIMIZE" ] ||
    fail "the tools are: $(cat "$work/first/tools")"
