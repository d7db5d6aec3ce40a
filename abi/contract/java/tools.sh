# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# The steps of a Java build. The caller sets $sdk to this folder.
# shellcheck source=abi/contract/steps.sh
. "$sdk/../steps.sh"

# A contract's bytes must not depend on the user's settings for Java.
unset CLASSPATH JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS JDK_JAVAC_OPTIONS _JAVA_OPTIONS
unsafe=--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED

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

# Sets $jdk and $asm. The runtime has patches for two JDKs.
find_tools() {
    find_jdk '17|21' || missing "JDK 17 or 21" openjdk-17-jdk-headless

    asm=
    for jar in asm asm-tree asm-commons; do
        jar=${ASM_HOME:-/usr/share/java}/$jar.jar
        [ -f "$jar" ] || missing "the ASM library" libasm-java
        asm=$asm:$jar
    done
    find_clang
}

# The compiler is also the linter. A later ASM may deprecate what this one has.
run_javac() {
    "$jdk/bin/javac" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 \
        -Xlint:all,-deprecation,-path -Werror -encoding UTF-8 -proc:none \
        -XDstringConcat=inline "$@"
}

compile_sdk() {
    echo "Compiling the Java SDK, which is needed only once." >&2
    run_javac -d "$1/sdk" "$sdk"/sdk/*.java "$sdk"/sdk/internal/*.java \
        "$sdk"/runtime/*.java
    "$jdk/bin/jar" -J-XX:TieredStopAtLevel=1 -cMf "$1/vtchain-sdk.jar" -C "$1/sdk" .
    run_javac -d "$1/translator" "$unsafe" -cp "$1/sdk$asm" \
        "$sdk"/translator/*.java
}

# Sets $classes to a cache folder that is named after the sources and the JDK.
compile_translator() {
    fill_cache "java/$(digest "$jdk/release" "$sdk/tools.sh" "$sdk"/*/*.java \
        "$sdk"/sdk/internal/*.java)" compile_sdk
    classes=$cached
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

# Prints the lines of OUT/tools that the translator does not know.
list_tools() {
    list_clang
    # The order of the files depends on the locale, so their hashes are sorted.
    echo "vtchain-java-sdk $(sha256sum -z "$sdk/../steps.sh" "$sdk/tools.sh" "$sdk"/translator/*.java \
        "$sdk"/sdk/*.java "$sdk"/sdk/internal/*.java "$sdk"/runtime/*.java \
        "$sdk/runtime/library.txt" "$sdk/runtime/runtime.h" "$sdk"/../gc/*.h |
        cut -z -c1-64 | LC_ALL=C sort -z | digest -)"
}

# Compiles the C file $1 to the module $2, with the optimisation option $3 and
# perhaps one more.
compile_c() {
    # Only unoptimised code keeps its variables in memory.
    stack=16384
    [ "$3" != -O0 ] || stack=1048576
    compile_translated "$1" "$2" $stack -Xclang -disable-lifetime-markers "$3" ${4:+"$4"}
}
