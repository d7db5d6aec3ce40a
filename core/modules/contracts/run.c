/* SPDX-License-Identifier: Apache-2.0
 *
 * run.c - a call: its value moves, its code runs, and if it fails all is as it
 * was.
 */
#include "modules/contracts/run.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/stall.h"
#include "modules/bank/controls.h"
#include "modules/contracts/frame.h"
#include "modules/contracts/loops.h"

#include <string.h>

#define MEMORY_MAX (64u << 20)

/* ---- a call tree --------------------------------------------------------- */

/* Returns NULL without memory. */
static struct vt_block_usage *usage_of(struct vt_exec *x)
{
    struct vt_block_usage *block = x->scratch[VT_MODULE_INDEX_CONTRACTS];

    if (block == NULL && (block = vt_alloc(sizeof *block)) != NULL) {
        x->scratch[VT_MODULE_INDEX_CONTRACTS] = block;
        block->slots =
            vt_map_new(VT_ADDRESS_LEN + 32, VT_BLOCK_SLOTS_MAX, x->block.seed);
        vt_arena_init(&block->arena, MEMORY_MAX);
        vt_buf_init(&block->timer_results, VT_TIMER_RESULTS_MAX);
    }
    return block == NULL || block->slots == NULL ? NULL : block;
}

vt_status vt_run_begin(struct vt_exec *x, struct vt_run *run)
{
    struct vt_block_usage *block = usage_of(x);

    *run = (struct vt_run){.x = x,
                           .block = block,
                           .files = VT_BUF_INIT(MEMORY_MAX),
                           .called = VT_BUF_INIT(MEMORY_MAX),
                           .posted = x->store->postings.len,
                           .changes = VT_BUF_INIT(MEMORY_MAX),
                           .events = VT_BUF_INIT(VT_RUN_RESULT_MAX)};
    if (block == NULL) {
        return VT_E_NOMEM;
    }
    block->runs++;
    return VT_OK;
}

void vt_run_end(struct vt_run *run)
{
    vt_run_set_declined_aside(run);
    vt_buf_fini(&run->called);
    vt_buf_fini(&run->events);
    vt_buf_fini(&run->changes);
    vt_buf_fini(&run->files);
    vt_loops_free(run->loops);
}

void vt_contracts_release(void *scratch)
{
    struct vt_block_usage *block = scratch;

    vt_map_free(block->slots);
    vt_arena_fini(&block->arena);
    vt_buf_fini(&block->timer_results);
    vt_free(block);
}

struct vt_slot_usage *vt_block_slot(struct vt_block_usage *block,
                                    const void *id)
{
    struct vt_slot_usage *usage = vt_map_get(block->slots, id);

    if (usage != NULL) {
        return usage;
    }
    usage = vt_arena_alloc(&block->arena, sizeof *usage);
    return usage == NULL || vt_map_put(block->slots, id, usage, NULL) != VT_OK
               ? NULL
               : usage;
}

/* Timers run in order, so their gas and results are never merged. */
void vt_contracts_merge(struct vt_exec *x, const void *scratch)
{
    const struct vt_block_usage *call = scratch;
    struct vt_block_usage *block = usage_of(x);
    size_t position = 0;
    const void *id;
    void *usage;

    if (block == NULL) {
        vt_store_fail(x->store, VT_E_NOMEM);
        return;
    }
    block->runs += call->runs;
    block->accounts += call->accounts;
    block->result_bytes += call->result_bytes;
    block->gas += call->gas;
    block->entries += call->entries;
    block->written += call->written;
    while (vt_map_next(call->slots, &position, &id, &usage)) {
        vt_store_fail(x->store,
                      vt_block_slot(block, id) == NULL ? VT_E_NOMEM : VT_OK);
    }
}

void vt_run_count_changes(struct vt_run *run, const struct vt_slot_usage *slot,
                          size_t count)
{
    while (count-- > 0) {
        vt_store_fail(run->x->store,
                      vt_buf_put(&run->changes, &slot, sizeof(void *)));
    }
}

/* ---- the parts of a call ------------------------------------------------- */

struct vt_run_mark vt_run_here(const struct vt_run *run)
{
    const struct vt_run_mark mark = {vt_store_savepoint(run->x->store),
                                     run->changes.len,
                                     run->floor,
                                     run->events.len,
                                     vt_loops_time(run->loops),
                                     run->event_count,
                                     run->refund,
                                     run->burned,
                                     run->called.len};

    return mark;
}

void vt_run_go_back(struct vt_run *run, const struct vt_run_mark *mark)
{
    vt_store_rollback(run->x->store, mark->savepoint);
    vt_loops_undo(run->loops, mark->removals);
    run->changes.len = mark->undos;
    run->events.len = mark->events;
    run->event_count = mark->event_count;
    run->refund = mark->refund;
    run->burned = mark->burned;
    run->called.len = mark->called;
}

/* A payment burns as any other transfer does. */
uint32_t vt_run_pay(struct vt_run *run, const struct vt_address *from,
                    const struct vt_address *to, const struct vt_hash *asset,
                    struct vt_amount *amount)
{
    struct vt_amount burned = {0, 0};
    size_t savepoint;
    uint32_t code;

    if (vt_amount_is_zero(*amount)) {
        return VT_TX_DONE;
    }
    vt_run_count_changes(run, NULL, 3); /* both accounts and the black hole */
    savepoint = vt_store_savepoint(run->x->store);
    code = vt_bank_send(run->x, from, to, asset, *amount, &burned,
                        VT_CAUSE(CONTRACT));
    if (vt_code_is_restriction(code)) {
        run->obstacle = (struct vt_obstacle){
            .reason = VT_OBSTACLE_ASSET_CONTROL,
            .subject = code == VT_TX_RECIPIENT_NOT_ALLOWED ? *to : *from,
            .caller = *from,
            .asset = *asset};
    }
    if (code != VT_TX_DONE) {
        vt_store_rollback(run->x->store, savepoint);
        return code;
    }
    /* both are parts of one supply */
    (void)!vt_amount_sub(*amount, burned, amount);
    (void)!vt_amount_add(run->burned, burned, &run->burned);
    return VT_TX_DONE;
}

void vt_run_deployment(struct vt_exec *x, const struct vt_address *address,
                       struct vt_deployment *out)
{
    *out = (struct vt_deployment){0};
    if (x->rules->version >= 2) {
        vt_deployment_load(x->store, address, out);
    }
}

/* An owner pauses a contract to repair it, so its upgrade still runs. */
int vt_run_is_paused(const struct vt_xctx *callee,
                     const struct vt_deployment *deployment,
                     enum vt_call_kind kind)
{
    return (deployment->paused_by_owner || deployment->paused_by_governors) &&
           kind == VT_CALL_PLAIN && !callee->is_read_only;
}

/* The code of an account that has some; *machine NULL for others. */
static vt_status find_code(struct vt_run *run, const struct vt_address *address,
                           const struct vt_machine **machine,
                           struct vt_hash *id, struct vt_view *code)
{
    struct vt_deployment deployment;
    struct vt_contract contract;

    *machine = NULL;
    vt_run_deployment(run->x, address, &deployment);
    /* A draft VM sees a package as an account without code. */
    if (deployment.is_package ||
        !vt_contract_load(run->x->store, address, &contract)) {
        return VT_OK;
    }
    *id = contract.code;
    *machine = vt_machines_find(run->x->rules->machines, contract.bytecode);
    if (*machine == NULL || (*machine)->table == NULL ||
        !vt_code_load(run->x->store, id, code)) {
        return VT_E_CORRUPT; /* it was published with both */
    }
    return VT_OK;
}

vt_status vt_run_code(struct vt_run *run, const struct vt_address *address,
                      struct vt_view *code)
{
    const struct vt_machine *machine;
    struct vt_hash id;
    vt_status status;

    *code = vt_view_of(NULL, 0);
    status = find_code(run, address, &machine, &id, code);
    vt_store_fail(run->x->store, status);
    return run->x->store->failed;
}

/* Whatever the machine says, the host's own findings stand: what it refused is
 * the contract's fault, also when the machine hands the refusal on. */
static vt_status judge(const struct vt_run *run, const struct vt_xctx *frame,
                       const struct vt_vm_call *call, vt_status status,
                       struct vt_vm_result *result)
{
    if (run->x->store->failed != VT_OK) {
        return run->x->store->failed;
    }
    if (status != VT_OK && frame->refused != VT_OK) {
        result->outcome = VT_OUT_TRAP;
        result->gas_left = 0;
        result->gas_refund = 0;
    } else if (status != VT_OK) {
        return status;
    }
    if (result->outcome < 0 || result->gas_left < 0 ||
        result->gas_left > call->gas || result->gas_refund < 0) {
        return VT_E_INTERNAL;
    }
    if (run->is_over) {
        result->outcome = VT_OUT_LIMIT;
    }
    if (result->outcome > VT_OUT_REVERTED) {
        result->gas_left = 0;
    }
    return VT_OK;
}

/* Between a machine and where its output goes, to see what does not fit. */
struct outlet {
    struct vt_sink *to;
    struct vt_xctx *frame;
};

static vt_status put_output(struct vt_sink *sink, const void *bytes, size_t len)
{
    const struct outlet *out = sink->ctx;
    vt_status status = out->to->write(out->to, bytes, len);

    out->frame->refused = status == VT_E_LIMIT ? status : out->frame->refused;
    return status;
}

/* To make code ready costs time, whether it was ready before or not: nobody can
 * say on which node it was. */
static int pay_for_code(struct vt_view code, struct vt_vm_call *call,
                        struct vt_vm_result *result)
{
    int64_t price = (int64_t)(VT_RUN_CODE_GAS * code.len);

    if (call->gas < price) {
        result->outcome = VT_OUT_NO_GAS;
        result->gas_left = 0;
        return 0;
    }
    call->gas -= price;
    return 1;
}

static vt_status execute(struct vt_run *run, struct vt_xctx *frame,
                         struct vt_vm_call *call, struct vt_vm_result *result,
                         struct vt_sink *output)
{
    struct outlet outlet = {output, frame};
    struct vt_sink sink = {.size = VT_UPTO(struct vt_sink, write),
                           .ctx = &outlet,
                           .write = put_output};
    struct vt_machines *machines = run->x->rules->machines;
    const struct vt_machine *machine = NULL;
    const struct vt_ready *ready = NULL;
    struct vt_view code = {NULL, 0};
    struct vt_hash id;
    vt_status status = find_code(run, &frame->self, &machine, &id, &code);

    if (status != VT_OK || machine == NULL) {
        return status; /* without code it just got the value */
    }
    if (!pay_for_code(code, call, result)) {
        return VT_OK;
    }
    result->gas_left = 0; /* the machine says it */
    status = vt_machines_take(machines, machine, &id, code, &ready);
    if (status != VT_OK) {
        return status;
    }
    call->revision = machine->revision;
    vt_stall_enter(machine->table->bytecode);
    status = machine->table->execute(machine->vm, ready->code, &vt_run_state,
                                     frame, call, result, &sink);
    vt_stall_leave();
    vt_machines_give_back(machines, ready);
    return judge(run, frame, call, status, result);
}

static void run_draft(struct vt_xctx *frame, struct vt_run_message *m,
                      struct vt_sink *output)
{
    struct vt_vm_call call = {.size = sizeof call,
                              .kind = m->kind,
                              .depth = frame->depth,
                              .flags =
                                  frame->is_read_only ? VT_CALL_READ_ONLY : 0,
                              .gas = m->gas,
                              .input = m->input};

    vt_run_account(&m->to, call.self);
    vt_run_account(&m->caller, call.caller);
    vt_run_amount(m->amount, call.value_be);
    vt_store_fail(frame->run->x->store,
                  execute(frame->run, frame, &call, &m->result, output));
}

void vt_run_deliver(const struct vt_xctx *callee,
                    struct vt_run_message *message, struct vt_view bytes,
                    struct vt_sink *output)
{
    const int is_for_draft =
        callee->parent != NULL && !callee->parent->is_stable;
    vt_status status = VT_OK;

    if (bytes.len > 0 &&
        (message->result.outcome <= VT_OUT_REVERTED || !is_for_draft)) {
        status = output->write(output, bytes.ptr, bytes.len);
    }
    if (status == VT_E_LIMIT) {
        message->result.outcome = VT_OUT_LIMIT;
        message->result.gas_left = 0;
    } else {
        vt_store_fail(callee->run->x->store, status);
    }
}

static void refuse(const struct vt_xctx *frame, struct vt_run_message *m,
                   struct vt_sink *output, const char *error, const char *text)
{
    struct vt_buf failure = VT_BUF_INIT(VT_RUN_OUTPUT_MAX);

    m->result.outcome = VT_OUT_REVERTED;
    m->is_json = 1;
    vt_put_failure(&failure, error, vt_view_str(text));
    vt_run_check_memory(frame->run->x, &failure);
    vt_run_deliver(frame, m, vt_buf_view(&failure), output);
    vt_buf_fini(&failure);
}

int vt_run_can_call(struct vt_exec *x, const struct vt_address *address)
{
    struct vt_contract contract;

    return vt_contract_load(x->store, address, &contract) ||
           (x->rules->version >= VT_RULES_ENDINGS &&
            vt_address_standing(x->store, address) != VT_STANDING_NONE);
}

static void enter(struct vt_xctx *frame, struct vt_run_message *m,
                  struct vt_sink *output)
{
    struct vt_exec *x = frame->run->x;
    struct vt_deployment deployment;
    struct vt_contract contract;

    if (!vt_contract_load(x->store, &m->to, &contract)) {
        for (size_t i = 0; i < vt_ledger_module_count; i++) {
            if (vt_ledger_modules[i].run_code != NULL) {
                vt_ledger_modules[i].run_code(frame, m, output);
            }
        }
        return; /* without code it just got the amount */
    }
    vt_run_deployment(x, &m->to, &deployment);
    if (deployment.is_retired) {
        refuse(frame, m, output, "NoContract", "the contract is retired");
    } else if (deployment.is_package) {
        vt_frame_run(frame, &contract, &deployment, m, output);
    } else if (vt_run_is_paused(frame, &deployment, m->kind)) {
        frame->run->obstacle =
            (struct vt_obstacle){.reason = VT_OBSTACLE_PAUSED,
                                 .subject = m->to,
                                 .caller = m->caller};
        refuse(frame, m, output, "Paused", "the contract is paused");
    } else if (!vt_hash_is_zero(&m->asset) && !vt_amount_is_zero(m->amount)) {
        refuse(frame, m, output, "NotPayable",
               "a draft VM accepts only the token");
    } else {
        run_draft(frame, m, output);
    }
}

void vt_run_send(struct vt_run *run, const struct vt_xctx *from,
                 struct vt_run_message *m, struct vt_sink *output)
{
    const struct vt_run_mark mark = vt_run_here(run);
    struct vt_xctx frame = {.run = run,
                            .parent = from,
                            .self = m->to,
                            .depth = from == NULL ? 0 : from->depth + 1,
                            .is_read_only =
                                m->is_read_only ||
                                (from != NULL && from->is_read_only)};
    uint32_t code;

    m->result =
        (struct vt_vm_result){.size = sizeof m->result, .gas_left = m->gas};
    if (frame.depth > VT_RUN_DEPTH_MAX) {
        m->result.outcome = VT_OUT_DEPTH;
        return;
    }
    run->floor = mark.undos;
    if (!frame.is_read_only) {
        vt_store_fail(run->x->store,
                      vt_buf_put(&run->called, &m->to, sizeof m->to));
    }
    code = vt_run_pay(run, &m->caller, &m->to, &m->asset, &m->amount);
    if (code == VT_TX_DONE) {
        enter(&frame, m, output);
    } else if (code == VT_TX_DEAD_RECIPIENT) {
        refuse(&frame, m, output, "NoContract",
               "the contract is retired or does not exist");
    } else if (vt_code_is_restriction(code)) {
        m->refusal = code;
        refuse(&frame, m, output, "AssetRestricted", vt_tx_code_text(code));
    } else {
        m->result.outcome = VT_OUT_NO_FUNDS;
    }
    if (run->x->store->failed != VT_OK || m->result.outcome != VT_OUT_DONE) {
        vt_run_go_back(run, &mark);
    } else {
        run->refund += m->result.gas_refund;
    }
    run->floor = mark.floor;
}

void vt_run_call(struct vt_run *run, struct vt_run_message *message,
                 struct vt_buf *output)
{
    struct vt_vm_result *result = &message->result;
    struct vt_sink sink;

    vt_buf_sink(output, &sink);
    vt_run_send(run, NULL, message, &sink);
    vt_run_check_memory(run->x, output);
    if (run->x->store->failed != VT_OK) {
        return;
    }
    if (output->failed != VT_OK && result->outcome <= VT_OUT_REVERTED) {
        /* the machine took no notice */
        run->event_count = 0;
        run->events.len = 0;
        run->burned = vt_amount_u64(0);
        result->outcome = VT_OUT_LIMIT;
        result->gas_left = 0;
    }
    run->used = message->gas - result->gas_left;
    if (result->outcome == VT_OUT_DONE) {
        result->gas_left +=
            run->refund < run->used / 2 ? run->refund : run->used / 2;
    }
}

vt_status vt_run_inner(struct vt_xctx *from, const struct vt_vm_call *call,
                       struct vt_vm_result *result, struct vt_sink *output)
{
    struct vt_run_message m = {.caller = from->self,
                               .is_read_only =
                                   (call->flags & VT_CALL_READ_ONLY) != 0,
                               .gas = call->gas,
                               .input = call->input,
                               .result = {.size = sizeof m.result,
                                          .outcome = VT_OUT_NO_FUNDS,
                                          .gas_left = call->gas}};

    memcpy(m.to.b, call->self, VT_ADDRESS_LEN);
    if (vt_run_read_amount(call->value_be, &m.amount)) {
        vt_run_send(from->run, from, &m, output);
    }
    *result = m.result;
    /* whatever the machine around it makes of that */
    return from->run->x->store->failed;
}
