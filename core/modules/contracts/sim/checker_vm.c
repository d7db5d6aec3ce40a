/* SPDX-License-Identifier: Apache-2.0
 *
 * checker_vm.c - the virtual machine of checker.h, and its contract's methods.
 * The blocks in tests/compat replay them, so add methods, but change none.
 */
#include "modules/contracts/sim/checker.h"

#include "modules/contracts/sim/stateless_vm.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#define INNER_GAS 500000
#define ROWS 5
#define TEXT_MAX 256
#define HOUR_MS INT64_C(3600000)

/* The operations of docs/contract-abi.md. */
enum {
    GET = 3,
    PUT,
    CONTEXT = 7,
    CALL = 10,
    SCHEDULE = 12,
    CANCEL,
    RANGE = 19
};

struct call {
    const struct vt_vm_host *host;
    struct vt_vm_frame *frame;
    int flag;              /* the method's argument */
    char answer[TEXT_MAX]; /* of the last request */
};

/* The host ignores all calls after the first failure. */
static void expect(const struct call *c, int condition, const char *what)
{
    if (!condition) {
        (void)c->host->finish(c->frame, VT_OUT_REVERTED, vt_view_str(what));
    }
}

/* ---- methods of a contract without an interface -------------------------- */

static void put(const struct call *c, const char *key, const char *value)
{
    (void)c->host->put(c->frame, vt_view_str(key), vt_view_str(value));
}

static int holds(const struct call *c, const char *key, const char *wanted)
{
    struct vt_view value;

    return c->host->get(c->frame, vt_view_str(key), &value) == VT_OK &&
           vt_view_eq(value, vt_view_str(wanted));
}

static int is_next(const struct call *c, const char *after, const char *wanted)
{
    struct vt_view key, value;

    return c->host->next(c->frame, vt_view_str("k"), vt_view_str(after), &key,
                         &value) == VT_OK &&
           vt_view_eq(key, vt_view_str(wanted));
}

static int ends_with(const struct call *c, const char *input, uint32_t flags,
                     uint32_t wanted)
{
    struct vt_vm_message message = {.size = sizeof message,
                                    .flags = flags | VT_VM_ALLOW_REENTRY,
                                    .gas = INNER_GAS,
                                    .input = vt_view_str(input)};
    struct vt_view output;
    uint32_t outcome;

    memcpy(message.to, c->frame->self, sizeof message.to);
    return c->host->call(c->frame, &message, &outcome, &output) == VT_OK &&
           outcome == wanted;
}

static void use_storage(struct call *c)
{
    put(c, "k2", "two");
    put(c, "k1", "one");
    put(c, "l", "other");
    expect(c, holds(c, "k1", "one"), "get misses a put");
    expect(c, is_next(c, "", "k1") && is_next(c, "k1", "k2"), "next skips");
    expect(c, is_next(c, "k2", "") && is_next(c, "l", ""), "next overruns");
    put(c, "k1", "");
    expect(c, holds(c, "k1", "") && is_next(c, "", "k2"), "a key stays");
}

static void write_and_end(struct call *c)
{
    static const uint8_t topic[32];

    put(c, "inner", "1");
    (void)c->host->event(c->frame, (struct vt_tab){topic, 1, sizeof topic},
                         vt_view_str("written"));
    (void)c->host->finish(c->frame, c->flag ? VT_OUT_DONE : VT_OUT_REVERTED,
                          vt_view_str("output"));
}

static void exhaust(struct call *c)
{
    put(c, "inner", "1");
    (void)c->host->finish(c->frame, VT_OUT_NO_GAS, vt_view_str(""));
}

static void send_bad_message(struct call *c)
{
    (void)ends_with(c, "", UINT32_MAX, VT_OUT_DONE);
}

static void use_calls(struct call *c)
{
    expect(c, ends_with(c, "[\"write\"]", 0, VT_OUT_REVERTED), "no revert");
    expect(c, ends_with(c, "[\"exhaust\"]", 0, VT_OUT_NO_GAS), "endless gas");
    expect(c, ends_with(c, "[\"misdirect\"]", 0, VT_OUT_TRAP), "any flags");
    expect(c, ends_with(c, "[\"write\",true]", VT_VM_READ_ONLY, VT_OUT_TRAP),
           "a read-only call writes");
    expect(c, holds(c, "inner", ""), "a failed call keeps its write");
    expect(c, ends_with(c, "[\"write\",true]", 0, VT_OUT_DONE), "no call");
    expect(c, holds(c, "inner", "1"), "a call loses its write");
}

static void use_digests(struct call *c)
{
    /* The first example of GB/T 32905 begins with these bytes. */
    static const uint8_t sm3_of_abc[] = {0x66, 0xc7, 0xf0, 0xf4};
    static const uint8_t none[32];
    uint8_t out[32] = {0};

    (void)c->host->hash(c->frame, VT_VM_SM3, vt_view_str("abc"), out);
    expect(c, memcmp(out, sm3_of_abc, sizeof sm3_of_abc) == 0, "SM3 differs");
    (void)c->host->code(c->frame, c->frame->self, out);
    expect(c, memcmp(out, none, sizeof none) != 0, "a contract has no code");
    (void)c->host->code(c->frame, c->frame->caller, out);
    expect(c, memcmp(out, none, sizeof none) == 0, "a user has code");
}

/* ---- methods of a contract with an interface ----------------------------- */

/* Returns 1 if the host has accepted it. */
__attribute__((format(printf, 3, 4))) static int request(struct call *c,
                                                         uint32_t operation,
                                                         const char *fmt, ...)
{
    struct vt_view answer = vt_view_str("");
    uint32_t verdict = VT_BAD;
    char text[2 * TEXT_MAX];
    va_list arguments;

    va_start(arguments, fmt);
    (void)vsnprintf(text, sizeof text, fmt, arguments);
    va_end(arguments);
    if (c->host->request(c->frame, operation, vt_view_str(text), &verdict,
                         &answer) != VT_OK) {
        c->answer[0] = '\0';
        return 0;
    }
    (void)snprintf(c->answer, sizeof c->answer, "%.*s", (int)answer.len,
                   (const char *)answer.ptr);
    return verdict == VT_GOOD;
}

/* Copies the answer's first string with its quotation marks. */
static void take_string(const struct call *c, char out[TEXT_MAX])
{
    const char *start = c->answer + strcspn(c->answer, "\"");
    const size_t len = *start == '\0' ? 0 : strcspn(start + 1, "\"") + 2;

    (void)snprintf(out, TEXT_MAX, "%.*s", (int)len, start);
}

/* In either direction, the last row enters what a loop has passed after two
 * rows, and leaves it again. */
static void move_rows_and_fail(struct call *c)
{
    for (int row = 0; row < ROWS; row += ROWS - 1) {
        (void)request(c, PUT, "[\"notes\",%d,%d]", row, ROWS - 1 - row);
        (void)request(c, PUT, "[\"notes\",%d,50]", row);
    }
    expect(c, 0, "on purpose");
}

/* Moves each row of an index ahead of the loop, which must not meet it again.
 * The moves of an inner call that fails must hide no row. */
static void loop(struct call *c)
{
    char cursor[TEXT_MAX] = "null";
    char self[TEXT_MAX];
    int seen = 0;

    (void)request(c, CONTEXT, "[]");
    take_string(c, self);
    for (int i = 0; i < ROWS; i++) {
        (void)request(c, PUT, "[\"notes\",%d,%d]", i, i);
    }
    for (; seen <= ROWS &&
           request(c, RANGE, "[\"notes\",\"byValue\",null,null,null,%s,%s,1]",
                   cursor, c->flag ? "true" : "false") &&
           strcmp(c->answer, "[]") != 0;
         seen++) {
        const int row = c->flag ? ROWS - 1 - seen : seen;

        expect(c, c->answer[2] == '0' + row, "a loop meets the wrong row");
        take_string(c, cursor);
        (void)request(c, PUT, "[\"notes\",%d,%d]", row, c->flag ? -9 : 9);
        if (seen == 1) {
            (void)request(c, CALL, "[%s,[\"shuffle\"]]", self);
            expect(c, strstr(c->answer, "on purpose") != NULL, "no shuffle");
        }
    }
    expect(c, seen == ROWS, "a loop does not meet each row once");
}

static void bypass_types(struct call *c)
{
    if (c->flag) {
        put(c, "notes", "text");
    } else {
        (void)c->host->finish(c->frame, VT_OUT_DONE, vt_view_str("7"));
    }
}

static void plan(struct call *c)
{
    expect(c,
           request(c, SCHEDULE, "[%" PRId64 ",[\"job\"],%u]",
                   c->frame->time_ms + HOUR_MS, VT_CHECKER_TIMER_GAS),
           "no timer");
    (void)request(c, PUT, "[\"timers\",0,%s]", c->answer);
}

static void migrate(struct call *c)
{
    if (c->flag && request(c, GET, "[\"timers\",0]")) {
        (void)request(c, CANCEL, "[%s]", c->answer);
    }
}

/* ---- the plugin ---------------------------------------------------------- */

static const struct {
    const char *name;
    void (*run)(struct call *c);
} methods[] = {{"storage", use_storage}, {"calls", use_calls},
               {"digests", use_digests}, {"write", write_and_end},
               {"exhaust", exhaust},     {"misdirect", send_bad_message},
               {"loop", loop},           {"shuffle", move_rows_and_fail},
               {"bypass", bypass_types}, {"plan", plan},
               {"migrate", migrate}};

static vt_status execute(struct vt_vm *vm, struct vt_code *code,
                         const struct vt_vm_host *host,
                         struct vt_vm_frame *frame)
{
    struct call c = {.host = host, .frame = frame};
    char input[TEXT_MAX] = "";

    (void)vm, (void)code;
    if (frame->input.len > 0 && frame->input.len < sizeof input) {
        memcpy(input, frame->input.ptr, frame->input.len);
    }
    c.flag = strstr(input, ",true") != NULL;
    input[2 + strcspn(input + 2, "\"")] = '\0';
    for (size_t i = 0; i < sizeof methods / sizeof *methods; i++) {
        if (strcmp(input + 2, methods[i].name) == 0) {
            methods[i].run(&c);
        }
    }
    return VT_OK;
}

static vt_status load(struct vt_vm *vm, const struct vt_vm_program *program,
                      struct vt_vm_loaded *loaded, struct vt_err *err)
{
    (void)program, (void)err;
    loaded->code = (struct vt_code *)(void *)vm;
    return VT_OK;
}

static vt_status gas_table(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out)
{
    static const char text[] = "call 0\n";

    (void)vm, (void)revision;
    return out->write(out, text, sizeof text - 1);
}

static const struct vt_vm_table table = {
    .size = VT_UPTO(struct vt_vm_table, endless),
    .bytecode = VT_CHECKER,
    .revision_min = 1,
    .revision_max = 1,
    .create = vt_stateless_create,
    .destroy = vt_stateless_destroy,
    .load = load,
    .release = vt_stateless_release,
    .execute = execute,
    .gas_table = gas_table,
    .sample = {(const uint8_t *)VT_CHECKER, sizeof VT_CHECKER - 1},
    .endless = {(const uint8_t *)VT_CHECKER, sizeof VT_CHECKER - 1}};
static const struct vt_iface interfaces[] = {{VT_IF_VM, &table}};

const struct vt_plugin vt_checker_plugin =
    VT_STATELESS_PLUGIN(VT_CHECKER, interfaces);
