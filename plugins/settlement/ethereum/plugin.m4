# SPDX-License-Identifier: Apache-2.0
PKG_CHECK_MODULES([SECP256K1], [libsecp256k1], [vt_have_secp=yes], [vt_have_secp=no])
AS_IF([test "x$vt_have_secp" = xyes],
  [AC_CHECK_LIB([secp256k1], [secp256k1_ecdsa_recover], [vt_have_recovery=yes],
     [vt_have_recovery=no], [$SECP256K1_LIBS])],
  [vt_have_recovery=no])
VT_PLUGIN([settlement], [ethereum], [yes], [custody of ETH and ERC-20 tokens],
  [PKG_CHECK_MODULES([NETTLE], [nettle >= 3.4], [],
     [vt_plugin_missing="Nettle not found: install nettle-dev"])
   AS_IF([test "x$vt_have_recovery" = xno],
     [vt_plugin_missing="libsecp256k1 with its recovery module not found: install libsecp256k1-dev"])])
