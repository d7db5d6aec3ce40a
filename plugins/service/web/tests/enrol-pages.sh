#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs the browser tests of enrolment and branding. They close a chain, so they
# get a network of their own.
VT_ENROL=1 exec "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" enrol
