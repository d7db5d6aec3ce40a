# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([storage], [postgres], [yes], [ordered store in PostgreSQL],
  [PKG_CHECK_MODULES([POSTGRES], [libpq >= 14], [],
    [vt_plugin_missing="libpq 14 not found: install libpq-dev"])])
