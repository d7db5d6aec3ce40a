# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signature], [secp256k1], [yes], [ECDSA signatures of Ethereum accounts],
  [AS_IF([test "x$vt_have_recovery" != xyes],
     [vt_plugin_missing="libsecp256k1 with its recovery module not found: install libsecp256k1-dev"])])
