// SPDX-License-Identifier: Apache-2.0
// Pays the prices that rule version 3 adds for hashes and signatures.
import { chain } from 'vtchain';

export default class Checker {
  static methods = { check: '(scheme: string) -> bool' };

  check(scheme) {
    const hash = chain.sm3(scheme);
    return chain.verify(scheme, hash, hash, hash) !== undefined;
  }
}
