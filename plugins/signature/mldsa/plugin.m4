# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signature], [mldsa], [auto], [ML-DSA-65 signatures through OpenSSL 3.5 or later],
  [PKG_CHECK_EXISTS([libcrypto >= 3.5], [], [vt_plugin_missing="OpenSSL 3.5 or later not found"])])
