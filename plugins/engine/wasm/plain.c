/* SPDX-License-Identifier: Apache-2.0
 *
 * plain.c - modules that are contracts by themselves. A plain module has an
 * interface description and makes requests. A raw module has none, and works
 * with bytes.
 */
#include "guests.h"

static enum wasm_status require_entry(struct guest_run *run, const char *name)
{
    if (wasm_instance_function(run->instance, wasm_name_of(name), ":")) {
        return WASM_OK;
    }
    return guest_trap(
        run, "\"%s\" must be a function without parameters or results", name);
}

static enum wasm_status initialize_plain(struct guest_run *run)
{
    return require_entry(run, guest_plain.mark);
}

static enum wasm_status call_plain(struct guest_run *run)
{
    return guest_invoke(run, guest_plain.mark, ":", NULL);
}

const struct guest guest_plain = {.name = "plain",
                                  .mark = "vt_call",
                                  .initialize = initialize_plain,
                                  .call = call_plain};

/* Reads `count` pairs of a pointer and a length, and turns to the host. */
static enum wasm_status enter(struct guest_run *run, const uint64_t *values,
                              struct vt_view *views, size_t count)
{
    enum wasm_status status = WASM_OK;

    for (size_t i = 0; i < count && status == WASM_OK; i++) {
        status = guest_read(run, values[2 * i], values[2 * i + 1], &views[i]);
    }
    return status == WASM_OK ? guest_enter_host(run) : status;
}

static enum wasm_status raw_input(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    enum wasm_status status = guest_enter_host(run);

    if (status == WASM_OK) {
        run->answer = run->frame->input;
        call->values[0] = run->answer.len;
    }
    return status;
}

static enum wasm_status raw_get(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    struct vt_view key;
    enum wasm_status status = enter(run, call->values, &key, 1);

    if (status == WASM_OK) {
        status = guest_leave_host(
            run, run->host->get(run->frame, key, &run->answer));
        call->values[0] = run->answer.len;
    }
    return status;
}

static enum wasm_status raw_put(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    struct vt_view pair[2];
    enum wasm_status status = enter(run, call->values, pair, 2);

    if (status != WASM_OK) {
        return status;
    }
    return guest_leave_host(run, run->host->put(run->frame, pair[0], pair[1]));
}

static enum wasm_status finish(struct guest_run *run, bool reverts,
                               struct vt_view output)
{
    return guest_leave_host(
        run, run->host->finish(
                 run->frame, reverts ? VT_OUT_REVERTED : VT_OUT_DONE, output));
}

static enum wasm_status raw_finish(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    struct vt_view output;
    enum wasm_status status = enter(run, call->values + 1, &output, 1);

    return status == WASM_OK ? finish(run, call->values[0] != 0, output)
                             : status;
}

static enum wasm_status initialize_raw(struct guest_run *run)
{
    return require_entry(run, guest_raw.mark);
}

static enum wasm_status call_raw(struct guest_run *run)
{
    enum wasm_status status = guest_invoke(run, guest_raw.mark, ":", NULL);

    if (status == WASM_OK) {
        status = guest_enter_host(run);
    }
    return status == WASM_OK ? finish(run, false, (struct vt_view){NULL, 0})
                             : status;
}

static const struct wasm_host_function raw_imports[] = {
    {"vt", "input", ":i", raw_input, NULL},
    {"vt", "get", "ii:i", raw_get, NULL},
    {"vt", "put", "iiii:", raw_put, NULL},
    {"vt", "finish", "iii:", raw_finish, NULL},
};

const struct guest guest_raw = {
    .name = "raw",
    .mark = "vt_raw_call",
    .imports = raw_imports,
    .import_count = sizeof raw_imports / sizeof raw_imports[0],
    .initialize = initialize_raw,
    .call = call_raw,
};
