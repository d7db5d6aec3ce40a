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

static int ask_has_rules(struct vt_cli *cli, const char *chain, int *out)
{
    SCOPED_JSON status = NULL;
    const int code = vt_cli_chain_status(cli, chain, &status);

    *out = vt_json_u64_or(status, "rules", 0) >= VT_RULES_CONTROLS;
    return code;
}

static int require_rules(struct vt_cli *cli, const char *chain)
{
    int has_rules = 0;
    const int code = ask_has_rules(cli, chain, &has_rules);

    return code != 0 || has_rules
               ? code
               : vt_cli_fail(cli, VT_EXIT_FAILED, "controls_unsupported",
                             "%s cannot enforce the controls of this asset, so "
                             "it takes none of it; its governors can run "
                             "`vtchain chain upgrade`",
                             chain);
}

static int look_up(struct vt_cli *cli, const char *chain,
                   const struct vt_hash *asset, struct vt_json **out)
{
    return vt_cli_look_up(cli, "bank.controls", out, AS_TEXT("chain", chain),
                          AS_HASH("asset", asset));
}

int vt_cli_controls_get(struct vt_cli *cli, const char *chain,
                        const struct vt_hash *asset, struct vt_json **out)
{
    SCOPED_JSON entry = NULL;
    int has_rules = 0;
    int code =
        vt_asset_is_native(asset) ? 0 : ask_has_rules(cli, chain, &has_rules);

    if (has_rules) {
        code = look_up(cli, chain, asset, &entry);
    }
    *out = vt_json_count(vt_json_at(entry, "controls")) > 0
               ? vt_json_hold(entry)
               : NULL;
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

static const char *const roles[] = {"issuer", "freeze_role", "clawback_role",
                                    "allowlist_role", "pause_role"};

/* Fails if an account with a role in `source` has replaced its key on `from`
 * and has another one on `to`, unless it has that role in `copy` already. */
static int check_officers(struct vt_cli *cli, const char *from, const char *to,
                          const struct vt_json *source,
                          const struct vt_json *copy)
{
    const int has_controls = vt_json_count(vt_json_at(source, "controls")) > 0;

    for (size_t i = 0; has_controls && i < sizeof roles / sizeof *roles; i++) {
        const struct vt_address officer = address_in(source, roles[i]);
        const struct vt_address known = address_in(copy, roles[i]);
        struct vt_address here;
        struct vt_address there;
        int is_replaced = 0;

        if (vt_address_eq(&officer, &known)) {
            continue;
        }
        if (vt_cli_move_needed_key(cli, from, &officer, &is_replaced, &here) !=
                0 ||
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
                i == 0 ? "issuer" : "officer",
                vt_json_text_or(source, roles[i], ""), to, from, advice,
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

static int has_control(const struct vt_json *entry, uint32_t control)
{
    VT_JSON_FOR (name, vt_json_at(entry, "controls")) {
        if (vt_json_text_is(name, "", vt_control_name(control))) {
            return 1;
        }
    }
    return 0;
}

static int refuse(struct vt_cli *cli, const char *chain, uint32_t code)
{
    return vt_cli_fail(cli, VT_EXIT_FAILED, vt_tx_code_name(code),
                       "nothing was sent, because of the controls on %s: %s",
                       chain, vt_tx_code_text(code));
}

/* `source` are the controls with which a first copy would begin. */
static int check_holder(struct vt_cli *cli, const char *chain,
                        const struct vt_hash *asset,
                        const struct vt_json *source,
                        const struct vt_address *to)
{
    const struct vt_address issuer = address_in(source, "issuer");
    SCOPED_JSON controls = NULL;
    SCOPED_JSON holder = NULL;

    if (require_rules(cli, chain) != 0 ||
        look_up(cli, chain, asset, &controls) != 0 ||
        vt_cli_look_up(cli, "bank.holder", &holder, AS_TEXT("chain", chain),
                       AS_HASH("asset", asset),
                       AS_ADDRESS("address", to)) != 0) {
        return cli->exit_code;
    }
    if (has_control(source, VT_CONTROL_PAUSE) &&
        vt_json_bool_or(controls, "paused", 0)) {
        return refuse(cli, chain, VT_TX_TRANSFERS_PAUSED);
    }
    if (has_control(source, VT_CONTROL_FREEZE) &&
        vt_json_bool_or(holder, "frozen", 0)) {
        return refuse(cli, chain, VT_TX_RECIPIENT_FROZEN);
    }
    if (!has_control(source, VT_CONTROL_ALLOWLIST) ||
        vt_json_text_is(holder, "listing", "allowed") ||
        (holder == NULL && vt_address_eq(to, &issuer))) {
        return 0;
    }
    (void)refuse(cli, chain, VT_TX_RECIPIENT_NOT_ALLOWED);
    if (controls == NULL) {
        vt_journey_advise(cli, "That chain has no allowlist until somebody has "
                               "run `vtchain asset sync` with --to-chain");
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
        const struct vt_address here = address_in(source, roles[i]);
        const struct vt_address there = address_in(copy, roles[i]);

        if (!vt_address_eq(&here, &there)) {
            return 1;
        }
    }
    return vt_json_count(vt_json_at(copy, "controls")) >
           vt_json_count(vt_json_at(source, "controls"));
}

/* `source` are the controls that leg->from will have when the leg begins. */
static int check_copy(struct vt_cli *cli, const struct vt_move_leg *leg,
                      const struct vt_move_arrival *arrival,
                      const struct vt_json *source)
{
    SCOPED_JSON copy = NULL;

    if (look_up(cli, leg->to, &arrival->asset, &copy) != 0 ||
        check_officers(cli, leg->from, leg->to, source, copy) != 0) {
        return cli->exit_code;
    }
    return is_outdated(source, copy)
               ? check_can_prove(cli, leg, &arrival->chain)
               : 0;
}

/* The way home needs neither an approval nor a copy. The ledger refuses a first
 * leg without approval, but a later refusal would leave the funds midway. */
static int check_leg(struct vt_cli *cli, const struct vt_move_leg *leg,
                     int is_first, const struct vt_address *to,
                     struct vt_json **source)
{
    SCOPED_JSON destination = NULL;
    struct vt_move_arrival arrival;

    if (vt_cli_move_arrival(cli, leg, &arrival) != 0) {
        return cli->exit_code;
    }
    if (arrival.is_home) {
        vt_json_free(*source);
        return look_up(cli, leg->to, &arrival.asset, source) != 0
                   ? cli->exit_code
                   : check_holder(cli, leg->to, &arrival.asset, *source, to);
    }
    if (vt_cli_destination_get(cli, leg->from, &leg->asset, &arrival.chain,
                               &destination) != 0) {
        return cli->exit_code;
    }
    if (!is_first && !vt_json_bool_or(destination, "approved", 0)) {
        return refuse(cli, leg->from, VT_TX_CHAIN_NOT_APPROVED);
    }
    if (check_holder(cli, leg->to, &arrival.asset, *source, to) != 0) {
        return cli->exit_code;
    }
    return destination != NULL ? check_copy(cli, leg, &arrival, *source) : 0;
}

/* A leg takes the controls along, but at home it finds the original ones, which
 * the issuer may have renounced since. */
int vt_cli_move_check_controls(struct vt_cli *cli,
                               const struct vt_move_legs *legs,
                               const struct vt_address *sender,
                               const struct vt_address *to)
{
    SCOPED_JSON source = NULL;
    int code =
        vt_cli_controls_get(cli, legs->at[0].from, &legs->at[0].asset, &source);

    for (size_t i = 0; code == 0 && source != NULL && i < legs->count; i++) {
        code = check_leg(cli, &legs->at[i], i == 0,
                         i + 1 < legs->count ? sender : to, &source);
    }
    return code;
}

/* ---- following the issuing chain ----------------------------------------- */

static int compare(struct vt_cli *cli, const struct vt_journey *j,
                   int *is_different)
{
    SCOPED_JSON source = NULL;
    SCOPED_JSON copy = NULL;
    struct vt_hash id;

    vt_moved_asset(&j->from_id, &j->asset, &id);
    if (require_rules(cli, j->to) != 0 ||
        look_up(cli, j->from, &j->asset, &source) != 0 ||
        look_up(cli, j->to, &id, &copy) != 0) {
        return cli->exit_code;
    }
    *is_different = is_outdated(source, copy);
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
    int is_different = 0;
    const int code = compare(cli, j, &is_different);

    *is_done = code == 0 && !is_different;
    return is_different ? prove(cli, j, 1, is_done) : code;
}

int vt_cli_controls_sync(struct vt_cli *cli, struct vt_journey *j,
                         int is_forced)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    int is_different = 0;
    int is_done = 0;
    int code = compare(cli, j, &is_different);

    if (code != 0 || !(is_different || is_forced)) {
        return code;
    }
    code = vt_journey_ask_attestation(cli, j);
    while (code == 0 && (code = prove(cli, j, is_different, &is_done)) == 0 &&
           !is_done) {
        if (vt_clock_mono_ns() >= end_ns) {
            return vt_cli_fail(cli, VT_EXIT_FAILED, "time_over",
                               "%s still has the earlier controls, because a "
                               "chain has stalled or too few validators have "
                               "attested %s; run `vtchain asset sync` later",
                               j->to, j->from);
        }
        vt_sleep_ms(LOOK_MS);
    }
    return code;
}
