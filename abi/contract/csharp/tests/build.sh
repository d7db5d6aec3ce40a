#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Build errors, missing tools and reproducible output.
export VTCHAIN_CSHARP_COMPILER=mcs
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# refused TEXT MEMBERS: a contract with these members on line 3 does not build.
refused()
{
    printf 'using VTChain;\n[Contract] public class C {\n%s\n}\n' "$2" >"$tmp/wrong/C.cs"
    expect 1 "C.cs:3: $1" "$sdk/build" "$tmp/wrong" "$tmp/out"
}

refuses_marked errors Unsupported.cs
refuses_marked lost Lost.cs

mkdir "$tmp/wrong"
expect 1 'no .cs file' "$sdk/build" "$tmp/wrong" "$tmp/out"
refused 'error CS0029' 'public int F() => "text";'
refused 'the chain has no type for System.Double' 'public void F(double x) { }'
refused 'the chain has no type for System.Object' 'public void F() => Message.Of("m", new object());'
refused 'the field total would lose its value' 'long total; public long F() => total++;'
refused 'the key of prices must be' 'StorageMap<decimal, int> prices; public int F() => prices[1];'
refused 'the name f occurs twice' 'public void F() { } public void F(int n) { }'
refused 'the public method F cannot be generic' 'public void F<T>() { }'
refused 'an event must be a class or struct' 'public void F() => Chain.Emit("text");'
refused 'exactly one class' '[Contract] class D { void F() { } }'
refused 'List`1 nests generic types' \
    'void G<T>() => G<System.Collections.Generic.List<T>>(); public void F() => G<int>();'
refused 'the result of G is never enumerated' \
    'System.Collections.IEnumerable G() { yield break; } public void F() { G(); }'
refused 'the index i needs the field size' '[StorageIndex("i", "Size")] StorageMap<int, int> m;'
refused 'this line is not valid UTF-8' "$(printf 'const string S = "caf\351";')"

expect 3 'apt install libmono-cecil-cil' env VTCHAIN_CECIL_DIR="$tmp" \
    "$sdk/build" "$sdk/templates/counter" "$tmp/out"
mkdir "$tmp/bin"
ln -s "$(command -v dirname)" "$tmp/bin"
expect 3 'apt install mono-mcs' env PATH="$tmp/bin" "$sdk/build" "$sdk/templates/counter" "$tmp/out"
ln -s "$(command -v mcs)" "$(command -v mono)" "$tmp/bin"
expect 3 'set VTCHAIN_CSHARP_COMPILER=mcs' env PATH="$tmp/bin" VTCHAIN_CSHARP_COMPILER= \
    "$sdk/build" "$sdk/templates/counter" "$tmp/out"

# The code depends neither on the folder nor on how an editor saved the source.
expect 0 '' "$sdk/build" "$sdk/templates/counter" "$tmp/plain"
mkdir "$tmp/a b,c=é"
sed 's/$/\r/' "$sdk/templates/counter/Counter.cs" | iconv -t UTF-16 >"$tmp/a b,c=é/Counter.cs"
expect 0 '' "$sdk/build" "$tmp/a b,c=é" "$tmp/out"
expect 0 '' cmp "$tmp/plain/code" "$tmp/out/code"
expect 0 'mcs 6' cat "$tmp/out/tools"
expect 1 '' grep / "$tmp/out/tools"
echo passed
