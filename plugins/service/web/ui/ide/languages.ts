// SPDX-License-Identifier: Apache-2.0
// Highlighting and completion for each kind of file.
import type { Completion, CompletionContext } from '@codemirror/autocomplete';
import { css } from '@codemirror/lang-css';
import { html } from '@codemirror/lang-html';
import { javascript } from '@codemirror/lang-javascript';
import { python } from '@codemirror/lang-python';
import { indentUnit, StreamLanguage, syntaxTree, type StreamParser } from '@codemirror/language';
import { c, clike, csharp, java } from '@codemirror/legacy-modes/mode/clike';
import { go } from '@codemirror/legacy-modes/mode/go';
import { json } from '@codemirror/legacy-modes/mode/javascript';
import { properties } from '@codemirror/legacy-modes/mode/properties';
import { rust } from '@codemirror/legacy-modes/mode/rust';
import { simpleMode } from '@codemirror/legacy-modes/mode/simple-mode';
import { EditorState, type Extension } from '@codemirror/state';
import { list, read } from './api.js';
import { declarationsOf, offered, sdkFiles, type Declaration } from './sdk.js';

const stream = <State>(parser: StreamParser<State>) => () => StreamLanguage.define(parser);

const testFile = simpleMode({
  start: [
    { regex: /#.*/, token: 'comment' },
    { regex: /test\b.*/, token: 'type', sol: true },
    { regex: /\w+/, token: 'keyword', sol: true },
    { regex: /"(?:[^"\\]|\\.)*"?/, token: 'string' },
    { regex: /=>|--[a-z]+/, token: 'keyword' },
    { regex: /-?\d[\d.]*\b/, token: 'number' },
    { regex: /\w+/ },
  ],
  languageData: { commentTokens: { line: '#' } },
});

const words = (list: string) => Object.fromEntries(list.split(' ').map((word) => [word, true]));

const solidity = clike({
  name: 'solidity',
  keywords: words('abstract anonymous as assembly break calldata catch constant constructor '
    + 'continue contract delete do else emit enum error event external fallback for from function '
    + 'if immutable import indexed interface internal is library mapping memory modifier new '
    + 'override payable pragma private public pure receive return returns revert storage struct '
    + 'transient try type unchecked using view virtual while'),
  types: (word: string) => /^(address|bool|string|bytes\d*|u?int\d*)$/.test(word),
  builtin: words('abi assert block keccak256 msg require super this tx'),
  atoms: words('true false wei gwei ether seconds minutes hours days weeks'),
} as Parameters<typeof clike>[0]);

interface Kind {
  /** As `contract new --language` has it. */
  language?: string;
  title?: string;
  files: RegExp;
  syntax: () => Extension;
  indent?: string;
}

const FOUR = '    ';

const kinds: Kind[] = [
  { language: 'javascript', title: 'JavaScript', files: /\.m?js$/, syntax: javascript },
  {
    language: 'typescript', title: 'TypeScript', files: /\.ts$/,
    syntax: () => javascript({ typescript: true }),
  },
  { language: 'python', title: 'Python', files: /\.py$/, syntax: python, indent: FOUR },
  { language: 'go', title: 'Go', files: /\.go$/, syntax: stream(go), indent: '\t' },
  { language: 'java', title: 'Java', files: /\.java$/, syntax: stream(java), indent: FOUR },
  { language: 'csharp', title: 'C#', files: /\.cs$/, syntax: stream(csharp), indent: FOUR },
  { language: 'c', title: 'C', files: /\.[ch]$/, syntax: stream(c), indent: FOUR },
  { language: 'rust', title: 'Rust', files: /\.rs$/, syntax: stream(rust), indent: FOUR },
  {
    language: 'solidity', title: 'Solidity', files: /\.sol$/, syntax: stream(solidity),
    indent: FOUR,
  },
  { files: /\.html?$/, syntax: html },
  { files: /\.css$/, syntax: css },
  { files: /\.json$/, syntax: stream(json) },
  { files: /\.(ini|toml)$/, syntax: stream(properties) },
  { files: /\.test$/, syntax: stream(testFile) },
];

export const contractLanguages = kinds.flatMap(({ language, title }) =>
  language ? [[language, title!] as const] : []);

export function languageOf(path: string): string | undefined {
  return kinds.find(({ files }) => files.test(path))?.language;
}

const sdks = new Map<string, Promise<Declaration[]>>();

/** These are the files that contracts are built with, so completion cannot be out of date. */
async function loadSdk(language: string): Promise<Declaration[]> {
  const { entries } = await list('sdk');
  const files = sdkFiles(language, entries.map(({ path }) => path));
  const sources = await Promise.all(files.map((path) => read(path, 'sdk')));
  return sources.flatMap(({ bytes }) => declarationsOf(language, new TextDecoder().decode(bytes)));
}

function toCompletion({ name, owner, signature, help }: Declaration): Completion {
  const type = signature.includes('(') ? 'function' : owner ? 'property' : 'class';
  return { label: name, type, detail: owner, info: `${signature}\n${help}`.trim(), boost: 1 };
}

function sdkCompletion(language: string) {
  return async (context: CompletionContext) => {
    const word = context.matchBefore(/\w*/)!;
    const access = context.matchBefore(/\w*(?:\.|::)\w*/);
    const isProse = /comment|string/i.test(syntaxTree(context.state).resolve(context.pos, -1).name);
    if (isProse || /^\d/.test(access?.text ?? '')) return null;
    if (!word.text && !access && !context.explicit) return null;
    if (!sdks.has(language)) sdks.set(language, loadSdk(language));
    const all = await sdks.get(language)!.catch(() => (sdks.delete(language), []));
    const options = offered(all, access?.text.split(/\W/)[0]).map(toCompletion);
    return { from: word.from, options, validFor: /^\w*$/ };
  };
}

export function supportFor(path: string, isInContract: boolean): Extension {
  const kind = kinds.find(({ files }) => files.test(path));
  if (!kind) return [];
  const { language, syntax, indent = '  ' } = kind;
  const data = language && isInContract ? [{ autocomplete: sdkCompletion(language) }] : [];
  return [syntax(), indentUnit.of(indent), EditorState.languageData.of(() => data)];
}
