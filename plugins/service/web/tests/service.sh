#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does the web service keep its rules towards programs that are no browser?
# shellcheck source=plugins/service/web/tests/lib.sh
. "$VT_TEST_SRC_DIR/plugins/service/web/tests/lib.sh"

vtchain plugin check "$VT_TEST_PLUGIN_DIR/web.so" --conformance
