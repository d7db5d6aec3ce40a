/* SPDX-License-Identifier: Apache-2.0
 *
 * guest_cpython.c - runs Python on CPython.
 *
 * abi/contract/python/runtime makes this runtime. It has started already, and
 * has its library, clock and limits inside. Beside the imports of all guests it
 * needs only a way to say why it refuses the code or traps the call.
 */
#include "guest_script.h"

/* refuse(text, size) */
static enum wasm_status refuse(const struct wasm_host_call *call)
{
    struct script s = {call->context, WASM_OK};

    script_trap(&s, script_read(&s, call->values[0], call->values[1]));
    return s.status;
}

static const struct wasm_host_function imports[] = {
    {"vt", "refuse", "ii:", refuse, NULL},
};

/* The runtime reads the list of files itself, and frees the copy. */
static enum wasm_status evaluate(struct guest_run *run, struct vt_view code)
{
    struct script s = {run, WASM_OK};
    struct script_file files[SCRIPT_FILES_MAX];

    (void)script_files(&s, code, files);
    SCRIPT_CALL(&s, "vt_cpython_evaluate", "i:", script_copy(&s, code));
    return s.status;
}

static enum wasm_status call(struct guest_run *run)
{
    return guest_invoke(run, "vt_cpython_call", ":", NULL);
}

const struct guest guest_cpython = {
    .name = "cpython",
    .mark = "vt_cpython_call",
    .imports = imports,
    .import_count = sizeof imports / sizeof imports[0],
    .is_large = true,
    .evaluate = evaluate,
    .call = call,
};
