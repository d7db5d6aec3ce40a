/* SPDX-License-Identifier: Apache-2.0
 *
 * copies.c - see copies.h.
 */
#include "modules/moves/cli/copies.h"

#include "base/bytes.h"
#include "cli/acting.h"
#include "cli/hooks.h"
#include "cli/node.h"
#include "cli/scoped.h"
#include "cli/tx_warnings.h"
#include "ledger/module.h"
#include "modules/bank/controls.h"
#include "modules/moves/moves.h"
#include "net/loop.h"

#include <string.h>

#define LOOK_MS 100u

static int look_up(struct vt_cli *cli, const char *chain,
                   const struct vt_hash *asset, struct vt_json **out)
{
    return vt_cli_look_up(cli, "bank.controls", out, AS_TEXT("chain", chain),
                          AS_HASH("asset", asset));
}

/* Gives NULL if the asset has never had controls on this chain. */
static int ask_entry(struct vt_cli *cli, const char *chain,
                     const struct vt_hash *asset, struct vt_json **out)
{
    *out = NULL;
    return vt_asset_is_native(asset) ? 0 : look_up(cli, chain, asset, out);
}

static int has_controls(const struct vt_json *entry)
{
    return vt_json_count(vt_json_at(entry, "controls")) > 0;
}

static int has_control(const struct vt_json *entry, uint32_t control)
{
    VT_JSON_FOR (name, vt_json_at(entry, "controls")) {
        if (vt_json_text_is(name, "", vt_control_name(control))) {
            return 1;
        }
    }
    return 0;
}

int vt_cli_controls_get(struct vt_cli *cli, const char *chain,
                        const struct vt_hash *asset, struct vt_json **out)
{
    SCOPED_JSON entry = NULL;
    const int code = ask_entry(cli, chain, asset, &entry);

    *out = has_controls(entry) ? vt_json_hold(entry) : NULL;
    return code;
}

int vt_cli_destination_get(struct vt_cli *cli, const char *from,
                           const struct vt_hash *asset,
                           const struct vt_hash *to, struct vt_json **out)
{
    return vt_cli_look_up(cli, "moves.destination", out, AS_TEXT("chain", from),
                          AS_HASH("asset", asset), AS_HASH("id", to));
}

/* Chains write addresses with different prefixes. An absent one is zero. */
static struct vt_address address_in(const struct vt_json *entry,
                                    const char *key)
{
    struct vt_address address;

    return vt_address_parse(vt_json_text_or(entry, key, ""), &address, NULL) ==
                   VT_OK
               ? address
               : (struct vt_address){{0}};
}

/* ---- the officers' keys -------------------------------------------------- */

/* After the issuer, in the order of the controls' bits. */
static const char *const roles[] = {"issuer", "freeze_role", "clawback_role",
                                    "allowlist_role", "pause_role"};

/* The member of `entry` that names who has roles[i]. Unassigned ones are the
 * issuer's. */
static const char *holder_of(const struct vt_json *entry, size_t i)
{
    return vt_json_text_or(entry, roles[i], NULL) != NULL ? roles[i] : roles[0];
}

/* Whether a proof of `source` would give roles[i] to another account. */
static int changes_role(const struct vt_json *source,
                        const struct vt_json *copy, size_t i)
{
    const struct vt_address next = address_in(source, holder_of(source, i));
    const struct vt_address known = address_in(copy, holder_of(copy, i));

    return (i == 0 || has_control(source, 1u << (i - 1))) &&
           !vt_address_eq(&next, &known);
}

/* Fails if an account with a role in `source` has replaced its key on `from`
 * and has another one on `to`, unless it has that role in `copy` already. */
static int check_officers(struct vt_cli *cli, const char *from, const char *to,
                          const struct vt_json *source,
                          const struct vt_json *copy)
{
    for (size_t i = 0; has_controls(source) && i < sizeof roles / sizeof *roles;
         i++) {
        const char *member = holder_of(source, i);
        const int is_issuer = member == roles[0];
        const struct vt_address officer = address_in(source, member);
        struct vt_address here;
        struct vt_address there;
        int is_replaced = 0;

        if (!changes_role(source, copy, i)) {
            continue;
        }
        if (vt_cli_ruling_key(cli, from, &officer, &is_replaced, &here) != 0 ||
            vt_cli_owner_key(cli, to, &officer, &there) != 0) {
            return cli->exit_code;
        }
        if (is_replaced && !vt_address_eq(&here, &there) &&
            !vt_address_eq(&here, &vt_address_black_hole)) {
            char advice[VT_KEY_ADVICE_SIZE];

            vt_cli_key_advice(cli, from, to, &officer, &there, advice);
            return vt_cli_fail(
                cli, VT_EXIT_FAILED, vt_tx_code_name(VT_TX_OFFICER_KEY),
                "the asset's %s %.90s has another key on %s than on %s%s. The "
                "issuer can choose another address with `vtchain asset %s`",
                is_issuer ? "issuer" : "officer",
                vt_json_text_or(source, member, ""), to, from, advice,
                i == 0 ? "transfer-ownership" : "assign");
        }
    }
    return 0;
}

/* If the node does not run that chain, its ledger still refuses the roles. */
static int check_approval(struct vt_cli *cli, const struct vt_hash *asset,
                          const struct vt_hash *chain)
{
    const char *from = vt_cli_chain(cli);
    SCOPED_JSON source = NULL;
    SCOPED_JSON chains = NULL;
    struct vt_json_maker m;
    struct vt_hash id;

    if (vt_cli_controls_get(cli, from, asset, &source) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    if (vt_cli_call(cli, "chain.list", &m, 0, &chains) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (row, chains) {
        if (vt_json_get_hash(row, "id", &id, NULL) == VT_OK &&
            vt_hash_eq(&id, chain)) {
            return check_officers(cli, from, vt_json_text_or(row, "name", ""),
                                  source, NULL);
        }
    }
    return 0;
}

/* An id also names a chain that the node does not run. */
int vt_cli_read_destination(struct vt_cli_form *form, const char *text,
                            void *out)
{
    const struct vt_tx_asset_destination *p = form->record;
    const int code = vt_hex_decode(text, strlen(text), out, VT_HASH_LEN) == 0
                         ? 0
                         : vt_cli_chain_id(form->cli, text, out);

    return code == 0 && p->act == VT_DESTINATION_APPROVE
               ? check_approval(form->cli, &p->asset, out)
               : code;
}

/* ---- what a destination would refuse ------------------------------------- */

static int refuse(struct vt_cli *cli, const char *chain, uint32_t code)
{
    return vt_cli_fail(cli, VT_EXIT_FAILED, vt_tx_code_name(code),
                       "nothing was sent, because of the controls on %s: %s",
                       chain, vt_tx_code_text(code));
}

struct standing {
    int is_known; /* A signed-in account learns only its own. */
    int is_frozen, is_barred;
};

/* `controls` will replace the chain's `present` ones, which puts a new issuer
 * on the allowlist. A chain without any has made no decisions that it could
 * hide. */
static int ask_standing(struct vt_cli *cli, const char *chain,
                        const struct vt_hash *asset,
                        const struct vt_json *controls,
                        const struct vt_json *present,
                        const struct vt_address *account, struct standing *out)
{
    const struct vt_address issuer = address_in(controls, "issuer");
    const int has_freeze = has_control(controls, VT_CONTROL_FREEZE);
    const int has_list = has_control(controls, VT_CONTROL_ALLOWLIST);
    SCOPED_JSON holder = NULL;

    *out = (struct standing){.is_known = 1};
    if (account == NULL || !(has_freeze || has_list)) {
        return 0;
    }
    if (present != NULL &&
        vt_cli_look_up(cli, "bank.holder", &holder, AS_TEXT("chain", chain),
                       AS_HASH("asset", asset),
                       AS_ADDRESS("address", account)) != 0) {
        out->is_known = 0;
        return vt_cli_unless_withheld(cli, cli->exit_code);
    }
    out->is_frozen = has_freeze && vt_json_bool_or(holder, "frozen", 0);
    out->is_barred = has_list &&
                     !vt_json_text_is(holder, "listing", "allowed") &&
                     !(changes_role(controls, present, 0) &&
                       vt_address_eq(account, &issuer));
    return 0;
}

struct crossing {
    const struct vt_move_leg *leg;
    const struct vt_address *sender; /* NULL if it is not known */
    const struct vt_address *to;
    struct vt_move_arrival arrival;
    int is_first;
};

/* `controls` will rule on the destination, whose present entry is `there`. */
static int check_payout(struct vt_cli *cli, const struct crossing *c,
                        const struct vt_json *controls,
                        const struct vt_json *there)
{
    const struct vt_hash *asset = &c->arrival.asset;
    const char *chain = c->leg->to;
    struct standing sender;
    struct standing to;

    if (has_control(controls, VT_CONTROL_PAUSE) &&
        vt_json_bool_or(there, "paused", 0)) {
        return refuse(cli, chain, VT_TX_TRANSFERS_PAUSED);
    }
    if (ask_standing(cli, chain, asset, controls, there, c->to, &to) != 0 ||
        ask_standing(cli, chain, asset, controls, there, c->sender, &sender) !=
            0) {
        return cli->exit_code;
    }
    if (to.is_frozen || sender.is_frozen) {
        return refuse(cli, chain,
                      to.is_frozen ? VT_TX_RECIPIENT_FROZEN
                                   : VT_TX_SENDER_FROZEN);
    }
    if (to.is_barred) {
        (void)refuse(cli, chain, VT_TX_RECIPIENT_NOT_ALLOWED);
        if (there == NULL) {
            vt_journey_advise(cli, "That chain has no allowlist until somebody "
                                   "has run `vtchain asset sync` with "
                                   "--to-chain");
        }
    } else if (!to.is_known && has_control(controls, VT_CONTROL_ALLOWLIST)) {
        vt_cli_notice(cli,
                      "this node does not tell you whether the recipient is on "
                      "the allowlist of %s; if not, the amount can be refunded "
                      "after the deadline",
                      chain);
    }
    return cli->exit_code;
}

/* A signed-in account may be refused the proof of the controls, and must learn
 * that before its funds leave. The transfer asks for a missing attestation. */
static int check_can_prove(struct vt_cli *cli, const struct vt_move_leg *leg,
                           const struct vt_hash *to)
{
    SCOPED_JSON proofs = NULL;

    (void)vt_cli_query(cli, "move.prove_controls", &proofs,
                       AS_TEXT("chain", leg->from), AS_HASH("id", &leg->asset),
                       AS_HASH("destination", to));
    if (strcmp(cli->code, "not_found") == 0) {
        vt_cli_forget_error(cli);
    }
    if (strcmp(cli->code, "denied") != 0) {
        return cli->exit_code;
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "denied",
                       "nothing was sent, because %s does not know the asset's "
                       "present controls and this node does not give you their "
                       "proof; ask the issuer to run `vtchain asset sync` with "
                       "--to-chain %s",
                       leg->to, leg->to);
}

/* Whether the controls of a copy must be proven again. */
static int is_outdated(const struct vt_json *source, const struct vt_json *copy)
{
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        if (changes_role(source, copy, i)) {
            return 1;
        }
    }
    return vt_json_count(vt_json_at(copy, "controls")) >
           vt_json_count(vt_json_at(source, "controls"));
}

/* The ledger refuses a first leg itself, but its refusal of a later one would
 * leave the funds midway. The way home needs no approval. */
static int check_departure(struct vt_cli *cli, const struct crossing *c,
                           const struct vt_json *source, int *is_approved)
{
    const struct vt_move_leg *leg = c->leg;
    SCOPED_JSON destination = NULL;
    struct standing to;

    if (!c->arrival.is_home &&
        vt_cli_destination_get(cli, leg->from, &leg->asset, &leg->to_id,
                               &destination) != 0) {
        return cli->exit_code;
    }
    *is_approved = vt_json_bool_or(destination, "approved", 0);
    if (c->is_first || ask_standing(cli, leg->from, &leg->asset, source, source,
                                    c->to, &to) != 0) {
        return cli->exit_code;
    }
    if (!*is_approved && !c->arrival.is_home) {
        return refuse(cli, leg->from, VT_TX_CHAIN_NOT_APPROVED);
    }
    return to.is_frozen ? refuse(cli, leg->from, VT_TX_RECIPIENT_FROZEN) : 0;
}

/* *source is the entry that leg->from will have when the leg begins, and
 * becomes that of leg->to. Only a leg with controls that leads away from home
 * brings them along; any other finds those of the destination. */
static int check_leg(struct vt_cli *cli, struct crossing *c,
                     struct vt_json **source)
{
    const struct vt_move_leg *leg = c->leg;
    const int is_controlled = has_controls(*source);
    SCOPED_JSON there = NULL;
    int is_approved = 0;

    if (vt_cli_move_arrival(cli, leg, &c->arrival) != 0 ||
        (is_controlled &&
         check_departure(cli, c, *source, &is_approved) != 0) ||
        look_up(cli, leg->to, &c->arrival.asset, &there) != 0) {
        return cli->exit_code;
    }
    if (!is_controlled || c->arrival.is_home) {
        vt_json_free(*source);
        *source = vt_json_hold(there);
    }
    if (check_payout(cli, c, *source, there) != 0 || !is_approved ||
        check_officers(cli, leg->from, leg->to, *source, there) != 0) {
        return cli->exit_code;
    }
    return is_outdated(*source, there) ? check_can_prove(cli, leg, &leg->to_id)
                                       : 0;
}

int vt_cli_move_check_controls(struct vt_cli *cli,
                               const struct vt_move_legs *legs,
                               const struct vt_address *sender,
                               const struct vt_address *to)
{
    SCOPED_JSON source = NULL;
    int code = ask_entry(cli, legs->at[0].from, &legs->at[0].asset, &source);

    if (source == NULL) {
        return code;
    }
    for (size_t i = 0; code == 0 && i < legs->count; i++) {
        struct crossing c = {.leg = &legs->at[i],
                             .sender = sender,
                             .to = i + 1 < legs->count ? sender : to,
                             .is_first = i == 0};

        code = check_leg(cli, &c, &source);
    }
    return code;
}

/* ---- following the issuing chain ----------------------------------------- */

struct comparison {
    int has_copy, is_different;
};

static int compare(struct vt_cli *cli, const struct vt_journey *j,
                   struct comparison *out)
{
    SCOPED_JSON source = NULL;
    SCOPED_JSON copy = NULL;
    struct vt_hash id;

    vt_moved_asset(&j->from_id, &j->asset, &id);
    if (look_up(cli, j->from, &j->asset, &source) != 0 ||
        look_up(cli, j->to, &id, &copy) != 0) {
        return cli->exit_code;
    }
    *out = (struct comparison){copy != NULL, is_outdated(source, copy)};
    return check_officers(cli, j->from, j->to, source, copy);
}

/* It is no failure if somebody else was faster, or if a later state has taken
 * the place of the proven one. */
static int prove(struct vt_cli *cli, struct vt_journey *j, int is_free,
                 int *is_done)
{
    const struct vt_cli_send send = {.chain = j->to,
                                     .kind = VT_TX_CONTROLS_SYNC,
                                     .is_free = is_free,
                                     .is_step = 1,
                                     .is_follow_up = 1};
    struct vt_tx_controls_sync p = {.chain = j->from_id, .asset = j->asset};
    SCOPED_BUF controls = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_BUF asset = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_BUF keys = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_BUF approval = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    SCOPED_JSON proofs = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_query(cli, "move.prove_controls", &proofs,
                     AS_TEXT("chain", j->from), AS_HASH("id", &j->asset),
                     AS_HASH("destination", &j->to_id),
                     AS_NUMBER(j->controls_height > 0 ? "height" : NULL,
                               j->controls_height)) != 0) {
        return cli->exit_code;
    }
    if (vt_json_get_u64(proofs, "height", &p.height, &err) != VT_OK ||
        vt_json_get_hex(proofs, "asset_proof", &asset, &err) != VT_OK ||
        vt_json_get_hex(proofs, "controls_proof", &controls, &err) != VT_OK ||
        vt_json_get_hex(proofs, "key_proofs", &keys, &err) != VT_OK ||
        vt_json_get_hex(proofs, "destination_proof", &approval, &err) !=
            VT_OK) {
        return vt_cli_bad_answer(cli, "move.prove_controls", &err);
    }
    if (j->controls_height == 0) {
        j->controls_height = p.height;
    }
    if (vt_journey_is_attested(cli, j, p.height, is_done) != 0 || !*is_done) {
        return cli->exit_code;
    }
    p.asset_proof = vt_buf_view(&asset);
    p.controls_proof = vt_buf_view(&controls);
    p.key_proofs = vt_buf_view(&keys);
    p.destination_proof = vt_buf_view(&approval);
    if (vt_journey_send(cli, send, &p) != 0) {
        *is_done = strcmp(cli->code, "controls_outdated") == 0 ||
                   (is_free && strcmp(cli->code, "fee_too_low") == 0);
        if (*is_done || strcmp(cli->code, "not_vouched") == 0) {
            vt_cli_forget_error(cli);
        }
    }
    return cli->exit_code;
}

int vt_cli_controls_carry(struct vt_cli *cli, struct vt_journey *j,
                          int *is_done)
{
    struct comparison found = {0};
    int code = compare(cli, j, &found);

    *is_done = code == 0 && !found.is_different;
    if (code == 0 && found.is_different) {
        code = prove(cli, j, 1, is_done);
    }
    /* The ledger pays under the earlier controls too, and no officer can reach
     * funds that stay under way. */
    if (found.has_copy && (strcmp(cli->code, "denied") == 0 ||
                           strcmp(cli->code, "officer_key") == 0)) {
        vt_cli_forget_error(cli);
        *is_done = 1;
        return 0;
    }
    return code;
}

int vt_cli_controls_sync(struct vt_cli *cli, struct vt_journey *j,
                         int is_forced)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    struct comparison found = {0};
    int is_done = 0;
    int code = compare(cli, j, &found);

    if (code != 0 || !(found.is_different || is_forced)) {
        return code;
    }
    code = vt_journey_ask_attestation(cli, j);
    while (code == 0 &&
           (code = prove(cli, j, found.is_different, &is_done)) == 0 &&
           !is_done) {
        if (vt_clock_mono_ns() >= end_ns) {
            return vt_cli_time_over(
                cli,
                "%s still has the earlier controls, because a "
                "chain has stalled or too few validators have "
                "attested %s; run `vtchain asset sync` later",
                j->to, j->from);
        }
        vt_sleep_ms(LOOK_MS);
    }
    return code;
}
