/* SPDX-License-Identifier: Apache-2.0
 *
 * legs.c - see legs.h. On a subchain, a foreign asset goes back to the chain
 * that has locked it, and any other goes to the parent.
 */
#include "modules/moves/cli/legs.h"

#include "cli/node.h"
#include "cli/scoped.h"
#include "modules/moves/moves.h"

#include <stdio.h>
#include <string.h>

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
        leg->is_free = out->count > 1 && !is_subchain && here.has_routes;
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
