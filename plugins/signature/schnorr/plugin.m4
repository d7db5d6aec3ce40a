# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signature], [schnorr], [yes], [BIP340 Schnorr signatures over secp256k1],
  [AS_IF([test "x$vt_have_secp" = xno], [vt_plugin_missing="libsecp256k1 not found: install libsecp256k1-dev"])])
