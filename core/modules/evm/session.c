/* SPDX-License-Identifier: Apache-2.0
 *
 * session.c - one run of the EVM, from the facts of the block to its result.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/stall.h"
#include "modules/evm/private.h"

#define MEMORY_MAX (16u << 20)
#define GAS_PER_ENTRY 2000u /* A cold account or slot costs more. */
#define MS_PER_SECOND 1000

/* The module's data for one block. */
struct scratch {
    const struct vt_evm_session *running;
    struct vt_evm_tracer *tracer;
    struct vt_view hidden; /* addresses whose storage a query has replaced */
};

const struct vt_machine *vt_evm_machine(const struct vt_rules *rules)
{
    const struct vt_machine *m =
        vt_machines_find(rules->machines, vt_view_str(VT_EVM_BYTECODE));

    return m != NULL && m->stable != NULL && m->stable->transact != NULL ? m
                                                                         : NULL;
}

int vt_evm_is_on(const struct vt_rules *rules)
{
    return rules->version >= VT_RULES_ETHEREUM && vt_evm_machine(rules) != NULL;
}

/* Returns NULL after it has failed the store. */
static struct scratch *scratch_of(struct vt_exec *x)
{
    void **slot = &x->scratch[VT_MODULE_INDEX_EVM];

    if (*slot == NULL && (*slot = vt_alloc(sizeof(struct scratch))) == NULL) {
        vt_store_fail(x->store, VT_E_NOMEM);
    }
    return *slot;
}

void vt_evm_release(void *scratch)
{
    vt_free(scratch);
}

/* Nothing in the scratch data outlasts a transaction. */
void vt_evm_merge(struct vt_exec *x, const void *scratch)
{
    (void)x, (void)scratch;
}

void vt_evm_trace(struct vt_exec *x, struct vt_evm_tracer *tracer)
{
    struct scratch *scratch = scratch_of(x);

    if (scratch != NULL) {
        scratch->tracer = tracer;
    }
}

const struct vt_evm_session *vt_evm_running(const struct vt_exec *x)
{
    const struct scratch *scratch = x->scratch[VT_MODULE_INDEX_EVM];

    return scratch == NULL ? NULL : scratch->running;
}

void vt_evm_hide_storage(struct vt_exec *x, struct vt_view addresses)
{
    struct scratch *scratch = scratch_of(x);

    if (scratch != NULL) {
        scratch->hidden = addresses;
    }
}

/* An account's slots cannot be listed, and so cannot be deleted. No block
 * stores any under the scheme 0, which therefore gives empty storage. */
struct vt_address vt_evm_storage_of(const struct vt_exec *x,
                                    const uint8_t address[20])
{
    const struct scratch *scratch = x->scratch[VT_MODULE_INDEX_EVM];
    struct vt_address storage = vt_evm_alias(address);

    for (size_t at = 0; scratch != NULL && at < scratch->hidden.len;
         at += VT_ETH_ADDRESS_LEN) {
        if (memcmp(scratch->hidden.ptr + at, address, VT_ETH_ADDRESS_LEN) ==
            0) {
            storage.b[0] = 0;
        }
    }
    return storage;
}

void vt_evm_put_error(struct vt_buf *out, const char *text)
{
    static const uint8_t selector[] = {0x08, 0xc3, 0x79, 0xa0};
    const size_t len = strlen(text);
    uint8_t word[32];

    (void)vt_buf_put(out, selector, sizeof selector);
    vt_run_amount(vt_amount_u64(sizeof word), word);
    (void)vt_buf_put(out, word, sizeof word);
    vt_run_amount(vt_amount_u64(len), word);
    (void)vt_buf_put(out, word, sizeof word);
    (void)vt_buf_put(out, text, len);
    memset(word, 0, sizeof word);
    (void)vt_buf_put(out, word, -len % sizeof word);
}

void vt_evm_refuse(struct vt_evm_session *s, struct vt_evm_ending *answer,
                   const char *text)
{
    vt_buf_clear(&s->answer);
    vt_evm_put_error(&s->answer, text);
    vt_store_fail(s->x->store, s->answer.failed);
    answer->outcome = VT_OUT_REVERTED;
    answer->output = vt_buf_view(&s->answer);
}

static void describe_block(const struct vt_exec *x, struct vt_evm_block *out)
{
    const struct vt_exec_block *b = &x->block;

    *out = (struct vt_evm_block){.size = sizeof *out,
                                 .chain_id = vt_ethereum_chain_id(&b->chain_id),
                                 .number = b->height,
                                 .time = (uint64_t)(b->time_ms / MS_PER_SECOND),
                                 .gas_limit = vt_evm_block_gas(x->rules),
                                 .blob_base_fee[31] = 1};
    memcpy(out->random, b->has_random ? b->random : b->parent.b,
           sizeof out->random);
    vt_run_amount(vt_evm_base_fee(x->rules), out->base_fee);
    memcpy(out->coinbase, vt_evm_shown(&b->proposer), sizeof out->coinbase);
}

static int is_sound(const struct vt_evm_session *s,
                    const struct vt_evm_result *result)
{
    return vt_evm_depth(s) == 0 && result->gas_used <= result->gas_run &&
           result->gas_run <= s->transaction->gas_limit;
}

void vt_evm_transact(struct vt_evm_session *s,
                     const struct vt_evm_transaction *transaction,
                     struct vt_evm_result *result, struct vt_sink *output,
                     struct vt_err *err)
{
    struct vt_run *run = s->context.run;
    const struct vt_machine *m = vt_evm_machine(run->x->rules);
    const struct vt_run_mark mark = vt_run_here(run);
    struct scratch *scratch = scratch_of(run->x);

    *result = (struct vt_evm_result){.size = sizeof *result};
    if (scratch == NULL) {
        return;
    }
    s->x = run->x;
    s->host = vt_evm_host_functions;
    s->host.block = &s->block;
    s->transaction = transaction;
    s->outer = scratch->running;
    s->tracer = scratch->tracer;
    s->context.is_stable = 1;
    describe_block(s->x, &s->block);
    vt_buf_init(&s->frames, MEMORY_MAX);
    vt_buf_init(&s->answer, MEMORY_MAX);
    scratch->running = s;
    vt_stall_enter(VT_EVM_BYTECODE);
    vt_store_fail(s->x->store, m->stable->transact(m->vm, &s->host, transaction,
                                                   result, output, err));
    vt_stall_leave();
    scratch->running = s->outer;
    vt_store_fail(s->x->store, is_sound(s, result) ? VT_OK : VT_E_INTERNAL);
    /* Another VM's contract has met a limit, which fails all its callers. */
    if (run->is_over) {
        vt_run_go_back(run, &mark);
        result->outcome = VT_OUT_LIMIT;
        result->gas_used = result->gas_run = transaction->gas_limit;
    }
    /* The entries count towards the block's room, which `block_gas` cannot
     * raise. The gas of an outer session includes this one's. */
    if (s->outer == NULL) {
        run->evm_gas += result->gas_run;
        run->block->entries +=
            (result->gas_run + GAS_PER_ENTRY - 1) / GAS_PER_ENTRY;
    }
    vt_buf_fini(&s->frames);
    vt_buf_fini(&s->answer);
}
