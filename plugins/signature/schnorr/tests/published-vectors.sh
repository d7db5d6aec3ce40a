#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the plugin's tests on the vectors published with BIP340, BIP327 and
# BIP458. They are not in this repository: VT_TEST_DATA names their folder,
# absolute or relative to the top of the source tree.
set -eu
cd "$VT_TEST_SRC_DIR"
export VT_BIP_VECTORS="${VT_TEST_DATA:-../shared/data}"
for bip in bip-0340 bip-0327 bip-0458; do
    if [ ! -d "$VT_BIP_VECTORS/$bip" ]; then
        echo "no $VT_BIP_VECTORS/$bip; set VT_TEST_DATA to a folder with" \
            "the published vectors: skipped"
        exit 77
    fi
done
for program in schnorr halfagg musig many; do
    VT_SCHNORR_CASES=400 \
        "$VT_TEST_BUILD_DIR/plugins/signature/schnorr/tests/check_$program"
done
