/* SPDX-License-Identifier: Apache-2.0
 *
 * legs.c - see legs.h. On a subchain, a foreign asset goes back to the chain
 * that has locked it, and any other goes to the parent.
 */
#include "modules/moves/cli/legs.h"

#include "cli/acting.h"
#include "cli/node.h"
#include "cli/scoped.h"
#include "cli/tx.h"
#include "cli/tx_warnings.h"
#include "ledger/ending.h"
#include "modules/moves/moves.h"
#include "net/loop.h"

#include <stdio.h>
#include <string.h>

#define LOOK_MS 100u

struct chain {
    char name[VT_CHAIN_NAME_MAX + 1], parent[VT_CHAIN_NAME_MAX + 1];
    struct vt_hash id;
    int has_routes;
};

static int ask_chain(struct vt_cli *cli, const char *name, struct chain *out)
{
    SCOPED_JSON status = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_chain_status(cli, name, &status) != 0) {
        return cli->exit_code;
    }
    (void)snprintf(out->name, sizeof out->name, "%s", name);
    (void)snprintf(out->parent, sizeof out->parent, "%s",
                   vt_json_text_or(status, "parent", ""));
    out->has_routes = vt_json_u64_or(status, "rules", 0) >= 3;
    return vt_json_get_hash(status, "chain_id", &out->id, &err) == VT_OK
               ? 0
               : vt_cli_bad_answer(cli, "chain.status", &err);
}

static int name_source(struct vt_cli *cli, const char *id,
                       struct vt_move_leg *leg)
{
    SCOPED_JSON chains = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    if (vt_cli_call(cli, "chain.list", &m, 0, &chains) != 0) {
        return cli->exit_code;
    }
    VT_JSON_FOR (chain, chains) {
        if (vt_json_text_is(chain, "id", id)) {
            (void)snprintf(leg->to, sizeof leg->to, "%s",
                           vt_json_text_or(chain, "name", ""));
            return 0;
        }
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "move_route",
                       "from %s the asset must first go back to the chain "
                       "%.64s; use a node that runs it",
                       leg->from, id);
}

/* Chooses where the leg from a subchain ends, and gives the asset's id there.
 */
static int leave_subchain(struct vt_cli *cli, const struct chain *here,
                          const struct chain *end, struct vt_move_leg *leg,
                          struct vt_hash *asset)
{
    SCOPED_JSON answer = NULL;

    if (vt_cli_query(cli, "asset.get", &answer, AS_TEXT("chain", here->name),
                     AS_HASH("asset", &leg->asset)) != 0) {
        return cli->exit_code;
    }
    if (vt_json_get_hash(answer, "source_asset", asset, NULL) == VT_OK) {
        return name_source(cli, vt_json_text_or(answer, "source_chain", ""),
                           leg);
    }
    if (strcmp(end->parent, here->parent) == 0) {
        memcpy(leg->to, here->parent, sizeof leg->to);
        vt_moved_asset(&here->id, &leg->asset, asset);
    }
    return 0;
}

/* An earlier route may have stopped on this chain, where the sender need not
 * have gas. A node that cannot tell leaves the usual fee. */
static int has_free_send(struct vt_cli *cli, const struct vt_move_leg *leg)
{
    SCOPED_JSON sends = NULL;
    struct vt_address sender;

    if (vt_cli_given(cli, "fee") ||
        !vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &sender)) {
        return 0;
    }
    if (vt_cli_look_up(cli, "moves.free_sends", &sends,
                       AS_ADDRESS("account", &sender),
                       AS_HASH("asset", &leg->asset)) != 0) {
        vt_cli_forget_error(cli);
    }
    return vt_json_u64_or(sends, "count", 0) > 0;
}

int vt_cli_move_legs(struct vt_cli *cli, const char *from, const char *to,
                     const struct vt_hash *asset, struct vt_move_legs *out)
{
    struct vt_hash id = *asset;
    struct chain here = {0};
    struct chain end = {0};
    int is_routed;

    if (ask_chain(cli, from, &here) != 0 || ask_chain(cli, to, &end) != 0) {
        return cli->exit_code;
    }
    is_routed =
        (here.has_routes || end.has_routes) && !vt_hash_eq(&here.id, &end.id);
    for (out->count = 0; out->count < VT_MOVE_LEGS_MAX;) {
        struct vt_move_leg *leg = &out->at[out->count++];
        const int is_subchain = here.parent[0] != '\0';

        memcpy(leg->from, here.name, sizeof leg->from);
        memcpy(leg->to, end.name, sizeof leg->to);
        leg->asset = id;
        leg->is_free = !is_subchain && here.has_routes &&
                       (out->count > 1 || has_free_send(cli, leg));
        if (is_routed && is_subchain &&
            leave_subchain(cli, &here, &end, leg, &id) != 0) {
            return cli->exit_code;
        }
        if (strcmp(leg->to, end.name) == 0) {
            return 0;
        }
        if (ask_chain(cli, leg->to, &here) != 0) {
            return cli->exit_code;
        }
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "move_route",
                       "the route has more than %u legs; send the asset to %s "
                       "first",
                       VT_MOVE_LEGS_MAX, here.name);
}

/* A chain lacks an asset that an earlier leg brings for the first time. That
 * one cannot go home from there, because a route does not turn back. */
int vt_cli_move_arrival(struct vt_cli *cli, const struct vt_move_leg *leg,
                        struct vt_move_arrival *out)
{
    SCOPED_JSON asset = NULL;
    struct vt_hash source;
    struct vt_hash from;

    *out = (struct vt_move_arrival){0};
    if (vt_cli_chain_id(cli, leg->from, &from) != 0 ||
        vt_cli_chain_id(cli, leg->to, &out->chain) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_query(cli, "asset.get", &asset, AS_TEXT("chain", leg->from),
                     AS_HASH("asset", &leg->asset)) != 0) {
        if (strcmp(cli->code, "not_found") != 0) {
            return cli->exit_code;
        }
        vt_cli_forget_error(cli);
    }
    out->is_home =
        vt_json_get_hash(asset, "source_chain", &source, NULL) == VT_OK &&
        vt_hash_eq(&source, &out->chain) &&
        vt_json_get_hash(asset, "source_asset", &out->asset, NULL) == VT_OK;
    if (!out->is_home) {
        vt_moved_asset(&from, &leg->asset, &out->asset);
    }
    return 0;
}

/* ---- what the destination would refuse ----------------------------------- */

/* The ledger itself refuses a single leg, and an older node knows no exits. */
int vt_cli_move_check_open(struct vt_cli *cli, const struct vt_move_legs *legs)
{
    const struct vt_move_leg *leg = &legs->at[legs->count - 1];
    struct vt_move_arrival arrival;
    SCOPED_JSON exit = NULL;

    if (legs->count > 1 &&
        vt_cli_query(cli, "exit.get", &exit, AS_TEXT("chain", leg->from),
                     AS_TEXT("name", leg->to)) != 0) {
        vt_cli_forget_error(cli);
    }
    if (vt_json_text_is(exit, "phase", "closing") &&
        (vt_cli_move_arrival(cli, leg, &arrival) != 0 || arrival.is_home)) {
        return cli->exit_code;
    }
    if (vt_json_text_is(exit, "phase", "closing") ||
        vt_json_text_is(exit, "phase", "closed")) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "chain_closing",
                           "nothing was sent, because %s is %s and takes no "
                           "deposits; see `vtchain exit show %s --chain %s`",
                           leg->to, vt_json_text_or(exit, "phase", ""), leg->to,
                           leg->from);
    }
    return 0;
}

int vt_cli_move_check_recipient(struct vt_cli *cli, const char *chain,
                                const struct vt_address *to)
{
    const enum vt_cli_recipient verdict =
        vt_cli_judge_recipient(cli, chain, to);
    SCOPED_JSON status = NULL;

    if (verdict == VT_RECIPIENT_GOOD ||
        vt_cli_chain_status(cli, chain, &status) != 0) {
        return cli->exit_code;
    }
    if ((verdict == VT_RECIPIENT_KEYLESS || verdict == VT_RECIPIENT_RETIRED) &&
        vt_json_u64_or(status, "rules", 1) >= VT_RULES_ENDINGS) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "dead_recipient",
                           "nothing was sent, because %s would refuse the "
                           "transfer: %s; give an address of that chain",
                           chain, vt_cli_recipient_text(verdict));
    }
    vt_cli_warn_of_recipient(cli, chain, to);
    return 0;
}

int vt_cli_move_needed_key(struct vt_cli *cli, const char *chain,
                           const struct vt_address *account, int *is_replaced,
                           struct vt_address *out)
{
    SCOPED_JSON status = NULL;

    *is_replaced = 0;
    if (vt_cli_chain_status(cli, chain, &status) != 0) {
        return cli->exit_code;
    }
    return vt_json_u64_or(status, "rules", 1) < VT_RULES_KEYED_MOVES
               ? 0
               : vt_cli_ruling_key(cli, chain, account, is_replaced, out);
}

/* ---- who could release a deposit ----------------------------------------- */

static int has_attester(const struct vt_json *attesters, const char *key,
                        uint64_t weight)
{
    VT_JSON_FOR (row, attesters) {
        if (vt_json_text_is(row, "key", key)) {
            return vt_json_u64_or(row, "weight", 0) == weight;
        }
    }
    return 0;
}

/* Two thirds by weight is what older rules and registrations ask of all. */
static int are_validators(const struct vt_json *known,
                          const struct vt_json *epoch)
{
    const struct vt_json *attesters = vt_json_at(known, "attesters");
    const struct vt_json *weights = vt_json_at(epoch, "weights");
    const struct vt_json *keys = vt_json_at(epoch, "keys");
    int are_same =
        vt_json_count(keys) == vt_json_count(attesters) &&
        (vt_json_text_is(known, "quorum", "two_thirds_weight") ||
         vt_json_text_is(known, "quorum",
                         vt_json_text_or(epoch, "attestation_quorum", "")));

    for (size_t i = 0; are_same && i < vt_json_count(keys); i++) {
        are_same = has_attester(
            attesters, vt_json_text_or(vt_json_item(keys, i), "", ""),
            vt_json_u64_or(vt_json_item(weights, i), "", 0));
    }
    return are_same;
}

/* With a `time_ms` of 0, a state above the last block is foreign. */
static int compare_state(struct vt_cli *cli, const char *subchain,
                         uint64_t height, uint64_t time_ms, const char *root,
                         enum vt_attested_state *out)
{
    SCOPED_JSON status = NULL;
    SCOPED_JSON next = NULL;
    uint64_t executed;

    *out = VT_ATTESTED_UNKNOWN;
    if (height == 0) {
        return 0;
    }
    if (vt_cli_query(cli, "chain.status", &status,
                     AS_TEXT("chain", subchain)) != 0) {
        return cli->exit_code;
    }
    executed = vt_json_u64_or(status, "executed_height", 0);
    /* A node that is merely behind has no block of a later time. */
    if (height > executed && time_ms != 0 &&
        vt_json_u64_or(status, "final_time_ms", 0) <= time_ms) {
        *out = VT_ATTESTED_AHEAD;
        return 0;
    }
    /* A header has the root of the state before its block. */
    if (height < executed) {
        if (height < vt_json_u64_or(status, "first_height", 0)) {
            return 0;
        }
        if (vt_cli_query(cli, "block.get", &next, AS_TEXT("chain", subchain),
                         AS_NUMBER("height", height + 1),
                         AS_NUMBER("count", 0)) != 0) {
            return cli->exit_code;
        }
    }
    *out = height <= executed && vt_json_text_is(next != NULL ? next : status,
                                                 "state_root", root)
               ? VT_ATTESTED_OWN
               : VT_ATTESTED_FOREIGN;
    return 0;
}

int vt_cli_compare_attested(struct vt_cli *cli, const char *subchain,
                            const struct vt_json *exit,
                            enum vt_attested_state *out)
{
    return compare_state(cli, subchain, vt_json_u64_or(exit, "root_height", 0),
                         vt_json_u64_or(exit, "root_time_ms", 0),
                         vt_json_text_or(exit, "root", ""), out);
}

int vt_cli_compare_settled(struct vt_cli *cli, const char *subchain,
                           const struct vt_json *exit,
                           enum vt_attested_state *out)
{
    return compare_state(cli, subchain,
                         vt_json_u64_or(exit, "settled_height", 0), 0,
                         vt_json_text_or(exit, "settled_root", ""), out);
}

enum difference { NO_DIFFERENCE, OTHER_ATTESTERS, OTHER_STATE, SHORT_ESCROW };

/* Gives what is locked of the leg's asset. Returns 0 if that is not known. */
static int find_locked(const struct vt_json *known,
                       const struct vt_move_leg *leg, uint32_t decimals,
                       struct vt_amount *out)
{
    struct vt_hash id;

    *out = (struct vt_amount){0, 0};
    VT_JSON_FOR (row, vt_json_at(known, "escrow")) {
        if (vt_json_get_hash(row, "asset", &id, NULL) == VT_OK &&
            vt_hash_eq(&id, &leg->asset)) {
            return vt_json_get_amount(row, "left", decimals, out, NULL) ==
                   VT_OK;
        }
    }
    return vt_json_bool_or(known, "has_all_assets", 0);
}

/* A deposit locks before it mints, and a withdrawal burns before it unlocks. So
 * the vouchers exceed the escrow for long only if it paid what it did not owe.
 */
static int compare_escrow(struct vt_cli *cli, const struct vt_move_leg *leg,
                          const struct vt_json *known, enum difference *out)
{
    SCOPED_JSON voucher = NULL;
    struct vt_amount supply;
    struct vt_amount locked;
    struct vt_hash parent;
    struct vt_hash id;
    uint32_t decimals;

    if (vt_cli_chain_id(cli, leg->from, &parent) != 0) {
        return cli->exit_code;
    }
    vt_moved_asset(&parent, &leg->asset, &id);
    if (vt_cli_query(cli, "asset.get", &voucher, AS_TEXT("chain", leg->to),
                     AS_HASH("asset", &id)) != 0) {
        if (strcmp(cli->code, "not_found") == 0) {
            vt_cli_forget_error(cli);
        }
        return cli->exit_code;
    }
    decimals = (uint32_t)vt_json_u64_or(voucher, "decimals", 0);
    if (vt_json_get_amount(voucher, "supply", decimals, &supply, NULL) ==
            VT_OK &&
        find_locked(known, leg, decimals, &locked) &&
        vt_amount_cmp(supply, locked) > 0) {
        *out = SHORT_ESCROW;
    }
    return 0;
}

/* If the first validators cannot be checked, this looks for what false ones
 * would have left: a short escrow, or a forged state that can still pay. */
static int compare_past(struct vt_cli *cli, const struct vt_move_leg *leg,
                        const struct vt_json *known, enum difference *out)
{
    const struct vt_json *states = vt_json_at(known, "unchecked");
    enum vt_attested_state state;

    /* The escrow of a closed subchain pays claims, and takes no deposits. */
    if (states == NULL || vt_json_text_is(known, "phase", "closed")) {
        return 0;
    }
    if (compare_escrow(cli, leg, known, out) != 0) {
        return cli->exit_code;
    }
    for (size_t i = 0; *out == NO_DIFFERENCE && i < vt_json_count(states);
         i++) {
        const struct vt_json *row = vt_json_item(states, i);

        if (compare_state(cli, leg->to, vt_json_u64_or(row, "height", 0), 0,
                          vt_json_text_or(row, "root", ""), &state) != 0) {
            return cli->exit_code;
        }
        *out = state == VT_ATTESTED_FOREIGN ? OTHER_STATE : NO_DIFFERENCE;
    }
    return 0;
}

/* There is nothing to compare if the leg leads to no registered subchain, or if
 * the node is of an older release. */
static int compare_attesters(struct vt_cli *cli, const struct vt_move_leg *leg,
                             enum difference *out)
{
    SCOPED_JSON epochs = NULL;
    SCOPED_JSON known = NULL;
    const struct vt_json *epoch;
    enum vt_attested_state state;

    *out = NO_DIFFERENCE;
    if (vt_cli_query(cli, "chain.epochs", &epochs, AS_TEXT("chain", leg->to)) !=
        0) {
        return cli->exit_code;
    }
    epoch = vt_json_item(epochs, vt_json_count(epochs) - 1);
    if (vt_json_text_or(epoch, "attestation_quorum", NULL) == NULL) {
        return 0;
    }
    if (vt_cli_query(cli, "exit.get", &known, AS_TEXT("chain", leg->from),
                     AS_TEXT("name", leg->to)) != 0) {
        if (strcmp(cli->code, "not_found") != 0) {
            return cli->exit_code;
        }
        vt_cli_forget_error(cli);
        return 0;
    }
    /* For a diverged subchain, the ledger gives the better reason. */
    if (vt_json_u64_or(known, "diverged_at", 0) != 0) {
        return 0;
    }
    if (!are_validators(known, epoch)) {
        *out = OTHER_ATTESTERS;
        return 0;
    }
    if (vt_cli_compare_attested(cli, leg->to, known, &state) != 0) {
        return cli->exit_code;
    }
    if (state == VT_ATTESTED_FOREIGN || state == VT_ATTESTED_AHEAD) {
        *out = OTHER_STATE;
        return 0;
    }
    return compare_past(cli, leg, known, out);
}

static int refuse_deposit(struct vt_cli *cli, const struct vt_move_leg *leg,
                          enum difference difference)
{
    if (difference == SHORT_ESCROW) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "short_escrow",
            "nothing was sent, because %s has more of this asset than %s has "
            "locked for it, so a deposit would cover the losses of others; see "
            "`vtchain exit show %s`",
            leg->to, leg->from, leg->to);
    }
    if (difference == OTHER_STATE) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "wrong_attested_state",
            "nothing was sent, because %s has accepted a state of %s that this "
            "node's copy does not have; unless the node is behind, that state "
            "is forged or was dropped; see `vtchain exit show %s`",
            leg->from, leg->to, leg->to);
    }
    return vt_cli_fail(
        cli, VT_EXIT_FAILED, "wrong_attesters",
        "nothing was sent, because the keys, weights or quorum that %s "
        "accepts for %s are not those of its validators; compare "
        "`vtchain exit show %s --json`, and ask the governors of %s "
        "for `vtchain chain appoint`",
        leg->from, leg->to, leg->to, leg->from);
}

int vt_cli_move_check_attesters(struct vt_cli *cli,
                                const struct vt_move_leg *leg)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    enum difference difference;
    int code;

    while ((code = compare_attesters(cli, leg, &difference)) == 0 &&
           difference != NO_DIFFERENCE) {
        if (vt_clock_mono_ns() >= end_ns) {
            return refuse_deposit(cli, leg, difference);
        }
        vt_sleep_ms(LOOK_MS);
    }
    return code;
}
