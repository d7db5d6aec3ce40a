// SPDX-License-Identifier: Apache-2.0
//
// The hash functions of chain.
import { loader } from 'vtchain';

function bytesOf(data) {
  if (typeof data !== 'string') return data;
  const octets = unescape(encodeURIComponent(data));
  return Uint8Array.from(octets, (octet) => octet.charCodeAt(0));
}

loader.hash = (operation, algorithm, data) =>
  Uint8Array.fromHex(loader.request(operation, algorithm, bytesOf(data)));
