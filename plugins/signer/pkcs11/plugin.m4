# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signer], [pkcs11], [yes], [keys in PKCS11 tokens],
  [PKG_CHECK_MODULES([P11_KIT], [p11-kit-1 >= 0.23.20], [],
     [vt_plugin_missing="p11-kit not found: install libp11-kit-dev"])])
