#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# pack.sh CONTRACT >PACKAGE: makes the package that `vtchain contract deploy`
# takes. It has a magic number, the code format with its length, 32 zeros for no
# runtime, 4 zeros for no interface, and then the code.
set -eu
format=newplugin

printf 'VTC1%b%s' "\\0$(printf %o ${#format})" "$format"
head -c 36 /dev/zero
cat -- "${1:?usage: pack.sh CONTRACT >PACKAGE}"
