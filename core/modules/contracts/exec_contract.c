/* SPDX-License-Identifier: Apache-2.0
 *
 * exec_contract.c - CONTRACT: code is published, upgraded, sealed, called; what
 * its run came to goes into the receipt.
 */
#include "base/bytes.h"
#include "modules/contracts/run.h"

#include <string.h>

uint32_t vt_contract_permit(struct vt_exec *x, const struct vt_tx *tx)
{
    (void)tx;
    return x->rules->machines == NULL ? VT_TX_UNKNOWN_KIND : VT_TX_DONE;
}

uint32_t vt_contract_admit(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_contract *p)
{
    const struct vt_rules *rules = x->rules;
    struct vt_contract c;

    if (tx->gas_limit > rules->block_gas) {
        return VT_TX_GAS_LIMIT;
    }
    if (p->bytecode.len > 0 &&
        vt_machines_find(rules->machines, p->bytecode) == NULL) {
        return VT_TX_NO_MACHINE;
    }
    /* it may be published by a transaction that waits */
    if (p->act == VT_CONTRACT_PUBLISH || p->act == VT_CONTRACT_CALL ||
        !vt_contract_load(x->store, &p->contract, &c)) {
        return VT_TX_DONE;
    }
    return vt_address_eq(&c.owner, &vt_address_black_hole) ? VT_TX_SEALED
           : vt_address_eq(&c.owner, &tx->sender)          ? VT_TX_DONE
                                                  : VT_TX_NOT_PUBLISHER;
}

/* ---- gas ----------------------------------------------------------------- */

/* Also for the most that one call can do of anything else: what others did in
 * the block is no reason for it to fail. */
uint32_t vt_contract_fits(struct vt_exec *x, const struct vt_tx *tx)
{
    const struct vt_block_usage *used = x->scratch[VT_MODULE_INDEX_CONTRACTS];

    if (used == NULL || used->runs == 0 ||
        tx->gas_limit > x->rules->block_gas) {
        return VT_TX_DONE; /* the latter never: it is refused */
    }
    return tx->gas_limit <= x->rules->block_gas - used->gas &&
                   used->result_bytes + VT_RUN_RESULT_MAX <=
                       VT_BLOCK_RESULT_BYTES_MAX &&
                   vt_map_count(used->slots) + VT_RUN_SLOTS_MAX <=
                       VT_BLOCK_SLOTS_MAX &&
                   used->accounts + VT_RUN_ACCOUNTS_MAX <= VT_BLOCK_ACCOUNTS_MAX
               ? VT_TX_DONE
               : VT_TX_BLOCK_GAS;
}

/* ---- the result ---------------------------------------------------------- */

struct job {
    struct vt_exec *x;
    const struct vt_tx *tx;
    struct vt_tx_contract p;
    struct vt_address contract;
    struct vt_run run;
    struct vt_buf output;
    struct vt_vm_result result;
    int has_run;
    uint64_t looked; /* gas for looking at code that does not run */
};

static void put_result(const struct job *j, struct vt_buf *out)
{
    const struct vt_vm_result *r = &j->result;
    int has_output = r->outcome <= VT_OUT_REVERTED;
    const struct vt_run_result result = {
        .outcome = (uint32_t)r->outcome,
        .gas_used = j->tx->gas_limit - (uint64_t)r->gas_left,
        .contract = j->contract,
        .output = has_output ? vt_buf_view(&j->output) : vt_view_of(NULL, 0),
        .event_count = j->run.event_count,
        .events = vt_buf_view(&j->run.events)};

    (void)vt_run_result_encode(&result, out);
}

/* ---- running ------------------------------------------------------------- */

static uint32_t code_of(int32_t outcome)
{
    return outcome == VT_OUT_DONE       ? VT_TX_DONE
           : outcome == VT_OUT_REVERTED ? VT_TX_RUN_REVERTED
           : outcome == VT_OUT_NO_FUNDS ? VT_TX_NO_FUNDS
           : outcome == VT_OUT_NO_GAS   ? VT_TX_RUN_NO_GAS
                                        : VT_TX_RUN_FAILED;
}

/* What it says is in j->result; nothing stays of a run that is not done, nor of
 * what led to it. */
static vt_status run(struct job *j, enum vt_call_kind kind, uint32_t *code)
{
    struct vt_vm_call call = {.size = sizeof call,
                              .kind = kind,
                              .gas = (int64_t)j->tx->gas_limit,
                              .input = j->p.input};
    vt_status status;

    vt_run_account(&j->contract, call.self);
    status = vt_run_call(&j->run, &j->tx->sender, j->p.value, &call, &j->result,
                         &j->output);
    if (status != VT_OK) {
        return status;
    }
    j->has_run = 1;
    j->run.block->gas += (uint64_t)j->run.used;
    *code = code_of(j->result.outcome);
    return VT_OK;
}

/* ---- publishing ---------------------------------------------------------- */

/* What it costs to look at code is paid for, good or not. */
static vt_status check_code(struct job *j, uint32_t *code)
{
    const uint64_t price = VT_RUN_CODE_GAS * (uint64_t)j->p.code.len;
    const struct vt_machine *m =
        vt_machines_find(j->x->rules->machines, j->p.bytecode);
    struct vt_err err = {.size = sizeof err};
    uint32_t verdict = VT_BAD;
    vt_status status = VT_OK;

    if (m != NULL && j->tx->gas_limit < price) {
        *code = VT_TX_RUN_NO_GAS;
        return VT_OK;
    }
    if (m != NULL) {
        j->looked = price;
        status =
            m->table->validate(m->vm, m->revision, j->p.code, &verdict, &err);
    }
    *code = m == NULL            ? VT_TX_NO_MACHINE
            : verdict != VT_GOOD ? VT_TX_BAD_CODE
                                 : VT_TX_DONE;
    return status;
}

static vt_status deploy(struct job *j, struct vt_contract *c,
                        enum vt_call_kind kind, uint32_t *code)
{
    struct vt_contract_version version = {.height = j->x->block.height};
    vt_status status = check_code(j, code);

    if (status != VT_OK || *code != VT_TX_DONE) {
        return status;
    }
    vt_code_id(j->p.bytecode, j->p.code, &c->code);
    c->bytecode = j->p.bytecode;
    c->versions++;
    version.code = c->code;
    vt_code_save(j->x->store, &c->code, j->p.code);
    vt_contract_version_save(j->x->store, &j->contract, c->versions, &version);
    vt_contract_save(j->x->store, &j->contract, c);
    vt_run_count_changes(&j->run, NULL, 3);
    return run(j, kind, code);
}

static vt_status act(struct job *j, uint32_t *code)
{
    struct vt_contract c = {.owner = j->tx->sender,
                            .since = j->x->block.height};

    if (j->p.act == VT_CONTRACT_PUBLISH) {
        vt_contract_address(&j->tx->sender, j->tx->nonce, &j->contract);
        return deploy(j, &c, VT_CALL_PUBLISH, code);
    }
    j->contract = j->p.contract;
    if (!vt_contract_load(j->x->store, &j->contract, &c)) {
        *code = VT_TX_NO_CONTRACT;
    } else if (j->p.act == VT_CONTRACT_CALL) {
        return run(j, VT_CALL_PLAIN, code);
    } else if (!vt_address_eq(&c.owner, &j->tx->sender)) {
        *code = vt_address_eq(&c.owner, &vt_address_black_hole)
                    ? VT_TX_SEALED
                    : VT_TX_NOT_PUBLISHER;
    } else if (j->p.act == VT_CONTRACT_UPGRADE) {
        return deploy(j, &c, VT_CALL_UPGRADE, code);
    } else {
        c.owner = vt_address_black_hole;
        vt_contract_save(j->x->store, &j->contract, &c);
    }
    return VT_OK;
}

uint32_t vt_contract_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_contract *p)
{
    struct job j = {.x = x,
                    .tx = tx,
                    .p = *p,
                    .output = VT_BUF_INIT(VT_RUN_OUTPUT_MAX),
                    .result = {.gas_left = (int64_t)tx->gas_limit}};
    uint32_t code = VT_TX_DONE;
    vt_status status;

    if (tx->gas_limit > x->rules->block_gas) {
        return VT_TX_GAS_LIMIT;
    }
    status = vt_run_begin(x, 0, &j.run);
    if (status == VT_OK) {
        status = act(&j, &code);
    }
    if (status == VT_OK && j.has_run) {
        x->receipt.burned = j.run.burned;
        x->receipt.gas_used = tx->gas_limit - (uint64_t)j.result.gas_left;
        put_result(&j, &x->result);
        j.run.block->result_bytes += x->result.len;
    } else if (status == VT_OK) {
        x->receipt.gas_used = j.looked;
        j.run.block->gas += j.looked;
    }
    vt_store_fail(x->store, status);
    vt_run_end(&j.run);
    vt_buf_fini(&j.output);
    return code;
}

/* ---- asking -------------------------------------------------------------- */

static vt_status ask_about_code(const struct vt_rules *rules,
                                const struct vt_contract_question *question,
                                struct vt_buf *out)
{
    const struct vt_machine *m =
        vt_machines_find(rules->machines, vt_view_str(question->bytecode));
    struct vt_err err = {.size = sizeof err};
    uint32_t verdict = VT_BAD;
    vt_status status =
        m == NULL ? VT_E_NOTFOUND
                  : m->table->validate(m->vm, m->revision, question->input,
                                       &verdict, &err);

    if (status == VT_OK) {
        (void)vt_buf_put_u8(out, verdict == VT_GOOD);
        status = vt_buf_put(
            out, err.text,
            verdict == VT_GOOD ? 0 : strnlen(err.text, sizeof err.text));
    }
    return status;
}

vt_status vt_contract_ask(const struct vt_rules *rules, struct vt_state *state,
                          const struct vt_contract_question *question,
                          struct vt_buf *out)
{
    const struct vt_exec_block block = {.chain_id = question->chain_id,
                                        .height = question->height,
                                        .time_ms = question->time_ms,
                                        .seed = question->seed};
    const struct vt_tx tx = {.gas_limit = question->gas,
                             .sender = question->caller};
    struct job j = {.tx = &tx,
                    .p = {.input = question->input},
                    .contract = question->contract,
                    .output = VT_BUF_INIT(VT_RUN_OUTPUT_MAX)};
    struct vt_contract c;
    uint32_t code = VT_TX_DONE;
    vt_status status;

    if (question->bytecode[0] != '\0') {
        return ask_about_code(rules, question, out);
    }
    status = vt_exec_new(rules, state, &block, &j.x);
    if (status != VT_OK) {
        return status;
    }
    status = vt_run_begin(j.x, 1, &j.run);
    if (status == VT_OK) {
        status = vt_contract_get(state, &j.contract, &c);
    }
    if (status == VT_OK) {
        status = run(&j, VT_CALL_PLAIN, &code);
    }
    if (status == VT_OK) {
        put_result(&j, out);
        status = out->failed;
    }
    vt_run_end(&j.run);
    vt_buf_fini(&j.output);
    vt_exec_free(j.x);
    return status;
}
