#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# unit.sh - the SDK passes gofmt, go vet and its own tests.
# shellcheck source=abi/client/go/tests/lib.sh
. "$VT_TEST_SRC_DIR/abi/client/go/tests/lib.sh"

gofmt -d sdk adapter | tee differences
[ ! -s differences ]
# The cache keeps the folder in which cgo ran, and go vet looks for the source
# there. This line keeps it from using the result of another folder.
chmod u+w sdk/internal/schnorr/schnorr.go
echo "// $PWD" >>sdk/internal/schnorr/schnorr.go
go vet ./adapter vtchain/client/...
go test -vet=off vtchain/client
# The files for a build without cgo, which here can share all compiled packages.
go vet sdk/internal/schnorr/without_cgo.go
