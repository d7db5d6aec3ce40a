#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the precompiles on the vectors of EIP-2537 and go-ethereum. They are not
# in this repository: VT_TEST_DATA names the folder of published data, absolute
# or relative to the top of the source tree.
set -eu
cd "$VT_TEST_SRC_DIR"
archive=${VT_TEST_DATA:-../shared/data}/ethereum/precompiles.tar.xz
if [ ! -f "$archive" ]; then
    echo "no $archive; set VT_TEST_DATA to a folder with the published vectors: skipped"
    exit 77
fi
exec python3 -B plugins/engine/evm/tests/precompile_checks.py published "$archive"
