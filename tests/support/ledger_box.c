/* SPDX-License-Identifier: Apache-2.0
 *
 * ledger_box.c - see ledger_box.h.
 */
#include "support/ledger_box.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"
#include "ledger/module.h"
#include "modules/bank/changes.h"
#include "unit/suite.h"

#include <string.h>

void vt_box_begin(struct vt_ledger_box *box, const char *section,
                  uint32_t count)
{
    struct vt_buf text = VT_BUF_INIT(65536);
    struct vt_err err = VT_ERR_INIT;
    char shown[VT_BOX_PEOPLE][91];

    memset(box, 0, sizeof *box);
    for (uint32_t i = 0; i < VT_BOX_PEOPLE; i++) {
        uint8_t key[32] = {(uint8_t)(i + 1)};

        vt_address_from_key(VT_SCHEME_SCHNORR, vt_view_of(key, 32),
                            &box->people[i]);
        (void)vt_address_format("vt", &box->people[i], shown[i]);
    }
    (void)vt_buf_printf(&text,
                        "[chain]\nname = t\nconsensus = pbft\n"
                        "genesis_time = 1000000\n"
                        "[economy]\ntoken_supply = 1500\n"
                        "[genesis]\n%s = 1500 BVC\n",
                        shown[0]);
    if (section != NULL) {
        (void)vt_buf_printf(&text, "[%s]\n", section);
    }
    for (uint32_t i = 0; i < count; i++) {
        (void)vt_buf_printf(&text, "p%u = %s\n", i, shown[i]);
    }
    ck_assert_msg(vt_chain_config_load_text("t.ini", vt_buf_text(&text),
                                            text.len, &box->config,
                                            &err) == VT_OK &&
                      vt_rules_new(box->config, &box->rules, &err) == VT_OK &&
                      vt_rules_genesis(box->rules, &box->state, &err) == VT_OK,
                  "%s", err.text);
    vt_buf_fini(&text);
}

void vt_box_end(struct vt_ledger_box *box)
{
    vt_state_unref(box->state);
    vt_rules_free(box->rules);
    vt_chain_config_free(box->config);
}

void vt_box_open(struct vt_ledger_box *box)
{
    struct vt_exec_block block = {.proposer = box->people[0],
                                  .recovery = box->recovery};

    box->recovery = vt_view_of(NULL, 0);
    block.parent_time_ms = 1000000 + (int64_t)box->height;
    box->height += 1 + box->gap_ms;
    box->gap_ms = 0;
    block.height = box->height;
    block.now = box->now;
    block.now.scheme = box->scheme;
    block.time_ms = 1000000 + (int64_t)box->height;
    ck_assert_int_eq(vt_exec_new(box->rules, box->state, &block, &box->exec),
                     VT_OK);
}

void vt_box_close(struct vt_ledger_box *box)
{
    const struct vt_receipt *receipts;
    const struct vt_state_change *changes;
    struct vt_state *next;
    struct vt_hash root;
    size_t count;

    ck_assert_int_eq(vt_exec_finish(box->exec, &next, &receipts, &count, &root),
                     VT_OK);
    ck_assert_pstr_eq(vt_bank_audit_postings(box->exec), NULL);
    if (count > 0) {
        box->last = receipts[count - 1];
    }
    for (int ledger = 0; ledger < VT_LEDGER_COUNT; ledger++) {
        vt_exec_changes(box->exec, (enum vt_ledger_kind)ledger, &changes,
                        &count);
        for (size_t i = 0; i < count; i++) { /* what the store is given */
            struct vt_view v;

            ck_assert_int_eq(vt_state_get(next, (enum vt_ledger_kind)ledger,
                                          &changes[i].key, &v),
                             changes[i].value.len == 0 ? VT_E_NOTFOUND : VT_OK);
            ck_assert(changes[i].value.len == 0 ||
                      vt_view_eq(v, changes[i].value));
        }
    }
    vt_state_unref(box->state);
    box->state = next;
    vt_exec_free(box->exec);
}

uint32_t vt_box_say(struct vt_ledger_box *box, uint32_t who, uint16_t kind,
                    struct vt_view payload)
{
    struct vt_tx tx = {.version = 1,
                       .scheme = 1,
                       .nonce = box->nonces[who],
                       .valid_until = box->valid_until,
                       .kind = kind,
                       .gas_limit = box->gas_limit,
                       .fee = vt_amount_u64(box->fee),
                       .sender = box->people[who],
                       .payload = payload};
    uint32_t code = 0;

    ck_assert_int_eq(vt_exec_tx(box->exec, &tx, &code), VT_OK);
    box->nonces[who] += vt_tx_code_is_void(code) == 0;
    return code;
}

uint32_t vt_box_send(struct vt_ledger_box *box, uint32_t who, uint16_t kind,
                     const void *record, struct vt_buf *result)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    ck_assert_int_eq(
        vt_record_encode(vt_tx_type_find(kind)->record, record, &bytes), VT_OK);
    vt_box_open(box);
    code = vt_box_say(box, who, kind, vt_buf_view(&bytes));
    if (result != NULL) {
        (void)vt_buf_put(result, box->exec->result.data, box->exec->result.len);
    }
    vt_box_close(box);
    vt_buf_fini(&bytes);
    return code;
}
