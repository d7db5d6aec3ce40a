#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does a build report mistakes with their lines, name missing tools, and give
# the same bytes for the same source in any folder and encoding?
# shellcheck source=abi/contract/java/tests/lib.sh
. "$(dirname "$0")/lib.sh"

# expect STATUS TEXT COMMAND...
expect() {
    wanted=$1
    text=$2
    shift 2
    status=0
    "$@" >"$work/log" 2>&1 || status=$?
    if [ $status != "$wanted" ] || ! grep -qF -- "$text" "$work/log"; then
        fail "expected status $wanted and '$text', got $status: $(cat "$work/log")"
    fi
}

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

# Each line that ends in a comment must be reported, with that text.
expect 1 "" "$sdk/build" "$sdk/tests/unsupported" "$work/out"
grep -n '; // ' "$sdk/tests/unsupported/Unsupported.java" |
    sed 's|:.*; // |: .*|; s|^|Unsupported.java:|' >"$work/patterns"
while read -r pattern; do
    grep -q -- "$pattern" "$work/log" || fail "no '$pattern' in $(cat "$work/log")"
done <"$work/patterns"
[ "$(wc -l <"$work/log")" = "$(wc -l <"$work/patterns")" ] ||
    fail "too many errors: $(cat "$work/log")"

expect 3 "apt install libasm-java" env ASM_HOME="$work" "$sdk/build" . "$work/out"
expect 3 "apt install clang" env CLANG=no-such-clang "$sdk/build" . "$work/out"

mkdir "$work/windows copy"
printf '// \351\n' >"$work/windows copy/Counter.java"
expect 1 "Counter.java:1: the text is not UTF-8" "$sdk/build" "$work/windows copy" "$work/out"
sed 's/$/\r/' "$sdk/templates/counter/Counter.java" | iconv -f UTF-8 -t UTF-16 \
    >"$work/windows copy/Counter.java"
"$sdk/build" "$sdk/templates/counter" "$work/first"
(cd "$work/windows copy" && TZ=Asia/Tokyo LC_ALL=C "$sdk/build" . ../second)
diff -r "$work/first" "$work/second"
