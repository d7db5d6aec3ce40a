/* SPDX-License-Identifier: Apache-2.0
 *
 * everywhere.c - takes the commands of an asset's issuer and officers to every
 * chain that has the asset.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/extension.h"
#include "cli/node.h"
#include "cli/request_id.h"
#include "cli/tx_warnings.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/moves/cli/copies.h"
#include "modules/moves/moves.h"

#include <string.h>

#define PLACES_MAX 256u

struct place {
    char name[VT_CHAIN_NAME_MAX + 1];
    struct vt_hash chain, asset;
    uint32_t decimals;
    const struct place *source; /* NULL on the issuing chain */
    int is_running;             /* on the node */
    struct vt_amount share;     /* of a clawback */
};

/* A chain comes after the one from which it has the asset. */
struct tour {
    struct vt_cli *cli;
    uint16_t kind; /* 0 for `asset sync` */
    const void *record;
    struct vt_json *chains; /* chain.list */
    struct place places[PLACES_MAX];
    size_t count;
};

/* ---- where the asset is -------------------------------------------------- */

static const struct vt_json *running(const struct tour *t,
                                     const struct vt_hash *chain)
{
    struct vt_hash id;

    VT_JSON_FOR (row, t->chains) {
        if (vt_json_get_hash(row, "id", &id, NULL) == VT_OK &&
            vt_hash_eq(&id, chain)) {
            return row;
        }
    }
    return NULL;
}

/* A copy has at most two chains before it. If the node does not run one of
 * them, nothing tells where else the asset is. */
static int find_home(struct tour *t, struct place *p)
{
    for (uint32_t i = 0; i < VT_MOVE_LEGS_MAX; i++) {
        SCOPED_JSON asset = NULL;
        const struct vt_json *row;

        if (vt_cli_query(t->cli, "asset.get", &asset, AS_TEXT("chain", p->name),
                         AS_HASH("asset", &p->asset)) != 0) {
            return t->cli->exit_code;
        }
        p->decimals = (uint32_t)vt_json_u64_or(asset, "decimals", 0);
        if (vt_json_get_hash(asset, "source_chain", &p->chain, NULL) != VT_OK) {
            return 0;
        }
        if ((row = running(t, &p->chain)) == NULL) {
            break;
        }
        (void)vt_json_get_hash(asset, "source_asset", &p->asset, NULL);
        (void)snprintf(p->name, sizeof p->name, "%s",
                       vt_json_text_or(row, "name", ""));
    }
    return vt_cli_fail(t->cli, VT_EXIT_FAILED, "not_found",
                       "the node does not run the chain from which %s has this "
                       "asset; use one that does, or --this-chain",
                       p->name);
}

static int ask_balance(struct vt_cli *cli, const struct place *p,
                       const struct vt_address *owner, struct vt_amount *out)
{
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    const int code =
        vt_cli_query(cli, "balance.get", &answer, AS_TEXT("chain", p->name),
                     AS_ADDRESS("address", owner), AS_HASH("asset", &p->asset));

    return code != 0 || vt_json_get_amount(answer, "amount", p->decimals, out,
                                           &err) == VT_OK
               ? code
               : vt_cli_bad_answer(cli, "balance.get", &err);
}

/* Anybody can create a chain, so only those that
 * the issuer has approved are asked. One that does not answer gets its turn,
 * and so a row with the error.
 *
 * Funds that are locked for a chain may still be on their way there. A chain
 * that cannot enforce controls will never take them. */
static int has_asset(struct tour *t, const struct place *p, int *out)
{
    SCOPED_JSON destination = NULL;
    SCOPED_JSON controls = NULL;
    SCOPED_JSON status = NULL;
    struct vt_amount locked = {0, 0};
    struct vt_address escrow;

    vt_moved_escrow(&p->chain, &escrow);
    if (vt_cli_destination_get(t->cli, p->source->name, &p->source->asset,
                               &p->chain, &destination) != 0 ||
        destination == NULL ||
        ask_balance(t->cli, p->source, &escrow, &locked) != 0 ||
        (!vt_json_bool_or(destination, "approved", 0) &&
         vt_amount_is_zero(locked))) {
        return t->cli->exit_code;
    }
    if (p->is_running &&
        (vt_cli_chain_status(t->cli, p->name, &status) != 0 ||
         vt_cli_controls_get(t->cli, p->name, &p->asset, &controls) != 0)) {
        vt_cli_forget_error(t->cli);
        *out = 1;
        return 0;
    }
    *out = controls != NULL ||
           (!vt_amount_is_zero(locked) &&
            vt_json_u64_or(status, "rules", VT_RULES_NEWEST) >= 3);
    return 0;
}

static int is_closed(struct tour *t, const struct place *parent,
                     const char *name)
{
    SCOPED_JSON exit = NULL;

    (void)vt_cli_query(t->cli, "exit.get", &exit,
                       AS_TEXT("chain", parent->name), AS_TEXT("name", name));
    return vt_json_text_is(exit, "phase", "closed") ||
           vt_json_text_is(exit, "phase", "archived");
}

/* Whether the user has named the chain, or one that lies behind it. */
static int is_named(const struct tour *t, const char *name, int is_subchain)
{
    const char *start = vt_cli_chain(t->cli);
    const char *end = t->kind == 0 && vt_cli_given(t->cli, "to_chain")
                          ? vt_cli_text(t->cli, "to_chain")
                          : start;

    if (is_subchain) {
        return strcmp(name, start) == 0 || strcmp(name, end) == 0;
    }
    return strcmp(t->places[0].name, start) != 0 ||
           strcmp(t->places[0].name, end) != 0;
}

/* `row` has the name and the id of a chain. */
static int consider(struct tour *t, const struct place *source,
                    const struct vt_json *row, int is_subchain)
{
    struct place p = {.source = source, .decimals = source->decimals};
    int is_there = 0;

    (void)snprintf(p.name, sizeof p.name, "%s",
                   vt_json_text_or(row, "name", ""));
    (void)vt_json_get_hash(row, "id", &p.chain, NULL);
    p.is_running = running(t, &p.chain) != NULL;
    vt_moved_asset(&source->chain, &source->asset, &p.asset);
    if (vt_hash_eq(&p.chain, &t->places[0].chain) ||
        has_asset(t, &p, &is_there) != 0) {
        return t->cli->exit_code;
    }
    is_there |= is_named(t, p.name, is_subchain);
    if (!is_there || (is_subchain && is_closed(t, source, p.name))) {
        return t->cli->exit_code;
    }
    if (t->count == PLACES_MAX) {
        return vt_cli_failed(t->cli,
                             "the asset is on more than %u chains; use "
                             "--this-chain on each",
                             PLACES_MAX);
    }
    t->places[t->count++] = p;
    return 0;
}

static int add_subchains(struct tour *t, const struct place *parent)
{
    SCOPED_JSON rows = NULL;
    struct vt_json_maker m;
    int code;

    vt_cli_params(parent->name, &m);
    code = vt_cli_call_all(t->cli, "subchain.list", &m, "", &rows);
    VT_JSON_FOR (row, rows) {
        code = code != 0 ? code : consider(t, parent, row, 1);
    }
    return code;
}

static int find_places(struct tour *t, const struct vt_hash *asset)
{
    struct place *home = &t->places[t->count++];
    const struct vt_json *row;
    const char *parent;
    struct vt_json_maker m;

    *home = (struct place){.asset = *asset, .is_running = 1};
    (void)snprintf(home->name, sizeof home->name, "%s", vt_cli_chain(t->cli));
    vt_json_begin(&m);
    if (vt_cli_call(t->cli, "chain.list", &m, 0, &t->chains) != 0 ||
        find_home(t, home) != 0 ||
        vt_cli_chain_id(t->cli, home->name, &home->chain) != 0) {
        return t->cli->exit_code;
    }
    parent = vt_json_text_or(running(t, &home->chain), "parent", "");
    if (parent[0] == '\0') {
        return add_subchains(t, home);
    }
    if ((row = vt_json_named(t->chains, parent)) == NULL) {
        return vt_cli_fail(t->cli, VT_EXIT_FAILED, "not_found",
                           "the node does not run %s, which may have this "
                           "asset too; use one that does, or --this-chain",
                           parent);
    }
    return consider(t, home, row, 0) != 0 || t->count == 1
               ? t->cli->exit_code
               : add_subchains(t, &t->places[1]);
}

/* ---- a clawback's shares ------------------------------------------------- */

/* A clawback reaches the balance and the open orders. */
static int ask_funds(struct vt_cli *cli, const struct place *p,
                     const struct vt_address *owner, struct vt_amount *out)
{
    SCOPED_JSON page = NULL;
    int code = ask_balance(cli, p, owner, out);

    for (const char *after = NULL; code == 0;) {
        SCOPED_JSON previous = page;

        (void)previous; /* It owns `after` until the query has run. */
        code =
            vt_cli_query(cli, "account.holds", &page, AS_TEXT("chain", p->name),
                         AS_ADDRESS("address", owner), IF_TEXT("after", after));
        VT_JSON_FOR (hold, vt_json_at(page, "items")) {
            struct vt_amount amount;
            struct vt_hash id;

            if (vt_json_text_is(hold, "kind", "order") &&
                vt_json_get_hash(hold, "asset", &id, NULL) == VT_OK &&
                vt_hash_eq(&id, &p->asset) &&
                vt_json_get_amount(hold, "amount", p->decimals, &amount,
                                   NULL) == VT_OK) {
                *out = vt_amount_add_or_max(*out, amount);
            }
        }
        if ((after = vt_json_text_or(page, "next", NULL)) == NULL) {
            break;
        }
    }
    return code;
}

/* The chain of --chain pays first. Another that does not answer pays nothing.
 */
static int share_out(struct tour *t, const struct vt_tx_asset_clawback *order)
{
    struct vt_amount left = order->amount;

    for (size_t i = 0; i < 2 * t->count && !vt_amount_is_zero(left); i++) {
        struct place *p = &t->places[i < t->count ? i : i - t->count];
        SCOPED_JSON controls = NULL;

        if (!p->is_running ||
            (strcmp(p->name, vt_cli_chain(t->cli)) == 0) != (i < t->count)) {
            continue;
        }
        if (vt_cli_controls_get(t->cli, p->name, &p->asset, &controls) != 0 ||
            (controls != NULL &&
             ask_funds(t->cli, p, &order->holder, &p->share) != 0)) {
            if (i < t->count) {
                return t->cli->exit_code;
            }
            vt_cli_note(t->cli, "%s is left out: %s", p->name, t->cli->message);
            vt_cli_forget_error(t->cli);
            p->share = vt_amount_u64(0);
        }
        p->share = vt_amount_cmp(p->share, left) < 0 ? p->share : left;
        (void)!vt_amount_sub(left, p->share, &left);
    }
    return vt_amount_is_zero(left)
               ? 0
               : vt_cli_fail(t->cli, VT_EXIT_FAILED,
                             vt_tx_code_name(VT_TX_NO_FUNDS),
                             "nothing was sent, because the account has less "
                             "than that on the chains that this node runs; "
                             "`vtchain account holds` shows transfers that "
                             "must be finished first");
}

/* ---- one chain's turn ---------------------------------------------------- */

/* Adds the chain's share to its row, also if that is an error. */
static int send_clawback(struct vt_cli *cli, const struct place *p,
                         struct vt_tx_asset_clawback order)
{
    const struct vt_cli_send send = {.kind = VT_TX_ASSET_CLAWBACK};
    char amount[64];
    char text[96];

    order.asset = p->asset;
    order.amount = p->share;
    vt_amount_format(p->share, p->decimals, amount);
    if (vt_cli_send_as(cli, send, &order) != 0) {
        (void)snprintf(text, sizeof text, "This chain's share is %s", amount);
        vt_journey_advise(cli, text);
        return cli->exit_code;
    }
    return vt_cli_emit(cli, vt_cli_object(cli, MEMBERS_OF(cli->each->answer),
                                          AS_TEXT("amount", amount)));
}

static int send_order(const struct tour *t, const struct place *p)
{
    const struct vt_cli_send send = {.kind = t->kind};

    if (t->kind == VT_TX_ASSET_CLAWBACK) {
        return send_clawback(t->cli, p,
                             *(const struct vt_tx_asset_clawback *)t->record);
    }
    if (t->kind == VT_TX_ASSET_CONTROL) {
        struct vt_tx_asset_control order =
            *(const struct vt_tx_asset_control *)t->record;

        order.asset = p->asset;
        return vt_cli_send_as(t->cli, send, &order);
    }
    return vt_cli_send_as(t->cli, send, t->record);
}

static int is_officers(uint16_t kind)
{
    return kind == VT_TX_ASSET_CONTROL || kind == VT_TX_ASSET_CLAWBACK;
}

static int visit(struct vt_cli *cli, void *ctx)
{
    const struct tour *t = ctx;
    const struct place *p = t->places;

    while (strcmp(p->name, vt_cli_chain(cli)) != 0) {
        p++;
    }
    if (!p->is_running) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                           "it has this asset, but the node does not run it; "
                           "repeat the command on a node that does");
    }
    if (p->source != NULL &&
        vt_cli_controls_sync(cli,
                             &(struct vt_journey){.from = p->source->name,
                                                  .from_id = p->source->chain,
                                                  .to = p->name,
                                                  .to_id = p->chain,
                                                  .asset = p->source->asset},
                             !is_officers(t->kind)) != 0) {
        return cli->exit_code;
    }
    return is_officers(t->kind) || (t->kind != 0 && p->source == NULL)
               ? send_order(t, p)
               : vt_cli_emit(cli, vt_cli_object(cli, AS_TEXT("chain", p->name),
                                                AS_TEXT("stage", "current"),
                                                AS_HASH("asset", &p->asset)));
}

static int visit_all(struct tour *t)
{
    SCOPED_BUF names = VT_BUF_INIT(PLACES_MAX * sizeof t->places->name + 1);

    for (const struct place *p = t->places; p < t->places + t->count; p++) {
        if (t->kind != VT_TX_ASSET_CLAWBACK || !vt_amount_is_zero(p->share)) {
            (void)vt_buf_printf(&names, "%s,", p->name);
        }
    }
    return names.failed != VT_OK
               ? vt_cli_no_memory(t->cli)
               : vt_cli_run_on_chains(t->cli, vt_buf_text(&names), visit, t);
}

/* ---- the commands -------------------------------------------------------- */

/* Returns NULL for a kind that concerns one chain only. */
static const struct vt_hash *asset_of(uint16_t kind, const void *record)
{
    switch (kind) {
    case VT_TX_ASSET_CONTROL:
        return &((const struct vt_tx_asset_control *)record)->asset;
    case VT_TX_ASSET_CLAWBACK: {
        const struct vt_tx_asset_clawback *order = record;

        return vt_address_eq(&order->paid_by, &vt_address_black_hole)
                   ? &order->asset
                   : NULL;
    }
    case VT_TX_ASSET_ASSIGN:
        return &((const struct vt_tx_asset_assign *)record)->asset;
    case VT_TX_ASSET_RENOUNCE:
        return &((const struct vt_tx_asset_renounce *)record)->asset;
    case VT_TX_ASSET_ACCEPT:
        return record;
    default:
        return NULL;
    }
}

static int is_given(struct vt_cli *cli, const char *typed, const char *name)
{
    return vt_cli_find_option(cli->command->options, typed) != NULL &&
           vt_cli_given(cli, name);
}

/* Whether the options make sense for one transaction only. */
static int is_single(struct vt_cli *cli)
{
    const char *stage = vt_cli_text(cli, "wait");

    return vt_cli_flag(cli, "dry_run") || vt_cli_flag(cli, "proof") ||
           vt_cli_given(cli, "unsigned") || vt_cli_given(cli, "nonce") ||
           is_given(cli, "--sponsor", "sponsor") ||
           is_given(cli, "--add-to", "add_to") ||
           (strcmp(stage, "final") != 0 && strcmp(stage, "executed") != 0);
}

static int refuse_single(const struct tour *t)
{
    return vt_cli_usage(t->cli,
                        "the asset is on %zu chains, but these options are for "
                        "one transaction; leave them out, or repeat the "
                        "command on each chain with --this-chain%s",
                        t->count,
                        is_officers(t->kind)
                            ? ""
                            : ", or use --this-chain and then `vtchain asset "
                              "sync`");
}

static int run_tour(struct tour *t, const struct vt_hash *asset, int *is_sent)
{
    if (find_places(t, asset) != 0) {
        return t->cli->exit_code;
    }
    if (t->kind != 0 &&
        (t->count == 1 ||
         (!is_officers(t->kind) && !vt_hash_eq(asset, &t->places[0].asset)))) {
        return 0;
    }
    *is_sent = 1;
    if (is_single(t->cli)) {
        return refuse_single(t);
    }
    if (t->kind != VT_TX_ASSET_CLAWBACK) {
        return visit_all(t);
    }
    /* A repeat would find other funds, and so take other shares. */
    if (vt_cli_has_request_id(t->cli)) {
        return refuse_single(t);
    }
    if (share_out(t, t->record) != 0) {
        return t->cli->exit_code;
    }
    if (visit_all(t) == 0) {
        return 0;
    }
    vt_journey_advise(t->cli, "Repeat the clawback only for a share that was "
                              "not taken, with its --chain and --this-chain");
    return t->cli->exit_code;
}

static int with_tour(struct vt_cli *cli, uint16_t kind, const void *record,
                     const struct vt_hash *asset, int *is_sent)
{
    SCOPED_JSON controls = NULL;
    struct tour *t;
    int code = vt_cli_controls_get(cli, vt_cli_chain(cli), asset, &controls);

    if (controls == NULL && (code != 0 || kind != 0)) {
        return code;
    }
    if ((t = vt_alloc(sizeof *t)) == NULL) {
        return vt_cli_no_memory(cli);
    }
    t->cli = cli;
    t->kind = kind;
    t->record = record;
    code = run_tour(t, asset, is_sent);
    vt_json_free(t->chains);
    vt_free(t);
    return code;
}

static int send_everywhere(struct vt_cli *cli, uint16_t kind,
                           const void *record, int *is_sent)
{
    const struct vt_hash *asset = asset_of(kind, record);

    return asset == NULL || cli->each != NULL ||
                   vt_cli_find_option(cli->command->options, "--this-chain") ==
                       NULL ||
                   vt_cli_flag(cli, "this_chain")
               ? 0
               : with_tour(cli, kind, record, asset, is_sent);
}

static int vt_cmd_asset_sync(struct vt_cli *cli)
{
    SCOPED_JSON entry = NULL;
    struct vt_cli_asset asset;
    struct vt_hash chain;
    int is_sent = 0;

    if (vt_cli_asset_get(cli, vt_cli_arg(cli, 0), &asset) != 0 ||
        vt_cli_look_up(cli, "bank.controls", &entry,
                       AS_HASH("asset", &asset.id)) != 0 ||
        (vt_cli_given(cli, "to_chain") &&
         vt_cli_chain_id(cli, vt_cli_text(cli, "to_chain"), &chain) != 0)) {
        return cli->exit_code;
    }
    return entry != NULL
               ? with_tour(cli, 0, NULL, &asset.id, &is_sent)
               : vt_cli_fail(cli, VT_EXIT_FAILED,
                             vt_tx_code_name(VT_TX_NO_CONTROL),
                             "%s has no controls, so it can move to any chain "
                             "without this command",
                             asset.label);
}

const struct vt_cli_command vt_cli_everywhere_commands[] = {
    {.path = "asset sync",
     .summary = "bring an asset's controls and roles to the other chains",
     .details = "It proves the controls, the roles and the issuer on every "
                "chain that has the asset. Any key may sign. Freezes, the "
                "allowlist and a pause are not copied.",
     .args = {ARG("ASSET", "a label, an id, or ISSUER/SYMBOL")},
     .options = {TX_OPTIONS,
                 TEXT(
                     "to_chain", "", "NAME", VT_COMPLETE_CHAIN,
                     "also this approved chain, which lacks the asset so far")},
     .example = "vtchain asset sync \"$(vtchain key address alice)/DEP\" "
                "--to-chain gold --key alice",
     .run = vt_cmd_asset_sync,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};

#define THIS_CHAIN                                                             \
    FLAG("this_chain", "only on --chain, not on all chains with the asset")

const struct vt_cli_extension vt_cli_moves_extension = {
    .options = {{"asset freeze", THIS_CHAIN},
                {"asset unfreeze", THIS_CHAIN},
                {"asset allow", THIS_CHAIN},
                {"asset disallow", THIS_CHAIN},
                {"asset pause", THIS_CHAIN},
                {"asset resume", THIS_CHAIN},
                {"asset clawback", THIS_CHAIN},
                {"asset assign", THIS_CHAIN},
                {"asset renounce", THIS_CHAIN},
                {"asset accept-ownership", THIS_CHAIN},
                {"asset issue", OTHER_KEY}},
    .send = send_everywhere};
