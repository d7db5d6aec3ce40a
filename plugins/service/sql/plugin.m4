# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([service], [sql], [yes], [index of a chain in SQLite or PostgreSQL],
  [PKG_CHECK_MODULES([SQL], [sqlite3 >= 3.35 libpq >= 14 jansson], [],
    [vt_plugin_missing="SQLite 3.35 or libpq 14 not found: install libsqlite3-dev and libpq-dev"])])
