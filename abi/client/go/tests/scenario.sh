#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# scenario.sh - a module that requires the SDK passes the shared scenario.
# shellcheck source=abi/client/go/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/go/tests/lib.sh"

go build -o adapter/run ./adapter
run_scenario "$clients/go/README.md" pay.go "go run pay.go" adapter/run
