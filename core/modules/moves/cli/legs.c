/* SPDX-License-Identifier: Apache-2.0
 *
 * legs.c - see legs.h. On a subchain, a foreign asset goes back to the chain
 * that has locked it, and any other goes to the parent.
 */
#include "modules/moves/cli/legs.h"

#include "base/bytes.h"
#include "cli/acting.h"
#include "cli/hooks.h"
#include "cli/node.h"
#include "cli/scoped.h"
#include "cli/tx.h"
#include "cli/tx_warnings.h"
#include "modules/moves/moves.h"

#include <stdio.h>
#include <string.h>

struct chain {
    char name[VT_CHAIN_NAME_MAX + 1], parent[VT_CHAIN_NAME_MAX + 1];
    struct vt_hash id;
    uint64_t rules;
};

static int ask_chain(struct vt_cli *cli, const char *name, struct chain *out)
{
    SCOPED_JSON status = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_chain_status(cli, name, &status) != 0 ||
        vt_cli_check_rules(cli, name, status) != 0) {
        return cli->exit_code;
    }
    (void)snprintf(out->name, sizeof out->name, "%s", name);
    (void)snprintf(out->parent, sizeof out->parent, "%s",
                   vt_json_text_or(status, "parent", ""));
    out->rules = vt_json_u64_or(status, "rules", 0);
    return vt_json_get_hash(status, "chain_id", &out->id, &err) == VT_OK
               ? 0
               : vt_cli_bad_answer(cli, "chain.status", &err);
}

static int is_relayed(const struct chain *from, const struct chain *to)
{
    return from->rules >= VT_RULES_RELAYS && to->rules >= VT_RULES_RELAYS &&
           (strcmp(from->parent, to->name) == 0 ||
            strcmp(to->parent, from->name) == 0);
}

int vt_cli_move_is_relayed(struct vt_cli *cli, const char *from, const char *to,
                           int *out)
{
    struct chain source = {0};
    struct chain destination = {0};

    if (ask_chain(cli, from, &source) != 0 ||
        ask_chain(cli, to, &destination) != 0) {
        return cli->exit_code;
    }
    *out = is_relayed(&source, &destination);
    return 0;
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
    is_routed = !vt_hash_eq(&here.id, &end.id);
    for (out->count = 0; out->count < VT_MOVE_LEGS_MAX;) {
        struct vt_move_leg *leg = &out->at[out->count++];
        const struct chain source = here;
        const int is_subchain = here.parent[0] != '\0';
        int is_last;

        memcpy(leg->from, here.name, sizeof leg->from);
        memcpy(leg->to, end.name, sizeof leg->to);
        leg->from_id = here.id;
        leg->asset = id;
        leg->is_free =
            !is_subchain && (out->count > 1 || has_free_send(cli, leg));
        if (is_routed && is_subchain &&
            leave_subchain(cli, &here, &end, leg, &id) != 0) {
            return cli->exit_code;
        }
        is_last = strcmp(leg->to, end.name) == 0;
        if (is_last) {
            here = end;
        } else if (ask_chain(cli, leg->to, &here) != 0) {
            return cli->exit_code;
        }
        leg->to_id = here.id;
        leg->is_relayed = is_relayed(&source, &here);
        if (is_last) {
            return 0;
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

    *out = (struct vt_move_arrival){0};
    if (vt_cli_query(cli, "asset.get", &asset, AS_TEXT("chain", leg->from),
                     AS_HASH("asset", &leg->asset)) != 0) {
        if (strcmp(cli->code, "not_found") != 0) {
            return cli->exit_code;
        }
        vt_cli_forget_error(cli);
    }
    out->is_home =
        vt_json_get_hash(asset, "source_chain", &source, NULL) == VT_OK &&
        vt_hash_eq(&source, &leg->to_id) &&
        vt_json_get_hash(asset, "source_asset", &out->asset, NULL) == VT_OK;
    if (!out->is_home) {
        vt_moved_asset(&leg->from_id, &leg->asset, &out->asset);
    }
    return 0;
}

/* ---- what the destination would refuse ----------------------------------- */

/* The ledger itself refuses a single leg. Only a main chain has subchains. */
int vt_cli_move_check_open(struct vt_cli *cli, const struct vt_move_legs *legs)
{
    const struct vt_move_leg *leg = &legs->at[legs->count - 1];
    struct vt_move_arrival arrival;
    SCOPED_JSON exit = NULL;
    struct chain from = {0};

    if (legs->count == 1 || ask_chain(cli, leg->from, &from) != 0 ||
        from.parent[0] != '\0' ||
        vt_cli_unless_withheld(cli, vt_cli_query(cli, "exit.get", &exit,
                                                 AS_TEXT("chain", leg->from),
                                                 AS_TEXT("name", leg->to))) !=
            0) {
        return cli->exit_code;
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

int vt_cli_move_check_recipient(struct vt_cli *cli,
                                const struct vt_move_leg *leg,
                                const struct vt_address *sender,
                                const struct vt_address *to)
{
    const char *chain = leg->to;
    enum vt_cli_recipient verdict = vt_cli_judge_recipient(cli, chain, to);
    struct vt_move_arrival arrival;

    if (verdict == VT_RECIPIENT_CONTRACT) {
        if (vt_cli_move_arrival(cli, leg, &arrival) != 0) {
            return cli->exit_code;
        }
        /* The destination may not know a voucher yet. Contracts treat all
         * assets but gas alike, so the token stands for it. */
        verdict = vt_cli_judge_payment(cli, chain, sender, to,
                                       arrival.is_home ? &arrival.asset : NULL);
    }
    if (verdict == VT_RECIPIENT_DECLINES) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "payment_declined",
            "nothing was sent, because on chain %s the recipient "
            "is a contract that does not accept plain payments; "
            "move the amount to your own account there, and call "
            "one of its payable methods",
            chain);
    }
    if (verdict > VT_RECIPIENT_DECLINES) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "dead_recipient",
                           "nothing was sent, because %s would refuse the "
                           "transfer: %s; give an address of that chain",
                           chain, vt_cli_recipient_text(verdict));
    }
    if (verdict != VT_RECIPIENT_GOOD) {
        vt_cli_warn_of_recipient(cli, chain, to);
    }
    return 0;
}

/* An id, or a name in the registry, also finds a chain that the node does not
 * run. */
int vt_cli_read_destination(struct vt_cli_form *form, const char *text,
                            void *out)
{
    struct vt_cli *cli = form->cli;
    SCOPED_JSON registry = NULL;
    struct vt_json_maker m;

    if (vt_hex_decode(text, strlen(text), out, VT_HASH_LEN) == 0) {
        return 0;
    }
    vt_cli_chain_params(cli, &m);
    if (vt_cli_unless_withheld(cli, vt_cli_call_all(cli, "subchain.list", &m,
                                                    "", &registry)) != 0) {
        return cli->exit_code;
    }
    return vt_json_get_hash(vt_json_named(registry, text), "id", out, NULL) ==
                   VT_OK
               ? 0
               : vt_cli_chain_id(cli, text, out);
}
