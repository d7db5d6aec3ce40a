# SPDX-License-Identifier: Apache-2.0
#
# VT_PREBUILT(PATH, VARIABLE)
#
# Sets VARIABLE to an explanation if this is a release without that part of the
# prebuilt archive. A clone has the part, or its build downloads what it needs,
# which the build of a release never does.
AC_DEFUN([VT_PREBUILT], [
  AS_IF([test -f "$srcdir/.tarball-version" && test ! -e "$srcdir/$1"],
    [$2="$1 is missing: unpack $PACKAGE-$VERSION-prebuilt.tar.xz over the source"])
])
