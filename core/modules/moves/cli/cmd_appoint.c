/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_appoint.c - chain appoint: a main chain's governors tell it the current
 * validators of a subchain.
 */
#include "base/alloc.h"
#include "cli/commands.h"
#include "cli/send.h"
#include "modules/governance/cli/members.h"
#include "modules/moves/cli/attested.h"
#include "modules/moves/moves.h"
#include "plugin/fault_model.h"

#include <inttypes.h>

/* Fills in the epoch, the quorum and the recoveries. */
static int read_epochs(struct vt_cli *cli, const char *name,
                       struct vt_tx_appointment *p, struct vt_buf *recoveries)
{
    SCOPED_JSON epochs = NULL;
    struct vt_json_maker m;
    int code;

    vt_cli_params(name, &m);
    code = vt_cli_call_all(cli, "chain.epochs", &m, "", &epochs);
    VT_JSON_FOR (row, epochs) {
        struct vt_recovery_point point = {
            .epoch = vt_json_u64_or(row, "epoch", 0),
            .height = vt_json_u64_or(row, "start_height", 1) - 1};

        p->epoch = point.epoch > p->epoch ? point.epoch : p->epoch;
        for (uint32_t q = VT_QUORUM_MAJORITY; q <= VT_QUORUM_TWO_THIRDS_WEIGHT;
             q++) {
            if (vt_json_text_is(row, "attestation_quorum",
                                vt_quorum_name((uint8_t)q))) {
                p->quorum = (uint8_t)q;
            }
        }
        if (vt_json_get_hash(row, "recovery", &point.block, NULL) == VT_OK) {
            (void)vt_recovery_point_encode(&point, recoveries);
            p->recovery_count++;
        }
    }
    p->recoveries = vt_buf_view(recoveries);
    return code;
}

/* The parent goes back to the settled state, so the subchain must have it. */
static int verify_settled(struct vt_cli *cli, const char *name,
                          const struct vt_json *exit,
                          struct vt_tx_appointment *p, int *is_lost)
{
    const uint64_t height = vt_json_u64_or(exit, "settled_height", 0);
    enum vt_attested_state state;

    if (vt_cli_compare_settled(cli, name, exit, &state) != 0) {
        return cli->exit_code;
    }
    if (state == VT_ATTESTED_UNKNOWN && height > 0 &&
        !vt_cli_flag(cli, "force")) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "pruned",
            "a transfer was paid against block %" PRIu64 " of %s, which this "
            "node has pruned; use a node that has it, or --force if you know "
            "that the subchain has not lost that block",
            height, name);
    }
    *is_lost = state == VT_ATTESTED_FOREIGN;
    if (!*is_lost) {
        (void)vt_json_get_hash(exit, "settled_root", &p->settled_root, NULL);
    }
    return 0;
}

/* Looks for the highest attested state in the subchain. No recovery can have
 * dropped a state that is still there. */
static int verify_state(struct vt_cli *cli, const char *name,
                        struct vt_tx_appointment *p, int *is_lost)
{
    SCOPED_JSON exit = NULL;
    struct vt_view rest = p->recoveries;
    struct vt_recovery_point point;
    enum vt_attested_state state;

    if (vt_cli_query(cli, "exit.get", &exit, AS_TEXT("name", name)) != 0 ||
        vt_cli_compare_attested(cli, name, exit, &state) != 0) {
        return cli->exit_code;
    }
    if (state == VT_ATTESTED_AHEAD && !vt_cli_flag(cli, "force")) {
        return vt_cli_fail(
            cli, VT_EXIT_FAILED, "node_behind",
            "this node is behind the attested block %" PRIu64 " of %s; wait "
            "or use another node; if the subchain has lost that block, let it "
            "make a new one first, or give --force",
            vt_json_u64_or(exit, "root_height", 0), name);
    }
    if (state == VT_ATTESTED_FOREIGN || state == VT_ATTESTED_AHEAD) {
        p->foreign_height = vt_json_u64_or(exit, "root_height", 0);
        return verify_settled(cli, name, exit, p, is_lost);
    }
    while (state == VT_ATTESTED_OWN && vt_recovery_point_take(&rest, &point)) {
        if (point.height <= vt_json_u64_or(exit, "root_height", 0) &&
            point.height > p->verified_height) {
            p->verified_height = point.height;
        }
    }
    return 0;
}

/* p->members borrows from `encoded`. */
static int read_validators(struct vt_cli *cli, const char *name,
                           struct vt_tx_appointment *p, struct vt_buf *encoded)
{
    struct vt_cli_members *members = vt_alloc(sizeof *members);
    struct vt_tx_switch list = {0};
    int code;

    if (members == NULL) {
        return vt_cli_no_memory(cli);
    }
    code = vt_cli_members_of(cli, name, members);
    if (code == 0 && vt_cli_switch_encode(list, members, encoded)) {
        (void)vt_tx_switch_decode(vt_buf_view(encoded), &list);
        for (uint32_t i = 0; i < members->count; i++) {
            vt_cli_note(cli, "validator %s = %s, %" PRIu64,
                        members->list[i].name, members->list[i].key,
                        members->list[i].weight);
        }
    }
    p->member_count = list.member_count;
    p->members = list.members;
    vt_free(members);
    return code;
}

/* The parent accepts other validators even if it must keep a foreign state, but
 * they will attest nothing. */
static int check_outcome(struct vt_cli *cli, const char *name)
{
    SCOPED_JSON exit = NULL;
    enum vt_attested_state state;

    if (vt_cli_query(cli, "exit.get", &exit, AS_TEXT("name", name)) != 0 ||
        vt_cli_compare_settled(cli, name, exit, &state) != 0) {
        return cli->exit_code;
    }
    if (state != VT_ATTESTED_FOREIGN) {
        return 0;
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "recovery_paid",
                       "no appointment lets transfers resume, because "
                       "one was paid or refunded against block %" PRIu64
                       ", which %s does not have; close the subchain with "
                       "`vtchain exit close %s`",
                       vt_json_u64_or(exit, "settled_height", 0), name, name);
}

static int appoint(struct vt_cli *cli)
{
    const char *name = vt_cli_arg(cli, 0);
    SCOPED_BUF recoveries = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_BUF members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_appointment p = {.quorum = VT_QUORUM_TWO_THIRDS_WEIGHT};
    int is_lost = 0;
    int code;

    if (vt_cli_chain_id(cli, name, &p.chain) != 0 ||
        read_epochs(cli, name, &p, &recoveries) != 0 ||
        verify_state(cli, name, &p, &is_lost) != 0 ||
        read_validators(cli, name, &p, &members) != 0) {
        return cli->exit_code;
    }
    /* With --json, the error must be the only answer. */
    code = vt_cli_send_as(
        cli,
        (struct vt_cli_send){.kind = VT_TX_APPOINTMENT, .is_step = is_lost},
        &p);
    return code == 0 && p.foreign_height != 0 ? check_outcome(cli, name) : code;
}

const struct vt_cli_command vt_cli_appoint_commands[] = {
    {.path = "chain appoint",
     .summary = "vote to accept a subchain's current validators on its parent",
     .details =
         "For the governors of the parent (--chain), when transfers cannot "
         "leave a subchain because too few of the validators that the parent "
         "knows are left, or because the subchain has lost attested blocks. It "
         "reads the current validators from the node, which "
         "must run both chains. They can then release all that is locked for "
         "the subchain, so use a node that you trust, and compare the keys "
         "first with --dry-run.",
     .args = {ARG("NAME", "name of the subchain")},
     .options = {FLAG("force", "vote although the node is behind or has pruned "
                               "the block that it must check"),
                 TX_OPTIONS},
     .example = "vtchain chain appoint gold --key alice",
     .run = appoint,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
