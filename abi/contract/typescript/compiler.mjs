// SPDX-License-Identifier: Apache-2.0
//
// Finds the project's TypeScript, and gives describe.mjs one view of its two
// programming interfaces: the classic one, and that of the native compiler.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { findModule } from '../solidity/packages.mjs';

const DEBIAN = '/usr/share/nodejs/typescript';
// Errors that say that a tsconfig.json, or one that it extends, cannot be read.
const UNREADABLE = [5083, 6053];

function stop(message) {
  console.error(message);
  process.exit(3);
}

function isDeclared() {
  const manifest = existsSync('package.json') ? JSON.parse(readFileSync('package.json', 'utf8')) : {};
  return Boolean(manifest.devDependencies?.typescript ?? manifest.dependencies?.typescript);
}

function classic(ts) {
  return {
    ts,
    readOptions: (file) => ts.parseJsonConfigFileContent(
      ts.readConfigFile(file, ts.sys.readFile).config ?? {}, ts.sys, path.dirname(file), undefined, file,
    ),
    compile(files, options) {
      const program = ts.createProgram(files, options);
      const problems = ts.getPreEmitDiagnostics(program).map(({ file, start, messageText }) =>
        ({ file, start, text: ts.flattenDiagnosticMessageText(messageText, '\n') }));
      return { program, checker: program.getTypeChecker(), problems };
    },
    symbolOf: (type) => type.symbol,
    aliasOf: (type) => type.aliasSymbol,
    membersOf: (type) => type.types,
    nodeOf: (declaration) => declaration,
    exportOf: (checker, module, name) => checker.tryGetMemberInModuleExports(name, module),
    helpOf: (symbol, checker) => ts.displayPartsToString(symbol.getDocumentationComment(checker)),
    close() {},
  };
}

function native(ts) {
  const api = new ts.API({ cwd: process.cwd() });
  return {
    ts,
    readOptions: (file) => api.parseConfigFile(file),
    compile(files, options) {
      const program = api.createProgram(files, options);
      const syntax = program.getSyntacticDiagnostics();
      const found = syntax.length > 0
        ? syntax
        : [...program.getProgramDiagnostics(), ...program.getGlobalDiagnostics(), ...program.getSemanticDiagnostics()];
      const problems = found.map((problem) => ({
        file: problem.fileName && program.getSourceFile(problem.fileName),
        start: Math.max(problem.pos, 0),
        text: ts.flattenDiagnosticMessage(problem, '\n'),
      }));
      return { program, checker: program.getProject().checker, problems };
    },
    symbolOf: (type) => type.getSymbol(),
    aliasOf: (type) => type.getAliasSymbol(),
    membersOf: (type) => type.getTypes(),
    nodeOf: (declaration) => declaration?.resolve(),
    exportOf: (checker, module, name) => checker.getMemberInModuleExports(module, name),
    helpOf: (symbol, checker) => symbol.getDocumentationComment(checker),
    close: () => api.close(),
  };
}

async function open(home, exports) {
  const require = createRequire(path.join(home, 'package.json'));
  if (!exports?.['./sync']) {
    const ts = require(home);
    return ts.createProgram && ts.ScriptTarget.ES2022 ? classic(ts) : undefined;
  }
  const load = (name) => import(pathToFileURL(require.resolve(`typescript/${name}`)).href);
  const ts = { ...await load('ast'), ...await load('sync') };
  return 'createProgram' in ts.API.prototype ? native(ts) : undefined;
}

export async function findCompiler() {
  const own = findModule('.', 'typescript/package.json');
  if (!own && isDeclared()) stop('package.json names TypeScript, which is not installed. Run: npm install');
  const home = own ? path.dirname(own) : DEBIAN;
  if (!existsSync(home)) stop('TypeScript is missing. Install it: sudo apt install node-typescript');
  const { version, exports } = JSON.parse(readFileSync(path.join(home, 'package.json'), 'utf8'));
  let compiler;
  let cause = 'the build needs 4.6 to 6, or at least 7.1';
  try {
    compiler = await open(home, exports);
  } catch (error) {
    [cause] = error.message.split('\n');
  }
  if (!compiler) {
    stop(`TypeScript ${version} in ${home} cannot serve: ${cause}. Run: npm install --save-dev typescript@latest`);
  }
  return { ...compiler, version };
}

// ---- tsconfig.json ----

// These decide which files are found, and what their code means.
const MEANING = [
  'allowImportingTsExtensions', 'allowJs', 'baseUrl', 'emitDecoratorMetadata', 'experimentalDecorators', 'paths',
  'resolveJsonModule', 'useDefineForClassFields', 'verbatimModuleSyntax',
];
// A project may turn these off. It cannot turn off strictNullChecks, which tells `T?` from `T`.
const CHECKS = [
  'noImplicitAny', 'noImplicitThis', 'strictBindCallApply', 'strictFunctionTypes', 'strictPropertyInitialization',
  'useUnknownInCatchVariables',
];

function readProject({ readOptions }) {
  if (!existsSync('tsconfig.json')) return { options: {}, fileNames: [] };
  const project = readOptions(path.resolve('tsconfig.json'));
  if (project.errors?.some(({ code }) => UNREADABLE.includes(code))) {
    console.error('tsconfig.json:1: warning: a file that it extends cannot be read. Run: npm install');
  }
  return project;
}

// Returns the options for the compiler and for esbuild, and the project's own declaration files.
export function settingsOf(compiler) {
  const { ts } = compiler;
  const { options: given, fileNames } = readProject(compiler);
  const meaning = Object.fromEntries(MEANING.filter((name) => name in given).map((name) => [name, given[name]]));
  meaning.useDefineForClassFields ??= !(given.target < ts.ScriptTarget.ES2022);
  const base = given.baseUrl ?? given.pathsBasePath ?? '.';
  meaning.paths &&= Object.fromEntries(Object.entries(meaning.paths)
    .map(([name, places]) => [name, places.map((place) => path.resolve(base, place))]));
  // The SDK is declared by its own file, wherever an editor finds that.
  delete meaning.paths?.vtchain;
  const relaxed = CHECKS.filter((name) => (given[name] ?? given.strict) === false).map((name) => [name, false]);
  return {
    bundler: meaning,
    declarations: fileNames.filter((file) => file.endsWith('.d.ts') && path.basename(file) !== 'vtchain.d.ts' &&
      existsSync(file)),
    options: {
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      isolatedModules: true,
      esModuleInterop: true,
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.ES2022,
      moduleResolution: ts.ModuleResolutionKind.Bundler ?? ts.ModuleResolutionKind.NodeJs,
      lib: ['lib.esnext.d.ts'],
      types: [],
      ...compiler.version.startsWith('6.') && { ignoreDeprecations: '6.0' },
      ...meaning,
      ...Object.fromEntries(relaxed),
    },
  };
}
