# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([service], [webhook], [yes], [signed HTTP callbacks for chain events],
  [PKG_CHECK_MODULES([WEBHOOK], [libcurl >= 7.85 libcrypto jansson], [],
    [vt_plugin_missing="libcurl not found: install libcurl4-openssl-dev"])])
