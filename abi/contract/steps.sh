# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# The steps that the builds of several languages share.

# They would add the headers, libraries, programs and options of this machine.
unset CPATH C_INCLUDE_PATH LIBRARY_PATH COMPILER_PATH CCC_OVERRIDE_OPTIONS

# fail STATUS MESSAGE...
fail()
{
    status=$1
    shift
    printf '%s\n' "$*" >&2
    exit "$status"
}

# missing TOOL PACKAGE
missing()
{
    echo "This contract's build needs $1. Install it with: sudo apt install $2" >&2
    exit 3
}

need_node()
{
    command -v node >/dev/null || fail 3 "$1 needs Node.js 26. Install it from https://nodejs.org"
}

# work_in FOLDER: sets $work to a new folder there, which lasts until the build ends.
work_in()
{
    work=$(mktemp -d "$1/work.XXXXXX")
    trap 'rm -rf "$work" "${draft:-}"' EXIT
    trap 'exit 130' HUP INT TERM
}

# begin DIR OUT: sets $out and $work.
begin()
{
    if [ $# != 2 ] || [ ! -d "$1" ]; then fail 2 "usage: $0 DIR OUT"; fi
    mkdir -p -- "$2"
    out=$(CDPATH='' cd -- "$2" && pwd)
    rm -f "$out/code" "$out/interface.json" "$out/runtime" "$out/tools"
    work_in "$out"
}

# Stands for the version of files that have none.
digest()
{
    cat "$@" | sha256sum | cut -c 1-16
}

# find_program NAME CHECK CHOSEN [FOLDERS]: runs the check on the chosen program,
# or else on those in PATH and the folders until one passes.
find_program()
(
    if [ -n "$3" ]; then "$2" "$3"; exit; fi
    IFS=:
    for folder in $PATH ${4:-}; do
        if [ -x "$folder/$1" ] && "$2" "$folder/$1"; then exit 0; fi
    done
    exit 1
)

# fill_cache NAME COMMAND: sets $cached to a folder that the command has filled.
# It appears complete or not at all, so builds may run at the same time.
fill_cache()
{
    cached=${XDG_CACHE_HOME:-${HOME:-$work}/.cache}/vtchain/$1
    mkdir -p "${cached%/*}" 2>/dev/null && [ -w "${cached%/*}" ] || cached=$work/${1##*/}
    [ ! -d "$cached" ] || return 0
    draft=$(mktemp -d "$cached.XXXXXX")
    "$2" "$draft"
    mv -T "$draft" "$cached" 2>/dev/null || rm -rf "$draft"
}

# CLANG names the compiler, and WASI_SYSROOT the root of wasi-libc.
wasm_cc()
{
    "${CLANG:-clang}" --target=wasm32-wasi ${WASI_SYSROOT:+"--sysroot=$WASI_SYSROOT"} "$@"
}

find_clang()
{
    clang_version=$(wasm_cc -dumpversion 2>/dev/null) || clang_version=0
    [ "${clang_version%%.*}" -ge 14 ] ||
        missing "clang 14 or later" "clang lld wasi-libc libclang-rt-dev-wasm32"
    linker=$(command -v "$(wasm_cc -print-prog-name=wasm-ld)") || missing wasm-ld lld
    libc=$(wasm_cc -print-file-name=libc.a)
    [ -f "$libc" ] || missing "the C library for WebAssembly" wasi-libc
    builtins=$(wasm_cc -print-libgcc-file-name)
    [ -f "$builtins" ] || missing "clang's runtime for WebAssembly" libclang-rt-dev-wasm32
}

# Prints lines of OUT/tools.
list_clang()
{
    echo "clang $clang_version"
    echo "wasm-ld $("$linker" --version | grep -o '[0-9][0-9.]*' | head -n 1)"
    echo "wasi-libc $(digest "${libc%/*}/crt1-reactor.o" "$libc")"
    echo "compiler-rt $(digest "$builtins")"
    wasm_cc --version | sed -n 's/^Configuration file: //p' | while IFS= read -r file; do
        echo "clang-configuration $(digest "$file")"
    done
}

# compile_translated FILE MODULE STACK_SIZE OPTION...: for what the translators of Java
# and C# write. The stack comes first, so that its overflow traps and address 4 stays zero.
compile_translated()
(
    file=$1 module=$2 stack_size=$3
    shift 3
    wasm_cc -std=gnu11 -w -fwrapv -fno-strict-aliasing -fno-delete-null-pointer-checks \
        -ffp-contract=off -mbulk-memory -mnontrapping-fptoint -msign-ext "$@" \
        -I "${sdk:?}/runtime" -I "$sdk/../gc" -c -o "$file.o" "$file"
    # Linking is a step of its own, or clang would run a wasm-opt that it finds.
    wasm_cc -nostartfiles -Wl,--no-entry,--stack-first,--strip-all,-z,stack-size="$stack_size" \
        -o "$module" "$file.o"
)
