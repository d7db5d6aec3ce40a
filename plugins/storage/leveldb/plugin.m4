# SPDX-License-Identifier: Apache-2.0
vt_save_LIBS=$LIBS
LIBS=
AC_CHECK_HEADER([leveldb/c.h],
  [AC_SEARCH_LIBS([leveldb_open], [leveldb], [vt_have_leveldb=yes], [vt_have_leveldb=no])],
  [vt_have_leveldb=no])
LEVELDB_LIBS=$LIBS
LIBS=$vt_save_LIBS
AC_SUBST([LEVELDB_LIBS])
vt_save_CFLAGS=$CFLAGS
CFLAGS="$CFLAGS -x c++"
AC_MSG_CHECKING([whether $CC compiles C++])
AC_COMPILE_IFELSE([AC_LANG_SOURCE([[#include <string>]])], [vt_have_cxx=yes], [vt_have_cxx=no])
AC_MSG_RESULT([$vt_have_cxx])
CFLAGS=$vt_save_CFLAGS
VT_PLUGIN([storage], [leveldb], [yes], [ordered store on disk through LevelDB],
  [AS_IF([test "x$vt_have_leveldb" = xno], [vt_plugin_missing="libleveldb not found: install libleveldb-dev"],
    [test "x$vt_have_cxx" = xno], [vt_plugin_missing="$CC cannot compile C++: install g++"])])
