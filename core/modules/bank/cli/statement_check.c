/* SPDX-License-Identifier: Apache-2.0
 *
 * statement_check.c - writes a statement anew from proven bytes alone, and
 * compares the file with it.
 */
#include "modules/bank/cli/statement_check.h"

#include "api/show_posting.h"
#include "base/bytes.h"
#include "base/status.h"
#include "cli/scoped.h"
#include "ledger/posting_count.h"
#include "ledger/posting_tree.h"
#include "modules/bank/bank.h"

#include <inttypes.h>

#define PATH_MAX_BYTES ((size_t)64 * VT_HASH_LEN)

struct check {
    const struct vt_statement_ground *ground;
    struct vt_err *err;
    struct vt_address address;
    struct vt_hash id;
    struct vt_asset asset;
    struct vt_state *origin; /* the proven entries for its label, or NULL */
    uint64_t from_ms, to_ms;
    struct vt_posting_tree tree;

    /* How far the postings have been read. */
    struct vt_entry_place last;
    uint64_t sequence; /* of the last entry; 0 before the first */
    int has_earlier, is_past_period;
    struct vt_amount opening, balance;
    struct vt_json_maker entries;
};

#define REFUSE(c, ...) vt_err_set((c)->err, VT_E_CORRUPT, __VA_ARGS__)

/* ---- entries of the state ------------------------------------------------ */

/* Decodes a proven entry, and leaves *out as it is if there is none. */
static vt_status read_entry(struct check *c, const struct vt_json *file,
                            const char *path, enum vt_ledger_kind ledger,
                            const struct vt_hash *key,
                            const struct vt_record_type *record, void *out)
{
    SCOPED_BUF proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_view value;
    int exists;

    if (vt_json_get_hex(file, path, &proof, c->err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    return vt_state_check_proof(&c->ground->header.state_root, ledger, key,
                                vt_buf_view(&proof), &exists,
                                &value) == VT_OK &&
                   (!exists || vt_record_decode(record, value, out) == VT_OK)
               ? VT_OK
               : REFUSE(c, "%s does not lead to the state root", path);
}

static vt_status read_origin(struct check *c, const struct vt_json *file)
{
    SCOPED_BUF proofs = VT_BUF_INIT(VT_ORIGIN_PROOF_MAX);

    if (vt_json_at(file, "proof.origin") == NULL) {
        return VT_OK;
    }
    if (vt_json_get_hex(file, "proof.origin", &proofs, c->err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    return vt_asset_origin_check(
               c->ground->rules, &c->ground->header.state_root, &c->id,
               &c->asset, vt_buf_view(&proofs), &c->origin) == VT_OK
               ? VT_OK
               : REFUSE(c, "proof.origin does not prove the issuing chain");
}

static vt_status read_asset(struct check *c, const struct vt_json *file)
{
    struct vt_hash key;

    if (vt_asset_is_native(&c->id)) {
        vt_asset_native(c->ground->rules, &c->id, &c->asset);
        return VT_OK;
    }
    vt_asset_key(&c->id, &key);
    if (read_entry(c, file, "proof.asset", VT_LEDGER_ASSET, &key,
                   &vt_asset_record, &c->asset) != VT_OK) {
        return VT_E_CORRUPT;
    }
    return c->asset.name[0] != '\0' ? read_origin(c, file)
                                    : REFUSE(c, "the asset does not exist");
}

static vt_status read_balance(struct check *c, const struct vt_json *file,
                              struct vt_amount *out)
{
    const int is_native = vt_asset_is_native(&c->id);
    struct vt_account account = {0};
    struct vt_holding holding = {0};
    struct vt_hash key;
    vt_status status;

    vt_balance_key(&c->address, &c->id, &key);
    status = read_entry(c, file, "proof.balance", VT_LEDGER_ASSET, &key,
                        is_native ? &vt_account_record : &vt_holding_record,
                        is_native ? (void *)&account : &holding);
    *out = !is_native                          ? holding.amount
           : vt_hash_eq(&c->id, &vt_asset_gas) ? account.gas
                                               : account.token;
    return status;
}

static vt_status read_count(struct check *c, const struct vt_json *file,
                            uint64_t *out)
{
    SCOPED_BUF proof = VT_BUF_INIT(VT_PROOF_MAX);

    if (vt_json_get_hex(file, "proof.count", &proof, c->err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    return vt_balance_count_check(&c->ground->header.state_root, &c->address,
                                  &c->id, vt_buf_view(&proof), out) == VT_OK
               ? VT_OK
               : REFUSE(c, "proof.count does not lead to the state root");
}

/* ---- postings ------------------------------------------------------------ */

/* The entries have consecutive numbers, which begin before the period or at 1.
 * So none is missing between them, whatever their amounts. */
static vt_status add_entry(struct check *c,
                           const struct vt_statement_entry *entry)
{
    const struct vt_describe d = {
        .json = &c->entries, .rules = c->ground->rules, .state = c->origin};
    const int is_earlier = entry->at.time_ms < c->from_ms;

    if (!vt_entry_is_before(c->last, entry->at)) {
        return REFUSE(c, "a posting of block %" PRIu64 " is out of order",
                      entry->height);
    }
    if (vt_entry_sequence(entry) != c->sequence + 1 &&
        (c->sequence > 0 || !is_earlier)) {
        return REFUSE(c, "entries are missing before one of block %" PRIu64,
                      entry->height);
    }
    if (is_earlier) {
        c->has_earlier = 1;
        c->opening = c->balance = vt_entry_balance(entry);
    } else if (c->sequence == 0) {
        c->opening = c->balance = vt_entry_balance_before(entry);
    }
    c->last = entry->at;
    c->sequence = vt_entry_sequence(entry);
    c->is_past_period = entry->at.time_ms >= c->to_ms;
    if (!is_earlier && !c->is_past_period) {
        c->balance = vt_entry_balance(entry);
        vt_show_statement_entry(&d, entry, &c->asset);
    }
    return VT_OK;
}

static vt_status add_sides(struct check *c, struct vt_statement_entry *entry)
{
    const struct vt_posting *posting = &entry->posting;
    const struct vt_view reference = posting->cause.reference;
    const int is_debited = vt_party_is(&posting->from, &c->address);
    const int is_credited = vt_party_is(&posting->to, &c->address);

    if (!vt_hash_eq(&posting->asset, &c->id) || !(is_debited || is_credited)) {
        return REFUSE(c,
                      "a posting of block %" PRIu64 " belongs to another "
                      "account or asset",
                      entry->height);
    }
    if (reference.len > 0) {
        memcpy(entry->reference, reference.ptr, reference.len);
    }
    if (is_debited && add_entry(c, entry) != VT_OK) {
        return VT_E_CORRUPT;
    }
    entry->at.line++;
    return is_credited ? add_entry(c, entry) : VT_OK;
}

static vt_status read_path(struct check *c, const struct vt_json *json,
                           struct vt_buf *out)
{
    if (vt_json_get_hex(json, "path", out, c->err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    return out->len % VT_HASH_LEN == 0
               ? VT_OK
               : REFUSE(c, "a path does not consist of whole hashes");
}

static vt_status add_posting(struct check *c, const struct vt_json *json,
                             const struct vt_posted_block *block)
{
    struct vt_statement_entry entry = {.height = block->height,
                                       .tx_count = block->tx_count};
    SCOPED_BUF bytes = VT_BUF_INIT(VT_POSTING_MAX);
    SCOPED_BUF path = VT_BUF_INIT(PATH_MAX_BYTES);
    struct vt_view encoded;
    struct vt_hash leaf;
    uint64_t number;

    if (vt_json_get_u64(json, "number", &number, c->err) != VT_OK ||
        vt_json_get_hash(json, "tx", &entry.tx, c->err) != VT_OK ||
        vt_json_get_hex(json, "bytes", &bytes, c->err) != VT_OK ||
        read_path(c, json, &path) != VT_OK) {
        return VT_E_CORRUPT;
    }
    encoded = vt_buf_view(&bytes);
    vt_posting_leaf(&entry.tx, encoded, &leaf);
    if (!vt_merkle_check(&leaf, number, block->posting_count,
                         (const void *)path.data, path.len / VT_HASH_LEN,
                         &block->root) ||
        !vt_posting_take(&encoded, &entry.posting)) {
        return REFUSE(c, "block %" PRIu64 " has no such posting %" PRIu64,
                      block->height, number);
    }
    entry.at = (struct vt_entry_place){block->time_ms, 2 * (uint32_t)number};
    return add_sides(c, &entry);
}

static vt_status read_block(struct check *c, const struct vt_json *json,
                            struct vt_posted_block *out)
{
    SCOPED_BUF path = VT_BUF_INIT(PATH_MAX_BYTES);
    uint64_t txs, postings, number;
    struct vt_hash leaf;

    if (vt_json_get_u64(json, "height", &out->height, c->err) != VT_OK ||
        vt_json_get_u64(json, "time_ms", &out->time_ms, c->err) != VT_OK ||
        vt_json_get_u64(json, "tx_count", &txs, c->err) != VT_OK ||
        vt_json_get_u64(json, "posting_count", &postings, c->err) != VT_OK ||
        vt_json_get_hash(json, "root", &out->root, c->err) != VT_OK ||
        vt_json_get_u64(json, "leaf", &number, c->err) != VT_OK ||
        read_path(c, json, &path) != VT_OK) {
        return VT_E_CORRUPT;
    }
    out->tx_count = (uint32_t)txs;
    out->posting_count = (uint32_t)postings;
    vt_posted_block_leaf(out, &leaf);
    return (txs | postings) <= UINT32_MAX &&
                   vt_posting_tree_has(&c->tree, &leaf, number,
                                       (const void *)path.data,
                                       path.len / VT_HASH_LEN)
               ? VT_OK
               : REFUSE(c, "the chain has no such block %" PRIu64, out->height);
}

static vt_status add_blocks(struct check *c, const struct vt_json *file)
{
    const struct vt_json *blocks = NULL;
    vt_status status = vt_json_get_array(file, "proof.blocks", &blocks, c->err);

    for (size_t i = 0; i < vt_json_count(blocks) && status == VT_OK; i++) {
        const struct vt_json *postings = NULL;
        struct vt_posted_block block;

        status = read_block(c, vt_json_item(blocks, i), &block);
        if (status == VT_OK) {
            status = vt_json_get_array(vt_json_item(blocks, i), "postings",
                                       &postings, c->err);
        }
        for (size_t k = 0; k < vt_json_count(postings) && status == VT_OK;
             k++) {
            status = add_posting(c, vt_json_item(postings, k), &block);
        }
    }
    return status;
}

/* ---- the statement ------------------------------------------------------- */

static vt_status read_subject(struct check *c, const struct vt_json *file)
{
    const char *address;

    if (vt_json_get_text(file, "address", &address, c->err) != VT_OK ||
        vt_address_read(address, &c->address, c->err) != VT_OK ||
        vt_json_get_hash(file, "asset", &c->id, c->err) != VT_OK ||
        vt_json_get_u64(file, "to_ms", &c->to_ms, c->err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    c->from_ms = vt_json_u64_or(file, "from_ms", 0);
    return c->from_ms < c->to_ms &&
                   c->to_ms <= (uint64_t)c->ground->header.time_ms
               ? read_asset(c, file)
               : REFUSE(c, "the period is empty, or ends after the header");
}

static vt_status follow_balances(struct check *c, const struct vt_json *file)
{
    struct vt_amount latest;
    struct vt_hash key;
    uint64_t count;

    vt_posting_tree_key(&key);
    if (read_subject(c, file) != VT_OK ||
        read_entry(c, file, "proof.state.proof", VT_LEDGER_LOG, &key,
                   &vt_posting_tree_record, &c->tree) != VT_OK ||
        read_balance(c, file, &latest) != VT_OK ||
        read_count(c, file, &count) != VT_OK || add_blocks(c, file) != VT_OK) {
        return VT_E_CORRUPT;
    }
    if (!c->has_earlier &&
        c->from_ms < vt_posting_tree_since(&c->tree, c->ground->rules)) {
        return REFUSE(c, "the period begins before rule version 3");
    }
    if (c->sequence == 0) {
        c->opening = c->balance = latest;
    }
    return c->is_past_period || c->sequence == count
               ? VT_OK
               : REFUSE(c, "entries are missing at the end");
}

static vt_status make_statement(const struct check *c,
                                const struct vt_json *entries,
                                struct vt_json **out)
{
    struct vt_json_maker m;
    const struct vt_describe d = {
        .json = &m, .rules = c->ground->rules, .state = c->origin};

    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", c->ground->chain);
    vt_describe_address(&d, "address", c->address);
    vt_describe_hash(&d, "asset", c->id);
    vt_describe_asset_symbol(&d, "symbol", &c->id, &c->asset);
    vt_describe_number(&d, "decimals", c->asset.decimals);
    vt_describe_number(&d, "height", c->ground->header.exec_height);
    vt_describe_decimal(&d, "opening", c->opening, c->asset.decimals);
    if (c->from_ms > 0) {
        vt_describe_number(&d, "from_ms", c->from_ms);
    }
    vt_describe_number(&d, "to_ms", c->to_ms);
    vt_json_put(&m, "entries", entries);
    vt_describe_decimal(&d, "closing", c->balance, c->asset.decimals);
    return vt_json_end(&m, out);
}

/* People and programs read the file itself, so it must say nothing else. */
static vt_status compare(struct check *c, const struct vt_json *file,
                         const struct vt_json *proven)
{
    for (size_t i = 0; i < vt_json_count(proven); i++) {
        const char *name;
        const struct vt_json *value = vt_json_member(proven, i, &name);

        if (!vt_json_equal(value, vt_json_at(file, name))) {
            return REFUSE(c, "it proves something else than `%s` says", name);
        }
    }
    return vt_json_count(file) == vt_json_count(proven) + 1
               ? VT_OK
               : REFUSE(c, "the file has members that it does not prove");
}

vt_status vt_statement_check(const struct vt_json *file,
                             const struct vt_statement_ground *ground,
                             struct vt_json **out, struct vt_err *err)
{
    struct check c = {.ground = ground, .err = err};
    SCOPED_JSON entries = NULL;
    SCOPED_JSON proven = NULL;
    vt_status status;

    vt_json_begin_array(&c.entries);
    status = follow_balances(&c, file);
    if (vt_json_end(&c.entries, &entries) != VT_OK ||
        (status == VT_OK && make_statement(&c, entries, &proven) != VT_OK)) {
        status = vt_err_set(err, VT_E_NOMEM, "out of memory");
    }
    vt_state_unref(c.origin);
    status = status == VT_OK ? compare(&c, file, proven) : status;
    *out = status == VT_OK ? vt_json_hold(proven) : NULL;
    return status;
}
