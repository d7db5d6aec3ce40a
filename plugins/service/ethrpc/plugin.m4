# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([service], [ethrpc], [yes], [the JSON-RPC of Ethereum],
  [AS_IF([test "x$vt_have_recovery" != xyes],
     [vt_plugin_missing="libsecp256k1 with its recovery module not found: install libsecp256k1-dev"])])
