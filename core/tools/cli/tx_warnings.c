/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_warnings.c - see tx_warnings.h.
 */
#include "cli/tx_warnings.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "cli/common.h"
#include "cli/extension.h"
#include "cli/node.h"
#include "cli/table.h"
#include "ledger/module.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"
#include "modules/governance/governance.h"

#include <string.h>

/* Copies "none" if there is no such contract, and "" if the node cannot say. */
static void ask_status(struct vt_cli *cli, const char *chain,
                       const struct vt_address *contract, char out[32])
{
    SCOPED_JSON answer = NULL;
    const char *otherwise = "";

    if (vt_cli_query(cli, "contract.get", &answer, AS_TEXT("chain", chain),
                     AS_ADDRESS("address", contract)) != 0) {
        otherwise = strstr(cli->message, "no contract") != NULL ? "none" : "";
        vt_cli_forget_error(cli);
    }
    (void)snprintf(out, 32, "%s", vt_json_text_or(answer, "status", otherwise));
}

/* ---- recipients ---------------------------------------------------------- */

static enum vt_cli_recipient judge_scheme(struct vt_cli *cli, const char *chain,
                                          uint8_t scheme)
{
    SCOPED_JSON answer = NULL;
    const char *list = NULL;

    if (vt_cli_query(cli, "chain.params", &answer, AS_TEXT("chain", chain)) !=
        0) {
        vt_cli_forget_error(cli);
    }
    VT_JSON_FOR (row, vt_json_at(answer, "parameters")) {
        if (vt_json_text_is(row, "name", "chain.signatures")) {
            list = vt_json_text_or(row, "value", NULL);
        }
    }
    if (list == NULL || vt_schemes_have_other(list)) {
        return VT_RECIPIENT_GOOD;
    }
    if (scheme > VT_SCHEME_LISTED) {
        return VT_RECIPIENT_KEYLESS;
    }
    return strstr(list, scheme == VT_SCHEME_SCHNORR ? "schnorr" : "ed25519") !=
                   NULL
               ? VT_RECIPIENT_GOOD
               : VT_RECIPIENT_UNLISTED;
}

enum vt_cli_recipient vt_cli_judge_recipient(struct vt_cli *cli,
                                             const char *chain,
                                             const struct vt_address *to)
{
    char status[32];

    if (vt_address_eq(to, &vt_address_black_hole)) {
        return VT_RECIPIENT_BURNS;
    }
    if (vt_address_is_void(to)) {
        return VT_RECIPIENT_KEYLESS;
    }
    if (to->b[0] != 0) {
        return to->b[0] == VT_SCHEME_LISTED
                   ? VT_RECIPIENT_GOOD
                   : judge_scheme(cli, chain, to->b[0]);
    }
    ask_status(cli, chain, to, status);
    return strcmp(status, "none") == 0      ? VT_RECIPIENT_KEYLESS
           : strcmp(status, "retired") == 0 ? VT_RECIPIENT_RETIRED
                                            : VT_RECIPIENT_GOOD;
}

const char *vt_cli_recipient_text(enum vt_cli_recipient verdict)
{
    static const char *const texts[] = {
        [VT_RECIPIENT_BURNS] =
            "the recipient is the burn address, so what it gets is destroyed",
        [VT_RECIPIENT_UNLISTED] =
            "the recipient cannot spend until the governors add its signature "
            "scheme to the chain",
        [VT_RECIPIENT_RETIRED] = "the recipient is a retired contract, from "
                                 "which only its last owner can collect",
        [VT_RECIPIENT_KEYLESS] = "the recipient has no key and no contract, so "
                                 "nobody could spend what it gets"};

    return texts[verdict];
}

void vt_cli_warn_of_recipient(struct vt_cli *cli, const char *chain,
                              const struct vt_address *to)
{
    const char *text =
        vt_cli_recipient_text(vt_cli_judge_recipient(cli, chain, to));

    if (text != NULL) {
        (void)fprintf(stderr, "warning: on chain %s, %s\n", chain, text);
    }
}

/* Every kind that pays on its own chain calls the recipient `to`. A move has
 * the recipient of another chain, which its command checks. */
static void warn_of_payment(struct vt_cli *cli, const char *chain,
                            const struct vt_tx *tx)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    union vt_any_record payload;
    struct vt_address to;

    if (type == NULL || (type->flags & VT_KIND_ACTION) == 0 ||
        vt_record_decode(type->record, tx->payload, &payload) != VT_OK) {
        return;
    }
    for (uint32_t i = 0; i < type->record->field_count; i++) {
        const struct vt_field_type *field = &type->record->fields[i];

        if (strcmp(field->name, "to") != 0 || field->size != sizeof to) {
            continue;
        }
        memcpy(&to, payload.bytes + field->offset, sizeof to);
        /* A payment within the sender's scheme needs no further request. */
        if (to.b[0] != tx->sender.b[0]) {
            vt_cli_warn_of_recipient(cli, chain, &to);
        }
    }
}

/* ---- assets -------------------------------------------------------------- */

void vt_cli_warn_of_closed_origin(const struct vt_json *asset)
{
    if (vt_json_bool_or(asset, "origin_closed", 0)) {
        (void)fprintf(stderr,
                      "warning: %s can no longer be redeemed, because the "
                      "chain that issued it has closed\n",
                      vt_json_label(asset, "symbol"));
    }
}

/* ---- what rule version 3 refuses or settles ------------------------------ */

void vt_cli_warn_of_old_rules(const char *chain, const char *problem)
{
    (void)fprintf(stderr,
                  "warning: under the rules of chain %s, %s; `vtchain chain "
                  "upgrade %s --rules %u` changes that\n",
                  chain, problem, chain, VT_RULES_ENDINGS);
}

static int seals_paused_contract(struct vt_cli *cli, const char *chain,
                                 const struct vt_tx *tx)
{
    struct vt_tx_contract p;
    char status[32];

    if (tx->kind != VT_TX_CONTRACT ||
        vt_tx_contract_decode(tx->payload, &p) != VT_OK ||
        p.act != VT_CONTRACT_SEAL) {
        return 0;
    }
    ask_status(cli, chain, &p.contract, status);
    return strcmp(status, "paused") == 0;
}

/* vt_amendment_add writes each assignment below a section of its own. */
static int ends_elections(const struct vt_tx *tx)
{
    static const char key[] = "[election]\nevery";
    const uint8_t *end;
    const uint8_t *at;
    struct vt_tx_switch p;

    if (tx->kind != VT_TX_SWITCH ||
        vt_tx_switch_decode(tx->payload, &p) != VT_OK || p.options.len == 0 ||
        vt_amendment_version(&p) >= VT_RULES_ENDINGS) {
        return 0;
    }
    at = memmem(p.options.ptr, p.options.len, key, strlen(key));
    if (at == NULL) {
        return 0;
    }
    end = p.options.ptr + p.options.len;
    at += strlen(key);
    while (at < end && (*at == ' ' || *at == '=' || *at == '0')) {
        at++;
    }
    return at == end || *at == '\n';
}

static void warn_of_endings(struct vt_cli *cli, const char *chain,
                            const struct vt_tx *tx)
{
    if (seals_paused_contract(cli, chain, tx)) {
        vt_cli_warn_of_old_rules(chain,
                                 "a paused contract that is made immutable can "
                                 "never be resumed, and keeps its funds");
    }
    if (ends_elections(tx)) {
        vt_cli_warn_of_old_rules(
            chain, "nobody can withdraw stake while elections are off");
    }
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->warn_of_loss != NULL &&
            vt_cli_extensions[i]->warn_of_loss(cli, chain, tx) != 0) {
            vt_cli_forget_error(cli);
        }
    }
}

void vt_cli_warn_of_loss(struct vt_cli *cli, const char *chain,
                         const struct vt_json *status, const struct vt_tx *tx)
{
    struct vt_tx_compound compound;
    struct vt_tx action;

    warn_of_payment(cli, chain, tx);
    if (tx->kind == VT_TX_COMPOUND &&
        vt_tx_compound_decode(tx->payload, &compound) == VT_OK) {
        while (vt_compound_take(tx, &compound.actions, &action)) {
            warn_of_payment(cli, chain, &action);
        }
    }
    if (vt_json_u64_or(status, "rules", 1) < VT_RULES_ENDINGS) {
        warn_of_endings(cli, chain, tx);
    }
}
