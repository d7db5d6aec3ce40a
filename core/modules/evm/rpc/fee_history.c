/* SPDX-License-Identifier: Apache-2.0
 *
 * fee_history.c - evm.fees: the base fees, the load and the tips of blocks.
 */
#include "base/alloc.h"
#include "modules/evm/rpc/rpc.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define BLOCKS_MAX 1024u
#define PERCENTILES_MAX 100u
#define BLOCKS_PER_STEP 16u

struct fees_job {
    struct vt_evm_job job;
    uint64_t count, next, last;
    double percentiles[PERCENTILES_MAX];
    size_t percentile_count;
    const struct vt_rules *rules_at_tip;
    struct vt_buf ratios, rewards; /* the items of these two arrays */
};

struct tip {
    struct vt_amount price;
    uint64_t gas;
};

static int compare_tips(const void *a, const void *b)
{
    return vt_amount_cmp(((const struct tip *)a)->price,
                         ((const struct tip *)b)->price);
}

/* Returns the number of Ethereum transactions, and sums their gas. */
static size_t list_tips(const struct vt_evm_final *final, struct tip *out,
                        uint64_t *gas)
{
    const struct vt_amount base = vt_evm_base_fee(final->rules);
    size_t count = 0;

    for (uint32_t i = 0; i < final->count; i++) {
        struct vt_evm_shown_tx tx;

        vt_evm_tx_at(final, i, &tx);
        if (tx.is_ethereum &&
            vt_amount_sub(vt_evm_price(final->rules, &tx.fields), base,
                          &out[count].price)) {
            out[count].gas = final->entries[i].gas_used;
            *gas += out[count++].gas;
        }
    }
    qsort(out, count, sizeof *out, compare_tips);
    return count;
}

static void put_rewards(struct fees_job *f, const struct vt_evm_final *final)
{
    struct tip *tips = vt_alloc_array((size_t) final->count + 1, sizeof *tips);
    uint64_t total = 0;
    uint64_t below = 0;
    size_t count;
    size_t at = 0;

    if (tips == NULL) {
        (void)vt_evm_fail_on(&f->job, VT_E_NOMEM);
        return;
    }
    count = list_tips(final, tips, &total);
    vt_evm_put_raw(&f->rewards, NULL, "[");
    for (size_t i = 0; i < f->percentile_count; i++) {
        const double wanted = (double)total * f->percentiles[i] / 100;

        while (at + 1 < count && (double)(below + tips[at].gas) < wanted) {
            below += tips[at++].gas;
        }
        vt_evm_put_amount(&f->rewards, NULL,
                          count == 0 ? vt_amount_u64(0) : tips[at].price);
    }
    vt_evm_put_end(&f->rewards, ']');
    vt_free(tips);
}

static void add_block(struct fees_job *f, const struct vt_evm_final *final)
{
    const uint64_t limit = vt_evm_block_gas(final->rules);
    const uint64_t used = final->entries[final->count].gas_before;
    char ratio[32] = "1";

    if (used < limit) {
        (void)snprintf(ratio, sizeof ratio, "%.9f",
                       (double)used / (double)limit);
    }
    vt_evm_put_amount(&f->job.out, NULL, vt_evm_base_fee(final->rules));
    vt_evm_put_raw(&f->ratios, NULL, ratio);
    if (f->percentile_count > 0) {
        put_rewards(f, final);
    }
}

static void put_array(struct vt_evm_job *job, const char *key,
                      const struct vt_buf *items)
{
    vt_evm_put_raw(&job->out, key, "[");
    (void)vt_buf_put(&job->out, items->data, items->len);
    vt_evm_put_end(&job->out, ']');
    (void)vt_evm_fail_on(job, items->failed);
}

/* The base fees end with that of the block after the last. */
static void finish(struct fees_job *f)
{
    struct vt_evm_job *job = &f->job;
    const struct vt_evm_final *above =
        f->last < job->tip ? vt_evm_final_at(job, f->last + 1) : NULL;

    vt_evm_put_amount(
        &job->out, NULL,
        vt_evm_base_fee(above != NULL ? above->rules : f->rules_at_tip));
    vt_evm_put_end(&job->out, ']');
    put_array(job, "gasUsedRatio", &f->ratios);
    if (f->percentile_count > 0) {
        put_array(job, "reward", &f->rewards);
    }
    vt_evm_put_end(&job->out, '}');
}

static int work(struct vt_evm_job *job)
{
    struct fees_job *f = (struct fees_job *)job;

    for (uint32_t i = 0; i < BLOCKS_PER_STEP && f->next <= f->last; i++) {
        const struct vt_evm_final *final = vt_evm_final_at(job, f->next++);

        if (final == NULL) {
            return 1;
        }
        add_block(f, final);
    }
    if (f->next > f->last) {
        finish(f);
    }
    return f->next > f->last;
}

static void prepare(struct vt_evm_job *job)
{
    struct fees_job *f = (struct fees_job *)job;
    struct vt_retention kept;

    if (!vt_evm_resolve(job, &job->tag, &f->last)) {
        vt_evm_fail(job, VT_RPC_NOT_FOUND,
                    "request beyond head block: the newest is %" PRIu64,
                    job->tip);
        return;
    }
    vt_api_retention(job->hop.chain, &kept);
    f->next = f->count > f->last ? 0 : f->last + 1 - f->count;
    if (f->next < kept.complete_from && kept.complete_from <= f->last) {
        f->next = kept.complete_from;
    }
    f->rules_at_tip = job->hop.chain->rules;
    (void)vt_evm_want_blocks(job, f->next, f->last + (f->last < job->tip));
    vt_evm_put_raw(&job->out, NULL, "{");
    vt_evm_put_u64(&job->out, "oldestBlock", f->next);
    vt_evm_put_raw(&job->out, "baseFeePerGas", "[");
}

static void release(struct vt_evm_job *job)
{
    vt_buf_fini(&((struct fees_job *)job)->ratios);
    vt_buf_fini(&((struct fees_job *)job)->rewards);
}

static int read_percentiles(struct fees_job *f, const struct vt_json *list)
{
    struct vt_buf text = VT_BUF_INIT(64);
    int is_valid =
        vt_json_is_null(list) ||
        (vt_json_is_array(list) && vt_json_count(list) <= PERCENTILES_MAX);

    for (size_t i = 0; i < vt_json_count(list) && is_valid; i++) {
        char *end = NULL;

        vt_buf_clear(&text);
        is_valid = vt_json_print(vt_json_item(list, i), 0, &text) == VT_OK;
        f->percentiles[i] = strtod(vt_buf_text(&text), &end);
        is_valid = is_valid && *end == '\0' && f->percentiles[i] <= 100 &&
                   f->percentiles[i] >= (i == 0 ? 0 : f->percentiles[i - 1]);
        f->percentile_count++;
    }
    vt_buf_fini(&text);
    return is_valid;
}

void vt_rpc_evm_fees(struct vt_call *call, struct vt_args *args)
{
    struct fees_job f = {
        .job = {.prepare = prepare, .work = work, .release = release},
        .ratios = VT_BUF_INIT(VT_EVM_RESPONSE_MAX),
        .rewards = VT_BUF_INIT(VT_EVM_RESPONSE_MAX)};

    (void)vt_evm_parse_u64(&f.job, vt_json_at(args->json, "blocks"),
                           "the number of blocks", &f.count);
    (void)vt_evm_parse_tag(&f.job, vt_json_at(args->json, "at"), "the block",
                           &f.job.tag);
    if (!read_percentiles(&f, vt_json_at(args->json, "percentiles"))) {
        vt_evm_fail_param(&f.job, "the reward percentiles",
                          "at most 100 ascending numbers from 0 to 100");
    }
    f.count = f.count < BLOCKS_MAX ? f.count : BLOCKS_MAX;
    vt_evm_start(call, args, &f.job, sizeof f);
}
