# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154
#
# new-files.sh - selects the files added after release 877ebae; sourced after
# lib.sh. The release's files are listed in exempt.txt, so that a tarball or a
# shallow clone is checked like a full clone.

# Prints the current paths of exempt files that were moved. Git recognises them
# by content. Without the history, a file counts as moved if it has the base
# name of an exempt file that is gone.
lint_moved_files()
{
    if [ -e .git ] && git cat-file -e '877ebae^{commit}' 2>/dev/null; then
        git diff --name-only --find-renames=40% -l0 --diff-filter=R 877ebae --
        return
    fi
    grep -v '^#' tests/lint/exempt.txt | while read -r old; do
        [ -e "$old" ] || echo "${old##*/}"
    done >"$lint_tmp/gone"
    lint_all_files | awk -F/ 'FILENAME == ARGV[1] { gone[$0]; next }
        NF > 1 && $NF in gone' "$lint_tmp/gone" -
}

# lint_new_files [FILE...]: prints the files that are not exempt, of those
# given (relative to the top of the tree) or else of the whole tree.
lint_new_files()
{
    for given; do
        if [ ! -f "$given" ]; then
            echo "$given: no such file; give a path relative to $lint_root" >&2
            exit 2
        fi
    done
    lint_moved_files | cat tests/lint/exempt.txt - >"$lint_tmp/exempt"
    if [ $# -gt 0 ]; then
        realpath --relative-to=. -- "$@"
    else
        lint_text_files
    fi | grep -vxFf "$lint_tmp/exempt" || true
}

# lint_select PATTERN [FILE...]: writes the new files whose paths match an extended
# regex to $lint_tmp/list. If there are none, the lint passes at once.
lint_select()
{
    selection=$1
    shift
    lint_new_files "$@" >"$lint_tmp/new"
    grep -E "$selection" "$lint_tmp/new" >"$lint_tmp/list" || exit 0
}
