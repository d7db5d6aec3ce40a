#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# python.sh [FILE...]: do the Python files added after release 877ebae pass
# flake8 and, unless they are in a folder named tests, mypy?
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/lint/new-files.sh
. "$lint_dir/new-files.sh"

lint_need flake8 mypy
lint_new_files "$@" >"$lint_tmp/new"
lint_awk "$lint_tmp/new" '
FILENAME ~ /\.py$/ || /^#!.*python/ { print FILENAME }
{ nextfile }
' >"$lint_tmp/list"

# The contract templates import their SDK, and the clients' generator the node's.
export MYPYPATH=abi/contract/python:core/tools/generate
status=0
xargs -r flake8 --isolated --max-line-length=88 --max-complexity=12 \
    <"$lint_tmp/list" || status=1
# One file at a time, because scripts in different folders may share a name.
# The Python client needs its generated modules, so its own test runs mypy.
grep -vE '(^|/)tests/|^abi/client/python/' "$lint_tmp/list" |
    xargs -r -n 1 mypy --strict --follow-imports=silent --no-error-summary \
        --cache-dir="$lint_tmp/cache" || status=1
exit "$status"
