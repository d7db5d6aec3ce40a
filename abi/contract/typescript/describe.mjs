// SPDX-License-Identifier: Apache-2.0
//
// node describe.mjs FILE FOLDER ESBUILD_VERSION
//
// Checks the types of a contract. Then prints, as JSON, the declarations that a
// JavaScript contract would make by hand. Writes the compiler's version to
// FOLDER/tools, and the options for esbuild to FOLDER/tsconfig.json. Creates
// FOLDER/stores-objects if a stored value is a record, a list or bytes.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { findCompiler, settingsOf } from './compiler.mjs';

const FLAGS = ['view', 'payable', 'reentrant', 'internal'];
const MARK = 'vtchain$';
const [entry, folder, esbuildVersion] = process.argv.slice(2);
const sdkTypes = fileURLToPath(new URL('vtchain.d.ts', import.meta.url));
const globalTypes = fileURLToPath(new URL('globals.d.ts', import.meta.url));

const compiler = await findCompiler();
const { ts, symbolOf, aliasOf, membersOf, nodeOf } = compiler;
const { options, bundler, declarations } = settingsOf(compiler);
const { program, checker, problems } = compiler.compile(
  [path.resolve(entry), sdkTypes, globalTypes, ...declarations], options);
const source = program.getSourceFile(path.resolve(entry));

function report(file, position, message) {
  const { line } = file.getLineAndCharacterOfPosition(position);
  console.error(`${path.relative('.', file.fileName)}:${line + 1}: ${message}`);
}

function refuse(node, message) {
  report(node.getSourceFile(), node.getStart(), message);
  process.exit(1);
}

function checkTypes() {
  for (const { file, start, text } of problems) report(file ?? source, start ?? 0, text);
  if (problems.length > 0) process.exit(1);
}

// esbuild, which writes the code, must not give a decorator another meaning.
function checkDecorators(node) {
  if (node.kind !== ts.SyntaxKind.Decorator) {
    node.forEachChild(checkDecorators);
  } else if (options.emitDecoratorMetadata) {
    refuse(node, 'esbuild cannot write the metadata of decorators. Remove emitDecoratorMetadata from tsconfig.json.');
  } else if (!options.experimentalDecorators && /^0\.(1?\d|20)\./.test(esbuildVersion)) {
    refuse(node, `esbuild ${esbuildVersion} is too old for decorators. Run: npm install --save-dev esbuild`);
  }
}

// ---- Types ----

const shapes = {};
const names = new Map();
const has = (type, flag) => (type.flags & ts.TypeFlags[flag]) !== 0;
const typeOf = (symbol, node) => checker.getTypeOfSymbolAtLocation(symbol, node);
const isFromLibrary = (type) => symbolOf(type)?.declarations?.some(
  (node) => program.isSourceFileDefaultLibrary(nodeOf(node).getSourceFile()),
);
const isClass = (type) => (type.objectFlags & ts.ObjectFlags.Class) !== 0;
const isObject = (type) => type === 'bytes' || type.endsWith(']') || shapes[type]?.constructor === Object;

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
  const { name } = aliasOf(type) ?? symbolOf(type) ?? {};
  return name && !name.startsWith('__')
    ? name
    : hint[0].toUpperCase() + hint.slice(1);
}

function fieldsOf(type, node) {
  return Object.fromEntries(type.getProperties().map((field) => [
    field.name,
    describe(typeOf(field, node), nodeOf(field.valueDeclaration) ?? node, field.name),
  ]));
}

function describeScalar(type, parts) {
  const mark = has(type, 'Intersection') &&
    type.getProperties().find(({ name }) => name.startsWith(MARK));
  if (mark) return mark.name.slice(MARK.length);
  if (parts.every((part) => has(part, 'BooleanLike'))) return 'bool';
  if (parts.some((part) => has(part, 'EnumLike'))) return undefined;
  if (parts.every((part) => has(part, 'NumberLike'))) return 'int32';
  if (parts.every((part) => has(part, 'BigIntLike'))) return 'bigint';
  if (has(type, 'String')) return 'string';
  return symbolOf(type)?.name === 'Uint8Array' ? 'bytes' : undefined;
}

function describeObject(type, node, hint) {
  if (isFromLibrary(type) && /^(Readonly)?Array$/.test(symbolOf(type).name)) {
    return `${describe(checker.getTypeArguments(type)[0], node, hint)}[]`;
  }
  const isRecord = symbolOf(type) && !isClass(type) &&
    (!isFromLibrary(type) || aliasOf(type)) &&
    type.getProperties().length > 0;
  return isRecord
    ? declare(type, nameOf(type, hint), node, () => fieldsOf(type, node))
    : undefined;
}

// Returns the name that a type has in the interface.
function describe(type, node, hint) {
  const parts = has(type, 'Union') ? membersOf(type) : [type];
  if (parts.some((part) => has(part, 'Null'))) {
    refuse(node, 'nothing is undefined here, so use that in place of null');
  }
  if (parts.length > 1 && parts.some((part) => has(part, 'Undefined'))) {
    return `${describe(type.getNonNullableType(), node, hint)}?`;
  }
  if (parts.every((part) => has(part, 'StringLiteral'))) {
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
  const written = nodeOf(aliasOf(type)?.declarations[0])?.type?.types
    ?.map((node) => checker.getTypeFromTypeNode(node).value);
  const values = parts.map(({ value }) => value);
  if (has(type, 'EnumLike')) return values;
  return written?.every(Boolean) ? written : values.sort();
}

// ---- The class ----

// A converter returns null to delete its row, because undefined may be a forgotten return.
function describeResult(type, node, name) {
  const deletes = /^migrate./i.test(name) && has(type, 'Union') && membersOf(type).some((part) => has(part, 'Null'));
  return deletes
    ? `${describe(type.getNonNullableType(), node, `${name}Result`)}?`
    : describe(type, node, `${name}Result`);
}

function describeMethod(symbol, node) {
  const [signature, ...overloads] = typeOf(symbol, node).getCallSignatures();
  if (!signature || overloads.length > 0) {
    refuse(node, `${symbol.name} must be a method with one signature`);
  }
  const declared = signature.getReturnType();
  const result = symbolOf(declared)?.name === 'Promise' ? checker.getTypeArguments(declared)[0] : declared;
  if (/Generator$/.test(symbolOf(result)?.name)) refuse(node, `${symbol.name} cannot be a generator. Return an array.`);
  const params = signature.getParameters().map((parameter) => {
    const { name } = parameter;
    const declaration = nodeOf(parameter.valueDeclaration);
    if (declaration.dotDotDotToken || !ts.isIdentifier(declaration.name)) {
      refuse(declaration, 'a parameter must be a plain name');
    }
    const type = describe(typeOf(parameter, node), declaration, name);
    const optional = declaration.initializer && !type.endsWith('?');
    return `${name}: ${type}${optional ? '?' : ''}`;
  });
  const returns = has(result, 'VoidLike') || has(result, 'Never')
    ? ''
    : ` -> ${describeResult(result, node, symbol.name)}`;
  const flags = symbol.getJsDocTags(checker).map(({ name }) => name)
    .filter((name) => FLAGS.includes(name));
  return [...flags, `(${params.join(', ')})${returns}`].join(' ');
}

// Returns the arguments that the field would have in JavaScript.
function describeField(symbol, node) {
  const type = typeOf(symbol, node);
  const home = nodeOf(symbolOf(type)?.declarations?.[0])?.getSourceFile();
  if (home?.fileName !== sdkTypes) return undefined;
  if (symbol.name.startsWith('#')) {
    refuse(node, `the SDK cannot see ${symbol.name}. Use "private" instead.`);
  }
  const [first, second] = checker.getTypeArguments(type);
  const each = (types) => types.map((one) => describe(one, node, symbol.name));
  const stored = (types) => {
    if (isObject(types.at(-1))) writeFileSync(path.join(folder, 'stores-objects'), '');
    return types;
  };
  switch (symbolOf(type).name) {
    case 'Cell':
      return stored(each([first]));
    case 'StorageMap':
      return stored(each([...checker.getTypeArguments(first), second]));
    case 'Event':
      return [fieldsOf(first, node)];
    case 'Remote':
      return [Object.fromEntries(first.getProperties().map((method) =>
        [method.name, describeMethod(method, nodeOf(method.valueDeclaration))]))];
    default:
      return undefined;
  }
}

function contractClass() {
  const module = checker.getSymbolAtLocation(source);
  let symbol = module && compiler.exportOf(checker, module, 'default');
  if (symbol && symbol.flags & ts.SymbolFlags.Alias) {
    symbol = checker.getAliasedSymbol(symbol);
  }
  const node = nodeOf(symbol?.valueDeclaration);
  if (!node || !(ts.isClassDeclaration(node) || ts.isClassExpression(node))) {
    refuse(source, 'the contract must be a class: export default class');
  }
  return symbol;
}

function describeContract() {
  const contract = contractClass();
  const result = {
    name: nodeOf(contract.valueDeclaration).name?.text ?? 'Contract',
    types: shapes, fields: {}, methods: {}, help: {},
  };
  const hidden = ts.ModifierFlags.Private | ts.ModifierFlags.Protected;
  for (const member of checker.getDeclaredTypeOfSymbol(contract).getProperties()) {
    const { name } = member;
    const node = nodeOf(member.valueDeclaration);
    if (!ts.isMethodDeclaration(node)) {
      result.fields[name] = describeField(member, node);
    } else if (!(ts.getCombinedModifierFlags(node) & hidden) && !/^[#_]/.test(name)) {
      result.methods[name] = describeMethod(member, node);
      result.help[name] = compiler.helpOf(member, checker).replace(/\s+/g, ' ') || undefined;
    }
  }
  return result;
}

checkTypes();
for (const name of program.getSourceFileNames?.() ?? program.getSourceFiles().map(({ fileName }) => fileName)) {
  if (!name.endsWith('.d.ts')) checkDecorators(program.getSourceFile(name));
}
console.log(JSON.stringify(describeContract()));
writeFileSync(path.join(folder, 'tools'), `typescript ${compiler.version}\n`);
writeFileSync(path.join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions: bundler }));
compiler.close();
