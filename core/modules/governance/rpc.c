/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - proposal.list, proposal.get and chain.check_params.
 */
#include "api/methods.h"
#include "base/bytes.h"
#include "base/status.h"
#include "ledger/rules_change.h"
#include "modules/governance/proposal.h"
#include "net/loop.h"

#define PAGE_MAX 100u /* the bound of `page_size` */

/* Returns 0 after failing the call. An idle chain makes no blocks, so deadlines
 * are compared with this node's clock. */
static int begin(struct vt_answer *a, const struct vt_args *args,
                 struct vt_polling *out)
{
    const struct vt_chain_status *status = &args->snap->status;
    const int64_t now_ms = vt_clock_wall_ms();

    if (vt_rules_version(status->rules) < VT_RULES_PROPOSALS) {
        vt_answer_fail(a, VT_RPC_DENIED,
                       "proposals need rule version %u; the governors can run "
                       "`vtchain chain upgrade %s`",
                       VT_RULES_PROPOSALS, status->name);
        return 0;
    }
    *out = (struct vt_polling){
        vt_answer_store(a), status->rules, status->electorate,
        now_ms > status->final_time_ms ? now_ms : status->final_time_ms};
    return 1;
}

static void put_votes(struct vt_answer *a, const struct vt_polling *polling,
                      const struct vt_proposal_entry *p)
{
    const int is_open = vt_proposal_is_open(polling, p);
    struct vt_view votes = p->votes;
    struct vt_recorded_vote vote;

    vt_describe_number(&a->d, "approvals",
                       is_open ? vt_proposal_tally(polling, p, VT_VOTE_APPROVE)
                               : p->approvals);
    vt_describe_number(&a->d, "needed",
                       is_open
                           ? vt_approvals_needed(polling->rules, polling->now)
                           : p->needed);
    vt_json_open_array(&a->json, "votes");
    while (vt_recorded_vote_take(&votes, &vote)) {
        vt_json_open_object(&a->json, NULL);
        vt_recorded_vote_describe(&a->d, &vote);
        vt_json_put_bool(&a->json, "counts",
                         vt_governor_index(polling->rules, polling->now,
                                           &vote.governor) != UINT32_MAX);
        vt_json_close(&a->json);
    }
    vt_json_close(&a->json);
}

static void put_proposal(struct vt_answer *a, const struct vt_polling *polling,
                         const struct vt_proposal_entry *p, int with_payload)
{
    struct vt_tx tx = {.kind = p->kind, .sender = p->proposer};
    const int has_payload =
        vt_proposal_payload_load(polling->store, p->id, &tx.payload);
    const char *kind = vt_tx_kind_name(p->kind);
    char summary[VT_SUMMARY_SIZE] = "a long proposal that was not kept";

    if (has_payload) {
        vt_proposal_summary(&a->d, &tx, summary);
    }
    vt_describe_number(&a->d, "id", p->id);
    vt_json_put_text(&a->json, "state",
                     vt_field_value_name(&vt_proposal_entry_record.fields[1],
                                         vt_proposal_state_now(polling, p)));
    vt_json_put_text(&a->json, "kind", kind == NULL ? "unknown" : kind);
    vt_json_put_text(&a->json, "summary", summary);
    vt_describe_hash(&a->d, "digest", p->digest);
    vt_describe_address(&a->d, "proposer", p->proposer);
    vt_describe_number(&a->d, "opened_height", p->opened_height);
    vt_describe_number(&a->d, "deadline_ms", p->deadline_ms);
    if (p->at != 0) {
        vt_describe_number(&a->d, "at", p->at);
    }
    put_votes(a, polling, p);
    if (with_payload && has_payload) {
        vt_json_put_hex(&a->json, "payload", tx.payload);
        vt_json_open_object(&a->json, "action");
        vt_describe_payload(&a->d, &tx);
        vt_json_close(&a->json);
    }
}

/* The highest ids below a bound. It keeps one more than a page, which tells
 * whether another page follows. */
struct newest {
    uint64_t ids[PAGE_MAX + 1];
    uint64_t count; /* of all that were added, in ascending order */
};

static void add(struct newest *newest, uint64_t id)
{
    newest->ids[newest->count++ % (PAGE_MAX + 1)] = id;
}

static void find_pending(const struct vt_polling *polling, uint64_t before,
                         struct newest *out)
{
    struct vt_pending_proposal item;
    struct vt_proposal_entry p;
    struct vt_scan scan;

    vt_pending_proposal_seek(0, 0, &scan);
    while (vt_pending_proposal_next(polling->store, &scan, &item) &&
           item.id < before) {
        vt_proposal_entry_load(polling->store, item.id, &p);
        if (vt_proposal_state_now(polling, &p) != VT_PROPOSAL_EXPIRED) {
            add(out, item.id);
        }
    }
}

void vt_compute_proposal_list(struct vt_answer *a, const struct vt_args *args)
{
    struct newest newest = {.count = 0};
    struct vt_proposal_entry p = {0};
    struct vt_polling polling;
    uint64_t end;

    if (!begin(a, args, &polling)) {
        return;
    }
    vt_proposal_count_load(polling.store, &end);
    end = args->has_before_number && args->before_number <= end
              ? args->before_number
              : end + 1;
    if (args->pending) {
        find_pending(&polling, end, &newest);
    } else {
        for (uint64_t id = end > PAGE_MAX + 1 ? end - PAGE_MAX - 1 : 1;
             id < end; id++) {
            add(&newest, id);
        }
    }
    vt_json_open_array(&a->json, "items");
    for (uint64_t i = 0; i < args->page_size && newest.count > 0; i++) {
        vt_proposal_entry_load(polling.store,
                               newest.ids[--newest.count % (PAGE_MAX + 1)], &p);
        vt_json_open_object(&a->json, NULL);
        put_proposal(a, &polling, &p, 0);
        vt_json_close(&a->json);
    }
    vt_json_close(&a->json);
    if (newest.count > 0) {
        vt_describe_number(&a->d, "next", p.id);
    } else {
        vt_json_put_null(&a->json, "next");
    }
}

void vt_compute_proposal_get(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_proposal_entry p;
    struct vt_polling polling;
    uint64_t id = args->proposal;

    if (!begin(a, args, &polling)) {
        return;
    }
    if (!args->has_proposal && args->has_digest) {
        vt_proposal_by_digest_load(polling.store, &args->digest, &id);
    }
    if (!vt_proposal_entry_load(polling.store, id, &p)) {
        vt_json_put_null(&a->json, "proposal");
        return;
    }
    vt_json_open_object(&a->json, "proposal");
    put_proposal(a, &polling, &p, 1);
    vt_json_close(&a->json);
}

void vt_compute_chain_check_params(struct vt_answer *a,
                                   const struct vt_args *args)
{
    const struct vt_chain_status *status = &args->snap->status;
    struct vt_chain_config *config = NULL;
    struct vt_rules *rules = NULL;
    struct vt_err err = VT_ERR_INIT;
    const int is_valid =
        vt_chain_config_amend(status->config, vt_view_str(args->ini), &config,
                              &err) == VT_OK &&
        vt_rules_new(config, &rules, &err) == VT_OK;
    struct vt_rules_change change = {.before = status->rules,
                                     .after = rules,
                                     .now = status->electorate,
                                     .time_ms = status->final_time_ms,
                                     .envelope = status->envelope_max};

    vt_json_put_bool(&a->json, "valid", is_valid);
    if (is_valid && vt_rules_change_check(&change, a->d.state, &err) == VT_OK) {
        vt_json_put_null(&a->json, "problem");
    } else {
        vt_describe_text(&a->d, "problem", vt_view_str(err.text));
    }
    vt_rules_free(rules);
    vt_chain_config_free(config);
}
