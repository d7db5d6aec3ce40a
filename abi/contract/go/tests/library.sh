#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Tags, times, text marshalers and large imports.
language=go main=contract.go
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"

cp -R "$sdk/templates/counter" "$sdk/tests/library" "$tmp"
chmod -R u+w "$tmp"
first_build

cp -R "$tmp/library" "$tmp/library2"
echo 'data_version = 2' >>"$tmp/library2/contract.ini"
vtchain contract test "$tmp/library"

cat >"$tmp/library/more.go" <<'END'
package library

import "encoding/json"
import "math/big"
import "regexp"

func (l *Library) More(text string) error {
    return json.Unmarshal([]byte(text), []any{new(big.Rat), regexp.MustCompile(text)})
}
END
ends_with 1 'replace one of these imports' "$sdk/build" "$tmp/library" "$tmp/out"
cp "$tmp/output" "$tmp/message"
ends_with 0 "$(line_of '"text/template"' "$tmp/library"): text/template adds" \
    cat "$tmp/message"
ends_with 0 'more.go:4: math/big adds' cat "$tmp/message"
