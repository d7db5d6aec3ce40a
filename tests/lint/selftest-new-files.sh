#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# The linters report faults in new files and ignore the same faults in exempt
# ones, with and without git history.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"

for tool in clang-tidy-22 flake8 mypy shellcheck git; do
    command -v "$tool" >/dev/null || {
        echo "$tool is not installed: skipped"
        exit 77
    }
done
lint=$VT_TEST_SRC_DIR/tests/lint
mkdir -p tree/tests/lint tree/core tree/moved
cp "$VT_TEST_SRC_DIR/.clang-tidy" tree
VT_TEST_SRC_DIR=$work/tree
export XDG_CACHE_HOME="$work/cache"

printf '%s\n' core/old.c core/old.py >tree/tests/lint/exempt.txt
echo 'int f(void) { int *p = 0; return *p; }' >tree/core/old.c
echo 'import os' >tree/core/old.py
expect 0 "$lint/clang-tidy.sh"
expect 0 "$lint/python.sh"
expect 2 "$lint/clang-tidy.sh" core/missing.c

# A copy is a new file, even under the same base name.
cp tree/core/old.c tree/core/old.py tree/tests
cp tree/core/old.c tree/core/new.h
expect 1 "$lint/clang-tidy.sh"
has "$out" tests/old.c:1: core/new.h:1: NullDereference
expect 0 "$lint/clang-tidy.sh" ./core/old.c
expect 1 "$lint/python.sh"
has "$out" 'tests/old.py:1:1: F401'
rm tree/tests/old.* tree/core/new.h

echo 'namespace n { int f(int x) { return x == x; } }' >tree/core/new.cc
expect 1 "$lint/clang-tidy.sh"
has "$out" core/new.cc:1: redundant-expression
rm tree/core/new.cc

# A fragment is checked through the file that includes it, which stays exempt.
printf 'int g(int x) {\n#include "../core/new_rows.h"\n}\n' >>tree/core/old.c
echo 'return x;' >tree/core/new_rows.h
expect 0 "$lint/clang-tidy.sh"
echo 'return x == x;' >tree/core/new_rows.h
expect 1 "$lint/clang-tidy.sh"
has "$out" core/new_rows.h:1: redundant-expression
rm tree/core/new_rows.h

# A file that passed is analysed again when a header or the checks change.
printf '#include "divisor.inc"\nint h(int q) { return q / DIVISOR; }\n' >tree/core/new.c
echo '#define DIVISOR 1' >tree/core/divisor.inc
rm -rf cache
expect 0 "$lint/clang-tidy.sh"
same "$(find cache -name '*.passed' | wc -l)" 1 "remembered files"
echo '#define DIVISOR 0' >tree/core/divisor.inc
expect 1 "$lint/clang-tidy.sh"
expect 1 "$lint/clang-tidy.sh"
has "$out" core/new.c:2: DivideZero
echo '#define DIVISOR 1' >tree/core/divisor.inc
sed -i 's/^  cert-\*,/& readability-identifier-length,/' tree/.clang-tidy
expect 1 "$lint/clang-tidy.sh"
cp "$lint/../../.clang-tidy" tree
rm tree/core/new.c tree/core/*.inc

# Only source needs types. Scripts are recognised by their first line.
printf '#!/usr/bin/env python3\ndef f(x):\n    return x\n' >tree/tests/tool
expect 0 "$lint/python.sh"
mv tree/tests/tool tree/core
expect 1 "$lint/python.sh"
has "$out" core/tool:2: no-untyped-def
printf '#!/usr/bin/env bash\ncd somewhere\n' >tree/core/tool
expect 1 "$lint/shellcheck.sh"
has "$out" core/tool:2:

# A script is judged by what its library really sets, reads and ends with.
cat >tree/core/library.sh <<'END'
# shellcheck shell=sh disable=SC2034,SC2154,SC2016
leave()
{
    result="$(cat "$option" '$quoted')" # $commented
    exit 0
}
END
cat >tree/core/tool <<'END'
#!/bin/sh
# shellcheck source=core/library.sh
. "$TOP/core/library.sh"
option=1 quoted=1 commented=1
echo "$result $missing"
leave
echo late
END
expect 1 "$lint/shellcheck.sh"
same "$(grep -c . out.txt)" 4 "findings in: $out"
has "$out" 'quoted appears unused' 'commented appears unused' \
    'missing is referenced' 'core/tool:7:1: note: Command appears to be unreachable'
rm tree/core/library.sh

mv tree/core/old.* tree/moved
expect 0 "$lint/clang-tidy.sh"
expect 0 "$lint/python.sh"

# With the history, a file is also recognised under another name.
expect 0 git -C tree init
expect 0 git -C tree add .
expect 0 git -C tree -c user.name=test -c user.email=test@example.org \
    commit -m release
expect 0 git -C tree mv moved/old.c moved/renamed.c
expect 1 "$lint/clang-tidy.sh"
expect 0 git -C tree tag 877ebae
expect 0 "$lint/clang-tidy.sh"
finish
