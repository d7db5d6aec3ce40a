# SPDX-License-Identifier: Apache-2.0
#
# Sets vt_evm_missing to what the precompiles lack, or to nothing. Include it
# before VT_PLUGIN, whose check copies that to vt_plugin_missing.
vt_evm_missing=
PKG_CHECK_MODULES([GMP], [gmp >= 6.2], [],
  [vt_evm_missing="GMP not found: install libgmp-dev"])
AS_IF([test "x$vt_have_recovery" != xyes],
  [vt_evm_missing="libsecp256k1 with its recovery module not found: install libsecp256k1-dev"])
