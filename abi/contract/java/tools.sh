# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# The steps of a Java build. The caller sets $sdk to this folder.

# A contract's bytes must not depend on the user's Java settings.
unset CLASSPATH JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS JDK_JAVAC_OPTIONS _JAVA_OPTIONS
unsafe=--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED

missing() {
    echo "Java contracts need $1. Install it with: sudo apt install $2" >&2
    exit 3
}

# Sets $jdk, $asm and $clang. The runtime patches the classes of JDK 17.
find_tools() {
    jdk=
    javac=$(readlink -f "$(command -v javac)" 2>/dev/null) || javac=
    for home in "${JAVA_HOME:-}" "${javac%/bin/javac}" /usr/lib/jvm/*17*; do
        if [ -z "$jdk" ] && [ -x "$home/bin/javac" ] &&
            grep -qs '^JAVA_VERSION="17[."]' "$home/release"; then
            jdk=$home
        fi
    done
    [ -n "$jdk" ] || missing "JDK 17" openjdk-17-jdk-headless

    asm=
    for jar in asm asm-tree asm-commons; do
        jar=${ASM_HOME:-/usr/share/java}/$jar.jar
        [ -f "$jar" ] || missing "the ASM library" libasm-java
        asm=$asm:$jar
    done

    clang=${CLANG:-clang}
    command -v "$clang" >/dev/null || missing clang clang
    command -v "$("$clang" --target=wasm32-wasi -print-prog-name=wasm-ld)" \
        >/dev/null || missing wasm-ld lld
    [ -f "$("$clang" --target=wasm32-wasi -print-file-name=libc.a)" ] ||
        missing "the C library for WebAssembly" wasi-libc
    [ -f "$("$clang" --target=wasm32-wasi -print-libgcc-file-name)" ] ||
        missing "clang's runtime for WebAssembly" libclang-rt-dev-wasm32
}

# The compiler is also the linter. A later ASM may deprecate what this one has.
run_javac() {
    "$jdk/bin/javac" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 \
        -Xlint:all,-deprecation,-path -Werror -encoding UTF-8 -proc:none \
        -XDstringConcat=inline "$@"
}

# Sets $classes to a cache folder that is named after the sources and the JDK.
compile_translator() {
    key=$(cat "$jdk/release" "$sdk"/*/*.java "$sdk"/sdk/internal/*.java | sha256sum)
    cache=${XDG_CACHE_HOME:-${HOME:?set HOME or XDG_CACHE_HOME}/.cache}/vtchain/java
    classes=$cache/${key%% *}
    [ ! -d "$classes" ] || return 0
    echo "Compiling the Java SDK, which is needed only once." >&2
    mkdir -p "$cache"
    draft=$(mktemp -d "$cache/draft.XXXXXX")
    run_javac -d "$draft/sdk" "$sdk"/sdk/*.java "$sdk"/sdk/internal/*.java \
        "$sdk"/runtime/*.java
    run_javac -d "$draft/translator" "$unsafe" -cp "$draft/sdk$asm" \
        "$sdk"/translator/*.java
    # Another build may have finished first.
    mv -T "$draft" "$classes" 2>/dev/null || rm -rf "$draft"
}

# Writes program.c and interface.json from the sources in $1 into the folder $2.
translate() {
    LC_ALL=C.UTF-8 "$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        -XX:-UsePerfData -Xss64m -Duser.timezone=UTC "$unsafe" \
        -cp "$classes/translator:$classes/sdk$asm" vtchain.translator.Main \
        "$1" "$2" "$classes/sdk" "$sdk/runtime/library.txt"
}

# Compiles the C file $1 to the module $2, with the optimisation option $3.
# The stack comes first, so that its overflow traps and address 4 stays zero.
compile_c() {
    # Only unoptimised code keeps its variables in memory.
    stack=16384
    [ "$3" != -O0 ] || stack=1048576
    "$clang" --target=wasm32-wasi -std=gnu11 -w "$3" -I "$sdk/runtime" \
        -fwrapv -fno-strict-aliasing -fno-delete-null-pointer-checks \
        -ffp-contract=off -mbulk-memory -mnontrapping-fptoint -msign-ext \
        -Xclang -disable-lifetime-markers -nostartfiles \
        -Wl,--no-entry,--stack-first,--strip-all,-z,stack-size=$stack \
        -o "$2" "$1"
}
