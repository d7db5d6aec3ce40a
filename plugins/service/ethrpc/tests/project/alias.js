// SPDX-License-Identifier: Apache-2.0
//
// alias.js ADDRESS: prints an Ethereum address in the chain's own form.
import { bech32m } from '@scure/base';

console.log(bech32m.encode('vt', bech32m.toWords(Buffer.from(`08${process.argv[2].slice(2)}`, 'hex'))));
