/* SPDX-License-Identifier: Apache-2.0
 *
 * mock.c - the services and the chain that the plugin sees in tests.
 */
#include "mock.h"

#include <vt/plugin.h>

#include "support.h"

#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

extern const struct vt_plugin VT_PLUGIN_SYMBOL(wasm);

static void log_put(const struct vt_host *host, uint32_t level,
                    const char *line, size_t len)
{
    struct mock *mock = host->ctx;

    if (level >= VT_LOG_INFO) {
        (void)snprintf(mock->log, sizeof mock->log, "%.*s", (int)len, line);
        mock->log_count++;
    }
}

static uint32_t metric_declare(const struct vt_host *host, const char *name,
                               const char *unit, const char *help)
{
    struct mock *mock = host->ctx;

    if (unit == NULL || help == NULL ||
        mock->metric_count + 1 >= MOCK_METRICS_MAX) {
        test_die(name, "the metric cannot be declared");
    }
    mock->metric_names[++mock->metric_count] = name;
    return mock->metric_count;
}

static void metric_add(const struct vt_host *host, uint32_t handle, uint64_t n)
{
    ((struct mock *)host->ctx)->metrics[handle] += n;
}

static void metric_set(const struct vt_host *host, uint32_t handle, int64_t n)
{
    ((struct mock *)host->ctx)->metrics[handle] = (uint64_t)n;
}

uint64_t mock_metric(const struct mock *mock, const char *name)
{
    for (uint32_t i = 1; i <= mock->metric_count; i++) {
        if (strcmp(mock->metric_names[i], name) == 0) {
            return mock->metrics[i];
        }
    }
    test_die(name, "there is no such metric");
}

static vt_status native_folder(const struct vt_host *host, const char **out,
                               struct vt_err *err)
{
    (void)err;
    *out = ((const struct mock *)host->ctx)->folder;
    return VT_OK;
}

static vt_status native_open(const struct vt_host *host, const char *path,
                             void **out, struct vt_err *err)
{
    const struct mock *mock = host->ctx;
    char installed[4096];

    (void)err;
    if (strchr(path, '/') == NULL && mock->installed != NULL) {
        (void)snprintf(installed, sizeof installed, "%s/%s", mock->installed,
                       path);
        path = installed;
    }
    *out = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    return *out != NULL ? VT_OK : VT_E_NOTFOUND;
}

static const void *service(const struct vt_host *host, const char *id,
                           uint32_t min_size)
{
    static const struct vt_svc_log log = {.put = log_put};
    static const struct vt_svc_metrics metrics = {.counter = metric_declare,
                                                  .gauge = metric_declare,
                                                  .add = metric_add,
                                                  .set = metric_set};
    static const struct vt_svc_native native = {.folder = native_folder,
                                                .sha256 = test_digest,
                                                .open = native_open,
                                                .symbol = dlsym,
                                                .close = dlclose};

    (void)min_size;
    if (strcmp(id, VT_SVC_NATIVE) == 0) {
        return ((const struct mock *)host->ctx)->folder ? &native : NULL;
    }
    return strcmp(id, VT_SVC_LOG) == 0 ? (const void *)&log : &metrics;
}

static uint64_t option_number(const struct vt_cfg *cfg, uint32_t index)
{
    const struct mock *mock = cfg->ctx;
    const char *name =
        VT_AT(struct vt_key, VT_PLUGIN_SYMBOL(wasm).keys, index)->name;

    if (strcmp(name, "mode") == 0) {
        if (mock->never_compiles) {
            return 3;
        }
        return mock->is_lazy || mock->folder == NULL ? 0 : 2;
    }
    return strcmp(name, "pool_size") == 0 && mock->pool_bytes != 0
               ? mock->pool_bytes
               : 256u << 20;
}

static struct vt_view view_of(const char *text)
{
    return (struct vt_view){(const uint8_t *)text, strlen(text)};
}

static struct vt_view option_text(const struct vt_cfg *cfg, uint32_t index)
{
    const struct mock *mock = cfg->ctx;

    (void)index;
    return view_of(mock->compiler != NULL ? mock->compiler
                                          : test_compiler_options("").program);
}

void mock_open(struct mock *mock)
{
    const struct vt_cfg cfg = {
        .ctx = mock, .u64 = option_number, .bytes = option_text};
    struct vt_err err = {.size = sizeof err};

    mock->host = (struct vt_host){.ctx = mock, .service = service};
    mock->table =
        VT_AT(struct vt_iface, VT_PLUGIN_SYMBOL(wasm).ifaces, 0)->table;
    if (mock->table->create(&mock->host, &cfg, &mock->vm, &err) != VT_OK) {
        test_die("create", err.text);
    }
}

void mock_close(struct mock *mock)
{
    mock->table->destroy(mock->vm);
}

struct vt_vm_loaded mock_load(struct mock *mock, struct vt_view bytes,
                              int64_t gas, struct vt_err *err)
{
    const struct vt_vm_program program = {
        .size = sizeof program, .revision = 1, .gas = gas, .code = bytes};
    struct vt_vm_loaded loaded = {.size = sizeof loaded};
    struct vt_err own = {.size = sizeof own};

    if (mock->table->load(mock->vm, &program, &loaded, err ? err : &own) !=
            VT_OK ||
        (err == NULL && loaded.outcome != VT_OUT_DONE)) {
        test_die("load", own.text);
    }
    return loaded;
}

struct vt_vm_loaded mock_load_text(struct mock *mock, const char *text,
                                   int64_t gas, struct vt_err *err)
{
    size_t size;
    uint8_t *bytes = test_assemble(text, &size);
    struct vt_vm_loaded loaded =
        mock_load(mock, (struct vt_view){bytes, size}, gas, err);

    free(bytes);
    return loaded;
}

static size_t keep(char text[static MOCK_TEXT_BYTES], struct vt_view bytes)
{
    size_t size = bytes.len < MOCK_TEXT_BYTES ? bytes.len : MOCK_TEXT_BYTES - 1;

    if (size > 0) {
        memmove(text, bytes.ptr, size);
    }
    text[size] = '\0';
    return size;
}

static vt_status finish(struct vt_vm_frame *frame, uint32_t outcome,
                        struct vt_view output)
{
    struct mock_call *call = (struct mock_call *)frame;

    if (call->ended) {
        test_die("finish", "the call has ended already");
    }
    call->ended = true;
    call->outcome = outcome;
    keep(call->output, output);
    return VT_E_STATE;
}

static void run(struct mock_call *call);

static struct vt_view run_callee(struct mock_call *call, struct vt_view input)
{
    struct mock_call inner = {
        .frame = call->frame, .mock = call->mock, .callee = call->callee};

    inner.frame.depth++;
    inner.frame.input = input;
    run(&inner);
    call->frame.gas = inner.frame.gas;
    keep(call->answer, view_of(inner.output));
    return view_of(call->answer);
}

static vt_status request(struct vt_vm_frame *frame, uint32_t operation,
                         struct vt_view text, uint32_t *verdict,
                         struct vt_view *answer)
{
    struct mock_call *call = (struct mock_call *)frame;

    if (frame->gas < MOCK_REQUEST_GAS) {
        frame->gas = 0;
        return finish(frame, VT_OUT_NO_GAS, view_of("out of gas"));
    }
    frame->gas -= MOCK_REQUEST_GAS;
    *verdict = operation == 99 ? VT_BAD : VT_GOOD;
    switch (operation) {
    case 0:
        *answer = frame->input;
        return VT_OK;
    case 1:
    case 2:
        return finish(frame, operation - 1, text);
    case 10:
        *answer = run_callee(call, text);
        return VT_OK;
    case 98:
        text =
            text.len < 2 ? text : (struct vt_view){text.ptr + 1, text.len - 2};
        /* fall through */
    default:
        *answer = (struct vt_view){(const uint8_t *)call->answer,
                                   keep(call->answer, text)};
        return VT_OK;
    }
}

static vt_status put(struct vt_vm_frame *frame, struct vt_view key,
                     struct vt_view value)
{
    struct mock_call *call = (struct mock_call *)frame;

    (void)key;
    call->stored = keep(call->answer, value);
    return VT_OK;
}

static vt_status get(struct vt_vm_frame *frame, struct vt_view key,
                     struct vt_view *value)
{
    const struct mock_call *call = (const struct mock_call *)frame;

    (void)key;
    *value = (struct vt_view){(const uint8_t *)call->answer, call->stored};
    return VT_OK;
}

static void run(struct mock_call *call)
{
    static const struct vt_vm_host host = {.size = sizeof host,
                                           .finish = finish,
                                           .request = request,
                                           .get = get,
                                           .put = put};
    const struct mock *mock = call->mock;
    int64_t gas = call->frame.gas;

    if (mock->table->execute(mock->vm, call->callee, &host, &call->frame) !=
            VT_OK ||
        !call->ended) {
        test_die("execute", "the call failed, or it did not finish");
    }
    call->gas_used = gas - call->frame.gas;
}

struct mock_call mock_execute(struct mock *mock, struct vt_code *code,
                              const char *input, int64_t gas, uint32_t flags)
{
    struct mock_call call = {.frame = {.size = sizeof call.frame,
                                       .flags = flags,
                                       .gas = gas,
                                       .time_ms = 1234,
                                       .input = view_of(input)},
                             .mock = mock,
                             .callee = code};

    run(&call);
    return call;
}

void mock_await_native(struct mock *mock, struct vt_code *code)
{
    uint64_t before = mock_metric(mock, "precompiled_calls");

    while (mock_metric(mock, "precompiled_calls") == before) {
        if (mock_metric(mock, "compile_failures") > 0) {
            test_die("compiler", mock->log);
        }
        (void)usleep(20000);
        (void)mock_execute(mock, code, "", 0, 0);
    }
}
