// SPDX-License-Identifier: Apache-2.0
// Converts between a file's bytes and the editor's text, so that a save changes only the edits.

export interface Format {
  encoding: 'utf-8' | 'utf-16le' | 'utf-16be' | 'gb18030' | 'windows-1252';
  hasMark: boolean;
  /** With mixed line ends this is '\n', and each '\r' stays in the text. */
  lineEnd: '\n' | '\r\n' | '\r';
}

const MARK = '\ufeff';
const tables = new Map<string, Map<string, number[]>>();

function decodeAs(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    // Node.js 20 reads windows-1252 as Latin-1 unless the input is a stream.
    const decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
    return decoder.decode(bytes, { stream: true }) + decoder.decode();
  } catch {
    return undefined;
  }
}

/** Browsers encode only UTF-8, so this inverts their decoder for one and two bytes. */
function tableOf(encoding: string): Map<string, number[]> {
  if (tables.has(encoding)) return tables.get(encoding)!;
  const table = new Map<string, number[]>();
  const decoder = new TextDecoder(encoding);
  const add = (...bytes: number[]) => {
    const text = decoder.decode(Uint8Array.from(bytes), { stream: true }) + decoder.decode();
    if (text.length === 1 && text !== '\ufffd' && !table.has(text)) table.set(text, bytes);
  };
  for (let lead = 0x81; encoding === 'gb18030' && lead < 0xff; lead++) {
    for (let trail = 0x40; trail < 0xff; trail++) add(lead, trail);
  }
  for (let byte = 0; byte < 0x100; byte++) add(byte);
  return tables.set(encoding, table).get(encoding)!;
}

/** Thrown for a character that the file's encoding lacks. */
export class EncodingError extends Error {
  constructor(readonly character: string, readonly encoding: string) {
    super(`${encoding} has no ${character}`);
  }
}

export function encode(text: string, { encoding, hasMark, lineEnd }: Format): Uint8Array {
  const whole = (hasMark ? MARK : '') + text.replaceAll('\n', lineEnd);
  if (encoding === 'utf-8') return new TextEncoder().encode(whole);
  if (encoding.startsWith('utf-16')) {
    const view = new DataView(new ArrayBuffer(2 * whole.length));
    for (let i = 0; i < whole.length; i++) {
      view.setUint16(2 * i, whole.charCodeAt(i), encoding === 'utf-16le');
    }
    return new Uint8Array(view.buffer);
  }
  const table = tableOf(encoding);
  return Uint8Array.from([...whole].flatMap((character) => {
    const bytes = table.get(character);
    if (!bytes) throw new EncodingError(character, encoding);
    return bytes;
  }));
}

function candidates(bytes: Uint8Array): Format['encoding'][] {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return ['utf-16le'];
  if ((first === 0xfe && second === 0xff) || (first === 0 && second)) return ['utf-16be'];
  // Chinese text has its high bytes in pairs, and Western text mostly alone.
  const isHigh = (at: number) => (bytes[at] ?? 0) > 0x7f;
  const isChinese = bytes.some((_, at) => isHigh(at) && isHigh(at + 1) && isHigh(at + 2));
  return isChinese ? ['utf-8', 'gb18030', 'windows-1252'] : ['utf-8', 'windows-1252'];
}

function isExact(bytes: Uint8Array, text: string, format: Format): boolean {
  try {
    const again = encode(text, format);
    return again.length === bytes.length && again.every((byte, at) => byte === bytes[at]);
  } catch {
    return false;
  }
}

/** Returns nothing for a binary file. Otherwise `encode(text, format)` gives the same bytes. */
export function decode(bytes: Uint8Array): { text: string; format: Format } | undefined {
  for (const encoding of candidates(bytes)) {
    const whole = decodeAs(encoding, bytes);
    if (whole === undefined || whole.includes('\0')) continue;
    const hasMark = whole.startsWith(MARK);
    const ends = new Set(whole.match(/\r\n?|\n/g));
    const lineEnd = (ends.size === 1 ? [...ends][0] : '\n') as Format['lineEnd'];
    const text = whole.slice(hasMark ? 1 : 0).replaceAll(lineEnd, '\n');
    const format = { encoding, hasMark, lineEnd };
    if (isExact(bytes, text, format)) return { text, format };
  }
}
