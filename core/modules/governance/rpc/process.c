/* SPDX-License-Identifier: Apache-2.0
 *
 * process.c - a proposal as a process.
 */
#include "api/process/process.h"
#include "base/bytes.h"
#include "modules/governance/proposal.h"

#define OLDER_READ_MAX 1000u

struct key {
    uint8_t id[sizeof(uint64_t)];
    struct vt_hash digest;
    struct vt_address governor;
};

static uint64_t voted_id(const struct vt_tx *tx)
{
    struct vt_tx_proposal_vote vote;

    return tx->kind == VT_TX_PROPOSAL_VOTE &&
                   vt_tx_proposal_vote_decode(tx->payload, &vote) == VT_OK
               ? vote.proposal
               : 0;
}

static bool is_vote(const struct vt_process_tx *t, const void *key)
{
    const struct key *k = key;
    struct vt_hash digest;

    if (!vt_address_may_be_same(&t->tx.sender, &k->governor)) {
        return false;
    }
    vt_tx_intent(&t->tx, &digest);
    return vt_hash_eq(&digest, &k->digest) ||
           voted_id(&t->tx) == vt_get_u64(k->id);
}

/* The same payload may have been proposed again since. Another account may also
 * send it in its own right, which is no vote. */
static bool find_proposal(struct vt_ledger_store *store,
                          const struct vt_process_tx *t,
                          struct vt_proposal_entry *out)
{
    if (t->tx.kind == VT_TX_PROPOSAL_VOTE) {
        return vt_proposal_entry_load(store, voted_id(&t->tx), out);
    }
    if (!vt_proposal_find(store, t->tx.kind, t->tx.payload, out)) {
        return false;
    }
    const struct vt_hash digest = out->digest;

    for (uint32_t i = 0;
         out->opened_height > t->height || !vt_hash_eq(&out->digest, &digest);
         i++) {
        if (i == OLDER_READ_MAX ||
            !vt_proposal_entry_load(store, out->id - 1, out)) {
            return false;
        }
    }
    return vt_proposal_choice(out, &t->tx.sender) != 0;
}

static void add_vote(struct vt_process *p, const struct vt_process_chain *chain,
                     const struct vt_proposal_entry *entry,
                     struct vt_process_step step)
{
    struct key key = {.digest = entry->digest, .governor = *step.account};

    vt_put_u64(key.id, entry->id);
    step.chain = chain;
    step.tx =
        vt_process_find_one(p, chain,
                            (struct vt_process_search){.height = step.height,
                                                       .matches = is_vote,
                                                       .key = &key,
                                                       .key_size = sizeof key});
    vt_process_step(p, step);
}

static void add_votes(struct vt_process *p,
                      const struct vt_process_chain *chain,
                      const struct vt_proposal_entry *entry)
{
    static const struct vt_process_step choices[] = {
        [VT_VOTE_APPROVE] = {"approved",
                             {"A governor approved", "一位治理者已赞成"}},
        [VT_VOTE_AGAINST] = {"opposed",
                             {"A governor voted against it",
                              "一位治理者已反对"}},
        [VT_VOTE_WITHDRAW] = {
            "withdrawn",
            {"A governor withdrew a vote", "一位治理者已撤回投票"}}};
    struct vt_view votes = entry->votes;
    struct vt_recorded_vote vote;

    add_vote(p, chain, entry,
             (struct vt_process_step){.name = "proposed",
                                      .text = VT_SAY("Proposed", "已提出"),
                                      .height = entry->opened_height,
                                      .account = &entry->proposer});
    while (vt_recorded_vote_take(&votes, &vote)) {
        struct vt_process_step step = choices[vote.choice];

        step.height = vote.height;
        step.account = &vote.governor;
        if (vote.height != entry->opened_height ||
            !vt_address_eq(&vote.governor, &entry->proposer)) {
            add_vote(p, chain, entry, step);
        }
    }
}

static const struct {
    enum vt_process_state state;
    struct vt_process_text text;
} states[] = {
    [VT_PROPOSAL_OPEN] =
        {VT_PROCESS_UNDER_WAY,
         {"It has {approvals} of the {needed} approvals that it needs.",
          "已获 {approvals} 票赞成，共需 {needed} 票。"}},
    [VT_PROPOSAL_SCHEDULED] =
        {VT_PROCESS_UNDER_WAY,
         {"It has passed, and takes effect after block {at}.",
          "已通过，将在区块 {at} 之后生效。"}},
    [VT_PROPOSAL_APPLIED] = {VT_PROCESS_DONE,
                             {"It has taken effect.", "已生效。"}},
    [VT_PROPOSAL_REJECTED] = {VT_PROCESS_FAILED,
                              {"The governors have rejected it.",
                               "已被治理者否决。"}},
    [VT_PROPOSAL_WITHDRAWN] = {VT_PROCESS_CANCELLED,
                               {"All of its approvals were withdrawn.",
                                "所有赞成票均已撤回。"}},
    [VT_PROPOSAL_SUPERSEDED] =
        {VT_PROCESS_CANCELLED,
         {"Another decision on the same subject has superseded it.",
          "已被同一事项的另一项决定取代。"}},
    [VT_PROPOSAL_EXPIRED] = {VT_PROCESS_EXPIRED,
                             {"It has expired without enough approvals.",
                              "赞成票不足，已过期。"}},
    [VT_PROPOSAL_CANCELLED] = {
        VT_PROCESS_CANCELLED,
        {"It passed, but was cancelled before it took effect.",
         "已通过，但在生效前被取消。"}}};

vt_process_describer vt_governance_process;

bool vt_governance_process(struct vt_process *p,
                           const struct vt_process_chain *chain,
                           const struct vt_process_tx *t)
{
    const struct vt_polling polling = {chain->store, chain->status->rules,
                                       chain->status->electorate,
                                       (int64_t)chain->time_ms};
    struct vt_proposal_entry entry;

    if (!t->has_succeeded || !find_proposal(chain->store, t, &entry)) {
        return false;
    }
    const enum vt_proposal_state state =
        vt_proposal_state_now(&polling, &entry);

    vt_process_set_number(p, "id", entry.id);
    vt_process_set_number(p, "at", entry.at);
    vt_process_set_number(p, "approvals",
                          vt_proposal_tally(&polling, &entry, VT_VOTE_APPROVE));
    vt_process_set_number(p, "needed",
                          vt_approvals_needed(polling.rules, polling.now));
    vt_process_title(p, "proposal", VT_SAY("Proposal {id}", "提案 {id}"));
    add_votes(p, chain, &entry);
    vt_process_conclude(p, states[state].state, states[state].text);
    return true;
}
