# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Starts a test of the Java SDK: finds the tools, and makes the folder $work.
# A test in another folder first sets $sdk.
set -eu
: "${VT_TEST_SRC_DIR:=$(cd "$(dirname "$0")/../../../.." && pwd)}"
# shellcheck source=tests/support/supervised.sh
. "$VT_TEST_SRC_DIR/tests/support/supervised.sh"

sdk=${sdk:-$(cd "$(dirname "$0")/.." && pwd)}
# shellcheck source=abi/contract/java/tools.sh
. "$sdk/tools.sh"

need() {
    command -v "$1" >/dev/null || {
        echo "skipped: $1 is missing"
        exit 77
    }
}

fail() {
    record_failure "$*"
    exit 1
}

[ -z "${VT_TEST_BUILD_DIR:-}" ] ||
    export XDG_CACHE_HOME="$VT_TEST_BUILD_DIR/abi/contract/java/cache"
(find_tools) || exit 77
find_tools
compile_translator
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Most of a build's time is clang's optimiser.
export VTCHAIN_JAVA_OPTIMIZE="${VTCHAIN_JAVA_OPTIMIZE:--O0}"
vtchain=${VTCHAIN:-${VT_TEST_BUILD_DIR:-$sdk/../../../build}/vtchain}
export VTCHAIN_SDK_DIR="$sdk/.."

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

# scenario FOLDER TEST: runs a test file against the sources in a folder.
scenario() {
    project=$(mktemp -d "$work/project.XXXXXX")
    cp -R "$1/." "$project"
    chmod -R u+w "$project"
    printf '[contract]\nname = test\nlanguage = java\n' >"$project/contract.ini"
    "$vtchain" contract test "$project" "$2"
}

# programs_contract FOLDER FILE.java...: makes a contract whose view `run` returns
# what one of these programs prints. Sets $names to their classes.
programs_contract() {
    folder=$1
    shift
    mkdir "$folder"
    cp "$@" "$sdk/tests/Console.java" "$folder"
    names=$(for file in "$@"; do basename "$file" .java; done)
    cat >"$folder/Programs.java" <<END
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
}
