#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# schemes.sh - the signature schemes and the virtual machine pass level 5.
set -e

for stem in ed25519 mldsa p256 passkey schnorr sm2 wasm; do
    file=$VT_TEST_PLUGIN_DIR/$stem.so
    [ ! -f "$file" ] || "$VT_TEST_BUILD_DIR/vtchain" plugin check \
        --conformance "$file"
done
