/* SPDX-License-Identifier: Apache-2.0
 *
 * patterns.c - finds risky patterns in the steps of a trace. It judges what a
 * method did, not its code, so it works for every language and VM.
 */
#include "base/bytes.h"
#include "modules/contracts/interface.h"
#include "monitor/inside.h"

#define DEPTHS (VT_RUN_DEPTH_MAX + 2u)

/* What a running call has done so far. */
struct frame {
    struct vt_json *call; /* its first step */
    int knows_caller, has_called;
    int is_scanning;    /* it has read the first page of a storage */
    uint64_t page_size; /* of that request */
};

struct search {
    struct frame frames[DEPTHS];
    vt_pattern_fn *found;
    void *ctx;
};

static int is_step(const struct vt_json *step, const char *name)
{
    return strcmp(vt_json_text_or(step, "step", ""), name) == 0;
}

static const char *method_of(const struct frame *frame)
{
    return vt_json_text_or(frame->call, "method", "");
}

static int has_flag(const struct frame *frame, enum vt_declaration_flag flag)
{
    return (vt_json_u64_or(frame->call, "flags", 0) & flag) != 0;
}

/* They run once, and the chain has checked who may start them. */
static int is_setup(const struct frame *frame)
{
    return strcmp(method_of(frame), "init") == 0 ||
           strcmp(method_of(frame), "migrate") == 0;
}

/* An amount is a string of digits or a number. */
static int is_positive(const struct vt_json *step, const char *path)
{
    const char *digits = vt_json_text_or(step, path, "");

    return digits[strspn(digits, "0")] != '\0' ||
           vt_json_u64_or(step, path, 0) > 0;
}

static void report(const struct search *search, const struct frame *frame,
                   enum vt_finding_kind kind, const char *message)
{
    struct vt_address contract;
    struct vt_hash code;

    /* Without an interface, the trace lacks the contract's own steps. */
    if (vt_json_at(frame->call, "flags") != NULL &&
        vt_json_get_hash(frame->call, "code", &code, NULL) == VT_OK &&
        vt_address_parse(vt_json_text_or(frame->call, "contract", ""),
                         &contract, NULL) == VT_OK) {
        search->found(
            search->ctx,
            &(struct vt_report){.kind = kind,
                                .contract = &contract,
                                .method = vt_view_str(method_of(frame))},
            &code, message);
    }
}

static void on_payment(const struct search *search, const struct frame *frame)
{
    if (!frame->knows_caller && !has_flag(frame, VT_METHOD_INTERNAL) &&
        !is_setup(frame)) {
        report(search, frame, VT_FINDING_UNCHECKED_CALLER,
               "the method moves funds without looking at its caller");
    }
}

/* A loop that wants a fixed number of entries asks for fewer each time. */
static void on_scan(const struct search *search, struct frame *frame,
                    const struct vt_json *step)
{
    const struct vt_json *page = vt_json_at(step, "answer");
    const int is_range = is_step(step, "range");
    const uint64_t size =
        vt_json_u64_or(step, is_range ? "request[7]" : "request[3]", 0);

    if (!vt_json_is_array(page)) {
        return;
    }
    if (vt_json_is_null(
            vt_json_at(step, is_range ? "request[5]" : "request[2]"))) {
        frame->is_scanning = vt_json_count(page) > 0;
        frame->page_size = size;
    } else if (frame->is_scanning && vt_json_count(page) == 0 &&
               size >= frame->page_size && !has_flag(frame, VT_METHOD_VIEW) &&
               !is_setup(frame)) {
        report(search, frame, VT_FINDING_UNBOUNDED_SCAN,
               "the method pages through a storage to its end");
    }
}

static void on_operation(const struct search *search, struct frame *frame,
                         const struct vt_json *step)
{
    if (is_step(step, "caller") || is_step(step, "roles")) {
        frame->knows_caller = 1;
    } else if (is_step(step, "action") ||
               (is_step(step, "transfer") && is_positive(step, "request[1]"))) {
        on_payment(search, frame);
    } else if (is_step(step, "scan") || is_step(step, "range")) {
        on_scan(search, frame, step);
    } else if (is_step(step, "put") && frame->has_called &&
               has_flag(frame, VT_METHOD_REENTRANT)) {
        report(search, frame, VT_FINDING_WRITE_AFTER_CALL,
               "the method is reentrant and writes to storage after calling "
               "another contract");
    }
}

static void on_call(struct search *search, uint64_t depth,
                    const struct vt_json *step)
{
    struct frame *frame = &search->frames[depth];

    if (depth > 0 && frame[-1].call != NULL) {
        frame[-1].has_called = 1;
        if (is_positive(step, "amount")) {
            on_payment(search, &frame[-1]);
        }
    }
    vt_json_free(frame->call);
    *frame = (struct frame){.call = vt_json_hold(step)};
}

void vt_patterns_find(struct vt_view steps, vt_pattern_fn *found, void *ctx)
{
    struct search search = {.found = found, .ctx = ctx};
    struct vt_json *step;

    while ((step = vt_trace_take_step(&steps)) != NULL) {
        const uint64_t depth = vt_json_u64_or(step, "depth", DEPTHS);

        if (depth < DEPTHS && is_step(step, "call")) {
            on_call(&search, depth, step);
        } else if (depth < DEPTHS && is_step(step, "end")) {
            vt_json_free(search.frames[depth].call);
            search.frames[depth].call = NULL;
        } else if (depth < DEPTHS && search.frames[depth].call != NULL) {
            on_operation(&search, &search.frames[depth], step);
        }
        vt_json_free(step);
    }
    for (size_t i = 0; i < DEPTHS; i++) {
        vt_json_free(search.frames[i].call);
    }
}
