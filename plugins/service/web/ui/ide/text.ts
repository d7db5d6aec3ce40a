// SPDX-License-Identifier: Apache-2.0
// Converts between a file's bytes and the editor's text, so that a save changes only the edits.

export interface Format {
  encoding: 'utf-8' | 'utf-16le' | 'utf-16be';
  hasMark: boolean;
  /** With mixed line ends this is '\n', and each '\r' stays in the text. */
  lineEnd: '\n' | '\r\n' | '\r';
}

const MARK = '\ufeff';

export function encode(text: string, { encoding, hasMark, lineEnd }: Format): Uint8Array {
  const whole = (hasMark ? MARK : '') + text.replaceAll('\n', lineEnd);
  if (encoding === 'utf-8') return new TextEncoder().encode(whole);
  const view = new DataView(new ArrayBuffer(2 * whole.length));
  for (let i = 0; i < whole.length; i++) {
    view.setUint16(2 * i, whole.charCodeAt(i), encoding === 'utf-16le');
  }
  return new Uint8Array(view.buffer);
}

/** Returns nothing for a file that is not text. Otherwise `encode` gives the same bytes. */
export function decode(bytes: Uint8Array): { text: string; format: Format } | undefined {
  const marks = { '255,254': 'utf-16le', '254,255': 'utf-16be' } as const;
  const encoding = marks[bytes.subarray(0, 2).join() as keyof typeof marks] ?? 'utf-8';
  let whole: string;
  try {
    whole = new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
  if (whole.includes('\0')) return undefined;
  const hasMark = whole.startsWith(MARK);
  const ends = new Set(whole.match(/\r\n?|\n/g));
  const lineEnd = (ends.size === 1 ? [...ends][0] : '\n') as Format['lineEnd'];
  const text = whole.slice(hasMark ? 1 : 0).replaceAll(lineEnd, '\n');
  return { text, format: { encoding, hasMark, lineEnd } };
}
