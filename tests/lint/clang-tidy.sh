#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# clang-tidy.sh [FILE...]: do the C and C++ files added after release 0.1.0 pass
# the checks in .clang-tidy? It needs a configured build folder, but no build.
#
# The static analyser takes seconds for each file. So it runs on all processors,
# and a file that passed is not analysed again until an input changes.
# ANALYZER_NODES limits the states that it explores in each function.
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/lint/new-files.sh
. "$lint_dir/new-files.sh"

lint_need clang-tidy-22 clang-22
build=$(cd "${VT_TEST_BUILD_DIR:-build}" && pwd)
if [ ! -f "$build/lint-flags" ]; then
    MAKEFLAGS='' make -s -C "$build" lint-flags
fi
lint_new_files "$@" >"$lint_tmp/new"
# The runtime of a translated language compiles only inside of generated code,
# which that language's tests build. The collector is analysed with its test.
grep -E '\.(c|h|cc)$' "$lint_tmp/new" |
    grep -vE '^abi/contract/([^/]*/runtime/|gc/[^/]*$)' >"$lint_tmp/list" || true
# The desktop IDE needs WebKitGTK, which is optional.
grep -q webkit "$build/lint-flags-desktop" ||
    sed -i '\,^core/tools/desktop/,d' "$lint_tmp/list"
sed 's/^-std=c23$/-std=c++23/' "$build/lint-flags" >"$lint_tmp/c++-flags"

# Contracts are WebAssembly and see nothing of the node.
printf '%s\n' --target=wasm32-wasi -std=gnu17 -Iabi/contract/c/sdk \
    ${WASI_SYSROOT:+"--sysroot=$WASI_SYSROOT"} >"$lint_tmp/contract-flags"

nodes=${ANALYZER_NODES:-15000}
passed=${XDG_CACHE_HOME:-${HOME:-$lint_tmp}/.cache}/vtchain/clang-tidy
mkdir -p "$passed" 2>/dev/null || passed=$lint_tmp
find "$passed" -name '*.passed' -mtime +30 -delete
# Paths are left out, so that all clones share the results.
settings=$({
    clang-tidy-22 --version
    echo "$nodes"
    cat .clang-tidy "$lint_dir/clang-tidy.sh" "$lint_tmp/contract-flags"
    sed -e "s,$build,," -e "s,$lint_root,," "$build/lint-flags"
} | sha256sum)

# with_flags COMMAND...: appends the compiler's flags for $source. A plugin's
# tests include its headers from the folder above.
with_flags()
{
    case $source in
    abi/contract/gc/*) flags=$build/lint-flags ;;
    abi/contract/*) flags=$lint_tmp/contract-flags ;;
    core/tools/desktop/*) flags=$build/lint-flags-desktop ;;
    *.cc) flags=$lint_tmp/c++-flags ;;
    *) flags=$build/lint-flags ;;
    esac
    xargs -d '\n' "$@" -iquote "$folder" -iquote "${folder%/tests}" <"$flags"
}

# Prints a hash of the settings and of every file that $unit includes. It fails
# if they cannot be listed, and then nothing is remembered.
fingerprint()
{
    with_flags clang-22 -M -MT '' -x "$language" "$unit" >"$scratch.inputs" 2>/dev/null &&
        sed 's/^://; s/\\$//' "$scratch.inputs" | xargs cat >"$scratch.text" &&
        echo "$settings $source" | cat - "$scratch.text" | sha256sum | cut -c 1-64
}

# Prints the findings in $source.
analyse()
{
    folder=$(dirname "$source")
    language=c more_checks=
    [ "${source##*.}" != cc ] || language=c++ more_checks='clang-analyzer-cplusplus.*'
    # A fragment of a table compiles only inside the file that includes it.
    case $source in
    *_rows.h) unit=$(grep -l "/${source##*/}\"" "$folder"/*.c | head -n 1) ;;
    *) unit=$source ;;
    esac
    unit=${unit:-$source}
    key=$(fingerprint) || key=
    if [ -n "$key" ] && [ -e "$passed/$key.passed" ]; then
        return
    fi
    if ! with_flags clang-tidy-22 --quiet --checks="$more_checks" --header-filter="$source" \
        --line-filter="[{name: '$source'}]" "$unit" -- -x "$language" \
        -Xclang -analyzer-config -Xclang "max-nodes=$nodes" \
        >"$scratch.out" 2>&1; then
        sed -e '/ generated\.$/d' -e "s,^$lint_root/,," "$scratch.out"
        echo "$source:1: does not pass clang-tidy"
    elif [ -n "$key" ] && [ "$key" = "$(fingerprint)" ]; then
        touch "$passed/$key.passed" 2>/dev/null || true
    fi
}

# Each worker takes the next file that no other has claimed.
work()
{
    scratch=$lint_tmp/worker$1
    number=0
    while read -r source; do
        number=$((number + 1))
        if mkdir "$lint_tmp/claim$number" 2>/dev/null; then
            analyse
        fi
    done <"$lint_tmp/list"
}

# Larger steps of the heap save the analyser a tenth of its time.
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864
workers=
for worker in $(seq "$(nproc)"); do
    work "$worker" >"$lint_tmp/found$worker" &
    workers="$workers $!"
done
for worker in $workers; do
    wait "$worker"
done
cat "$lint_tmp"/found?* >"$lint_tmp/all"
lint_finish "$lint_tmp/all"
