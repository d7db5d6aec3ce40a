/* SPDX-License-Identifier: Apache-2.0
 *
 * statement.c - fuzz target for a statement with a proof. The state root is the
 * one that the file claims, so that any file can reach every check.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "cli/scoped.h"
#include "fuzz/targets.h"
#include "ledger/rules.h"
#include "modules/bank/cli/statement_check.h"

#define DECIMALS 8u

static const struct vt_rules rules = {.token_name = "BVC",
                                      .gas_name = "BVG",
                                      .token_decimals = DECIMALS,
                                      .gas_decimals = DECIMALS};

static int adds_up(const struct vt_json *statement)
{
    const struct vt_json *entries = vt_json_at(statement, "entries");
    const uint32_t decimals =
        (uint32_t)vt_json_u64_or(statement, "decimals", 0);
    struct vt_amount sum = {0, 0};
    struct vt_amount amount = {0, 0};

    (void)vt_json_get_amount(statement, "opening", decimals, &sum, NULL);
    for (size_t i = 0; i < vt_json_count(entries); i++) {
        const char *units =
            vt_json_text_or(vt_json_item(entries, i), "units", "");
        const int is_debit = units[0] == '-';

        if (vt_amount_parse(units + is_debit, 0, &amount, NULL) != VT_OK ||
            !(is_debit ? vt_amount_sub : vt_amount_add)(sum, amount, &sum)) {
            return 0;
        }
    }
    (void)vt_json_get_amount(statement, "closing", decimals, &amount, NULL);
    return vt_amount_cmp(sum, amount) == 0;
}

void vt_fuzz_statement(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_statement_ground ground = {
        .chain = "main", .rules = &rules, .header.time_ms = INT64_MAX};
    SCOPED_BUF proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON statement = NULL;
    SCOPED_JSON file = NULL;

    (void)self;
    if (vt_json_parse(bytes, bytes.len, &file, NULL) != VT_OK ||
        vt_json_get_hex(file, "proof.state.proof", &proof, NULL) != VT_OK ||
        vt_state_proof_root(vt_buf_view(&proof), &ground.header.state_root) !=
            VT_OK) {
        return;
    }
    ground.header.height = vt_json_u64_or(file, "height", 0);
    if (vt_statement_check(file, &ground, &statement, &err) == VT_OK) {
        vt_fuzz_must(adds_up(statement), "a proven statement adds up");
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refusal has a reason");
    }
}
