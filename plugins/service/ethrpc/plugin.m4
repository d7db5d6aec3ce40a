# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([service], [ethrpc], [yes], [the JSON-RPC of Ethereum],
  [AS_IF([test "x$vt_have_recovery" != xyes],
     [vt_plugin_missing="libsecp256k1 with its recovery module not found: install libsecp256k1-dev"])
   PKG_CHECK_MODULES([ETHRPC_PORT], [libevent libcurl])
   AC_CHECK_LIB([wslay], [wslay_event_recv],
     [ETHRPC_PORT_LIBS="$ETHRPC_PORT_LIBS -lwslay"],
     [vt_plugin_missing="wslay not found: install libwslay-dev"])
   VT_PREBUILT([core/modules/evm/token_code.c], [vt_plugin_missing])])
