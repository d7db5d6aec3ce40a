// SPDX-License-Identifier: Apache-2.0
//
// node describe.mjs FILE
//
// Checks the types of a contract. Then prints, as JSON, the declarations that a
// JavaScript contract would make by hand.
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const FLAGS = ['view', 'payable', 'reentrant', 'internal'];
const MARK = 'vtchain$';
const entry = process.argv[2];
const sdkTypes = fileURLToPath(new URL('vtchain.d.ts', import.meta.url));

// The project's own compiler comes before Debian's.
function findCompiler() {
  const require = createRequire(path.resolve(entry));
  for (const name of ['typescript', '/usr/share/nodejs/typescript']) {
    try {
      const compiler = require(name);
      if (compiler.createProgram) return compiler;
    } catch (error) {
      if (error.code !== 'MODULE_NOT_FOUND') throw error;
    }
  }
  console.error(
    'TypeScript is missing. Install it: sudo apt install node-typescript',
  );
  return process.exit(3);
}

const ts = findCompiler();
const program = ts.createProgram([entry, sdkTypes], {
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  isolatedModules: true,
  esModuleInterop: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ES2022,
  moduleResolution:
    ts.ModuleResolutionKind.Bundler ?? ts.ModuleResolutionKind.NodeJs,
  lib: ['lib.esnext.d.ts'],
  types: [],
});
const checker = program.getTypeChecker();
const source = program.getSourceFile(entry);

function report(file, position, message) {
  const { line } = file.getLineAndCharacterOfPosition(position);
  console.error(`${path.relative('.', file.fileName)}:${line + 1}: ${message}`);
}

function refuse(node, message) {
  report(node.getSourceFile(), node.getStart(), message);
  process.exit(1);
}

function checkTypes() {
  const problems = ts.getPreEmitDiagnostics(program);
  for (const { file = source, start = 0, messageText } of problems) {
    report(file, start, ts.flattenDiagnosticMessageText(messageText, '\n'));
  }
  if (problems.length > 0) process.exit(1);
}

// ---- Types ----

const shapes = {};
const names = new Map();
const has = (type, flag) => (type.flags & ts.TypeFlags[flag]) !== 0;
const typeOf = (symbol, node) => checker.getTypeOfSymbolAtLocation(symbol, node);
const isFromLibrary = (type) => type.symbol?.declarations?.some(
  (node) => program.isSourceFileDefaultLibrary(node.getSourceFile()),
);

// Declares a record or an enum. `hint` names one that has no name.
function declare(identity, hint, node, makeShape) {
  if (!names.has(identity)) {
    if (Object.hasOwn(shapes, hint)) {
      refuse(node, `two different types have the name ${hint}`);
    }
    names.set(identity, hint);
    shapes[hint] = undefined; // a record may refer to itself
    shapes[hint] = makeShape();
  }
  return names.get(identity);
}

function nameOf(type, hint) {
  const { name } = type.aliasSymbol ?? type.symbol ?? {};
  return name && !name.startsWith('__')
    ? name
    : hint[0].toUpperCase() + hint.slice(1);
}

function fieldsOf(type, node) {
  return Object.fromEntries(type.getProperties().map((field) => [
    field.name,
    describe(typeOf(field, node), field.valueDeclaration ?? node, field.name),
  ]));
}

function describeScalar(type, parts) {
  const mark = type.isIntersection() &&
    type.getProperties().find(({ name }) => name.startsWith(MARK));
  if (mark) return mark.name.slice(MARK.length);
  if (parts.every((part) => has(part, 'BooleanLike'))) return 'bool';
  if (parts.some((part) => has(part, 'EnumLike'))) return undefined;
  if (parts.every((part) => has(part, 'NumberLike'))) return 'int32';
  if (parts.every((part) => has(part, 'BigIntLike'))) return 'bigint';
  if (has(type, 'String')) return 'string';
  return type.symbol?.name === 'Uint8Array' ? 'bytes' : undefined;
}

function describeObject(type, node, hint) {
  if (isFromLibrary(type) && /^(Readonly)?Array$/.test(type.symbol.name)) {
    return `${describe(checker.getTypeArguments(type)[0], node, hint)}[]`;
  }
  const isRecord = type.symbol && !type.isClass() &&
    (!isFromLibrary(type) || type.aliasSymbol) &&
    type.getProperties().length > 0;
  return isRecord
    ? declare(type, nameOf(type, hint), node, () => fieldsOf(type, node))
    : undefined;
}

// Returns the name that a type has in the interface.
function describe(type, node, hint) {
  const parts = type.isUnion() ? type.types : [type];
  if (parts.some((part) => has(part, 'Null'))) {
    refuse(node, 'nothing is undefined here, so use that in place of null');
  }
  if (parts.length > 1 && parts.some((part) => has(part, 'Undefined'))) {
    return `${describe(type.getNonNullableType(), node, hint)}?`;
  }
  if (parts.every((part) => part.isStringLiteral())) {
    const values = enumValues(type, parts);
    return declare(values.join(), nameOf(type, hint), node, () => values);
  }
  return describeScalar(type, parts) ??
    (has(type, 'Object') ? describeObject(type, node, hint) : undefined) ??
    refuse(
      node,
      `the chain has no type for ${checker.typeToString(type)}. Use boolean, ` +
      'number, bigint, string, Uint8Array, a type of vtchain, an array, an ' +
      'interface, or a union or enum of strings.',
    );
}

// The compiler orders a union by where it first saw each string, which any edit
// can change. An upgrade must keep the order, so the declaration gives it.
function enumValues(type, parts) {
  const written = type.aliasSymbol?.declarations[0].type?.types
    ?.map((node) => checker.getTypeFromTypeNode(node).value);
  const values = parts.map(({ value }) => value);
  if (has(type, 'EnumLike')) return values;
  return written?.every(Boolean) ? written : values.sort();
}

// ---- The class ----

function describeMethod(symbol, node) {
  const [signature, ...overloads] = typeOf(symbol, node).getCallSignatures();
  if (!signature || overloads.length > 0) {
    refuse(node, `${symbol.name} must be a method with one signature`);
  }
  const result = signature.getReturnType();
  if (result.symbol?.name === 'Promise') {
    refuse(
      node,
      `${symbol.name} cannot be async. Storage and calls to other contracts ` +
      'answer at once, so remove async and await.',
    );
  }
  const params = signature.parameters.map((parameter) => {
    const { name, valueDeclaration: declaration } = parameter;
    if (declaration.dotDotDotToken || !ts.isIdentifier(declaration.name)) {
      refuse(declaration, 'a parameter must be a plain name');
    }
    const type = describe(typeOf(parameter, node), declaration, name);
    const optional = declaration.initializer && !type.endsWith('?');
    return `${name}: ${type}${optional ? '?' : ''}`;
  });
  const returns = has(result, 'VoidLike') || has(result, 'Never')
    ? ''
    : ` -> ${describe(result, node, `${symbol.name}Result`)}`;
  const flags = symbol.getJsDocTags(checker).map(({ name }) => name)
    .filter((name) => FLAGS.includes(name));
  return [...flags, `(${params.join(', ')})${returns}`].join(' ');
}

// Returns the arguments that the field would have in JavaScript.
function describeField(symbol, node) {
  const type = typeOf(symbol, node);
  const home = type.symbol?.declarations?.[0].getSourceFile();
  if (home !== program.getSourceFile(sdkTypes)) return undefined;
  if (symbol.name.startsWith('#')) {
    refuse(node, `the SDK cannot see ${symbol.name}. Use "private" instead.`);
  }
  const [first, second] = checker.getTypeArguments(type);
  const each = (types) => types.map((one) => describe(one, node, symbol.name));
  switch (type.symbol.name) {
    case 'Cell':
      return each([first]);
    case 'StorageMap':
      return each([...checker.getTypeArguments(first), second]);
    case 'Event':
      return [fieldsOf(first, node)];
    case 'Remote':
      return [Object.fromEntries(first.getProperties().map((method) =>
        [method.name, describeMethod(method, method.valueDeclaration)]))];
    default:
      return undefined;
  }
}

function contractClass() {
  const module = checker.getSymbolAtLocation(source);
  let symbol = module && checker.tryGetMemberInModuleExports('default', module);
  if (symbol && symbol.flags & ts.SymbolFlags.Alias) {
    symbol = checker.getAliasedSymbol(symbol);
  }
  if (!symbol?.valueDeclaration || !ts.isClassLike(symbol.valueDeclaration)) {
    refuse(source, 'the contract must be a class: export default class');
  }
  return symbol;
}

function describeContract() {
  const contract = contractClass();
  const result = {
    name: contract.valueDeclaration.name?.text ?? 'Contract',
    types: shapes, fields: {}, methods: {}, help: {},
  };
  const hidden = ts.ModifierFlags.Private | ts.ModifierFlags.Protected;
  for (const member of checker.getDeclaredTypeOfSymbol(contract).getProperties()) {
    const { name, valueDeclaration: node } = member;
    if (!ts.isMethodDeclaration(node)) {
      result.fields[name] = describeField(member, node);
    } else if (!(ts.getCombinedModifierFlags(node) & hidden) && !/^[#_]/.test(name)) {
      result.methods[name] = describeMethod(member, node);
      result.help[name] = ts.displayPartsToString(
        member.getDocumentationComment(checker),
      ).replace(/\s+/g, ' ') || undefined;
    }
  }
  return result;
}

checkTypes();
console.log(JSON.stringify(describeContract()));
