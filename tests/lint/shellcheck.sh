#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does shellcheck find nothing in the scripts, or in those given?
. "$(dirname "$0")/lib.sh"

lint_need shellcheck
if [ $# -gt 0 ]; then
    printf '%s\n' "$@"
else
    lint_scripts
fi | tr '\n' '\0' |
    xargs -r -0 shellcheck -x -P SCRIPTDIR -f gcc >"$lint_tmp/found" 2>&1 || true
lint_finish "$lint_tmp/found"
