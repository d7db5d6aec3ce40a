/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_undone.c - lists the transactions of the final blocks that a restore
 * does not bring back. Their receipts are unknown, so failed ones are included.
 */
#include "cli/backup/restore.h"

#include "cli/backup/report.h"
#include "cli/json_members.h"
#include "cli/scoped.h"
#include "ledger/describe.h"

#include <inttypes.h>

#define LISTED_MAX 10000u /* in each of the two lists */
#define PRINTED_MAX 20u   /* of the other transactions of a chain */
#define LINE_MAX_BYTES (1u << 20)

struct list {
    struct vt_json_maker json;
    uint64_t count;
};

struct listing {
    struct vt_describe describe;
    struct list payouts, others;
    uint64_t blocks;
};

static void list_block(struct listing *l, const struct vt_block *block)
{
    static const char *const payouts[] = {"withdraw",       "custody_sweep",
                                          "payout_approve", "payout_sign",
                                          "report_payout",  "batch_start",
                                          "report_batch",   "report_spend",
                                          "stray_claim",    NULL};

    l->blocks++;
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];
        struct list *list =
            vt_tx_has_kind(tx, payouts) ? &l->payouts : &l->others;

        if (list->count++ < LISTED_MAX) {
            l->describe.json = &list->json;
            l->describe.tx = tx;
            vt_json_open_object(&list->json, NULL);
            vt_json_put_u64(&list->json, "height", block->header.height);
            vt_json_put_hash(&list->json, "id", &tx->id);
            vt_describe_address(&l->describe, "sender", tx->sender);
            vt_json_open_object(&list->json, "action");
            vt_describe_payload(&l->describe, tx);
            vt_json_close(&list->json);
            vt_json_close(&list->json);
        }
    }
}

/* Lists the block unless `l` is NULL. Returns 0 if it cannot be read. */
static int visit(struct vt_block_source *source, uint64_t height,
                 struct listing *l)
{
    struct vt_err unused = VT_ERR_INIT;
    struct vt_block *block = NULL;
    const int is_read =
        source->read(source, height, &block, NULL, &unused) == VT_OK;

    if (is_read && l != NULL) {
        list_block(l, block);
    }
    vt_block_unref(block);
    return is_read;
}

/* Returns the height after the last listed block. A source may have pruned the
 * first ones. */
static uint64_t list_source(struct listing *l, struct vt_block_source *source,
                            uint64_t first)
{
    uint64_t high = source->last;
    uint64_t low = first;

    if (first <= high && visit(source, first, NULL)) {
        high = first;
    }
    while (low < high) {
        const uint64_t middle = low + (high - low) / 2;

        if (visit(source, middle, NULL)) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    for (; low <= source->last && visit(source, low, l); low++) {
        first = low + 1;
    }
    return first;
}

static void put_list(struct vt_json_maker *m, const char *key,
                     const char *count_key, struct list *list)
{
    SCOPED_JSON items = NULL;

    if (vt_json_end(&list->json, &items) == VT_OK) {
        vt_json_put(m, key, items);
    }
    vt_json_put_u64(m, count_key, list->count);
}

void vt_restore_put_undone(const struct vt_restore_chain *c, const char *key,
                           struct vt_json_maker *m)
{
    const struct vt_restore_loss *loss = &c->loss;
    const uint64_t first = loss->forked ? loss->fork_height : c->height + 1;
    const uint64_t last = loss->forked ? loss->forked->last : loss->last;
    struct listing l = {0};
    struct vt_state *state = NULL;
    uint64_t next = first;

    if (c->chain != NULL) {
        state = vt_chain_state(c->chain, &next);
        l.describe.rules = vt_chain_rules(c->chain);
        l.describe.state = state;
        next = first;
    }
    vt_json_begin_array(&l.payouts.json);
    vt_json_begin_array(&l.others.json);
    for (struct vt_block_source *s = c->sources; s != NULL; s = s->next) {
        if (loss->forked == NULL || loss->forked == s) {
            next = list_source(&l, s, next);
        }
    }
    vt_state_unref(state);
    vt_json_open_object(m, key);
    vt_json_put_u64(m, "first_height", first);
    if (loss->is_unknown && loss->forked == NULL) {
        vt_json_put_null(m, "last_height");
    } else {
        vt_json_put_u64(m, "last_height", last);
    }
    vt_json_put_bool(m, "fork", loss->forked != NULL);
    vt_report_put_text(m, "known_from",
                       loss->forked ? loss->forked->label : loss->known_from);
    vt_report_put_text(m, "obstacle", loss->obstacle.text);
    vt_json_put_u64(m, "listed_blocks", l.blocks);
    put_list(m, "outside_payouts", "outside_payout_count", &l.payouts);
    put_list(m, "transactions", "transaction_count", &l.others);
    vt_json_close(m);
}

/* ---- as text ------------------------------------------------------------- */

static void print_range(const char *chain, const struct vt_json *undone,
                        const char *key)
{
    const uint64_t first = vt_json_u64_or(undone, "first_height", 0);
    const uint64_t last = vt_json_u64_or(undone, "last_height", 0);
    const uint64_t listed = vt_json_u64_or(undone, "listed_blocks", 0);
    const char *from = vt_json_text_or(undone, "known_from", "");

    if (last == 0) {
        (void)printf("Chain %s may have blocks from %" PRIu64
                     " on, but its archive cannot be read: %s\n",
                     chain, first, from);
        return;
    }
    (void)printf(
        "Chain %s, %s: blocks %" PRIu64 " to %" PRIu64 "%s, known from %s.\n",
        chain, key, first, last,
        vt_json_bool_or(undone, "fork", 0) ? " of another history" : "", from);
    if (listed <= last - first) {
        (void)printf("  %" PRIu64 " of them cannot be read, and may hold more "
                     "outside payouts and other transactions.\n",
                     last - first + 1 - listed);
    }
}

static void print_list(const char *title, const char *chain,
                       const struct vt_json *list, uint64_t count, size_t max)
{
    size_t i = 0;

    if (count > 0) {
        (void)printf("%s on %s:\n", title, chain);
    }
    for (; i < vt_json_count(list) && i < max; i++) {
        const struct vt_json *item = vt_json_item(list, i);
        SCOPED_BUF action = VT_BUF_INIT(LINE_MAX_BYTES);

        (void)vt_json_print(vt_json_at(item, "action"), 0, &action);
        (void)printf("  block %" PRIu64 "  %s\n    from %s: %.400s\n",
                     vt_json_u64_or(item, "height", 0),
                     vt_json_text_or(item, "id", ""),
                     vt_json_text_or(item, "sender", ""),
                     action.failed == VT_OK ? vt_buf_text(&action) : "");
    }
    if (i < count) {
        (void)printf("  and %" PRIu64 " more; --json lists up to %u\n",
                     count - i, LISTED_MAX);
    }
}

void vt_restore_print_undone(const struct vt_json *rows, const char *key)
{
    for (int pass = 0; pass < 3; pass++) {
        for (size_t i = 0; i < vt_json_count(rows); i++) {
            const struct vt_json *row = vt_json_item(rows, i);
            const struct vt_json *undone = vt_json_at(row, key);
            const char *chain = vt_json_text_or(row, "name", "");

            if (undone != NULL && pass == 0) {
                print_range(chain, undone, key);
            } else if (undone != NULL && pass == 1) {
                print_list("Outside payouts", chain,
                           vt_json_at(undone, "outside_payouts"),
                           vt_json_u64_or(undone, "outside_payout_count", 0),
                           LISTED_MAX);
            } else if (undone != NULL) {
                print_list("Transactions", chain,
                           vt_json_at(undone, "transactions"),
                           vt_json_u64_or(undone, "transaction_count", 0),
                           PRINTED_MAX);
            }
        }
    }
}
