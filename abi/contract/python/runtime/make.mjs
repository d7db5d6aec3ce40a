// SPDX-License-Identifier: Apache-2.0
//
// node make.mjs PYODIDE OUTPUT: makes cpython.wasm from the folder of the npm
// package pyodide. It starts CPython, imports the common modules, and writes a
// module that begins in that state. The same input always gives the same bytes.
import { readFileSync, writeFileSync } from 'node:fs';

import { EXPORTS } from './glue.mjs';
import { LAYOUT, Linker } from './link.mjs';

// What this file calls.
const API = `__wasm_apply_data_relocs __wasm_call_ctors malloc free tidy PyConfig_InitIsolatedConfig
  PyPreConfig_InitIsolatedConfig Py_PreInitialize Py_InitializeFromConfig _Py_InitializeMain PyImport_AddModule
  PyObject_SetAttrString PyObject_GetAttrString PyBytes_FromStringAndSize PyBytes_AsString PyBytes_Size
  PyRun_SimpleString PyCFunction_NewEx PyThreadState_Get Py_DecRef`.split(/\s+/);

// Fields of the structures of CPython 3.12, as [index of the word, value].
const PRE_CONFIG = { utf8_mode: [7, 1] };
const CONFIG = {
  use_hash_seed: [5, 1], code_debug_ranges: [11, 0], site_import: [28, 0], write_bytecode: [35, 0],
  module_search_paths_set: [52, 1], _init_main: [67, 0],
};
// With this, RecursionError comes before the engine's limit of 8,192 frames.
const THREAD_STATE = { c_recursion_remaining: [6, 2000] };
const METH_FASTCALL = 0x80, IMMORTAL = 0x3fffffff;

const own = (name) => readFileSync(new URL(name, import.meta.url));

// An interpreter after the first phase of its start, in which it cannot import files yet.
class Python {
  constructor(module) {
    const unavailable = () => { throw new Error('CPython used the chain while it started'); };
    this.api = new WebAssembly.Instance(module, {
      vt: { request: unavailable, answer: unavailable, refuse: unavailable },
      wasi_snapshot_preview1: { fd_write: (file, ...rest) => this.print(...rest) },
    }).exports;
    const { api } = this;
    api.__wasm_apply_data_relocs();
    api.__wasm_call_ctors();
    this.configure(api.PyPreConfig_InitIsolatedConfig, PRE_CONFIG, api.Py_PreInitialize);
    this.configure(api.PyConfig_InitIsolatedConfig, CONFIG, api.Py_InitializeFromConfig);
    this.main = api.PyImport_AddModule(this.copy('__main__'));
  }

  get memory() { return Buffer.from(this.api.memory.buffer); }

  print(vectors, count, written) {
    const { memory } = this;
    let total = 0;
    for (let at = vectors; at < vectors + 8 * count; at += 8) {
      const start = memory.readUInt32LE(at), size = memory.readUInt32LE(at + 4);
      process.stderr.write(memory.toString('utf8', start, start + size));
      total += size;
    }
    memory.writeUInt32LE(total, written);
    return 0;
  }

  copy(data) {
    const bytes = Buffer.concat([Buffer.from(data), Buffer.alloc(1)]), address = this.api.malloc(bytes.length);
    bytes.copy(this.memory, address);
    return address;
  }

  store(address, fields) {
    for (const [index, value] of fields) this.memory.writeInt32LE(value, address + 4 * index);
  }

  // Calls a function that returns a PyStatus.
  check(start, ...args) {
    start(LAYOUT.SCRATCH, ...args);
    if (this.memory.readUInt32LE(LAYOUT.SCRATCH) !== 0) throw new Error('CPython did not start');
  }

  configure(prepare, fields, apply) {
    const config = this.copy(Buffer.alloc(512));
    prepare(config);
    this.store(config, Object.values(fields));
    this.check(apply, config);
  }

  set(name, object) {
    this.api.PyObject_SetAttrString(this.main, this.copy(name), object);
    this.api.Py_DecRef(object);
  }

  setBytes(name, bytes) {
    const address = this.copy(bytes);
    this.set(name, this.api.PyBytes_FromStringAndSize(address, bytes.length));
    this.api.free(address);
  }

  getBytes(name) {
    const object = this.api.PyObject_GetAttrString(this.main, this.copy(name));
    const start = this.api.PyBytes_AsString(object);
    const bytes = Buffer.from(this.memory.subarray(start, start + this.api.PyBytes_Size(object)));
    this.api.Py_DecRef(object);
    return bytes;
  }

  run(source) {
    const address = this.copy(source);
    if (this.api.PyRun_SimpleString(address) !== 0) throw new Error('CPython raised an exception');
    this.api.free(address);
  }
}

// An interpreter of its own does this, so that it leaves nothing in the other's heap.
function compileLibrary(module, archive) {
  const python = new Python(module);
  python.setBytes('archive', archive);
  for (const name of ['vt_runtime', 'vt_sandbox']) python.setBytes(name, own(`${name}.py`));
  python.run(own('library.py'));
  return { library: python.getBytes('library'), boot: python.getBytes('boot') };
}

function start(module, constants, { library, boot }) {
  const python = new Python(module), { api } = python;
  python.setBytes('_library', library);
  python.setBytes('_boot', boot);
  for (const name of ['request', 'refuse']) {
    const definition = python.copy(Buffer.alloc(16));
    python.store(definition, [python.copy(name), constants[`SLOT_python_${name}`], METH_FASTCALL].entries());
    python.set(name, api.PyCFunction_NewEx(definition, 0, 0));
  }
  python.run('import marshal; exec(marshal.loads(globals().pop("_boot")))');
  python.check(api._Py_InitializeMain);
  python.run('prepare()');
  python.store(LAYOUT.BOOT, [[0, python.main]]);

  // Counting references to these would change memory all over the heap.
  python.run('_objects, _addresses = lasting_objects()');
  const addresses = python.getBytes('_addresses');
  for (let at = 0; at < addresses.length; at += 4) python.store(addresses.readUInt32LE(at), [[0, IMMORTAL]]);
  python.run('del _objects, _addresses');
  python.store(api.PyThreadState_Get(), Object.values(THREAD_STATE));
  api.tidy();
  return python.memory;
}

const [folder, output] = process.argv.slice(2);
const linker = new Linker(readFileSync(`${folder}/pyodide.asm.wasm`));
const module = new WebAssembly.Module(linker.write(API, linker.initialMemory()));
const compiled = compileLibrary(module, readFileSync(`${folder}/python_stdlib.zip`));
writeFileSync(output, linker.write(EXPORTS, start(module, linker.constants, compiled)));
