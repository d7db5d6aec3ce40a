# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([engine], [wasm], [yes], [contracts in WebAssembly])
