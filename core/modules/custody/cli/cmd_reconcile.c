/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_reconcile.c - settlement reconcile: ends the pause of custody that
 * follows a restore, once the operators have compared the books with the
 * vaults.
 */
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

#define OBSTACLES_MAX 65536u

struct review {
    struct vt_cli *cli;
    uint64_t paused_ms;
    uint64_t surveyed_network; /* that of the argument, or 0 */
    struct vt_json *assets;
    struct vt_buf obstacles; /* each ends with "; " */
    struct vt_json_maker answer;
};

/* A pause on the chain hands an asset over to the governors. */
static int is_with_governors(const struct vt_json *asset)
{
    return !vt_json_text_is(asset, "paused", "no");
}

/* A reported spend pauses an asset before any count, and so before the
 * operators have looked for deposits without an owner. */
static int is_paused_unseen(const struct review *r, const struct vt_json *asset)
{
    return vt_json_text_is(asset, "paused", "shortfall") &&
           vt_json_u64_or(asset, "audited_ms", 0) < r->paused_ms &&
           vt_json_u64_or(asset, "terms.network", 0) != r->surveyed_network;
}

static void review_asset(struct review *r, const struct vt_json *asset)
{
    const char *symbol = vt_json_text_or(asset, "terms.symbol", "");
    const char *missing = vt_json_text_or(asset, "missing", "0");
    const char *state = "whole";

    if (is_paused_unseen(r, asset)) {
        state = "uncounted";
        (void)vt_buf_printf(
            &r->obstacles,
            "too few operators have counted %s since the restore, so see their "
            "logs, "
            "or add NETWORK to look for deposits without an owner; ",
            symbol);
    } else if (is_with_governors(asset)) {
        state = "paused";
        vt_cli_note(r->cli,
                    "%s stays paused on the chain, and lacks %s; the governors "
                    "go on with `vtchain settlement cover` and `resume`",
                    symbol, missing);
    } else if (vt_json_u64_or(asset, "audited_ms", 0) < r->paused_ms) {
        state = "uncounted";
        (void)vt_buf_printf(
            &r->obstacles,
            "too few operators have counted %s since the "
            "restore, so see their logs, add NETWORK to look for deposits "
            "without an owner, or let a governor pause the asset; ",
            symbol);
    } else if (strcmp(missing, "0") != 0) {
        state = "short";
        (void)vt_buf_printf(&r->obstacles, "the vaults lack %s %s; ", missing,
                            symbol);
    }
    vt_json_put_object(&r->answer, NULL, AS_TEXT("symbol", symbol),
                       AS_TEXT("state", state), AS_TEXT("missing", missing));
}

/* The operators cannot tell the node of such deposits, because the chain takes
 * no report about a slot that it has not given out. */
static int review_deposits(struct review *r)
{
    struct vt_operator op = {.cli = r->cli,
                             .held = VT_BUF_INIT(VT_HELD_BYTES_MAX),
                             .known_troubles = VT_BUF_INIT(OBSTACLES_MAX),
                             .troubles = VT_BUF_INIT(OBSTACLES_MAX)};
    int code =
        vt_cli_given(r->cli, "key")
            ? vt_cli_adapter_open(r->cli, &op.adapter)
            : vt_cli_usage(r->cli, "NETWORK needs --key; any key will do");

    if (code == 0 && !vt_operator_survey(&op)) {
        code = vt_cli_failed(r->cli, "%.*s",
                             op.troubles.len > 0 ? (int)op.troubles.len - 1 : 0,
                             (const char *)op.troubles.data);
    }
    r->surveyed_network = vt_json_u64_or(op.adapter.network, "number", 0);
    for (uint32_t i = 0; i < op.reading.unowned_count; i++) {
        (void)vt_buf_printf(&r->obstacles, "%s; ", op.reading.unowned[i]);
    }
    vt_cli_adapter_close(&op.adapter);
    vt_operator_fini(&op);
    vt_buf_fini(&op.known_troubles);
    vt_buf_fini(&op.held);
    vt_buf_fini(&op.troubles);
    return code;
}

/* Operators that quote fees pay in batches, and report every transaction that
 * spends the books' coins. If none is missing, no such withdrawal was paid. */
static int is_known_unpaid(struct review *r, const struct vt_json *payout)
{
    const char *id = vt_json_text_or(payout, "asset", "");
    SCOPED_JSON costs = NULL;
    int is_whole = 0;

    VT_JSON_FOR (asset, r->assets) {
        is_whole |=
            vt_json_text_is(asset, "asset", id) && !is_with_governors(asset);
    }
    if (is_whole && vt_json_u64_or(payout, "to_vault", 0) == 0 &&
        vt_cli_look_up(r->cli, "custody.costs", &costs, AS_TEXT("asset", id)) !=
            0) {
        vt_cli_forget_error(r->cli);
    }
    return costs != NULL;
}

/* Otherwise a scan finds only payouts that have started. */
static int review_payouts(struct review *r, const struct vt_json *network)
{
    SCOPED_JSON queue = NULL;
    const int code =
        vt_cli_scan(r->cli, "custody.queue", &queue,
                    AS_NUMBER("network", vt_json_u64_or(network, "number", 0)));

    VT_JSON_FOR (payout, queue) {
        vt_json_put(&r->answer, NULL, payout);
        if (vt_json_text_is(payout, "state", "waiting") &&
            !vt_cli_flag(r->cli, "unpaid") && !is_known_unpaid(r, payout)) {
            (void)vt_buf_printf(
                &r->obstacles,
                "payout %" PRIu64
                " of %s %s to %s has not started, so wait for that, or check "
                "that it was never paid and add --unpaid; ",
                vt_json_u64_or(payout, "number", 0),
                vt_json_text_or(payout, "amount", ""),
                vt_json_text_or(payout, "symbol", ""),
                vt_json_text_or(payout, "to", ""));
        }
    }
    return code;
}

/* Without a vault, no operator could send the record, and none needs it yet. */
static int review_record(struct review *r, const struct vt_json *status,
                         const struct vt_json *networks)
{
    int is_recorded;
    const int code = vt_cli_restore_record(r->cli, status, &is_recorded);
    int has_vault = 0;

    VT_JSON_FOR (network, networks) {
        has_vault |= vt_json_u64_or(network, "vault", 0) != 0;
    }
    if (!is_recorded && has_vault) {
        (void)vt_buf_printf(&r->obstacles,
                            "the chain has no record of the restore yet, so "
                            "start an operator on this node, or let a governor "
                            "run `vtchain settlement restored`; ");
    }
    return code;
}

static int review(struct review *r, const struct vt_json *status)
{
    SCOPED_JSON networks = NULL;
    int code = vt_cli_scan(r->cli, "custody.networks", &networks, NO_MEMBERS);

    if (code == 0) {
        code = review_record(r, status, networks);
    }
    if (code == 0 && vt_cli_arg(r->cli, 0) != NULL) {
        code = review_deposits(r);
    }
    if (code == 0) {
        code = vt_cli_scan(r->cli, "custody.assets", &r->assets, NO_MEMBERS);
    }
    vt_json_open_array(&r->answer, "assets");
    VT_JSON_FOR (asset, r->assets) {
        review_asset(r, asset);
    }
    vt_json_close(&r->answer);
    /* No count sees such a transaction, and its payout may be undone. */
    if (vt_json_count(r->assets) > 0 && !vt_cli_flag(r->cli, "unsent")) {
        (void)vt_buf_printf(&r->obstacles,
                            "check that no unconfirmed transaction pays out of "
                            "a vault, and then add --unsent; ");
    }
    vt_json_open_array(&r->answer, "open_payouts");
    for (size_t i = 0; code == 0 && i < vt_json_count(networks); i++) {
        code = review_payouts(r, vt_json_item(networks, i));
    }
    vt_json_close(&r->answer);
    if (code == 0 && (r->obstacles.len > 0 || r->obstacles.failed != VT_OK)) {
        return vt_cli_fail(r->cli, VT_EXIT_FAILED, "unreconciled",
                           "custody stays paused: %.*s",
                           r->obstacles.len > 2 ? (int)r->obstacles.len - 2 : 0,
                           (const char *)r->obstacles.data);
    }
    return code;
}

static int cmd_reconcile(struct vt_cli *cli)
{
    struct review r = {.cli = cli, .obstacles = VT_BUF_INIT(OBSTACLES_MAX)};
    SCOPED_JSON status = NULL;
    SCOPED_JSON resumed = NULL;
    int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);

    if (code != 0) {
        return code;
    }
    r.paused_ms = vt_json_u64_or(status, "custody_paused_ms", 0);
    vt_json_begin(&r.answer);
    if (r.paused_ms != 0) {
        code = review(&r, status);
    }
    if (r.paused_ms != 0 && code == 0) {
        code = vt_cli_query(cli, "chain.resume_custody", &resumed, NO_MEMBERS);
    }
    vt_json_put_bool(&r.answer, "resumed", resumed != NULL);
    if (code == 0 && !cli->json) {
        (void)printf("custody on %s %s on this node\n", vt_cli_chain(cli),
                     resumed != NULL ? "has resumed" : "was not paused");
    }
    vt_json_free(r.assets);
    vt_buf_fini(&r.obstacles);
    return vt_cli_report(cli, code, &r.answer);
}

const struct vt_cli_command vt_cli_reconcile_commands[] = {
    {.path = "settlement reconcile",
     .summary = "resume custody on a node after a restore has undone blocks",
     .details =
         "During the pause the operators sign and send nothing. They "
         "read the outside ledgers again, report what was paid, and "
         "count the vaults. This command checks that each asset is whole "
         "or paused on the chain, and that the chain has a "
         "record of the restore. It then ends the node's pause. Run it "
         "on every restored node, with the right administer.",
     .args = {OPTIONAL_ARG("NETWORK", "an outside network in which to look for "
                                      "deposits to undone addresses")},
     .options =
         {FLAG("unsent", "you have checked that no unconfirmed outside "
                         "transaction pays out of a vault"),
          FLAG("unpaid", "you have checked that the payouts that cannot start "
                         "were never paid"),
          PATH("ini", "FILE", VT_COMPLETE_FILE,
               "with NETWORK: an operator's file with the adapter's section"),
          TEXT("key", "", "NAME", VT_COMPLETE_KEY,
               "with NETWORK: any key; nothing is signed"),
          PAYOUT_SIGNER, CHAIN, KEYS, PASSWORD_FILE, PLUGINS},
     .example = "vtchain settlement reconcile",
     .run = cmd_reconcile,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
