/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_reconcile.c - settlement reconcile: ends the pause of custody that
 * follows a restore, once the operators have compared the books with the
 * vaults.
 */
#include "modules/custody/cli/lookup.h"

#include <inttypes.h>

#define OBSTACLES_MAX 65536u

struct review {
    struct vt_cli *cli;
    uint64_t paused_ms;
    struct vt_json *assets;
    struct vt_buf obstacles; /* each ends with "; " */
    struct vt_json_maker answer;
};

/* A pause on the chain hands an asset over to the governors. */
static int is_with_governors(const struct vt_json *asset)
{
    return !vt_json_text_is(asset, "paused", "no");
}

static void review_asset(struct review *r, const struct vt_json *asset)
{
    const char *symbol = vt_json_text_or(asset, "terms.symbol", "");
    const char *missing = vt_json_text_or(asset, "missing", "0");
    const char *state = "whole";

    if (is_with_governors(asset)) {
        state = "paused";
        vt_cli_note(r->cli,
                    "%s stays paused on the chain, and lacks %s; the governors "
                    "go on with `vtchain settlement cover` and `resume`",
                    symbol, missing);
    } else if (vt_json_u64_or(asset, "audited_ms", 0) < r->paused_ms) {
        state = "uncounted";
        (void)vt_buf_printf(&r->obstacles,
                            "too few operators have counted %s since the "
                            "restore, see their logs; ",
                            symbol);
    } else if (strcmp(missing, "0") != 0) {
        state = "short";
        (void)vt_buf_printf(&r->obstacles, "the vaults lack %s %s; ", missing,
                            symbol);
    }
    vt_json_put_object(&r->answer, NULL, AS_TEXT("symbol", symbol),
                       AS_TEXT("state", state), AS_TEXT("missing", missing));
}

/* A payout that starts anew may take other coins than in the undone blocks, and
 * no count can see an earlier transaction that is not mined yet. */
static int may_be_in_flight(const struct review *r,
                            const struct vt_json *payout)
{
    VT_JSON_FOR (asset, r->assets) {
        if (vt_json_text_is(asset, "asset",
                            vt_json_text_or(payout, "asset", "")) &&
            is_with_governors(asset)) {
            return 0;
        }
    }
    return vt_json_text_is(payout, "state", "waiting") ||
           vt_json_u64_or(payout, "changed_ms", 0) >= r->paused_ms;
}

static int review_payouts(struct review *r, const struct vt_json *network)
{
    SCOPED_JSON queue = NULL;
    const int code =
        vt_cli_scan(r->cli, "custody.queue", &queue,
                    AS_NUMBER("network", vt_json_u64_or(network, "number", 0)));

    VT_JSON_FOR (payout, queue) {
        vt_json_put(&r->answer, NULL, payout);
        if (vt_json_text_is(network, "ledger.model", "coins") &&
            may_be_in_flight(r, payout) && !vt_cli_flag(r->cli, "unsent")) {
            (void)vt_buf_printf(
                &r->obstacles,
                "check that no unconfirmed transaction pays payout %" PRIu64
                " of %s %s to %s, and then add --unsent; ",
                vt_json_u64_or(payout, "number", 0),
                vt_json_text_or(payout, "amount", ""),
                vt_json_text_or(payout, "symbol", ""),
                vt_json_text_or(payout, "to", ""));
        }
    }
    return code;
}

static int review(struct review *r)
{
    SCOPED_JSON networks = NULL;
    int code = vt_cli_scan(r->cli, "custody.networks", &networks, NO_MEMBERS);

    if (code == 0) {
        code = vt_cli_scan(r->cli, "custody.assets", &r->assets, NO_MEMBERS);
    }
    vt_json_open_array(&r->answer, "assets");
    VT_JSON_FOR (asset, r->assets) {
        review_asset(r, asset);
    }
    vt_json_close(&r->answer);
    vt_json_open_array(&r->answer, "open_payouts");
    for (size_t i = 0; code == 0 && i < vt_json_count(networks); i++) {
        code = review_payouts(r, vt_json_item(networks, i));
    }
    vt_json_close(&r->answer);
    if (code == 0 && (r->obstacles.len > 0 || r->obstacles.failed != VT_OK)) {
        return vt_cli_fail(r->cli, VT_EXIT_FAILED, "unreconciled",
                           "custody stays paused: %.*sor let a governor pause "
                           "the asset with `vtchain settlement pause`",
                           r->obstacles.len < 800 ? (int)r->obstacles.len : 800,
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
        code = review(&r);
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
         "or paused on the chain, and then ends the node's pause. Run it "
         "on every restored node, with the right administer.",
     .options = {FLAG("unsent", "you have checked that no unconfirmed outside "
                                "transaction pays an open payout"),
                 CHAIN},
     .example = "vtchain settlement reconcile",
     .run = cmd_reconcile,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
