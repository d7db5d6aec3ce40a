#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Tests the Go SDK with the toolchain that GO names, or the first that fits.
language=go main=contract.go
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"

printf '#!/bin/sh\necho go version go1.19.8 linux/amd64\n' >"$tmp/old-go"
chmod +x "$tmp/old-go"
for go in old-go no-go; do
    ends_with 3 'Go 1.24 or later' \
        env GO="$tmp/$go" "$sdk/build" "$sdk/templates/counter" "$tmp/out"
done

check_templates
# Compiling the standard library again would take a minute.
export GOCACHE="${GOCACHE:-${XDG_CACHE_HOME:-${HOME:-$tmp}/.cache}/go-build}"
check_reproducible
check_everything
check_book
ends_with 0 'background/background.go:42: warning: no time passes' \
    cat "$tmp/book/build/messages"

# The build names exactly the marked lines.
ends_with 1 UnstoredChange "$sdk/build" "$sdk/tests/effects" "$tmp/out"
sed -e 's/^contract.go:\([0-9]*\): warning: .*/\1 warned/' \
    -e 's/^contract.go:\([0-9]*\): .*/\1 refused/' "$tmp/output" | sort -nu >"$tmp/named"
awk '/\/\/ (refused|warned)$/ { print NR, $NF }' "$sdk/tests/effects/$main" |
    diff - "$tmp/named"

refused 's/c.count.Set(count)/c.count.Set("1")/' '"1"' 'cannot use'
refused 's/^package counter/package main/' 'package main' 'another name than main'
refused '/vt:contract/d' 'package counter' 'with the comment //vt:contract'
refused 's,//vt:view,// vt:view,' vt:view 'write a directive as'
refused 's,//vt:view,//vt:private,' 'Get() int64' '//vt:private is unknown'
refused 's/count vt.Cell.*/&; lost int/' lost 'would be lost after each call'
refused 's/count vt.Cell.*/&; m vt.Map[vt.Decimal, int]/' vt.Map 'not vt.Decimal'
refused 's/count vt.Cell.*/&; p vt.Cell[**int]/' '*int' 'is optional twice'
refused 's/^import .*/&; import "time"/; s/count vt.Cell.*/&; m vt.Map[time.Time, int]/' \
    vt.Map 'not time.Time'
refused 's/^var .*/&; type T struct{ A int "json:\\"a-b\\"" }/; s/Get() int64/Get(t T) int64/' \
    a-b 'add a tag such as'
refused 's/Get() int64/Get(x float64) int64/' float64 'float64 cannot be used'
refused 's/^var .*/&; type L []*L/; s/Get() int64/Get(l L) int64/' 'l L' 'nests more'
refused 's/c.count.Set(count)/go &/' 'go c.' 'cannot start goroutines'
