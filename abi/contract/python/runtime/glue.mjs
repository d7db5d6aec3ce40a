// SPDX-License-Identifier: Apache-2.0
//
// The functions that take the place of Pyodide's JavaScript, and the runtime's
// exports. Each is [signature, instructions], in WebAssembly's flat text form.
// Every function has four i32 locals after its parameters. A word in quotes is
// the address of that text, and a word in capitals is a constant of link.mjs.

// What the runtime imports from plugins/engine/wasm.
export const IMPORTS = [
  ['vt', 'request', 'iii:i'],
  ['vt', 'answer', 'i:'],
  ['vt', 'refuse', 'ii:'],
  ['wasi_snapshot_preview1', 'fd_write', 'iiii:i'],
];
export const EXPORTS = ['malloc', 'vt_cpython_evaluate', 'vt_cpython_call'];

const ENOENT = 44, ENOSYS = 52, EBADF = 8;

// Imports of Pyodide that do nothing and return a number. The first match counts.
// Any other import that FUNCTIONS does not define traps.
export const CONSTANT_RESULTS = [
  [/^__syscall_(openat|faccessat|l?stat64|newfstatat|readlinkat)$/, -ENOENT],
  [/^__syscall_/, -ENOSYS],
  [/^fd_/, EBADF],
  [/^getentropy$/, -1],
  [/^(environ_get|emscripten_get_now(_res)?|_emscripten_get_progname|_Py_emscripten_runtime)$/, 0],
  [/^(_Py_CheckEmscriptenSignals_Helper|__hiwire_deduplicate_new)$/, 0],
  [/^_emscripten_get_now_is_monotonic$/, 1],
];

// CPython asks for the time while it starts, before vt_runtime.py can answer.
const RETURN_UNLESS_BOOTED = (result) => `i32.const BOOT  i32.load 0  i32.eqz  if ${result} return end`;

const SPLIT_TIME = ['Ii:', `
  local.get 1  i32.const 0  i32.const 40  memory.fill
  ${RETURN_UNLESS_BOOTED('')}
  i32.const SCRATCH  local.get 0  i64.store 0
  local.get 1
  i32.const "split_time"  i32.const "L"  call call_boot  local.tee 2  call PyBytes_AsString
  i32.const 32  call memcpy  drop
  local.get 2  call Py_DecRef`];

export const FUNCTIONS = {
  // Calls a function of vt_runtime.py by name and format, with the arguments in SCRATCH.
  call_boot: ['ii:i', `
    i32.const BOOT  i32.load 0  local.get 0  local.get 1  i32.const SCRATCH  call PyObject_CallMethod
    local.tee 2  i32.eqz  if  call PyErr_Print  unreachable  end
    local.get 2`],

  vt_cpython_evaluate: ['i:', `
    i32.const SCRATCH  local.get 0  i32.store 0
    i32.const "evaluate"  i32.const "y"  call call_boot  drop
    local.get 0  call free
    call tidy`],

  vt_cpython_call: [':', 'i32.const "call"  i32.const 0  call call_boot  drop'],

  // Zeroes the stack and all free chunks of dlmalloc's heap, which keeps memory
  // images small. It also takes the small free chunks out of use: a call pays for
  // each block that it touches, so its objects should lie together.
  // A chunk has its size at offset 4, where bit 1 means that it is in use.
  tidy: [':', `
    i32.const 0  call sbrk  i32.const 64  i32.sub  local.set 2
    i32.const HEAP  local.set 0
    loop
      local.get 0  i32.load 4  i32.const -8  i32.and  local.set 1
      local.get 0  i32.load 4  i32.const 2  i32.and  i32.eqz
      if
        local.get 1  i32.const 32  i32.gt_u
        if  local.get 0  i32.const 32  i32.add  i32.const 0  local.get 1  i32.const 32  i32.sub  memory.fill  end
        local.get 1  i32.const 2048  i32.lt_u  local.get 0  local.get 1  i32.add  local.get 2  i32.lt_u  i32.and
        if
          loop
            local.get 1  i32.const 4  i32.sub  call malloc  drop
            local.get 0  i32.load 4  i32.const 2  i32.and  i32.eqz  br_if 0
          end
        end
      end
      local.get 0  local.get 1  i32.add  local.tee 0  local.get 2  i32.lt_u  br_if 0
    end
    i32.const 0  i32.const 0  i32.const STACK_TOP  memory.fill`],

  // Python's request(operation: int, text: str) -> str. An error has "!" in front.
  python_request: ['iii:i', `
    local.get 1  i32.load 4  i32.const SCRATCH  call PyUnicode_AsUTF8AndSize
    local.tee 3  i32.eqz  if  i32.const 0  return  end
    local.get 1  i32.load 0  call PyLong_AsLong  local.get 3  i32.const SCRATCH  i32.load 0  call request
    local.tee 4  i32.const 0  i32.lt_s  local.tee 5
    if  i32.const 0  local.get 4  i32.sub  local.set 4  end
    local.get 4  i32.const 1  i32.add  call malloc
    local.tee 3  i32.eqz  if  call PyErr_NoMemory  return  end
    local.get 3  i32.const 33  i32.store8 0
    local.get 3  i32.const 1  i32.add  local.tee 6  call answer
    local.get 6  local.get 5  i32.sub  local.get 4  local.get 5  i32.add  i32.const 0  call PyUnicode_DecodeUTF8
    local.get 3  call free`],

  // Python's refuse(reason: bytes), which does not return.
  python_refuse: ['iii:i', `
    local.get 1  i32.load 0  local.tee 3  call PyBytes_AsString  local.get 3  call PyBytes_Size  call refuse
    unreachable`],

  // C extensions cast their functions to other types, so CPython asks for the real one.
  count_arguments: ['i:i', 'local.get 0  i32.const ARITIES  i32.add  i32.load8_s 0'],
  _PyEM_GetCountArgsPtr: [':i', 'i32.const SLOT_count_arguments'],
  _PyImport_InitFunc_TrampolineCall: ['i:i', 'local.get 0  call_indirect :i'],

  // This replaces the constructor of the C++ streams, which only extension modules use.
  _ZNSt3__28ios_base4InitC2Ev: ['i:i', 'local.get 0'],

  // For each f-string, the tokenizer copies the rest of the file with this. The C
  // library's version goes byte by byte, which made large files slow to compile.
  strncpy: ['iii:i', `
    local.get 0  local.get 1  local.get 1  local.get 2  call strnlen  local.tee 3  call memcpy
    local.get 3  i32.add  i32.const 0  local.get 2  local.get 3  i32.sub  memory.fill
    local.get 0`],

  emscripten_resize_heap: ['i:i', `
    local.get 0  i32.const 1  i32.sub  i32.const 16  i32.shr_u  i32.const 1  i32.add
    memory.size 0  i32.sub  memory.grow 0  i32.const -1  i32.ne`],

  __syscall_getcwd: ['ii:i', 'local.get 0  i32.const "/"  i32.const 2  call memcpy  drop  i32.const 2'],

  environ_sizes_get: ['ii:i', `
    local.get 0  i32.const 0  i32.store 0  local.get 1  i32.const 0  i32.store 0  i32.const 0`],

  emscripten_date_now: [':F', `
    ${RETURN_UNLESS_BOOTED('i32.const 0  f64.convert_i32_s')}
    i32.const "now"  i32.const 0  call call_boot  local.tee 0  call PyFloat_AsDouble
    local.get 0  call Py_DecRef`],

  _gmtime_js: SPLIT_TIME,
  _localtime_js: SPLIT_TIME,
  _tzset_js: ['iiii:', `
    local.get 0  i32.const 0  i32.store 0  local.get 1  i32.const 0  i32.store 0
    local.get 2  i32.const "UTC"  i32.const 4  call memcpy  drop
    local.get 3  i32.const "UTC"  i32.const 4  call memcpy  drop`],
};

// These get places in the table, as SLOT_name.
export const IN_TABLE = ['count_arguments', 'python_request', 'python_refuse'];
