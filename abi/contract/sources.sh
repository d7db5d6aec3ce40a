# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# What the builds of JavaScript, TypeScript and Python share. They publish
# source files, in the list that plugins/engine/wasm/guest_script.h describes.
# A build sets $sdk to its own folder before it reads this file.
# shellcheck source=abi/contract/steps.sh
. "${sdk:?}/../steps.sh"
export LC_ALL=C

# begin_sources MAIN_FILE DIR OUT: sets $out and $work, and enters DIR.
begin_sources()
{
    main_file=$1
    shift
    begin "$@"
    [ -f "$1/$main_file" ] || fail 1 "$main_file:1: the folder $1 has no such file"
    : >"$work/code"
    case ${VTCHAIN_RUNTIME_DIR:=$sdk/..} in
    /*) ;;
    *) VTCHAIN_RUNTIME_DIR=$PWD/$VTCHAIN_RUNTIME_DIR ;;
    esac
    CDPATH='' cd -- "$1" || exit 1
}

# add_runtime LANGUAGE FILE
add_runtime()
{
    for folder in "$VTCHAIN_RUNTIME_DIR/$1" "$VTCHAIN_RUNTIME_DIR" "$sdk/../$1"; do
        if [ -f "$folder/$2" ]; then
            cat "$folder/$2" >"$out/runtime"
            return
        fi
    done
    fail 3 "The runtime $2 is missing. In a build folder, run: make runtimes." \
        "Elsewhere, run: $sdk/../fetch-runtimes DIR, and set" \
        "VTCHAIN_RUNTIME_DIR=DIR."
}

# as_utf8 NAME: copies standard input, as UTF-8 without a byte order mark and
# with Unix line ends. A contract then has the same code on every system.
as_utf8()
{
    cat >"$work/raw"
    case $(od -An -tx1 -N2 "$work/raw" | tr -d ' ') in
    fffe | feff) encoding=UTF-16 ;;
    *) encoding=UTF-8 ;;
    esac
    if ! command -v iconv >/dev/null; then
        cat "$work/raw" >"$work/text"
    elif ! iconv -f $encoding -t UTF-8 "$work/raw" >"$work/text" 2>/dev/null; then
        fail 1 "$1:$(($(wc -l <"$work/text") + 1)): this line is not valid" \
            "$encoding. Save the file as UTF-8."
    fi
    [ "$(tr -cd '\000' <"$work/text" | wc -c)" -eq 0 ] ||
        fail 1 "$1:1: the file contains zero bytes. Save it as UTF-8."
    awk 'NR == 1 { sub(/^\357\273\277/, "") }
        { sub(/\r$/, ""); gsub(/\r/, "\n"); print }' "$work/text"
}

# add_source NAME: adds standard input to the code.
add_source()
{
    case $1 in
    *[!A-Za-z0-9_./-]*)
        fail 1 "$1:1: a file's name may have only letters, digits and _-./"
        ;;
    esac
    as_utf8 "$1" >"$work/source"
    {
        printf '%d %s\n' "$(wc -c <"$work/source")" "$1"
        cat "$work/source"
        echo
    } >>"$work/code"
}

finish()
{
    mv "$work/code" "$out/code"
}
