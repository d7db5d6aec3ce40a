# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signer], [remote], [yes], [keys on another machine, over mutual TLS],
  [PKG_CHECK_MODULES([REMOTE], [libcurl >= 7.85], [],
    [vt_plugin_missing="libcurl not found: install libcurl4-openssl-dev"])])
