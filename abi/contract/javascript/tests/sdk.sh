#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
language=javascript
main=contract.js
# shellcheck source=../../javascript/tests/lib.sh
. "$(dirname "$0")/../../javascript/tests/lib.sh"

check_saved_forms
check_plain_build
