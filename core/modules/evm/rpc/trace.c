/* SPDX-License-Identifier: Apache-2.0
 *
 * trace.c - evm.trace and evm.trace_call: the calls of a transaction, as the
 * callTracer of go-ethereum shows them.
 */
#include "chain/stored.h"
#include "modules/evm/rpc/rpc.h"
#include "net/loop.h"

#define RECORDS_MAX (4 * (size_t)VT_EVM_RESPONSE_MAX)

/* A part of the trace's `bytes`. */
struct span {
    size_t at, len;
};

/* Frames are kept in the order in which they begin; the first is the root. */
struct frame {
    struct vt_evm_message message; /* without its input */
    struct span input, output;
    uint64_t gas_used;
    uint32_t outcome, parent, call_count;
    uint32_t first_log, last_log; /* from 1; 0: it has none */
    int is_undone;
};

struct log {
    uint8_t address[VT_ETH_ADDRESS_LEN];
    struct span topics, data;
    uint32_t position; /* among its frame's calls */
    uint32_t next;
};

struct trace {
    struct vt_evm_call_job call;
    struct vt_evm_tracer tracer;
    int only_top_call, with_logs;
    struct vt_buf frames, logs, bytes;
    uint32_t current;
    int awaits_root; /* The next frame to begin is the transaction's own. */
    /* For a final transaction. */
    struct vt_hash hash;
    uint64_t height;
    uint32_t index, next;
    struct vt_exec *exec;
};

static struct trace *trace_of(struct vt_evm_tracer *tracer)
{
    return VT_CONTAINER(tracer, struct trace, tracer);
}

static struct frame *frame_at(const struct trace *t, size_t index)
{
    return (struct frame *)(void *)t->frames.data + index;
}

static struct log *log_at(const struct trace *t, uint32_t number)
{
    return (struct log *)(void *)t->logs.data + (number - 1);
}

static vt_status failure_of(const struct trace *t)
{
    return t->frames.failed != VT_OK ? t->frames.failed
           : t->logs.failed != VT_OK ? t->logs.failed
                                     : t->bytes.failed;
}

/* ---- recording ----------------------------------------------------------- */

static struct span keep(struct trace *t, struct vt_view bytes)
{
    const struct span span = {t->bytes.len, bytes.len};

    (void)vt_buf_put(&t->bytes, bytes.ptr, bytes.len);
    return span;
}

static void on_enter(struct vt_evm_tracer *tracer,
                     const struct vt_evm_message *message)
{
    struct trace *t = trace_of(tracer);
    struct frame frame = {.message = *message, .parent = t->current};

    if (failure_of(t) != VT_OK) {
        return;
    }
    if (t->awaits_root) {
        memcpy(frame_at(t, 0)->message.to, message->to, sizeof message->to);
        t->awaits_root = 0;
        return;
    }
    frame_at(t, t->current)->call_count++;
    frame.input = keep(t, message->input);
    t->current = (uint32_t)(t->frames.len / sizeof frame);
    (void)vt_buf_put(&t->frames, &frame, sizeof frame);
}

static void on_leave(struct vt_evm_tracer *tracer,
                     const struct vt_evm_ending *ending)
{
    struct trace *t = trace_of(tracer);
    struct frame *frame;

    if (failure_of(t) == VT_OK) {
        frame = frame_at(t, t->current);
        frame->outcome = ending->outcome;
        frame->output = keep(t, ending->output);
        frame->gas_used = frame->message.gas - ending->gas_left;
        t->current = frame->parent;
    }
}

static void on_log(struct vt_evm_tracer *tracer, const uint8_t address[20],
                   struct vt_view topics, struct vt_view data)
{
    struct trace *t = trace_of(tracer);
    const uint32_t number = (uint32_t)(t->logs.len / sizeof(struct log)) + 1;
    struct frame *frame;
    struct log log = {.next = 0};

    if (!t->with_logs || failure_of(t) != VT_OK) {
        return;
    }
    frame = frame_at(t, t->current);
    memcpy(log.address, address, sizeof log.address);
    log.topics = keep(t, topics);
    log.data = keep(t, data);
    log.position = frame->call_count;
    if (vt_buf_put(&t->logs, &log, sizeof log) == VT_OK) {
        *(frame->last_log == 0 ? &frame->first_log
                               : &log_at(t, frame->last_log)->next) = number;
        frame->last_log = number;
    }
}

/* A native transaction has no frame in the EVM, but may call into it. */
static void begin(struct trace *t, const struct vt_eth_tx *tx,
                  const uint8_t from[20], int is_ethereum)
{
    struct frame root = {.message.kind =
                             tx->creates ? VT_EVM_CREATE : VT_EVM_CALL,
                         .input = keep(t, tx->input)};

    memcpy(root.message.from, from, sizeof root.message.from);
    memcpy(root.message.to, tx->to, sizeof root.message.to);
    memcpy(root.message.value, tx->value, sizeof root.message.value);
    (void)vt_buf_put(&t->frames, &root, sizeof root);
    t->tracer = (struct vt_evm_tracer){on_enter, on_leave, on_log};
    t->awaits_root = is_ethereum;
}

/* ---- printing ------------------------------------------------------------ */

static struct vt_view view_of(const struct trace *t, struct span span)
{
    return vt_view_of(span.len == 0 ? NULL : t->bytes.data + span.at, span.len);
}

static const char *name_of(uint32_t kind)
{
    switch (kind) {
    case VT_EVM_CREATE:
        return "CREATE";
    case VT_EVM_CREATE2:
        return "CREATE2";
    case VT_EVM_CALLCODE:
        return "CALLCODE";
    case VT_EVM_DELEGATECALL:
        return "DELEGATECALL";
    case VT_EVM_STATICCALL:
        return "STATICCALL";
    case VT_EVM_SELFDESTRUCT:
        return "SELFDESTRUCT";
    default:
        return "CALL";
    }
}

static void put_ending(struct vt_buf *out, uint32_t outcome,
                       struct vt_view output)
{
    const struct vt_view reason = vt_evm_revert_reason(output);

    if (output.len > 0 &&
        (outcome == VT_OUT_DONE || outcome == VT_OUT_REVERTED)) {
        vt_evm_put_data(out, "output", output.ptr, output.len);
    }
    if (outcome != VT_OUT_DONE) {
        vt_evm_put_text(out, "error", vt_evm_failure_text(outcome, output));
    }
    if (outcome == VT_OUT_REVERTED && reason.len > 0) {
        vt_evm_put_text(out, "revertReason", reason);
    }
}

static void put_logs(struct trace *t, const struct frame *frame)
{
    struct vt_buf *out = &t->call.job.out;

    vt_evm_put_raw(out, "logs", "[");
    for (uint32_t i = frame->first_log; i != 0; i = log_at(t, i)->next) {
        const struct log *log = log_at(t, i);

        vt_evm_put_raw(out, NULL, "{");
        vt_evm_put_log_fields(out, log->address, view_of(t, log->topics),
                              view_of(t, log->data));
        vt_evm_put_u64(out, "position", log->position);
        vt_evm_put_end(out, '}');
    }
    vt_evm_put_end(out, ']');
}

/* Leaves the object open. */
static void put_frame(struct trace *t, const struct frame *frame)
{
    const struct vt_evm_message *m = &frame->message;
    const struct vt_view input = view_of(t, frame->input);
    struct vt_buf *out = &t->call.job.out;

    vt_evm_put_raw(out, NULL, "{");
    vt_evm_put_text(out, "type", vt_view_str(name_of(m->kind)));
    vt_evm_put_data(out, "from", m->from, sizeof m->from);
    vt_evm_put_data(out, "to", m->to, sizeof m->to);
    if (m->kind != VT_EVM_STATICCALL) {
        vt_evm_put_word(out, "value", m->value);
    }
    vt_evm_put_u64(out, "gas", m->gas);
    vt_evm_put_u64(out, "gasUsed", frame->gas_used);
    vt_evm_put_data(out, "input", input.ptr, input.len);
    put_ending(out, frame->outcome, view_of(t, frame->output));
    if (frame->first_log != 0 && !frame->is_undone) {
        put_logs(t, frame);
    }
}

/* Calls nest 1024 deep, so this does not recurse. It counts `call_count` down
 * to find the end of each list. */
static void put_frames(struct trace *t)
{
    const size_t count =
        t->only_top_call ? 1 : t->frames.len / sizeof(struct frame);
    struct vt_buf *out = &t->call.job.out;

    for (size_t i = 0; i < count; i++) {
        struct frame *frame = frame_at(t, i);

        frame->is_undone = frame->outcome != VT_OUT_DONE ||
                           frame_at(t, frame->parent)->is_undone;
        put_frame(t, frame);
        if (frame->call_count > 0 && !t->only_top_call) {
            vt_evm_put_raw(out, "calls", "[");
            continue;
        }
        vt_evm_put_end(out, '}');
        while (frame != frame_at(t, 0) &&
               --(frame = frame_at(t, frame->parent))->call_count == 0) {
            vt_evm_put_end(out, ']');
            vt_evm_put_end(out, '}');
        }
    }
}

/* The root's gas includes what the transaction costs outside of its frame. */
static void finish(struct trace *t, uint64_t gas, uint64_t gas_used,
                   int has_succeeded)
{
    struct frame *root;

    if (vt_evm_fail_on(&t->call.job, failure_of(t))) {
        return;
    }
    root = frame_at(t, 0);
    root->message.gas = gas;
    root->gas_used = gas_used;
    if (!has_succeeded && root->outcome == VT_OUT_DONE) {
        root->outcome = VT_OUT_REVERTED;
        root->output.len = 0;
    }
    put_frames(t);
}

/* ---- the methods --------------------------------------------------------- */

static int trace_call(struct vt_evm_job *job)
{
    struct trace *t = (struct trace *)job;
    const struct vt_evm_query *query = &t->call.query;

    begin(t, &query->tx, query->sender, 1);
    if (!vt_evm_run_call(&t->call, &t->tracer)) {
        return 1;
    }
    if (query->result.outcome == VT_EVM_INVALID) {
        vt_evm_fail(job, VT_RPC_REFUSED, "tracing failed: %s", query->err.text);
    }
    finish(t, query->tx.gas_limit, query->result.gas_used,
           query->result.outcome == VT_OUT_DONE);
    return 1;
}

static int open_block(struct trace *t, const struct vt_block *block)
{
    struct vt_evm_job *job = &t->call.job;
    const struct vt_rules *rules;
    struct vt_exec_block context;
    vt_status status = vt_stored_context(job->hop.chain->chain, &block->header,
                                         &rules, &context);

    if (status == VT_OK) {
        context.parent_time_ms = job->moment.context.time_ms;
        status = vt_exec_new(rules, job->moment.state, &context, &t->exec);
    }
    return !vt_evm_fail_on(job, status);
}

static int run_next(struct trace *t, const struct vt_block *block)
{
    uint32_t code;

    return !vt_evm_fail_on(&t->call.job,
                           vt_exec_tx(t->exec, &block->txs[t->next++], &code));
}

static int replay(struct vt_evm_job *job)
{
    struct trace *t = (struct trace *)job;
    const uint64_t end_ns = vt_clock_mono_ns() + VT_EVM_STEP_NS;
    const struct vt_evm_final *final = vt_evm_final_at(job, t->height);
    const struct vt_evm_entry *entry;
    struct vt_evm_shown_tx tx;

    if (final == NULL || (t->exec == NULL && !open_block(t, final->block))) {
        return 1;
    }
    while (t->next < t->index) {
        if (!run_next(t, final->block) || vt_clock_mono_ns() > end_ns) {
            return 0;
        }
    }
    entry = &final->entries[t->index];
    vt_evm_tx_at(final, t->index, &tx);
    begin(t, &tx.fields, tx.from, tx.is_ethereum);
    vt_evm_trace(t->exec, &t->tracer);
    if (run_next(t, final->block) &&
        vt_evm_gas_of(t->exec->receipt.gas_used) != entry->gas_used) {
        vt_evm_fail(job, VT_RPC_INTERNAL,
                    "the replay gives another receipt than the chain has; see "
                    "`vtchain monitor`");
    }
    finish(t, tx.fields.gas_limit, entry->gas_used, entry->has_succeeded);
    return 1;
}

/* The system transaction only lists what has happened, and calls nothing. */
static int show_system(struct vt_evm_job *job)
{
    struct trace *t = (struct trace *)job;
    const struct vt_evm_final *final = vt_evm_final_at(job, t->height);
    struct vt_evm_shown_tx tx;

    if (final != NULL) {
        vt_evm_tx_at(final, t->index, &tx);
        begin(t, &tx.fields, tx.from, 0);
        finish(t, 0, 0, 1);
    }
    return 1;
}

static void find(struct vt_evm_job *job)
{
    struct trace *t = (struct trace *)job;
    struct vt_tx_status where;

    if (!vt_evm_locate(job, &t->hash, &t->height, &t->index)) {
        vt_evm_fail(job, VT_RPC_NOT_FOUND, "transaction not found");
        return;
    }
    (void)vt_evm_want_blocks(job, t->height, t->height);
    if (vt_chain_tx(job->hop.chain->chain, &t->hash, &where) == VT_OK &&
        where.where == VT_TX_FINAL) {
        vt_evm_want_state(job, t->height - 1);
    } else {
        job->work = show_system;
    }
}

static void release(struct vt_evm_job *job)
{
    struct trace *t = (struct trace *)job;

    vt_exec_free(t->exec);
    vt_buf_fini(&t->frames);
    vt_buf_fini(&t->logs);
    vt_buf_fini(&t->bytes);
    vt_evm_release_call(job);
}

static void start(struct vt_call *call, const struct vt_args *args,
                  struct trace *t)
{
    const struct vt_json *options = vt_json_at(args->json, "options");

    if (strcmp(vt_json_text_or(options, "tracer", ""), "callTracer") != 0) {
        vt_evm_fail(&t->call.job, VT_RPC_PARAMS,
                    "this node has only one tracer; give {\"tracer\": "
                    "\"callTracer\"}, or replay opcodes with `cast run`");
    }
    t->only_top_call = vt_json_bool_or(options, "tracerConfig.onlyTopCall", 0);
    t->with_logs = vt_json_bool_or(options, "tracerConfig.withLog", 0);
    t->call.job.release = release;
    vt_buf_init(&t->frames, RECORDS_MAX);
    vt_buf_init(&t->logs, RECORDS_MAX);
    vt_buf_init(&t->bytes, RECORDS_MAX);
    vt_evm_start(call, args, &t->call.job, sizeof *t);
}

void vt_rpc_evm_trace(struct vt_call *call, struct vt_args *args)
{
    struct trace t = {.call.job = {.prepare = find, .work = replay}};

    (void)vt_evm_parse_fixed(&t.call.job, vt_json_at(args->json, "hash"),
                             "the hash", t.hash.b, sizeof t.hash.b);
    start(call, args, &t);
}

void vt_rpc_evm_trace_call(struct vt_call *call, struct vt_args *args)
{
    struct trace t = {.call = {.job = {.prepare = vt_evm_want_tagged_state,
                                       .work = trace_call},
                               .query.is_uncapped = 1}};

    vt_evm_parse_call(&t.call, args,
                      vt_json_at(args->json, "options.stateOverrides"));
    if (vt_json_count(vt_json_at(args->json, "options.blockOverrides")) > 0) {
        vt_evm_fail(&t.call.job, VT_RPC_PARAMS,
                    "block overrides are not supported; simulate on a fork, as "
                    "`anvil --fork-url` makes one");
    }
    start(call, args, &t);
}
