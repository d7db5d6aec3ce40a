// SPDX-License-Identifier: Apache-2.0
//
// TextEncoder and TextDecoder, for UTF-8.
import { loader } from 'vtchain';

const TAIL = '[\\x80-\\xbf]';
const START_OF_3 = `(?:\\xe0[\\xa0-\\xbf]|\\xed[\\x80-\\x9f]|[\\xe1-\\xec\\xee\\xef]${TAIL})`;
const START_OF_4 = `(?:\\xf0[\\x90-\\xbf]|\\xf4[\\x80-\\x8f]|[\\xf1-\\xf3]${TAIL})`;
// A whole sequence, or else the longest start of one, which counts as one error.
const SEQUENCE = new RegExp(
  `((?:[\\xc2-\\xdf]|${START_OF_3}|${START_OF_4}${TAIL})${TAIL})|${START_OF_3}|${START_OF_4}${TAIL}?|[\\x80-\\xff]`,
  'g',
);

globalThis.TextEncoder = class TextEncoder {
  get encoding() { return 'utf-8'; }

  encode(text = '') {
    const octets = unescape(encodeURIComponent(`${text}`.toWellFormed()));
    return Uint8Array.from(octets, (octet) => octet.charCodeAt(0));
  }
};

globalThis.TextDecoder = class TextDecoder {
  constructor(label = 'utf-8', { fatal = false, ignoreBOM = false } = {}) {
    if (!/^utf-?8$/i.test(label)) loader.refuse(`TextDecoder knows only UTF-8, not ${label}`);
    Object.assign(this, { encoding: 'utf-8', fatal, ignoreBOM });
  }

  decode(data = new Uint8Array(), { stream = false } = {}) {
    if (stream) loader.refuse('TextDecoder cannot decode a stream. Join the bytes first.');
    const bytes = ArrayBuffer.isView(data)
      ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
      : new Uint8Array(data);
    const octets = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
    const text = octets.replace(SEQUENCE, (_, whole) => {
      if (whole) return decodeURIComponent(escape(whole));
      if (this.fatal) throw new TypeError('The encoded data was not valid for encoding utf-8');
      return '\ufffd';
    });
    return !this.ignoreBOM && text[0] === '\ufeff' ? text.slice(1) : text;
  }
};
