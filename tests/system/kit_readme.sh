#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# kit_readme.sh - abi/README.md is right: its plugin has 60 lines at most and,
# with the commands below it, is compiled and judged as it stands, by every
# compiler; and it lists each rule that the tools name, which the headers name
# where they say it.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/kit_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/kit_lib.sh"

shown c >syslogger.c
shown sh >commands
[ "$(wc -l <syslogger.c)" -le 60 ] || fail "more than 60 lines of C"
# for the shell that runs them
# shellcheck disable=SC2016
sed -i 's/^cc /$CC $STRICT /' commands
STRICT='-Wall -Wextra -Wpedantic -Werror'
export CC STRICT
for CC in gcc clang 'g++ -xc++' 'clang++ -xc++'; do
    command -v "${CC%% *}" >/dev/null || continue
    expect 0 sh -e ./commands
    has "$out" " 0 failed"
    one_symbol syslogger.so syslogger
    rm syslogger.so
done

# the name of the file is the name of the plugin
CC=${VT_TEST_CC%% *}
expect 0 sh -e ./commands
mv syslogger.so other.so
expect 1 vtchain plugin check other.so
one_line

# an unknown revision: refused by name, never run
sed -i 's|VT_IF_EXTENSION,|"vt.service/0",|' syslogger.c
expect 1 sh -e ./commands
expect 1 vtchain plugin check syslogger.so
has "$err" "offers vt.service/0, this host knows vt.service/"

for rule in $(grep -rhoE '"R[0-9]+("|: )' "$VT_TEST_SRC_DIR/core/tools/conform" \
    "$VT_TEST_SRC_DIR/core/plugin" | tr -dc 'R0-9\n' | sort -u); do
    checks=$((checks + 1))
    grep -qE "^\| (R[0-9]+ )*$rule( R[0-9]+)* \|" "$VT_TEST_SRC_DIR/abi/README.md" ||
        fail "abi/README.md does not list $rule"
done
sed -n 's/^| \(R[R0-9 ]*\) |.*/\1/p' "$VT_TEST_SRC_DIR/abi/README.md" |
    tr ' ' '\n' >rules
while read -r rule; do
    checks=$((checks + 1))
    grep -qw "$rule" "$VT_TEST_SRC_DIR"/abi/vt/*.h ||
        fail "no header says where $rule binds"
done <rules
finish
