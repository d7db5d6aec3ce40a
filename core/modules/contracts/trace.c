/* SPDX-License-Identifier: Apache-2.0
 *
 * trace.c - writes the steps that trace.h describes.
 */
#include "modules/contracts/trace.h"

#include "base/bytes.h"
#include "modules/contracts/frame.h"

#include <inttypes.h>

struct line {
    struct vt_buf *out;
    size_t start;
};

static int begin(const struct vt_frame *f, const char *step, int64_t gas,
                 struct line *line)
{
    if (f->x->trace == NULL || f->x->trace->steps.failed != VT_OK) {
        return 0;
    }
    *line = (struct line){&f->x->trace->steps, f->x->trace->steps.len};
    (void)vt_buf_printf(line->out,
                        "{\"step\":\"%s\",\"depth\":%u,\"gas\":%" PRId64, step,
                        f->context->depth, gas);
    return 1;
}

static struct vt_buf *key(const struct line *line, const char *name)
{
    (void)vt_buf_printf(line->out, ",\"%s\":", name);
    return line->out;
}

static void put_json(const struct line *line, const char *name,
                     struct vt_view json)
{
    json = json.len == 0 ? vt_view_str("null") : json;
    (void)key(line, name);
    for (size_t i = 0; i < json.len; i++) {
        /* In valid JSON, a line break is only white space. */
        (void)vt_buf_put_u8(line->out, json.ptr[i] < ' ' ? ' ' : json.ptr[i]);
    }
}

static void put_hash(const struct line *line, const struct vt_hash *id)
{
    vt_put_json_hex(key(line, "code"), vt_view_of(id->b, sizeof id->b));
}

static void end(const struct line *line)
{
    if (vt_buf_put(line->out, "}\n", 2) != VT_OK) {
        line->out->len = line->start;
    }
}

void vt_trace_call(const struct vt_frame *f)
{
    const struct vt_run_message *m = f->message;
    const struct vt_rules *rules = f->x->rules;
    struct line line;

    if (!begin(f, "call", m->gas, &line)) {
        return;
    }
    vt_put_json_address(key(&line, "contract"), rules, &m->to);
    vt_put_json_address(key(&line, "caller"), rules, &m->caller);
    vt_put_json_asset(key(&line, "asset"), rules, &m->asset);
    vt_put_json_amount(key(&line, "amount"), m->amount);
    put_hash(&line, &f->contract->code);
    if (f->interface == NULL) {
        vt_put_json_hex(key(&line, "input"), m->input);
    } else if (f->shown.input.ptr == f->input.data || m->input.len == 0) {
        put_json(&line, "input", f->shown.input);
    } else {
        vt_put_json_text(key(&line, "input"), m->input);
    }
    if (f->method != NULL) {
        vt_put_json_text(key(&line, "method"), f->method->name);
        vt_put_json_int(key(&line, "flags"), f->method->flags);
    }
    end(&line);
}

/* A transaction pays for a file at most once, however often it calls it. */
static int is_first_use(struct vt_run *run, const struct vt_hash *id)
{
    for (size_t at = 0; at < run->files.len; at += sizeof id->b) {
        if (memcmp(run->files.data + at, id->b, sizeof id->b) == 0) {
            return 0;
        }
    }
    (void)vt_buf_put(&run->files, id->b, sizeof id->b);
    return 1;
}

void vt_trace_load(const struct vt_frame *f, const struct vt_hash *id,
                   int64_t gas_used, int is_warm)
{
    struct line line;

    if (f->x->trace != NULL && is_first_use(f->context->run, id) && is_warm) {
        f->x->trace->loading_gas += (uint64_t)gas_used;
    }
    if (!is_warm && begin(f, "load", f->shown.gas + gas_used, &line)) {
        put_hash(&line, id);
        vt_put_json_int(key(&line, "gas_used"), gas_used);
        end(&line);
    }
}

void vt_trace_request(const struct vt_frame *f, const struct vt_trace_step *s)
{
    struct line line;

    if (!begin(f, s->name, s->gas, &line)) {
        return;
    }
    put_json(&line, "request", s->request);
    put_json(&line, s->has_failed ? "error" : "answer", s->answer);
    if (strcmp(s->name, "put") == 0 && !s->has_failed) {
        put_json(&line, "old", s->old);
    }
    end(&line);
}

void vt_trace_end(const struct vt_frame *f)
{
    struct line line;

    if (!begin(f, "end", f->shown.gas, &line)) {
        return;
    }
    vt_put_json_int(key(&line, "outcome"), f->outcome);
    vt_put_json_int(key(&line, "gas_used"), f->message->gas - f->shown.gas);
    if (f->message->is_json) {
        put_json(&line, "output", vt_buf_view(&f->output));
    } else {
        vt_put_json_hex(key(&line, "output"), vt_buf_view(&f->output));
    }
    end(&line);
}
