# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([settlement], [ethereum], [yes], [custody of ETH and ERC-20 tokens],
  [AS_IF([test "x$vt_have_recovery" = xno],
     [vt_plugin_missing="libsecp256k1 with its recovery module not found: install libsecp256k1-dev"])
   VT_PREBUILT([plugins/settlement/ethereum/code.c], [vt_plugin_missing])])
