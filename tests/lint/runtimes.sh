#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# runtimes.sh [FILE...]: do the C runtimes of Java and C# contracts pass the
# checks in .clang-tidy?
. "$(dirname "$0")/lib.sh"
# shellcheck source=tests/lint/new-files.sh
. "$lint_dir/new-files.sh"

lint_select '^abi/contract/[^/]*/runtime/.*\.[ch]$' "$@"
lint_need clang-tidy-22
# The C# translator defines these macros for each contract. Any values will do.
xargs -I FILE clang-tidy-22 --quiet FILE -- -x c --target=wasm32-wasi -std=gnu17 -Iabi/contract/gc \
    ${WASI_SYSROOT:+"--sysroot=$WASI_SYSROOT"} -DSTRING_ID=1 -DTYPE_WORDS=8 \
    -DDELEGATE_CODE=4 -DDELEGATE_TARGET=8 -DDELEGATE_LIST=12 -DEXCEPTION_LOCATION=4 \
    -DREFUSAL_ID=2 -DSATURATES=1 -DSTACK_SIZE=65536 -Iabi/contract/gc \
    -DINITIALIZER_FAILED=initializer_failed <"$lint_tmp/list" >"$lint_tmp/out" 2>&1 || {
    sed -e '/ generated\.$/d' -e "s,^$lint_root/,," "$lint_tmp/out"
    exit 1
}
