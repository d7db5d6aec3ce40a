#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Tags, times, text marshalers and large imports.
language=go main=contract.go
# shellcheck source=../../c/tests/lib.sh
. "$(dirname "$0")/../../c/tests/lib.sh"

cp -R "$sdk/templates/counter" "$sdk/tests/library" "$sdk/tests/tags" "$tmp"
chmod -R u+w "$tmp"
first_build
vtchain contract test "$tmp/tags"

# The second version finds its library in a sibling folder.
cp -R "$tmp/library" "$tmp/library2"
mv "$tmp/library2/money" "$tmp/shared money"
sed -i 's,\./money,"../shared money",' "$tmp/library2/go.mod"
echo 'data_version = 2' >>"$tmp/library2/contract.ini"
vtchain contract test "$tmp/library"
mkdir "$tmp/moved"
mv "$tmp/library2" "$tmp/shared money" "$tmp/moved"
"$sdk/build" "$tmp/moved/library2" "$tmp/out"
cmp "$tmp/moved/library2/build/code" "$tmp/out/code"
echo 'syntax error' >>"$tmp/moved/shared money/money.go"
ends_with 4 '../shared money/money.go:' vtchain contract test "$tmp/moved/library2"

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
