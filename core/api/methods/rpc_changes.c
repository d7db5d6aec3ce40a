/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_changes.c - proposal.describe, proposal.draft and proposal.check. Only
 * the chain's thread knows earlier epochs and can try the next one.
 */
#include "api/methods.h"

#include "api/methods/changes.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/terms.h"
#include "modules/accounts/accounts.h"
#include "modules/certificates/certificates.h"
#include "modules/channels/channels.h"
#include "modules/governance/amendment.h"
#include "net/loop.h"

#include <stdio.h>

static void put_phrase(struct vt_json_maker *m, const char *key,
                       struct vt_phrase phrase)
{
    vt_json_open_object(m, key);
    vt_json_put_text(m, "en", phrase.en);
    vt_json_put_text(m, "zh", phrase.zh);
    vt_json_close(m);
}

static void put_reading(struct vt_json_maker *m, const char *key,
                        const struct vt_reading *reading)
{
    if (reading == nullptr) {
        vt_json_put_null(m, key);
        return;
    }
    vt_json_open_object(m, key);
    if (reading->number[0] != '\0') {
        vt_json_put_text(m, "number", reading->number);
    }
    vt_json_put_text(m, "en", reading->en);
    vt_json_put_text(m, "zh", reading->zh);
    vt_json_close(m);
}

void vt_show_parameter(struct vt_json_maker *m, const struct vt_rules *rules,
                       const char *name, const char *value)
{
    const struct vt_native_assets assets = vt_native_assets_of(rules);
    const struct vt_parameter p = vt_parameter_find(&assets, name);

    if (p.meaning.en != nullptr) {
        const struct vt_reading reading = vt_parameter_show(&p, value);

        put_phrase(m, "meaning", p.meaning);
        put_reading(m, "reading", value[0] != '\0' ? &reading : nullptr);
    }
    if (p.unit.en != nullptr) {
        put_phrase(m, "unit", p.unit);
    }
    if (p.unit.en != nullptr || (p.meaning.en != nullptr && p.key != nullptr &&
                                 p.key->type == VT_T_UINT)) {
        vt_json_put_u64(m, "decimals", p.decimals);
    }
}

/* Gives the answer the newest state, which the caller must unref. An idle chain
 * makes no blocks, so deadlines are compared with this node's clock. */
static struct vt_state *begin(struct vt_answer *a, const struct vt_chain *chain,
                              uint64_t *height, struct vt_polling *out)
{
    const struct vt_epoch_terms terms = vt_chain_terms(chain, UINT64_MAX);
    struct vt_state *state = vt_chain_state(chain, height);

    a->d.rules = terms.rules;
    a->d.state = state;
    *out = (struct vt_polling){vt_answer_store(a), terms.rules,
                               terms.electorate, vt_clock_wall_ms()};
    return state;
}

/* Finds the stored proposal, or else makes up the entry of a draft. An ended
 * proposal with the draft's payload still tells its subject. */
static void find(const struct vt_polling *polling, const struct vt_args *args,
                 struct vt_proposal_entry *p, struct vt_view *payload)
{
    enum vt_proposal_state state;
    bool is_known;
    struct vt_tx_switch sw;

    if (args->has_proposal) {
        vt_proposal_entry_load(polling->store, args->proposal, p);
        vt_proposal_payload_load(polling->store, args->proposal, payload);
        return;
    }
    *payload = vt_buf_view(&args->payload);
    is_known =
        vt_proposal_find(polling->store, (uint16_t)args->kind, *payload, p);
    state = vt_proposal_state_now(polling, p);
    if (state != VT_PROPOSAL_OPEN && state != VT_PROPOSAL_SCHEDULED) {
        *p = (struct vt_proposal_entry){
            .id = UINT64_MAX,
            .state = VT_PROPOSAL_OPEN,
            .kind = (uint16_t)args->kind,
            .subject = p->subject,
            .deadline_ms = INT64_MAX,
            .at = vt_tx_switch_decode(*payload, &sw) == VT_OK ? sw.at : 0};
    }
    if (!is_known) {
        p->subject = vt_proposal_subject(p->kind, *payload);
    }
}

static void put_change(void *ctx, const struct vt_parameter_change *change)
{
    struct vt_json_maker *m = ctx;

    vt_json_open_object(m, nullptr);
    vt_json_put_text(m, "name", change->name);
    put_phrase(m, "meaning", change->meaning);
    put_reading(m, "old", change->before);
    put_reading(m, "new", change->after);
    vt_json_close(m);
}

static void put_rival(void *ctx, uint64_t id, enum vt_proposal_state fate)
{
    struct vt_answer *a = ctx;

    vt_json_open_object(&a->json, nullptr);
    vt_describe_number(&a->d, "id", id);
    vt_json_put_text(&a->json, "becomes",
                     fate == VT_PROPOSAL_CANCELLED ? "cancelled"
                                                   : "superseded");
    vt_json_close(&a->json);
}

/* The genesis file sets the first registrars and read policy, so those come
 * from the state. Any other subject has only the governors' last decision. */
static void put_previous(struct vt_answer *a, const struct vt_proposal_entry *p)
{
    struct vt_buf encoded = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = p->kind};
    struct vt_tx_registrars registrars;
    char summary[VT_SUMMARY_SIZE];
    uint64_t id = 0;
    bool is_found;

    if (p->kind == VT_TX_REGISTRARS) {
        is_found =
            vt_registrars_get(a->d.rules, a->d.state, &registrars) == VT_OK &&
            vt_tx_registrars_encode(&registrars, &encoded) == VT_OK;
        tx.payload = vt_buf_view(&encoded);
    } else if (p->kind == VT_TX_CHANNEL) {
        is_found = vt_channel_get(a->d.rules, a->d.state, &tx.payload) == VT_OK;
    } else {
        vt_last_decision_load(vt_answer_store(a), &p->subject, &id);
        is_found =
            vt_proposal_payload_load(vt_answer_store(a), id, &tx.payload);
    }
    if (is_found) {
        vt_proposal_summary(&a->d, &tx, summary);
        vt_json_open_object(&a->json, "previous");
        if (id != 0) {
            vt_describe_number(&a->d, "proposal", id);
        }
        vt_json_put_text(&a->json, "summary", summary);
        vt_json_put_hex(&a->json, "payload", tx.payload);
        vt_json_close(&a->json);
    }
    vt_buf_fini(&encoded);
}

/* Returns the other subject that the proposal ends, or zeros. */
static struct vt_hash put_module_changes(struct vt_answer *a, uint16_t kind,
                                         struct vt_view payload)
{
    struct vt_proposed proposed = {.d = &a->d,
                                   .store = vt_answer_store(a),
                                   .tx = {.kind = kind, .payload = payload},
                                   .put = put_change,
                                   .ctx = &a->json};

    for (size_t i = 0; vt_changes_describers[i] != nullptr; i++) {
        vt_changes_describers[i](&proposed);
    }
    return proposed.ended_subject;
}

void vt_compute_proposal_describe(struct vt_answer *a,
                                  const struct vt_args *args)
{
    struct vt_proposal_entry p = {};
    struct vt_view payload = {};
    struct vt_hash ended = {};
    struct vt_polling polling;
    struct vt_tx_switch sw;
    uint64_t height;
    struct vt_state *state = begin(a, args->chain->chain, &height, &polling);
    bool is_pending;

    find(&polling, args, &p, &payload);
    is_pending =
        vt_proposal_is_open(&polling, &p) || p.state == VT_PROPOSAL_SCHEDULED;
    vt_json_open_array(&a->json, "changes");
    if (p.kind == VT_TX_SWITCH && vt_tx_switch_decode(payload, &sw) == VT_OK) {
        const uint64_t then =
            p.state == VT_PROPOSAL_APPLIED ? p.at : p.opened_height;
        const struct vt_epoch_terms terms =
            vt_chain_terms(args->chain->chain, is_pending ? UINT64_MAX : then);

        vt_switch_changes(&terms, &sw, put_change, &a->json);
    } else if (is_pending) {
        ended = put_module_changes(a, p.kind, payload);
    }
    vt_json_close(&a->json);
    vt_json_open_array(&a->json, "rivals");
    if (is_pending) {
        vt_proposal_rivals(&polling, &p, &ended, put_rival, a);
    }
    vt_json_close(&a->json);
    if (is_pending && p.kind != VT_TX_SWITCH) {
        put_previous(a, &p);
    }
    vt_state_unref(state);
}

void vt_compute_proposal_draft(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_native_assets assets = vt_native_assets_of(a->d.rules);
    const struct vt_parameter p = vt_parameter_find(&assets, args->parameter);
    struct vt_buf text = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);
    struct vt_reading advice = {.en = "Enter one line without a semicolon.",
                                .zh = "请输入一行不含分号的内容。"};
    char value[VT_VALUE_SIZE];
    char assignment[2 * VT_VALUE_SIZE];
    bool is_good = vt_parameter_read(&p, args->typed, value, &advice);

    if (is_good) {
        (void)snprintf(assignment, sizeof assignment, "%s=%s", args->parameter,
                       value);
        vt_amendment_begin(vt_rules_version(a->d.rules), &text);
        is_good =
            vt_amendment_add(vt_view_str(assignment), &text, nullptr) == VT_OK;
    }
    if (is_good) {
        vt_json_put_text(&a->json, "amendment", vt_buf_text(&text));
    } else {
        put_phrase(&a->json, "advice",
                   (struct vt_phrase){advice.en, advice.zh});
    }
    vt_json_put_bool(&a->json, "valid", is_good);
    vt_buf_fini(&text);
}

/* These are the two checks with which the mempool admits a switch. Without
 * `tries_epoch`, the second is reduced to what needs no plugin. */
static void check(struct vt_answer *a, const struct vt_args *args,
                  bool tries_epoch)
{
    const struct vt_tx tx = {.kind = VT_TX_SWITCH,
                             .sender = args->caller,
                             .payload = vt_buf_view(&args->payload)};
    const struct vt_chain *chain = args->chain->chain;
    struct vt_err err = VT_ERR_INIT;
    struct vt_polling polling;
    uint64_t height;
    struct vt_state *state = begin(a, chain, &height, &polling);
    uint32_t code = vt_switch_check(&polling, height + 1, &tx);

    if (code == VT_TX_DONE &&
        (tries_epoch
             ? vt_chain_try_switch(chain, tx.payload, &err)
             : vt_switch_check_values(vt_chain_terms(chain, UINT64_MAX).config,
                                      tx.payload, &err)) != VT_OK) {
        code = VT_TX_SWITCH_UNABLE;
        vt_describe_text(&a->d, "problem", vt_view_str(err.text));
    }
    vt_json_put_text(&a->json, "code", vt_tx_code_name(code));
    vt_state_unref(state);
}

static void check_rules(struct vt_answer *a, const struct vt_args *args)
{
    check(a, args, false);
}

static void check_and_try(struct vt_answer *a, const struct vt_args *args)
{
    check(a, args, true);
}

/* A trial loads plugins and starts sandboxes on the chain's thread. Nobody
 * signs the parameter `caller`, so naming a governor is not enough. */
static bool may_try_epoch(const struct vt_caller *who,
                          const struct vt_args *args)
{
    struct vt_snap snap;
    bool is_governor;

    if (who->is_trusted || vt_caller_is_granted(who, args->chain->name)) {
        return true;
    }
    vt_api_snap(args->chain, &snap);
    is_governor = who->is_signed_in && snap.state != nullptr &&
                  vt_address_eq(&who->sign_in.account, &args->caller) &&
                  vt_key_owns(snap.state, &who->sign_in.signer, &args->caller);
    vt_api_snap_fini(&snap);
    return is_governor;
}

void vt_rpc_proposal_check(struct vt_call *call, struct vt_args *args)
{
    static const struct vt_computed rules = {.compute = check_rules,
                                             .place = VT_ON_BLOCKS};
    static const struct vt_computed trial = {.compute = check_and_try,
                                             .place = VT_ON_BLOCKS};

    vt_answer_call(call, args,
                   may_try_epoch(&call->batch->caller, args) ? &trial : &rules);
}
