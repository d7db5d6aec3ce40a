/* SPDX-License-Identifier: Apache-2.0
 *
 * outcome.c - see outcome.h.
 */
#include "cli/tx/outcome.h"

#include "cli/tx/process.h"
#include "ledger/address.h"

#include <string.h>

static const char *gap_text(const char *gap)
{
    return strcmp(gap, "light_node") == 0 ? "a light node cannot prove them"
           : strcmp(gap, "page_limit") == 0
               ? "the list is too large; see `vtchain tx show`"
           : strcmp(gap, "pruned") == 0
               ? "this node's journal does not reach back to that block"
               : "this node keeps no journal";
}

/* The ledger's own addresses are zeros but for the last byte. */
static const char *party_of(const struct vt_json *payment, const char *side)
{
    static const char *const names[] = {"the burn address", "the ledger",
                                        "the custody of outside assets",
                                        "the reserve of the EVM"};
    constexpr size_t last = VT_ADDRESS_LEN - 1;
    const char *text = vt_json_text_or(payment, side, "");
    struct vt_address address;

    return vt_address_parse(text, &address, NULL) == VT_OK &&
                   memcmp(address.b, vt_address_black_hole.b, last) == 0 &&
                   address.b[last] < sizeof names / sizeof *names
               ? names[address.b[last]]
               : text;
}

bool vt_cli_payment_line(const struct vt_json *outcome, size_t number,
                         struct vt_buf *out)
{
    const struct vt_json *payments = vt_json_at(outcome, "payments");
    const struct vt_json *payment = vt_json_item(payments, number);
    const char *gap = vt_json_text_or(outcome, "payments_unknown", NULL);

    vt_buf_clear(out);
    if (payment != NULL) {
        vt_json_expand(payment, "  {amount} {symbol}", out);
        (void)vt_buf_printf(out, " from %s to %s ", party_of(payment, "from"),
                            party_of(payment, "to"));
        vt_json_expand(payment,
                       vt_json_at(payment, "reference") == NULL
                           ? "({reason})"
                           : "({reason}: {reference})",
                       out);
    } else if (number == 0 && gap != NULL) {
        (void)vt_buf_printf(out, "  The payments are not known: %s.",
                            gap_text(gap));
    } else if (number == vt_json_count(payments) &&
               vt_json_at(outcome, "payments_omitted") != NULL) {
        vt_json_expand(outcome, "  and {payments_omitted} more payments", out);
    }
    return out->len > 0;
}

void vt_cli_print_outcome(const struct vt_json *outcome,
                          const struct vt_json *process)
{
    struct vt_buf line = VT_BUF_INIT(VT_PAYMENT_LINE_MAX);

    if (outcome == NULL) {
        return;
    }
    vt_json_show(outcome, "{says.en}\n");
    for (size_t i = 0; vt_cli_payment_line(outcome, i, &line); i++) {
        (void)printf("%s\n", vt_buf_text(&line));
    }
    if (vt_json_at(outcome, "fee") != NULL) {
        vt_json_show(outcome,
                     "  {fee.amount} {fee.symbol} from {fee.payer} (fee)\n");
    }
    vt_cli_print_process(process);
    (void)printf("\n");
    vt_buf_fini(&line);
}
