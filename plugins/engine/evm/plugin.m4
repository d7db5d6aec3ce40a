# SPDX-License-Identifier: Apache-2.0
m4_include([plugins/engine/evm/precompiles.m4])
VT_PLUGIN([engine], [evm], [yes], [contracts for the Ethereum Virtual Machine],
  [vt_plugin_missing=$vt_evm_missing])
