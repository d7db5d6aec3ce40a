// SPDX-License-Identifier: Apache-2.0
// Reads the public declarations of a contract SDK from its source, for completion.

export interface Declaration {
  name: string;
  /** The class, object or package that it is a member of. */
  owner?: string;
  signature: string;
  help: string;
}

interface Grammar {
  /** The SDK's files with declarations. */
  files: RegExp;
  /** A line that opens a class or the like; the group is its name. */
  owner?: RegExp;
  /** A line that ends it. */
  end?: RegExp;
  /** Lines that declare a `name`, perhaps with their own `owner`. */
  names: RegExp[];
}

const typescript: Grammar = {
  files: /^typescript\/vtchain\.d\.ts$/,
  owner: /^ {2}(?:export )?(?:interface|const|class) (\w+)/,
  end: /^ {0,2}}/,
  names: [
    /^ {2}export \w+ (?<name>\w+)/,
    /^ {4}(?:readonly )?(?!constructor|extends)(?<name>\w+)[(<?:]/,
  ],
};

const grammars: Record<string, Grammar> = {
  javascript: typescript,
  typescript,
  python: {
    files: /^python\/vtchain\.py$/,
    owner: /^class _?(\w+)/,
    end: /^\w/,
    names: [
      /^class (?<name>[A-Z]\w+)/,
      /^(?<name>[A-Za-z]\w+) = /,
      /^ {4}def (?!decorate)(?<name>[a-z]\w*)/,
    ],
  },
  go: {
    files: /^go\/sdk\/vt\/\w+\.go$/,
    owner: /^type ([A-Z]\w*).* struct \{$/,
    end: /^}/,
    names: [
      /^func \(\w+ \*?(?<owner>[A-Z]\w*).*?\) (?<name>[A-Z]\w*)/,
      /^(?:func|type|var|const) (?<name>[A-Z]\w*)/,
      /^\t(?<name>[A-Z]\w*)(?:, \w+)* +[\w[]/,
    ],
  },
  java: {
    files: /^java\/sdk\/\w+\.java$/,
    owner: /^public .*?(?:class|interface|record) (\w+)/,
    names: [
      /^public .*?(?:class|interface|record) (?<name>\w+)/,
      /^ {4}public .*?[\w>\]] (?<name>\w+)(?:\(| =)/,
    ],
  },
  csharp: {
    files: /^csharp\/sdk\/\w+\.cs$/,
    owner: /^ {4}public .*?(?:class|struct) (\w+)/,
    names: [
      /^ {4}public .*?(?:class|struct) (?<name>\w+?)(?:Attribute)?\b/,
      /^ {8}public (?!.*operator|.*this\[).*?[\w>\]?] (?<name>[A-Z]\w*)(?:[(<;]| =|$| \{)/,
    ],
  },
  c: {
    files: /^c\/sdk\/(?:vtchain|runtime)\.h$/,
    // Of runtime.h, only the types are for contracts.
    names: [
      /^#define (?<name>\w+)\(/,
      /^(?:typedef .*[ *]|} )(?<name>vt_\w+);/,
      /^(?:struct \w+|vt_\w+) (?<name>vt_\w+(?<!_at|_read))\(/,
    ],
  },
  rust: {
    files: /^rust\/sdk\/(?:src\/(?:chain|error|storage|types)|macros\/src\/lib)\.rs$/,
    owner: /^(?:impl(?:<.*?>)?|pub struct) (\w+).*\{$/,
    end: /^}/,
    names: [
      /^(?:pub (?:fn|struct|type|enum)|macro_rules!) (?!derive_)(?<name>\w+)/,
      /^#\[proc_macro_derive\((?<name>\w+)/,
      /^ {4}pub (?:fn )?(?<name>\w+)/,
    ],
  },
};

const COMMENT = /^\s*(?:\/\*\*?|\*\/?|\/\/\/?|# )/;

function plain(comment: string): string {
  return comment.replace(COMMENT, '').replace(/\*\/$|<\/?summary>|"""/g, '').trim();
}

export function sdkFiles(language: string, paths: readonly string[]): string[] {
  return paths.filter((path) => grammars[language]?.files.test(path));
}

export function declarationsOf(language: string, source: string): Declaration[] {
  const grammar = grammars[language]!;
  const lines = source.split('\n');
  const found: Declaration[] = [];
  let owner: string | undefined;
  let comment: string[] = [];
  lines.forEach((line, at) => {
    if (COMMENT.test(line)) return void comment.push(plain(line));
    if (grammar.end?.test(line)) owner = undefined;
    const opened = grammar.owner?.exec(line)?.[1];
    const groups = grammar.names.map((name) => name.exec(line)?.groups).find(Boolean);
    const isMember = !opened && /^\s/.test(line) && !/^ {2}export/.test(line);
    if (groups && (owner || !isMember)) {
      const docstring = /^\s*"""/.test(lines[at + 1] ?? '') ? [plain(lines[at + 1]!)] : [];
      found.push({
        name: groups.name!,
        owner: groups.owner ?? (isMember ? owner : undefined),
        signature: line.replace(/^\s*(?:export|public|pub|#define) /, '')
          .replace(/ {2,}\S*\(.*|(?<=\)) vt_.*| *(?:\{|=>|\\$|;).*|:$/, '').trim(),
        help: [...comment, ...docstring].join(' ').trim(),
      });
    }
    owner = opened ?? owner;
    // An annotation stands between a comment and its declaration.
    if (!/^\s*(?:@|#\[)/.test(line)) comment = [];
  });
  // Of several overloads, the first stands for all.
  return found.filter((one, at) =>
    found.findIndex(({ name, owner }) => name === one.name && owner === one.owner) === at);
}

/** What may follow `receiver.`, or stand alone if there is no receiver. */
export function offered(all: readonly Declaration[], receiver?: string): Declaration[] {
  // `vt` and `vtchain` name the SDK's package.
  if (receiver === undefined || /^vt(chain)?$/.test(receiver)) {
    return all.filter(({ owner }) => !owner);
  }
  const own = all.filter(({ owner }) => owner?.toLowerCase() === receiver.toLowerCase());
  return own.length > 0 ? own : all.filter(({ owner }) => owner && !/^chain$/i.test(owner));
}
