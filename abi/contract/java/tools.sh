# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# The steps of a Java build. The caller sets $sdk to this folder.

# A contract's bytes must not depend on the user's settings for Java or clang.
unset CLASSPATH JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS JDK_JAVAC_OPTIONS _JAVA_OPTIONS \
    CPATH C_INCLUDE_PATH LIBRARY_PATH COMPILER_PATH CCC_OVERRIDE_OPTIONS
unsafe=--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED

missing() {
    echo "Java contracts need $1. Install it with: sudo apt install $2" >&2
    exit 3
}

# Sets $jdk to the first JDK whose feature release matches the pattern $1.
find_jdk() {
    for javac in "${JAVA_HOME:+$JAVA_HOME/bin/javac}" "$(command -v javac)" \
        /usr/lib/jvm/*/bin/javac; do
        [ -x "$javac" ] || continue
        jdk=$(readlink -f "$javac")
        jdk=${jdk%/bin/javac}
        ! grep -Eqs "^JAVA_VERSION=\"($1)[.\"]" "$jdk/release" || return 0
    done
    return 1
}

# Sets $jdk, $asm, $clang and its parts. The runtime has patches for two JDKs.
find_tools() {
    find_jdk '17|21' || missing "JDK 17 or 21" openjdk-17-jdk-headless

    asm=
    for jar in asm asm-tree asm-commons; do
        jar=${ASM_HOME:-/usr/share/java}/$jar.jar
        [ -f "$jar" ] || missing "the ASM library" libasm-java
        asm=$asm:$jar
    done

    clang=${CLANG:-clang}
    command -v "$clang" >/dev/null || missing clang clang
    linker=$("$clang" --target=wasm32-wasi -print-prog-name=wasm-ld)
    command -v "$linker" >/dev/null || missing wasm-ld lld
    libc=$("$clang" --target=wasm32-wasi -print-file-name=libc.a)
    [ -f "$libc" ] || missing "the C library for WebAssembly" wasi-libc
    builtins=$("$clang" --target=wasm32-wasi -print-libgcc-file-name)
    [ -f "$builtins" ] ||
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
    key=$(cat "$jdk/release" "$sdk/tools.sh" "$sdk"/*/*.java "$sdk"/sdk/internal/*.java |
        sha256sum)
    cache=${XDG_CACHE_HOME:-${HOME:?set HOME or XDG_CACHE_HOME}/.cache}/vtchain/java
    classes=$cache/${key%% *}
    [ ! -d "$classes" ] || return 0
    echo "Compiling the Java SDK, which is needed only once." >&2
    mkdir -p "$cache"
    draft=$(mktemp -d "$cache/draft.XXXXXX")
    run_javac -d "$draft/sdk" "$sdk"/sdk/*.java "$sdk"/sdk/internal/*.java \
        "$sdk"/runtime/*.java
    "$jdk/bin/jar" -J-XX:TieredStopAtLevel=1 -cMf "$draft/vtchain-sdk.jar" -C "$draft/sdk" .
    run_javac -d "$draft/translator" "$unsafe" -cp "$draft/sdk$asm" \
        "$sdk"/translator/*.java
    # Another build may have finished first.
    mv -T "$draft" "$classes" 2>/dev/null || rm -rf "$draft"
}

run_translator() {
    LC_ALL=C.UTF-8 "$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        -XX:-UsePerfData -Xss64m -Duser.timezone=UTC "$unsafe" \
        -cp "$classes/translator:$classes/sdk$asm" vtchain.translator.Main \
        "$1" "$2" "$classes/sdk" "$sdk/runtime/library.txt"
}

# Writes program.c, interface.json and tools for the project in $1 into the folder $2.
translate() {
    status=0
    run_translator "$@" || status=$?
    [ $status = 21 ] || return $status
    find_jdk 21 || {
        echo "The release in pom.xml needs JDK 21. Set JAVA_HOME to one, or install it" \
            "with: sudo apt install openjdk-21-jdk-headless. Debian 12 lacks that; there," \
            "run: micromamba create -p DIR -c conda-forge openjdk=21" >&2
        exit 3
    }
    compile_translator
    run_translator "$@"
}

# Stands for the version of files that have none.
digest() {
    echo "sha256.$(cat "$@" | sha256sum | cut -c1-16)"
}

version_of() {
    "$1" --version | sed -nE '1s/^[^0-9]*([0-9][^ ]*).*/\1/p'
}

# Prints the lines of OUT/tools that the translator does not know.
list_tools() {
    echo "clang $(version_of "$clang")"
    echo "wasm-ld $(version_of "$linker")"
    echo "wasi-libc $(digest "$libc")"
    echo "compiler-rt $(digest "$builtins")"
    # The order of the files depends on the locale, so their hashes are sorted.
    echo "vtchain-java-sdk $(sha256sum -z "$sdk/tools.sh" "$sdk"/translator/*.java \
        "$sdk"/sdk/*.java "$sdk"/sdk/internal/*.java "$sdk"/runtime/*.java \
        "$sdk/runtime/library.txt" "$sdk/runtime/runtime.h" "$sdk"/../gc/*.h |
        cut -z -c1-64 | LC_ALL=C sort -z | digest -)"
}

# Compiles the C file $1 to the module $2, with the optimisation option $3 and
# any further options.
# The stack comes first, so that its overflow traps and address 4 stays zero.
compile_c() {
    # Only unoptimised code keeps its variables in memory.
    stack=16384
    [ "$3" != -O0 ] || stack=1048576
    c_file=$1
    module=$2
    shift 2
    "$clang" --target=wasm32-wasi -std=gnu11 -w "$@" -I "$sdk/runtime" -I "$sdk/../gc" \
        -fwrapv -fno-strict-aliasing -fno-delete-null-pointer-checks \
        -ffp-contract=off -mbulk-memory -mnontrapping-fptoint -msign-ext \
        -Xclang -disable-lifetime-markers -c -o "$module.o" "$c_file"
    # Linking is a step of its own, or clang would run a wasm-opt that it finds.
    "$clang" --target=wasm32-wasi -nostartfiles \
        -Wl,--no-entry,--stack-first,--strip-all,-z,stack-size=$stack \
        -o "$module" "$module.o"
}
