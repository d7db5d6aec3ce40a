/* SPDX-License-Identifier: Apache-2.0
 *
 * export.c - see export.h.
 */
#include "modules/bank/cli/export/export.h"

#include "base/bytes.h"
#include "base/utc.h"
#include "base/utf8.h"
#include "cli/fetch.h"
#include "cli/table.h"
#include "cli/tx/process.h"
#include "modules/bank/bank.h"

#include <errno.h>

/* ---- rows ---------------------------------------------------------------- */

static void put_time(struct vt_export *e, const struct vt_json *object)
{
    const int64_t ms = (int64_t)vt_json_u64_or(object, "time_ms", 0);
    char text[VT_UTC_SIZE];

    vt_utc_format(ms, ' ', text)[VT_UTC_SECONDS_LEN] = '\0';
    vt_csv_put_word(&e->writer, text);
}

/* Anybody can give an issued asset a well-known symbol, so it goes by its id.
 * `holder` names the asset; a call's `value` is in the token. */
static void put_funds(struct vt_export *e, const char *amount,
                      const struct vt_json *holder)
{
    const char *symbol = vt_json_at(holder, "symbol") == NULL &&
                                 vt_json_at(holder, "value") != NULL
                             ? vt_json_text_or(e->status, "token.symbol", "")
                             : vt_json_label(holder, "symbol");
    struct vt_hash asset;
    const int is_issued =
        vt_json_get_hash(holder, "asset", &asset, NULL) == VT_OK &&
        !vt_asset_is_native(&asset);

    vt_csv_put_amount(&e->writer, amount);
    if (is_issued || symbol[0] == '\0') {
        vt_csv_put_word(&e->writer, vt_json_text_or(holder, "asset", ""));
    } else {
        vt_csv_put_text(&e->writer, symbol);
    }
    vt_csv_put_text(&e->writer, symbol);
}

/* The API gives text that is not printable, such as a line break, in hex. */
static int read_text(const struct vt_json *tx, const char *key,
                     const char *hex_key, struct vt_buf *out)
{
    int is_text = 1;

    if (vt_json_get_hex(tx, hex_key, out, NULL) != VT_OK) {
        return vt_buf_printf(out, "%s", vt_json_text_or(tx, key, "")) == VT_OK;
    }
    for (size_t at = 0, len = 0; at < out->len && is_text; at += len) {
        const uint8_t *c = out->data + at;

        len = vt_utf8_len(c, out->len - at);
        is_text = len > 0 && (vt_utf8_is_plain(vt_view_of(c, len)) ||
                              *c == '\n' || *c == '\r' || *c == '\t');
    }
    if (!is_text) {
        vt_buf_clear(out);
        (void)vt_buf_printf(out, "0x%s", vt_json_text_or(tx, hex_key, ""));
    }
    return out->failed == VT_OK;
}

/* Splits ["method",arguments...] as text, since a JSON library rounds numbers.
 */
static void put_call(struct vt_export *e, struct vt_buf *input)
{
    const char *text = vt_buf_text(input);
    char method[80] = "";
    size_t len = 0;

    if (strncmp(text, "[\"", 2) == 0) {
        len = strcspn(text + 2, "\"\\");
    }
    if (len > 0 && len < sizeof method && text[len + 2] == '"' &&
        (text[len + 3] == ',' || text[len + 3] == ']')) {
        const size_t start = len + 2 + (text[len + 3] == ',');

        memcpy(method, text + 2, len);
        input->data[start] = '[';
        text += start;
    }
    vt_csv_put_text(&e->writer, method);
    vt_csv_put_text(&e->writer, text);
}

static const struct vt_json *chosen_tx(const struct vt_export *e, size_t index)
{
    return vt_json_item(vt_json_at(e->page, "txs"), e->chosen[index]);
}

static void ask_receipt(void *ctx, size_t index, struct vt_json_maker *params)
{
    vt_json_put_text(params, "id",
                     vt_json_text_or(chosen_tx(ctx, index), "id", ""));
}

static const char *const titles[] = {
    "time_utc", "height", "index",  "transaction", "kind",    "result",
    "from",     "to",     "amount", "asset",       "symbol",  "fee",
    "burned",   "memo",   "method", "args",        "sponsor", NULL};

/* Returns NULL after the last action. Only a compound transaction has several;
 * any other is its own single action. */
static const struct vt_json *action_of(const struct vt_json *tx, size_t number)
{
    const struct vt_json *actions = vt_json_at(tx, "actions");

    if (vt_json_count(actions) == 0) {
        return number == 0 ? tx : NULL;
    }
    return vt_json_at(vt_json_item(actions, number), "action");
}

static int is_account(const struct vt_export *e, const struct vt_json *object,
                      const char *key)
{
    struct vt_address address;

    return e->account != NULL &&
           vt_address_parse(vt_json_text_or(object, key, ""), &address, NULL) ==
               VT_OK &&
           vt_address_eq(&address, e->account);
}

static int is_wanted(const struct vt_export *e, const struct vt_json *tx,
                     const struct vt_json *action)
{
    return e->account == NULL || is_account(e, tx, "sender") ||
           is_account(e, tx, "sponsor") || is_account(e, action, "to") ||
           is_account(e, action, "contract");
}

/* ---- postings ------------------------------------------------------------ */

static const char *unsigned_text(const struct vt_json *entry, const char *key)
{
    const char *text = vt_json_text_or(entry, key, "0");

    return text + (text[0] == '-');
}

static int is_text(const struct vt_json *object, const char *key,
                   const char *expected)
{
    return strcmp(vt_json_text_or(object, key, ""), expected) == 0;
}

static void end_row(struct vt_export *e, int empty_cells)
{
    while (empty_cells-- > 0) {
        vt_csv_put_word(&e->writer, "");
    }
    vt_csv_end_record(&e->writer);
    e->rows++;
}

static int write_posting(struct vt_export *e, struct vt_block_posting *posting)
{
    const struct vt_json *entry = posting->entry;
    const uint64_t index = vt_json_u64_or(entry, "index", UINT64_MAX);
    struct vt_csv_writer *w = &e->writer;
    struct vt_buf memo = VT_BUF_INIT(4 * (size_t)VT_TX_MAX);
    const int is_read = read_text(entry, "reference", "reference_hex", &memo);

    posting->is_used = 1;
    if (e->postings.height == 0) {
        vt_csv_put_word(w, "");
    } else {
        put_time(e, entry);
    }
    vt_csv_put_u64(w, e->postings.height);
    if (index == UINT64_MAX) {
        vt_csv_put_word(w, "");
    } else {
        vt_csv_put_u64(w, index);
    }
    vt_csv_put_word(w, vt_json_text_or(entry, "tx", ""));
    vt_csv_put_word(w, vt_json_text_or(entry, "reason", ""));
    vt_csv_put_word(w, "done");
    vt_csv_put_word(w, vt_json_text_or(entry, "from", ""));
    vt_csv_put_word(w, vt_json_text_or(entry, "to", ""));
    put_funds(e, unsigned_text(entry, "amount"), entry);
    vt_csv_put_word(w, "");
    vt_csv_put_word(w, "");
    vt_csv_put_text(w, vt_buf_text(&memo));
    end_row(e, 3);
    vt_buf_fini(&memo);
    return is_read ? 0 : vt_cli_no_memory(e->cli);
}

/* Writes the unused postings of the loaded block's transactions below `end`.
 * With UINT64_MAX, it also writes those of timers and of the block itself. */
static int write_postings(struct vt_export *e, uint64_t end)
{
    const struct vt_account_postings *p = &e->postings;
    int code = 0;

    e->next_posting = end == UINT64_MAX ? 0 : e->next_posting;
    for (; e->next_posting < p->count && code == 0; e->next_posting++) {
        struct vt_block_posting *posting = &p->block[e->next_posting];
        const uint64_t index =
            vt_json_u64_or(posting->entry, "index", UINT64_MAX);

        if (index >= end && index != UINT64_MAX) {
            break;
        }
        if (!posting->is_used && (index < end || end == UINT64_MAX)) {
            code = write_posting(e, posting);
        }
    }
    return code;
}

/* Writes all postings below that height, and loads those of that block. */
static int reach_block(struct vt_export *e, uint64_t height)
{
    struct vt_account_postings *p = &e->postings;
    int code = 0;

    while (e->account != NULL && p->height < height && code == 0) {
        const uint64_t next = vt_postings_next_height(p);

        code = write_postings(e, UINT64_MAX);
        e->next_posting = 0;
        if (code == 0) {
            code = vt_postings_load(p, next < height ? next : height);
        }
    }
    return code;
}

/* The genesis file's allocations are the statements' opening balances. */
static void write_genesis(struct vt_export *e)
{
    struct vt_csv_writer *w = &e->writer;

    for (size_t i = 0; i < e->postings.asset_count; i++) {
        const struct vt_json *page = e->postings.assets[i].page;

        if (!is_text(page, "opening", "0")) {
            vt_csv_put_word(w, "");
            vt_csv_put_u64(w, 0);
            vt_csv_put_word(w, "");
            vt_csv_put_word(w, "");
            vt_csv_put_word(w, "genesis");
            vt_csv_put_word(w, "done");
            vt_csv_put_word(w, "supply");
            vt_csv_put_word(w, vt_json_text_or(page, "address", ""));
            put_funds(e, unsigned_text(page, "opening"), page);
            end_row(e, 6);
        }
    }
}

/* ---- transactions -------------------------------------------------------- */

/* What an action's row says about money. */
struct funds {
    const struct vt_json *holder; /* names the asset; NULL if nothing moved */
    char amount[64], burned[64];
};

static const char *recipient_of(const struct vt_json *action)
{
    return vt_json_text_or(action, "to",
                           vt_json_text_or(action, "contract", ""));
}

static const char *stated_amount(const struct vt_json *action)
{
    return vt_json_text_or(action, "amount",
                           vt_json_text_or(action, "value", ""));
}

/* The posting is the action's payment if it is the amount that the action
 * states, less a burn. The recipient's statement lacks that burn, and the
 * sender's has it as the next posting. */
static int take_payment(struct vt_export *e, size_t at,
                        const struct vt_json *action, struct funds *out)
{
    const struct vt_account_postings *p = &e->postings;
    struct vt_block_posting *payment = &p->block[at];
    struct vt_block_posting *next = at + 1 < p->count ? payment + 1 : NULL;
    struct vt_amount stated;
    struct vt_amount burned;
    struct vt_hash asset;

    if (vt_amount_parse(stated_amount(action), payment->decimals, &stated,
                        NULL) != VT_OK ||
        vt_amount_parse(unsigned_text(payment->entry, "units"), 0, &burned,
                        NULL) != VT_OK ||
        !vt_amount_sub(stated, burned, &burned) ||
        vt_json_get_hash(payment->entry, "asset", &asset, NULL) != VT_OK ||
        (!vt_amount_is_zero(burned) && !vt_hash_eq(&asset, &vt_asset_token))) {
        return 0;
    }
    vt_amount_format(burned, payment->decimals, out->burned);
    if (!vt_amount_is_zero(burned) && is_account(e, payment->entry, "from")) {
        if (next == NULL || !is_text(next->entry, "reason", "burn") ||
            strcmp(unsigned_text(next->entry, "amount"), out->burned) != 0) {
            return 0;
        }
        next->is_used = 1;
    }
    payment->is_used = 1;
    out->holder = payment->entry;
    vt_amount_format(stated, payment->decimals, out->amount);
    return 1;
}

static void find_posted(struct vt_export *e, const struct vt_json *tx,
                        const struct vt_json *action, struct funds *out)
{
    const struct vt_account_postings *p = &e->postings;
    const char *id = vt_json_text_or(tx, "id", "");

    for (size_t at = e->next_posting;
         at < p->count && is_text(p->block[at].entry, "tx", id); at++) {
        const struct vt_json *entry = p->block[at].entry;

        if (!p->block[at].is_used &&
            is_text(entry, "from", vt_json_text_or(tx, "sender", "")) &&
            is_text(entry, "to", recipient_of(action)) &&
            (vt_json_at(action, "asset") == NULL ||
             is_text(entry, "asset", vt_json_text_or(action, "asset", ""))) &&
            take_payment(e, at, action, out)) {
            return;
        }
    }
    (void)snprintf(out->burned, sizeof out->burned, "0");
}

/* Leaves out what is known to mislead. An invoice asks for its amount, a move
 * reaches its recipient on another chain, and a compound's burn is that of all
 * its recipients. */
static void find_stated(const struct vt_export *e, const struct vt_json *tx,
                        const struct vt_json *action,
                        const struct vt_json *costs, struct funds *out)
{
    const int is_recipient = e->account != NULL && !is_account(e, tx, "sender");

    if (!is_text(action, "kind", "invoice_create") &&
        !(is_recipient && (is_text(action, "kind", "move") ||
                           is_text(action, "kind", "move_onward")))) {
        out->holder = action;
        (void)snprintf(out->amount, sizeof out->amount, "%s",
                       stated_amount(action));
    }
    if (action == tx || !is_recipient) {
        (void)snprintf(out->burned, sizeof out->burned, "%s",
                       vt_json_text_or(costs, "burned", ""));
    }
}

/* `costs` is the receipt, or NULL if another row has the fee already. */
static int write_action(struct vt_export *e, const struct vt_json *action,
                        const struct funds *funds, const struct vt_json *costs)
{
    struct vt_csv_writer *w = &e->writer;
    struct vt_buf memo = VT_BUF_INIT(4 * (size_t)VT_TX_MAX);
    struct vt_buf input = VT_BUF_INIT(4 * (size_t)VT_TX_MAX);
    const int is_read = read_text(action, "memo", "memo_hex", &memo) &&
                        read_text(action, "input", "input_hex", &input);

    vt_csv_put_word(w, recipient_of(action));
    put_funds(e, funds->amount, funds->holder);
    vt_csv_put_amount(w, vt_json_text_or(costs, "fee", ""));
    vt_csv_put_amount(w, costs == NULL && strcmp(funds->burned, "0") == 0
                             ? ""
                             : funds->burned);
    vt_csv_put_text(w, vt_buf_text(&memo));
    put_call(e, &input);
    vt_buf_fini(&memo);
    vt_buf_fini(&input);
    return is_read ? 0 : vt_cli_no_memory(e->cli);
}

/* A receipt says only that the amount has left, and it may have come back. */
static void put_result(struct vt_export *e, const struct vt_json *tx,
                       const struct vt_json *action, const char *code)
{
    struct vt_hash id;

    if (strcmp(code, "done") != 0 || !vt_cli_may_be_refunded(action) ||
        vt_json_get_hash(tx, "id", &id, nullptr) != VT_OK) {
        vt_csv_put_word(&e->writer, code);
        return;
    }
    SCOPED_JSON process = vt_cli_tx_process(e->cli, &id, true);

    vt_csv_put_word(&e->writer,
                    vt_json_bool_or(process, "uncertain", false)
                        ? "unconfirmed"
                        : vt_json_text_or(process, "state", "unconfirmed"));
}

static int write_rows(void *ctx, size_t index, const struct vt_json *answer)
{
    struct vt_export *e = ctx;
    struct vt_csv_writer *w = &e->writer;
    const struct vt_json *tx = chosen_tx(e, index);
    const struct vt_json *costs = vt_json_at(answer, "receipt");
    const struct vt_json *action;
    const uint64_t position = e->first + e->chosen[index];
    int code = answer == NULL ? e->cli->exit_code : write_postings(e, position);

    for (size_t i = 0; code == 0 && (action = action_of(tx, i)) != NULL; i++) {
        struct funds funds = {0};

        if (!is_wanted(e, tx, action)) {
            continue;
        }
        if (e->account != NULL && is_text(answer, "receipt.code", "done")) {
            find_posted(e, tx, action, &funds);
        } else {
            find_stated(e, tx, action, costs, &funds);
        }
        put_time(e, e->page);
        vt_csv_put_u64(w, vt_json_u64_or(e->page, "height", 0));
        vt_csv_put_u64(w, position);
        vt_csv_put_word(w, vt_json_text_or(tx, "id", ""));
        vt_csv_put_word(w, vt_json_text_or(action, "kind", ""));
        put_result(e, tx, action,
                   vt_json_text_or(answer, "receipt.code", "unknown"));
        vt_csv_put_word(w, vt_json_text_or(tx, "sender", ""));
        code = write_action(e, action, &funds, costs);
        vt_csv_put_word(w, vt_json_text_or(tx, "sponsor", ""));
        end_row(e, 0);
        costs = NULL;
    }
    return code;
}

static int has_rows(const struct vt_export *e, const struct vt_json *tx)
{
    const struct vt_json *action;

    for (size_t i = 0; (action = action_of(tx, i)) != NULL; i++) {
        if (is_wanted(e, tx, action)) {
            return 1;
        }
    }
    return 0;
}

int vt_export_cannot_write(struct vt_cli *cli)
{
    return vt_cli_failed(cli, "the export cannot be written: %s",
                         strerror(errno));
}

int vt_export_page(void *ctx, const struct vt_json *page, uint64_t first)
{
    struct vt_export *e = ctx;
    const struct vt_json *txs = vt_json_at(page, "txs");
    struct vt_bulk fetch = {"tx.get", 0, ask_receipt, write_rows, e};
    int code;

    if (vt_json_count(txs) > VT_EXPORT_PAGE_MAX) {
        return vt_cli_failed(e->cli, "the node lists too many transactions");
    }
    e->page = page;
    e->first = first;
    for (size_t i = 0; i < vt_json_count(txs); i++) {
        if (has_rows(e, vt_json_item(txs, i))) {
            e->chosen[fetch.count++] = i;
        }
    }
    code = reach_block(e, vt_json_u64_or(page, "height", 0));
    code = code != 0 ? code : vt_bulk_call(e->cli, &fetch);
    return code == 0 && ferror(e->writer.to) ? vt_export_cannot_write(e->cli)
                                             : code;
}

void vt_export_begin(struct vt_export *e)
{
    vt_csv_begin(&e->writer, titles);
    if (e->account != NULL && !e->postings.is_searching && e->from == 1) {
        write_genesis(e);
    }
}

int vt_export_end(struct vt_export *e)
{
    return reach_block(e, UINT64_MAX);
}
