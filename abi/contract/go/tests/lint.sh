#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Runs gofmt and go vet on the SDK and on contracts. It uses the go.mod of the
# templates, as an editor does.
language=go main=contract.go
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"
require go gofmt

cp -R "$sdk/templates/counter" "$sdk/templates/token" "$sdk/tests/everything" "$tmp"
chmod -R u+w "$tmp"
first_build
sed 's/^module .*/module contract/' "$tmp/token/go.mod" >"$tmp/everything/go.mod"

gofmt -d "$sdk" | tee "$tmp/differences"
[ ! -s "$tmp/differences" ]
# These flags reuse what the build script has compiled.
export GOTOOLCHAIN=local GOPROXY=off CGO_ENABLED=0 GOGC=400 \
    GOFLAGS="-trimpath '-gcflags=all=-N -l -dwarf=false'"
go -C "$sdk/sdk" vet ./...
for contract in counter token everything; do
    mkdir "$tmp/$contract/build"
    ln -s "$sdk/sdk" "$tmp/$contract/build/sdk"
    go -C "$tmp/$contract" vet ./...
done
