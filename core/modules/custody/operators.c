/* SPDX-License-Identifier: Apache-2.0
 *
 * operators.c - how the operators of a network agree, and how far they have
 * read it.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

static uint32_t index_of(const struct vt_tx_custody_vault *terms,
                         const struct vt_address *account)
{
    for (uint32_t i = 0; i < terms->operator_count; i++) {
        if (vt_address_eq(&terms->operators[i].account, account)) {
            return i;
        }
    }
    return UINT32_MAX;
}

uint32_t vt_operator_index(const struct vt_vault *vault,
                           const struct vt_address *account)
{
    return index_of(&vault->terms, account);
}

uint32_t vt_reports_of_others(void *items, uint32_t count, size_t size,
                              const struct vt_tx_custody_vault *terms,
                              const struct vt_address *sender)
{
    uint8_t *bytes = items;
    uint32_t kept = 0;

    for (uint32_t i = 0; i < count; i++) {
        struct vt_address account;

        memcpy(&account, bytes + i * size, sizeof account);
        if (!vt_address_eq(&account, sender) &&
            index_of(terms, &account) != UINT32_MAX) {
            memmove(bytes + kept++ * size, bytes + i * size, size);
        }
    }
    return kept;
}

uint32_t vt_custody_load(struct vt_exec *x, uint32_t network,
                         struct vt_custody *out)
{
    return vt_network_load(x->store, network, &out->network) &&
                   vt_vault_load(x->store, network, out->network.vault,
                                 &out->vault)
               ? VT_TX_DONE
               : VT_TX_NO_NETWORK;
}

uint32_t vt_custody_load_asset(struct vt_exec *x, const struct vt_hash *asset,
                               struct vt_custody *out)
{
    const uint32_t day =
        (uint32_t)((uint64_t)x->block.time_ms / VT_CUSTODY_DAY_MS);

    if (!vt_outside_asset_load(x->store, asset, &out->asset)) {
        return VT_TX_NOT_OUTSIDE;
    }
    if (out->asset.day != day) {
        out->asset.day = day;
        out->asset.deposited = vt_amount_u64(0);
        out->asset.withdrawn = vt_amount_u64(0);
    }
    return vt_custody_load(x, out->asset.terms.network, out);
}

uint32_t vt_require_operator(uint32_t code, const struct vt_custody *c,
                             const struct vt_tx *tx)
{
    return code == VT_TX_DONE &&
                   vt_operator_index(&c->vault, &tx->sender) == UINT32_MAX
               ? VT_TX_NOT_OPERATOR
               : code;
}

/* A vote with a reach has its `through` in place of a digest. */
static uint64_t through_of(const struct vt_operator_vote *vote)
{
    return vt_get_u64(vote->digest.b);
}

static int agree(const struct vt_operator_vote *a,
                 const struct vt_operator_vote *b,
                 const struct vt_vote_reach *reach)
{
    return vt_hash_eq(&a->digest, &b->digest) ||
           (reach != NULL && through_of(a) >= reach->least &&
            through_of(b) >= reach->least);
}

static uint32_t cast(struct vt_exec *x, const struct vt_vault *vault,
                     const struct vt_hash *subject,
                     struct vt_operator_vote mine, struct vt_vote_reach *reach,
                     int *has_passed)
{
    struct vt_ballot ballot;
    uint32_t kept = 0;
    uint32_t agreeing = 1;
    int is_repeated = 0;

    vt_ballot_load(x->store, subject, &ballot);
    for (uint32_t i = 0; i < ballot.vote_count; i++) {
        const struct vt_operator_vote vote = ballot.votes[i];
        const int agrees = agree(&vote, &mine, reach);

        if (vt_address_eq(&vote.account, &mine.account)) {
            is_repeated = agrees && through_of(&vote) >= through_of(&mine);
        } else if (vt_operator_index(vault, &vote.account) != UINT32_MAX) {
            ballot.votes[kept++] = vote;
            agreeing += (uint32_t)agrees;
            if (agrees && reach != NULL && through_of(&vote) < reach->through) {
                reach->through = through_of(&vote);
            }
        }
    }
    *has_passed = agreeing >= vault->terms.threshold;
    if (*has_passed) {
        vt_ballot_delete(x->store, subject);
        return VT_TX_DONE;
    }
    ballot.votes[kept] = mine;
    ballot.vote_count = kept + 1;
    vt_ballot_save(x->store, subject, &ballot);
    return is_repeated ? VT_TX_REPORTED : VT_TX_DONE;
}

static struct vt_hash subject_of(uint16_t kind, uint64_t number,
                                 struct vt_view name)
{
    uint8_t head[2 + 8];
    const struct vt_view parts[] = {{head, sizeof head}, name};
    struct vt_hash subject;

    vt_put_u16(head, kind);
    vt_put_u64(head + 2, number);
    vt_hash_tagged("VTC/custodysubject/1", parts, 2, &subject);
    return subject;
}

uint32_t vt_ballot_cast(struct vt_exec *x, const struct vt_tx *tx,
                        const struct vt_vault *vault, uint64_t number,
                        struct vt_view name, struct vt_view claim,
                        int *has_passed)
{
    const struct vt_hash subject = subject_of(tx->kind, number, name);
    struct vt_operator_vote mine = {.account = tx->sender};

    vt_hash_tagged("VTC/custodyclaim/1", &claim, 1, &mine.digest);
    return cast(x, vault, &subject, mine, NULL, has_passed);
}

uint32_t vt_ballot_cast_through(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_vault *vault,
                                struct vt_view name,
                                struct vt_vote_reach *reach, int *has_passed)
{
    const struct vt_hash subject = subject_of(tx->kind, 0, name);
    struct vt_operator_vote mine = {.account = tx->sender};

    vt_put_u64(mine.digest.b, reach->through);
    return cast(x, vault, &subject, mine, reach, has_passed);
}

/* The refusals of a withdrawal are a ballot that stays until it ends. */
static struct vt_hash refusals_of(uint64_t number)
{
    return subject_of(VT_TX_BATCH_START, number, vt_view_str(""));
}

int vt_is_refused(struct vt_exec *x, const struct vt_vault *vault,
                  uint64_t number)
{
    const struct vt_hash subject = refusals_of(number);
    struct vt_ballot ballot;

    vt_ballot_load(x->store, &subject, &ballot);
    return vt_reports_of_others(ballot.votes, ballot.vote_count,
                                sizeof *ballot.votes, &vault->terms,
                                &vt_address_outside) >= vault->terms.threshold;
}

int vt_refusal_add(struct vt_exec *x, const struct vt_vault *vault,
                   uint64_t number, const struct vt_address *sender)
{
    const struct vt_hash subject = refusals_of(number);
    struct vt_ballot ballot;

    vt_ballot_load(x->store, &subject, &ballot);
    for (uint32_t i = 0; i < ballot.vote_count; i++) {
        if (vt_address_eq(&ballot.votes[i].account, sender)) {
            return 0;
        }
    }
    ballot.vote_count =
        vt_reports_of_others(ballot.votes, ballot.vote_count,
                             sizeof *ballot.votes, &vault->terms, sender);
    ballot.votes[ballot.vote_count++] =
        (struct vt_operator_vote){.account = *sender};
    vt_ballot_save(x->store, &subject, &ballot);
    return 1;
}

void vt_refusals_forget(struct vt_exec *x, uint64_t number)
{
    const struct vt_hash subject = refusals_of(number);

    vt_ballot_delete(x->store, &subject);
}

struct vt_amount vt_quorum_value(const struct vt_amount *values, uint32_t count,
                                 uint32_t threshold)
{
    struct vt_amount best = {0, 0};

    for (uint32_t i = 0; i < count; i++) {
        uint32_t reaching = 0;

        for (uint32_t k = 0; k < count; k++) {
            reaching += vt_amount_cmp(values[k], values[i]) >= 0;
        }
        if (reaching >= threshold && vt_amount_cmp(values[i], best) > 0) {
            best = values[i];
        }
    }
    return best;
}

void vt_progress_reset(struct vt_custody *c)
{
    c->network.resets++;
    c->network.progress_count = c->vault.terms.operator_count;
    for (uint32_t i = 0; i < c->network.progress_count; i++) {
        c->network.progress[i] = (struct vt_operator_progress){
            .account = c->vault.terms.operators[i].account,
            .height = c->network.height};
    }
}

uint32_t vt_report_progress_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_report_progress *p)
{
    struct vt_amount heights[VT_OPERATORS_MAX];
    struct vt_operator_progress *mine;
    struct vt_custody c;
    const uint32_t code =
        vt_require_operator(vt_custody_load(x, p->network, &c), &c, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    mine = &c.network.progress[vt_operator_index(&c.vault, &tx->sender)];
    if (p->resets != c.network.resets || p->outside_height < mine->height) {
        return VT_TX_REPORTED;
    }
    *mine = (struct vt_operator_progress){tx->sender, p->outside_height,
                                          p->outside_block, p->tip,
                                          (uint64_t)x->block.time_ms};
    for (uint32_t i = 0; i < c.network.progress_count; i++) {
        heights[i] = vt_amount_u64(c.network.progress[i].height);
    }
    c.network.height = vt_quorum_value(heights, c.network.progress_count,
                                       c.vault.terms.threshold)
                           .lo;
    vt_network_save(x->store, p->network, &c.network);
    return VT_TX_DONE;
}
