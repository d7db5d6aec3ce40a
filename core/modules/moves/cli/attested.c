/* SPDX-License-Identifier: Apache-2.0
 *
 * attested.c - see attested.h.
 */
#include "modules/moves/cli/attested.h"

#include "cli/node.h"
#include "cli/scoped.h"
#include "modules/moves/moves.h"
#include "net/loop.h"

#include <string.h>

#define LOOK_MS 100u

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
    struct vt_hash id;
    uint32_t decimals;

    vt_moved_asset(&leg->from_id, &leg->asset, &id);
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

/* There is nothing to compare if the leg leads to no registered subchain. */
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
