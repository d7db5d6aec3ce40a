#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The files in own-vectors/ are what make_bip_vectors.py writes.
set -eu
command -v python3 >/dev/null || {
    echo "python3 is not installed: skipped"
    exit 77
}
fresh=$(mktemp -d)
trap 'rm -rf "$fresh"' EXIT
cd "$(dirname "$0")"
python3 -B make_bip_vectors.py "$fresh"
diff -ru own-vectors "$fresh"
