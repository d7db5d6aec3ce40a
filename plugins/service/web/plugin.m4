# SPDX-License-Identifier: Apache-2.0
AC_ARG_ENABLE([web],
  [AS_HELP_STRING([--disable-web], [build no web pages, and so need no Node.js])],
  [], [enable_web=yes])
VT_PLUGIN([service], [web], [yes], [explorer, wallet and application client],
  [AS_IF([test "x$enable_web" = xno],
    [vt_plugin_missing="--disable-web leaves out its pages"],
    [PKG_CHECK_MODULES([WEB], [libevent libcurl])
     PKG_CHECK_MODULES([SQL], [sqlite3 >= 3.35 libpq >= 14 jansson], [],
      [vt_plugin_missing="SQLite 3.35 or libpq 14 not found: install libsqlite3-dev and libpq-dev"])
     VT_PREBUILT([plugins/service/web/pages], [vt_plugin_missing])])])
