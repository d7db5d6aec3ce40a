#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# bench.sh PROGRAM [ARGUMENT...]: runs the benchmark of the stores beside a
# server with default settings.
benchmark=$PWD/$1
# shellcheck source=plugins/storage/postgres/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/storage/postgres/tests/lib.sh"
shift

# shellcheck disable=SC2119
start_postgresql
VT_BENCH_POSTGRES_URL=$pg_url "$benchmark" "$@"
