# SPDX-License-Identifier: Apache-2.0
#
# Everything in a release that is the work of others, or is not source code.
# describe.py makes the packages' license fields and PREBUILT.md from this list.
#
#   files     Files and folders.
#   holders   Who has the copyright.
#   licenses  SPDX identifiers. Their texts are in licenses/.
#   npm       A lock file. The packages in it add their holders and licenses.
#   packages  The Debian and RPM packages that contain it, in any form.
#   origin    Where it comes from.
#   rebuild   The commands that make it again, from the top of the tree. A component
#             that has them goes into the prebuilt archive.

Word lists of BIP 39:
  files: [core/identity/wordlists]
  holders: [2013-2014 Pavol Rusnak]
  licenses: [MIT]
  packages: [vtchain]
  origin: They come unchanged from python-mnemonic 0.19.

Locale data of JavaScript contracts:
  files: [abi/contract/javascript/locales.txt]
  holders: ["Unicode, Inc."]
  licenses: [Unicode-3.0]
  packages: [vtchain-contract-sdk]
  origin: abi/contract/javascript/make-locales.mjs selects it from the Unicode CLDR.

JavaScript runtime:
  files: [abi/contract/javascript/quickjs.wasm]
  holders:
    - 2017-2026 Fabrice Bellard
    - 2017-2024 Charlie Gordon
    - 2023-2026 Ben Noordhuis
    - 2023-2026 Saúl Ibarra Corretgé
    - 2026 Vercel, Inc.
    - Unicode, Inc.
    - the authors of wasi-libc and musl
  licenses: [MIT, Unicode-3.0]
  # vtchain-plugins has the runtimes as native code.
  packages: &runtime_packages [vtchain-contract-sdk, vtchain-plugins]
  origin: >-
    This is QuickJS-NG, unchanged from the npm package quickjs-wasi 3.7.1, whose source
    is at https://github.com/vercel-labs/quickjs-wasi. A chain names a runtime by its
    SHA-256, so a build with other bytes is another runtime to it.
  rebuild: &fetch_runtimes [abi/contract/fetch-runtimes abi/contract]

MicroPython runtime:
  files: [abi/contract/python/micropython.wasm]
  holders:
    - 2013-2026 Damien P. George
    - the authors of micropython-lib, re1.5, uzlib, Emscripten and musl
  licenses: [MIT, BSD-3-Clause, Zlib]
  packages: *runtime_packages
  origin: >-
    It comes unchanged from the npm package @micropython/micropython-webassembly-pyscript
    1.27.0, whose source is ports/webassembly at https://github.com/micropython/micropython.
  rebuild: *fetch_runtimes

CPython runtime:
  files: [abi/contract/python/cpython.wasm]
  holders:
    - Python Software Foundation
    - 2008-2020 Stefan Krah
    - Jean-loup Gailly and Mark Adler
    - Julian Seward
    - Unicode, Inc.
    - the authors of Pyodide, Emscripten, musl, Expat, libffi, HACL* and libc++
    - 2026 The VTChain authors
  licenses: [Python-2.0.1, MPL-2.0, MIT, Apache-2.0, Apache-2.0 WITH LLVM-exception,
    BSD-2-Clause, BSD-3-Clause, Unicode-3.0, Zlib, bzip2-1.0.6]
  packages: *runtime_packages
  origin: >-
    abi/contract/python/runtime/make.mjs links it from the npm package pyodide 0.27.8,
    whose source is the tag 0.27.8 at https://github.com/pyodide/pyodide.
  rebuild: *fetch_runtimes

Pairing libraries:
  files: [plugins/engine/evm/fetched]
  holders: [Supranational LLC, 2024 Benjamin Edgington, 2015 MITSUNARI Shigeo]
  licenses: [Apache-2.0, BSD-3-Clause]
  packages: [vtchain-plugin-engine-evm]
  origin: >-
    blst and kzg_setup.h come from the npm package c-kzg 4.1.0, whose source is at
    https://github.com/ethereum/c-kzg-4844. plugins/engine/evm/precompile_mcl.mjs
    translates mcl.c from the WebAssembly in the npm package mcl-wasm 2.4.1, whose source
    is at https://github.com/herumi/mcl-wasm.
  rebuild: [plugins/engine/evm/fetch-precompiles]

Contracts of the module evm:
  files:
    - core/modules/evm/multicall_code.c
    - core/modules/evm/token_code.c
    - core/modules/evm/token_code_v3.c
  holders: &us [2026 The VTChain authors]
  licenses: [Apache-2.0]
  packages: [vtchain, vtchaind]
  origin: >-
    solc compiles them from core/modules/evm/contract. Their bytes are consensus rules.
    token_code_v3.c has the bytes that these commands make of Token.sol in release 0.3.0.
  rebuild:
    - plugins/settlement/ethereum/fetch-tools /tmp/tools
    - cd core/modules/evm
    - contract/compile /tmp/tools Multicall >multicall_code.c
    - contract/compile /tmp/tools Token >token_code.c

Vault contracts:
  files:
    - plugins/settlement/ethereum/code.c
    - plugins/settlement/ethereum/collecting_code.c
  holders: [2026 The VTChain authors, the authors of OpenZeppelin Contracts]
  licenses: [Apache-2.0, MIT]
  packages: [vtchain-plugin-settlement-ethereum]
  origin: >-
    solc compiles them from plugins/settlement/ethereum/contract and the npm package
    @openzeppelin/contracts.
  rebuild:
    - cd plugins/settlement/ethereum
    - ./fetch-tools /tmp/tools
    - contract/compile /tmp/tools >code.c
    - contract/compile /tmp/tools collecting_code.c >collecting_code.c

Web pages:
  files: [plugins/service/web/pages]
  holders: *us
  licenses: [Apache-2.0]
  npm: plugins/service/web/ui/package-lock.json
  packages: [vtchain-plugin-service-web]
  origin: >-
    esbuild bundles and minifies them from plugins/service/web/ui, abi/client/typescript
    and the npm packages that LICENSES.txt lists.
  rebuild:
    - rm -rf plugins/service/web/pages
    - plugins/service/web/make-pages /tmp/web
    - cp -R /tmp/web/pages plugins/service/web

Generated sources and manual:
  files: [core/generated, docs/prebuilt]
  holders: *us
  licenses: [Apache-2.0]
  packages: []
  origin: >-
    core/tools/generate and docs/site write them from the schemas and the Markdown pages.
    They only spare a build the need for Python.
  rebuild: [./configure, make html]

Stored data of earlier releases:
  files:
    - tests/compat/877ebae.tar.xz
    - tests/compat/9b45f879.tar.xz
    - tests/compat/bac1b6e.tar.xz
    - tests/compat/keys.tar.xz
    - tests/compat/rules3.tar.xz
  holders: [2026 The VTChain authors, the authors of the runtimes]
  licenses: [Apache-2.0, MIT, BSD-3-Clause, Unicode-3.0, Zlib]
  packages: []
  origin: >-
    Nodes of earlier releases wrote them for the tests. Their blocks hold compiled
    contracts and runtimes. A new recording needs the git history, and has other keys.
  rebuild:
    - make compat-fixture-877ebae compat-fixture-bac1b6e
    - make compat-fixture-9b45f879 compat-fixture-keys
    - "# tests/compat/rules3/make-fixture shows how release 0.3.0 wrote rules3.tar.xz."
