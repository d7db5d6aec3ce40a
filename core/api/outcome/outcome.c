/* SPDX-License-Identifier: Apache-2.0
 *
 * outcome.c - see outcome.h.
 */
#include "api/outcome/outcome.h"

#include "api/outcome/sentence.h"
#include "api/show_posting.h"
#include "base/bytes.h"
#include "chain/chain.h"
#include "ledger/address.h"

#include <stdio.h>
#include <string.h>

#define FLOWS_MAX 8u
#define SENTENCE_MAX 16384u

/* Reads the payments of one transaction: its postings but those of its fee. */
struct payments {
    const struct vt_describe *d;
    struct vt_posting_reader reader;
    uint32_t index;
    bool is_trial;   /* Each posting follows its asset's entry. */
    uint32_t unread; /* those that a trial has left out */
    struct vt_asset asset;
};

/* The sender's part in the payments. */
struct tally {
    struct sum {
        struct vt_hash id;
        struct vt_asset asset;
        struct vt_amount spent, received;
    } sums[FLOWS_MAX];
    size_t count;
    bool is_incomplete;
    uint32_t payee_count; /* counts each payment but a burn */
    struct vt_party payee;
};

static bool is_fee(const struct vt_posting *posting)
{
    return posting->cause.reason == VT_REASON_FEE ||
           posting->from.kind == VT_PARTY_FEES;
}

static bool next_of_trial(struct payments *p)
{
    struct vt_view *rest = &p->reader.rest;

    if (rest->len <= sizeof p->asset) {
        return false;
    }
    memcpy(&p->asset, rest->ptr, sizeof p->asset);
    *rest =
        vt_view_of(rest->ptr + sizeof p->asset, rest->len - sizeof p->asset);
    return vt_posting_next(&p->reader);
}

static bool next_payment(struct payments *p)
{
    const struct vt_posting_origin origin = {VT_POSTED_BY_TRANSACTION,
                                             p->index};

    if (p->is_trial) {
        return next_of_trial(p);
    }
    while (vt_posting_next_of(&p->reader, origin)) {
        if (!is_fee(&p->reader.posting)) {
            return true;
        }
    }
    return false;
}

/* Gives the asset of the payment that was read last. */
static const struct vt_asset *asset_of(struct payments *p)
{
    const vt_status status =
        p->is_trial ? VT_OK
                    : vt_asset_find(p->d->rules, p->d->state,
                                    &p->reader.posting.asset, &p->asset);

    if (status != VT_OK) {
        p->d->json->failed = status;
        p->asset = (struct vt_asset){0};
    }
    return &p->asset;
}

static bool is_sender(const struct vt_party *party, const struct vt_tx *tx)
{
    return party->kind == VT_PARTY_ADDRESS &&
           vt_address_may_be_same(&party->address, &tx->sender);
}

/* The sender's go beyond `max`, because a customer sees no others. */
static void put_payments(struct payments p, const struct vt_tx *tx,
                         uint32_t max)
{
    struct vt_json_maker *m = p.d->json;
    uint32_t omitted = p.unread;

    vt_json_open_array(m, "payments");
    for (uint32_t shown = 0; next_payment(&p);) {
        const struct vt_posting *posting = &p.reader.posting;
        const bool is_senders =
            is_sender(&posting->from, tx) || is_sender(&posting->to, tx);

        if (shown < (is_senders ? VT_PAYMENTS_MAX : max)) {
            shown++;
            vt_json_open_object(m, NULL);
            vt_show_payment(p.d, &p.reader.posting, asset_of(&p));
            vt_json_close(m);
        } else {
            omitted++;
        }
    }
    vt_json_close(m);
    if (omitted > 0) {
        vt_describe_number(p.d, "payments_omitted", omitted);
    }
}

/* ---- what the sender has spent and received ------------------------------ */

/* Returns NULL if there are too many assets. */
static struct sum *sum_of(struct tally *t, struct payments *p)
{
    const struct vt_hash *id = &p->reader.posting.asset;

    for (size_t i = 0; i < t->count; i++) {
        if (vt_hash_eq(&t->sums[i].id, id)) {
            return &t->sums[i];
        }
    }
    if (t->count == FLOWS_MAX) {
        t->is_incomplete = true;
        return NULL;
    }
    t->sums[t->count] = (struct sum){.id = *id, .asset = *asset_of(p)};
    return &t->sums[t->count++];
}

/* The funds of a waiting order stay the sender's, so they do not count. */
static void add_up(struct payments p, const struct vt_tx *tx, struct tally *t)
{
    const struct vt_posting *posting = &p.reader.posting;

    t->is_incomplete = p.unread > 0;
    while (next_payment(&p)) {
        const enum vt_reason reason = posting->cause.reason;
        const bool pays = is_sender(&posting->from, tx);
        struct sum *sum = pays == is_sender(&posting->to, tx) ||
                                  reason == VT_REASON_ORDER ||
                                  reason == VT_REASON_ORDER_REFUND
                              ? NULL
                              : sum_of(t, &p);

        if (sum == NULL) {
            continue;
        }
        if (pays) {
            sum->spent = vt_amount_add_or_max(sum->spent, posting->amount);
        } else {
            sum->received =
                vt_amount_add_or_max(sum->received, posting->amount);
        }
        if (pays && reason != VT_REASON_BURN) {
            t->payee = posting->to;
            t->payee_count++;
        }
    }
}

/* Returns the number of flows. A part of them would mislead. */
static size_t list_flows(const struct vt_describe *d, const struct tally *t,
                         struct vt_flow out[FLOWS_MAX])
{
    size_t count = 0;

    for (size_t i = 0; i < t->count && !t->is_incomplete; i++) {
        const struct sum *sum = &t->sums[i];
        const int order = vt_amount_cmp(sum->spent, sum->received);
        struct vt_asset_label label;
        char amount[64];

        if (order != 0) {
            vt_amount_format(order > 0
                                 ? vt_amount_left(sum->spent, sum->received)
                                 : vt_amount_left(sum->received, sum->spent),
                             sum->asset.decimals, amount);
            vt_asset_label(d->rules, d->state, &sum->id, &sum->asset, &label);
            out[count].is_spent = order > 0;
            (void)snprintf(out[count++].text, sizeof out->text, "%s %s", amount,
                           label.text);
        }
    }
    return count;
}

static bool is_one_payment(const struct tally *t)
{
    return t->count == 1 && !t->is_incomplete && t->payee_count == 1 &&
           t->payee.kind == VT_PARTY_ADDRESS &&
           vt_amount_is_zero(t->sums[0].received);
}

/* ---- the outcome --------------------------------------------------------- */

/* Returns the fields of a sentence, which the caller frees, or NULL. */
static struct vt_json *make_fields(const struct vt_describe *outer,
                                   const struct vt_tx *tx,
                                   const struct tally *t,
                                   const struct vt_flow *flows)
{
    struct vt_json_maker m;
    const struct vt_describe d = {&m, outer->rules, outer->state, NULL};
    struct vt_json *fields = NULL;
    vt_status status;

    vt_json_begin(&m);
    vt_describe_address(&d, "sender", tx->sender);
    vt_describe_payload(&d, tx);
    if (is_one_payment(t)) {
        vt_describe_name(&d, "spent", flows[0].text);
        vt_describe_address(&d, "payee", t->payee.address);
    }
    status = vt_json_end(&m, &fields);
    if (status != VT_OK) {
        outer->json->failed = status;
    }
    return fields;
}

static void put_sentences(const struct vt_outcome_sentence *sentence)
{
    static const char *const keys[VT_LANGUAGES] = {"en", "zh"};
    struct vt_json_maker *m = sentence->d->json;
    struct vt_buf text = VT_BUF_INIT(SENTENCE_MAX);
    bool may_be_step = false;

    vt_json_open_object(m, "says");
    for (enum vt_language i = 0; i < VT_LANGUAGES; i++) {
        vt_buf_clear(&text);
        may_be_step = vt_outcome_say(sentence, i, &text);
        if (text.failed != VT_OK) {
            m->failed = text.failed;
        }
        vt_json_put_view(m, keys[i], vt_buf_view(&text));
    }
    vt_json_close(m);
    if (may_be_step && sentence->result != VT_TX_RESULT_FAILED) {
        vt_json_put_bool(m, "may_be_step", true);
    }
    vt_buf_fini(&text);
}

static void put_fee(const struct vt_describe *d, const struct vt_json *fields,
                    const struct vt_receipt *receipt)
{
    vt_json_open_object(d->json, "fee");
    vt_describe_name(d, "payer",
                     vt_json_text_or(fields, "sponsor",
                                     vt_json_text_or(fields, "sender", "")));
    vt_describe_asset_amount(d, "amount", receipt->fee, vt_asset_gas);
    vt_json_close(d->json);
}

/* Adds all members but the payments. */
static void put_summary(struct payments p, const struct vt_tx *tx,
                        const struct vt_receipt *receipt)
{
    static const char *const results[VT_TX_RESULTS] = {"done", "failed",
                                                       "unknown"};
    struct vt_flow flows[FLOWS_MAX];
    struct tally tally = {};
    struct vt_outcome_sentence sentence = {
        .d = p.d, .is_trial = p.is_trial, .flows = flows};
    struct vt_json *fields;

    sentence.result = receipt == NULL               ? VT_TX_RESULT_UNKNOWN
                      : receipt->code == VT_TX_DONE ? VT_TX_RESULT_DONE
                                                    : VT_TX_RESULT_FAILED;
    add_up(p, tx, &tally);
    sentence.flow_count = list_flows(p.d, &tally, flows);
    sentence.fields = fields = make_fields(p.d, tx, &tally, flows);
    vt_describe_name(p.d, "result", results[sentence.result]);
    if (receipt != NULL) {
        vt_describe_name(p.d, "code", vt_tx_code_name(receipt->code));
    }
    put_sentences(&sentence);
    if (receipt != NULL && !p.is_trial) {
        put_fee(p.d, fields, receipt);
    }
    vt_json_free(fields);
}

void vt_show_outcome(const struct vt_describe *d, const char *key,
                     const struct vt_tx_outcome *outcome)
{
    static const char *const gaps[] = {[VT_GAP_LIGHT_NODE] = "light_node",
                                       [VT_GAP_NO_JOURNAL] = "no_journal",
                                       [VT_GAP_PRUNED] = "pruned",
                                       [VT_GAP_PAGE_LIMIT] = "page_limit"};
    struct payments p = {.d = d, .index = outcome->index};

    if (outcome->gap == VT_GAP_NONE) {
        p.reader.rest = outcome->postings;
    }
    vt_json_open_object(d->json, key);
    put_summary(p, outcome->tx, outcome->receipt);
    if (outcome->gap == VT_GAP_NONE) {
        put_payments(p, outcome->tx, outcome->payments_max);
    } else {
        vt_json_put_null(d->json, "payments");
        vt_describe_name(d, "payments_unknown", gaps[outcome->gap]);
    }
    vt_json_close(d->json);
}

void vt_show_trial_outcome(const struct vt_describe *d, const struct vt_tx *tx,
                           uint32_t code, struct vt_view postings)
{
    struct payments p = {.d = d, .is_trial = true};
    struct vt_rd rd;
    uint32_t count;

    vt_rd_init(&rd, postings);
    count = vt_rd_u32(&rd);
    p.reader.rest = vt_rd_bytes(&rd, rd.left);
    p.unread =
        count > VT_TRIAL_POSTINGS_MAX ? count - VT_TRIAL_POSTINGS_MAX : 0;
    vt_json_open_object(d->json, "outcome");
    put_summary(p, tx, &(struct vt_receipt){.code = code});
    put_payments(p, tx, VT_PAYMENTS_MAX);
    vt_json_close(d->json);
}
