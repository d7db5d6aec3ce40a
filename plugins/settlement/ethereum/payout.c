/* SPDX-License-Identifier: Apache-2.0
 *
 * payout.c - signs a payout as typed data (EIP-712), and calls the vault's
 * `pay`.
 */
#include "payout.h"

#include "answer.h"
#include "gas.h"
#include "submit.h"
#include "vault.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define PRICE_MAX (1000000 * ETH_GWEI)
#define PAYOUT_WORDS 6u
#define TRANSACTION_GAS 21000u

static const char domain_type[] =
    "EIP712Domain(string name,uint256 chainId,address verifyingContract)";
static const char domain_name[] = "VTChain vault";
static const char payout_type[] =
    "Payout(uint64 number,address token,address to,uint128 amount,"
    "bool isSweep,uint32 gas)";
static const char pay_function[] =
    "pay((uint64,address,address,uint128,bool,uint32),bytes)";
static const char move_function[] =
    "move((uint64,address,address,uint128,bool,uint32))";

struct order {
    uint8_t token[ETH_ADDRESS], to[ETH_ADDRESS];
    struct eth_bytes fields; /* the contract's struct Payout */
    uint8_t digest[32];
};

enum field { FIELD_TOKEN = 1, FIELD_TO, FIELD_AMOUNT };

static const uint8_t *field_of(const struct order *order, enum field field)
{
    return order->fields.at + (size_t)field * ETH_WORD;
}

static vt_status read_recipient(struct vt_ad *ad,
                                const struct vt_ad_payout *payout,
                                uint8_t to[ETH_ADDRESS], struct vt_err *err)
{
    static const uint8_t nobody[ETH_ADDRESS];

    if (payout->to_vault != NULL) {
        const vt_status status = eth_verify_vault(ad, payout->to_vault, err);

        if (status != VT_OK) {
            return status;
        }
        memcpy(to, payout->to_vault->locator.ptr, ETH_ADDRESS);
    } else if (!eth_read_data(payout->address, to, ETH_ADDRESS) ||
               memcmp(to, nobody, ETH_ADDRESS) == 0) {
        return outside_fail(err, VT_E_INVALID,
                            "%.64s is not an Ethereum address that can be paid",
                            payout->address);
    }
    return memcmp(to, payout->vault->locator.ptr, ETH_ADDRESS) != 0
               ? VT_OK
               : outside_fail(err, VT_E_INVALID, "a vault cannot pay itself");
}

static void put_fields(struct eth_bytes *out, const struct vt_ad_payout *payout,
                       const struct order *order, const uint8_t amount_be[32])
{
    eth_put_number(out, payout->number);
    eth_put_word(out, order->token, ETH_ADDRESS);
    eth_put_word(out, order->to, ETH_ADDRESS);
    eth_put(out, amount_be, ETH_WORD);
    eth_put_number(out, payout->to_vault != NULL);
    eth_put_number(out, eth_transfer_gas(payout->rate));
}

static void set_digest(struct order *order, uint64_t chain_id,
                       const uint8_t vault[ETH_ADDRESS])
{
    struct eth_bytes message = {2, {0x19, 0x01}};
    struct eth_bytes part = {0};

    eth_put_hash(&part, domain_type, strlen(domain_type));
    eth_put_hash(&part, domain_name, strlen(domain_name));
    eth_put_number(&part, chain_id);
    eth_put_word(&part, vault, ETH_ADDRESS);
    eth_put_hash(&message, part.at, part.len);

    part.len = 0;
    eth_put_hash(&part, payout_type, strlen(payout_type));
    eth_put(&part, order->fields.at, order->fields.len);
    eth_put_hash(&message, part.at, part.len);
    eth_keccak(message.at, message.len, order->digest);
}

static vt_status make_order(struct vt_ad *ad, const struct vt_ad_payout *payout,
                            struct order *order, struct vt_err *err)
{
    vt_status status = eth_read_token(payout->token, order->token, err);

    if (status == VT_OK && !eth_fits(payout->amount_be, 16)) {
        status = outside_fail(err, VT_E_INVALID, "the amount is too large");
    }
    if (status == VT_OK) {
        status = eth_check_network(ad, err);
    }
    if (status == VT_OK) {
        status = eth_verify_vault(ad, payout->vault, err);
    }
    if (status == VT_OK) {
        status = read_recipient(ad, payout, order->to, err);
    }
    if (status != VT_OK) {
        return status;
    }
    put_fields(&order->fields, payout, order, payout->amount_be);
    set_digest(order, ad->chain_id, payout->vault->locator.ptr);
    return VT_OK;
}

int eth_payout_digest(const struct vt_ad *ad, const struct vt_ad_payout *payout,
                      uint8_t digest[32])
{
    const struct vt_ad_vault *to = payout->to_vault;
    struct order order = {0};

    if (payout->vault->locator.len != ETH_ADDRESS ||
        eth_read_token(payout->token, order.token, NULL) != VT_OK ||
        (to == NULL ? !eth_read_data(payout->address, order.to, ETH_ADDRESS)
                    : to->locator.len != ETH_ADDRESS)) {
        return 0;
    }
    if (to != NULL) {
        memcpy(order.to, to->locator.ptr, ETH_ADDRESS);
    }
    put_fields(&order.fields, payout, &order, payout->amount_be);
    set_digest(&order, ad->chain_id, payout->vault->locator.ptr);
    memcpy(digest, order.digest, sizeof order.digest);
    return 1;
}

static int has_fee_in_wei(const struct vt_ad_payout *payout)
{
    return payout->token[0] == '\0' && payout->to_vault == NULL;
}

/* The operators get a withdrawal's fee. Only that of ETH is in wei, and it must
 * cover a recipient that uses all its gas. */
uint64_t eth_payout_cap(const struct vt_ad *ad,
                        const struct vt_ad_payout *payout)
{
    const uint64_t covered =
        has_fee_in_wei(payout)
            ? eth_divide(payout->fee_max_be, eth_payout_gas(payout))
            : 0;

    return covered < ad->price_cap ? ad->price_cap
           : covered < PRICE_MAX   ? covered
                                   : PRICE_MAX;
}

void eth_payout_limit(const struct vt_ad *ad, const struct vt_ad_payout *payout,
                      uint64_t price, uint8_t out_be[32])
{
    const uint64_t cap = eth_payout_cap(ad, payout);
    const uint64_t base = price > cap ? price : cap;
    uint64_t gwei = 0;
    uint64_t carry = 0;

    if (has_fee_in_wei(payout) && base < PRICE_MAX) {
        gwei = (base + base / 4 + ETH_GWEI - 1) / ETH_GWEI *
               eth_payout_gas(payout);
    }
    /* In wei, it may exceed 64 bits. */
    for (size_t i = 32; i-- > 0; gwei >>= 8, carry >>= 8) {
        carry += (gwei & 0xff) * ETH_GWEI;
        out_be[i] = (uint8_t)carry;
    }
}

/* These would take the tokens, and credit nobody. A withdrawal that has started
 * goes on, because its owner can no longer cancel it. */
static vt_status check_recipient(struct vt_ad *ad,
                                 const struct vt_ad_payout *payout,
                                 const struct order *order, struct vt_err *err)
{
    int is_vault = 0;
    vt_status status;

    if (memcmp(order->to, order->token, ETH_ADDRESS) == 0) {
        return outside_fail(err, VT_E_INVALID,
                            "%s is the token's own contract, where it would be "
                            "lost; cancel the withdrawal",
                            payout->address);
    }
    status = eth_ask_is_vault(ad, order->to, &is_vault, err);
    return is_vault ? outside_fail(err, VT_E_INVALID,
                                   "%s is a vault, which credits nobody for a "
                                   "plain transfer; cancel the withdrawal, and "
                                   "pay the account's plain address",
                                   payout->address)
                    : status;
}

/* Operators repeat a failed sweep, so a token that is paused would use up their
 * ETH. A sweep gets its amount when it starts; this tries the whole balance. */
static vt_status try_sweep(struct vt_ad *ad, const struct vt_ad_payout *payout,
                           const struct order *order, uint64_t rate,
                           struct vt_err *err)
{
    const uint8_t *vault = payout->vault->locator.ptr;
    struct eth_bytes call = {0};
    const struct eth_call trial = {vault, vault, &call,
                                   TRANSACTION_GAS + eth_transfer_gas(rate)};
    uint8_t word[32] = {0};
    vt_status status = eth_ask_balance(ad, vault, order->token, word, err);

    /* The chain cancels the sweep of an empty vault once it is approved. */
    if (status == VT_OK && !eth_fits(word, 0)) {
        eth_put_selector(&call, move_function);
        put_fields(&call, payout, order, word);
        status = eth_ask_words(ad, trial, word, 1, err);
    }
    return status != VT_E_INVALID
               ? status
               : outside_fail(
                     err, VT_E_DENIED,
                     "the token %s refuses to leave the retired vault; "
                     "the sweep waits until it does",
                     payout->token);
}

vt_status eth_quote(struct vt_ad *ad, const struct vt_ad_payout *payout,
                    uint64_t *rate, struct vt_err *err)
{
    struct order order = {0};
    vt_status status = make_order(ad, payout, &order, err);

    *rate = payout->rate;
    if (status == VT_OK && payout->rate == 0) {
        status = eth_ask_rate(ad, rate, err);
    }
    if (status != VT_OK || payout->rate != 0) {
        return status;
    }
    if (payout->to_vault == NULL) {
        return check_recipient(ad, payout, &order, err);
    }
    return payout->token[0] != '\0' ? try_sweep(ad, payout, &order, *rate, err)
                                    : VT_OK;
}

vt_status eth_sign_payout(struct vt_ad *ad, const struct vt_ad_payout *payout,
                          struct vt_sink *signature, struct vt_err *err)
{
    struct order order = {0};
    uint8_t bytes[ETH_SIGNATURE];
    vt_status status = make_order(ad, payout, &order, err);

    if (status == VT_OK) {
        status = eth_sign(&ad->key, order.digest, bytes, err);
    }
    return status == VT_OK ? signature->write(signature, bytes, sizeof bytes)
                           : status;
}

/* The call of `pay` with the first valid signatures. */
static vt_status put_call(const struct vt_ad *ad,
                          const struct vt_ad_vault *vault,
                          const struct order *order, struct vt_tab signatures,
                          struct eth_bytes *call, struct vt_err *err)
{
    struct eth_bytes valid = {0};
    uint32_t count = 0;

    for (uint32_t i = 0; i < signatures.count && i < vault->keys.count &&
                         count < vault->threshold;
         i++) {
        const struct vt_view *signature = VT_AT(struct vt_view, signatures, i);

        if (eth_is_signed(&ad->key, order->digest, *signature,
                          VT_AT(struct vt_view, vault->keys, i)->ptr)) {
            eth_put(&valid, signature->ptr, ETH_SIGNATURE);
            count++;
        }
    }
    if (count < vault->threshold) {
        return outside_fail(err, VT_E_STATE,
                            "the payout has %" PRIu32 " of the %" PRIu32
                            " valid signatures that it needs",
                            count, vault->threshold);
    }
    eth_put_selector(call, pay_function);
    eth_put(call, order->fields.at, order->fields.len);
    eth_put_last_bytes(call, PAYOUT_WORDS, &valid);
    return VT_OK;
}

vt_status eth_ask_done(struct vt_ad *ad, const struct vt_ad_payout *payout,
                       int *is_done, struct vt_err *err)
{
    struct eth_bytes call = {0};
    uint8_t word[32] = {0};
    vt_status status;

    eth_put_selector(&call, "isDone(uint64)");
    eth_put_number(&call, payout->number);
    status = eth_ask_contract(ad, payout->vault->locator.ptr, &call, word, err);
    *is_done = status == VT_OK && word[31] == 1;
    /* The vault is verified, so a node that lacks it errs or lags. */
    return status == VT_E_INVALID ? VT_E_IO : status;
}

vt_status eth_send(struct vt_ad *ad, const struct vt_ad_payout *payout,
                   struct vt_tab signatures, struct vt_err *err)
{
    struct order order = {0};
    struct eth_bytes call = {0};
    struct eth_errand errand = {.to = payout->vault->locator,
                                .data = &call,
                                .price_cap = eth_payout_cap(ad, payout)};
    uint64_t nonce = 0;
    int is_done = 0;
    vt_status status = make_order(ad, payout, &order, err);

    if (status == VT_OK) {
        status = eth_ask_done(ad, payout, &is_done, err);
    }
    if (status != VT_OK || is_done) {
        return status;
    }
    status = put_call(ad, payout->vault, &order, signatures, &call, err);
    if (status == VT_OK) {
        memcpy(errand.subject, order.digest, sizeof errand.subject);
        status = eth_submit(ad, &errand, &nonce, err);
    }
    /* A node also refuses a payout that was mined a moment ago. */
    if (status == VT_E_DENIED) {
        struct vt_err ignored = {.size = sizeof ignored};

        (void)eth_ask_done(ad, payout, &is_done, &ignored);
    }
    return is_done ? VT_OK : status;
}

/* ---- which payout a log is about ------------------------------------------
 */

/* Returns the input of a transaction or a traced call if it calls `pay` of the
 * vault with the number of `expected`, and otherwise NULL. */
static const char *pay_input(const json_t *call, const uint8_t *vault,
                             const char *expected)
{
    const char *input = json_string_value(json_object_get(call, "input"));
    uint8_t to[ETH_ADDRESS];

    return input != NULL &&
                   eth_read_data(json_string_value(json_object_get(call, "to")),
                                 to, sizeof to) &&
                   memcmp(to, vault, sizeof to) == 0 &&
                   strncasecmp(input, expected, 2 + 2 * (4 + ETH_WORD)) == 0
               ? input
               : NULL;
}

/* Only one such call can succeed. A failed call undoes those below it, and a
 * delegated one does not touch the vault. The JSON parser limits the depth. */
/* NOLINTNEXTLINE(misc-no-recursion): calls form a tree */
static const char *find_traced(const json_t *call, const uint8_t *vault,
                               const char *expected)
{
    const char *type = json_string_value(json_object_get(call, "type"));
    const json_t *inner = json_object_get(call, "calls");
    const char *input = NULL;

    if (type == NULL || json_is_string(json_object_get(call, "error"))) {
        return NULL;
    }
    if (strcasecmp(type, "CALL") == 0) {
        input = pay_input(call, vault, expected);
    }
    for (size_t i = 0; i < json_array_size(inner) && input == NULL; i++) {
        input = find_traced(json_array_get(inner, i), vault, expected);
    }
    return input;
}

/* Whether the node has said that it lacks the method or the old state. */
static int is_final_refusal(const struct outside_rpc *rpc, const char *text)
{
    static const char *const phrases[] = {
        "missing trie node", "historical state", "pruned", "not supported"};
    int result = rpc->code == -32601 || rpc->code == -32602 ||
                 rpc->code == -32004 || rpc->http_status == 501 ||
                 (rpc->http_status / 100 == 4 && rpc->http_status != 408);

    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++) {
        result |= rpc->code != 0 && strstr(text, phrases[i]) != NULL;
    }
    return result;
}

/* Counts a failure of this payout's trace, and returns how many it has had. */
static uint32_t count_failure(struct vt_ad *ad, uint64_t number)
{
    for (size_t i = 0; i < ad->untraced_count && i < ETH_UNTRACED_MAX; i++) {
        struct eth_untraced *one = &ad->untraced[i];

        if (one->number == number) {
            one->failures += one->failures < ETH_TRACE_ATTEMPTS;
            return one->failures;
        }
    }
    ad->untraced[ad->untraced_count++ % ETH_UNTRACED_MAX] =
        (struct eth_untraced){number, 1};
    return 1;
}

static int is_listed(const struct vt_ad *ad, uint64_t number,
                     const char *outcome)
{
    char entry[40];

    (void)snprintf(entry, sizeof entry, " %" PRIu64 ":%s ", number, outcome);
    return strstr(ad->relayed, entry) != NULL;
}

/* Whether the option `relayed` gives this payout one outcome. */
static int is_decided(const struct vt_ad *ad, uint64_t number)
{
    return is_listed(ad, number, "failed") != is_listed(ad, number, "paid");
}

/* Anybody may relay a payout in a transaction that is too large to trace, so
 * only throttling holds it up without a limit. A restart forgets the attempts,
 * so `relayed` does not wait for them. */
static int may_pass(struct vt_ad *ad, uint64_t number, const char *text)
{
    return !is_decided(ad, number) &&
           (ad->rpc.http_status == OUTSIDE_THROTTLED ||
            (!is_final_refusal(&ad->rpc, text) &&
             count_failure(ad, number) < ETH_TRACE_ATTEMPTS));
}

/* ---- without a trace ----------------------------------------------------- */

/* A transaction in which another contract has called `pay`. */
struct relay {
    const struct vt_ad_payout *payout;
    const struct order *order;
    const struct eth_log *log;
    const char *input;
    const char *expected; /* the call of the payout, up to its gas */
};

/* Reads bytes from the middle of a hexadecimal text. */
static int read_part(const char *text, size_t offset, uint8_t *out, size_t len)
{
    char part[2 + 2 * PAYOUT_WORDS * ETH_WORD + 1] = "0x";

    if (strnlen(text, 2 * (offset + len)) < 2 * (offset + len)) {
        return 0;
    }
    memcpy(part + 2, text + 2 * offset, 2 * len);
    return eth_read_data(part, out, len);
}

/* Reads a call of `pay`, if the vault would take its signatures. */
static int read_signed(const struct vt_ad *ad, const struct vt_ad_vault *vault,
                       const char *call, struct order *out)
{
    const size_t signatures_at = 4 + (PAYOUT_WORDS + 2) * ETH_WORD;
    uint8_t signature[ETH_SIGNATURE];
    uint32_t count = 0;

    out->fields.len = (size_t)PAYOUT_WORDS * ETH_WORD;
    if (!read_part(call, 4, out->fields.at, out->fields.len)) {
        return 0;
    }
    memcpy(out->token, field_of(out, FIELD_TOKEN) + ETH_WORD - ETH_ADDRESS,
           ETH_ADDRESS);
    memcpy(out->to, field_of(out, FIELD_TO) + ETH_WORD - ETH_ADDRESS,
           ETH_ADDRESS);
    set_digest(out, ad->chain_id, vault->locator.ptr);
    for (uint32_t i = 0;
         i < vault->keys.count && count < vault->threshold &&
         read_part(call, signatures_at + (size_t)count * ETH_SIGNATURE,
                   signature, sizeof signature);
         i++) {
        count += eth_is_signed(&ad->key, out->digest,
                               (struct vt_view){signature, sizeof signature},
                               VT_AT(struct vt_view, vault->keys, i)->ptr) != 0;
    }
    return count == vault->threshold;
}

static int differs(const char *input, const char *expected)
{
    return strncasecmp(input, expected, strlen(expected)) != 0;
}

/* Signatures in the input prove that an undone payout has this number. They do
 * not prove that it was paid, because a relay may pass on something else. */
static int find_undone(const struct vt_ad *ad, const struct relay *r,
                       struct order *out)
{
    for (const char *at = r->input; *at != '\0'; at++) {
        if (strncasecmp(at, r->expected + 2, (size_t)2 * (4 + ETH_WORD)) == 0 &&
            differs(at, r->expected + 2) &&
            read_signed(ad, r->payout->vault, at, out)) {
            return 1;
        }
    }
    return 0;
}

static int has_data(const json_t *value, const uint8_t *expected, size_t len)
{
    uint8_t found[ETH_WORD];

    return eth_read_data(json_string_value(value), found, len) &&
           memcmp(found, expected, len) == 0;
}

/* Whether the token logged this transfer between the vault's previous event and
 * that of the payout. */
static int shows_transfer(struct vt_ad *ad, const struct eth_log *log,
                          const struct order *order)
{
    static const char event[] = ETH_TRANSFER_EVENT;
    struct vt_err ignored = {.size = sizeof ignored};
    uint8_t from[ETH_WORD] = {0};
    json_t *receipt = NULL;
    const json_t *logs;
    uint8_t topic[32];
    int is_shown = 0;

    (void)eth_ask_receipt(ad, log, &receipt, &ignored);
    logs = json_object_get(receipt, "logs");
    eth_keccak(event, strlen(event), topic);
    memcpy(from + ETH_WORD - ETH_ADDRESS, log->vault, ETH_ADDRESS);
    for (size_t i = 0; i < json_array_size(logs); i++) {
        const json_t *item = json_array_get(logs, i);
        const json_t *address = json_object_get(item, "address");
        const json_t *topics = json_object_get(item, "topics");
        uint64_t index;

        if (!eth_read_u64(json_string_value(json_object_get(item, "logIndex")),
                          &index) ||
            index >= log->index) {
            break;
        }
        is_shown &= !has_data(address, log->vault, ETH_ADDRESS);
        is_shown |= has_data(address, order->token, ETH_ADDRESS) &&
                    has_data(json_array_get(topics, 0), topic, ETH_WORD) &&
                    has_data(json_array_get(topics, 1), from, ETH_WORD) &&
                    has_data(json_array_get(topics, 2),
                             field_of(order, FIELD_TO), ETH_WORD) &&
                    has_data(json_object_get(item, "data"),
                             field_of(order, FIELD_AMOUNT), ETH_WORD);
    }
    is_shown &= has_data(json_object_get(receipt, "blockHash"), log->block, 32);
    json_decref(receipt);
    return is_shown;
}

/* Whether an account had exactly this much more ETH at one height than at the
 * other. */
static int has_more_by(struct vt_ad *ad, const uint8_t *account,
                       uint64_t richer, uint64_t poorer,
                       const uint8_t amount_be[32])
{
    struct vt_err ignored = {.size = sizeof ignored};
    const uint64_t heights[] = {richer, poorer};
    uint8_t balances[2][ETH_WORD];
    unsigned sum = 0;
    int result = 1;

    for (size_t i = 0; i < 2 && result; i++) {
        result = eth_ask_quantity(ad, "eth_getBalance",
                                  json_pack("[o, o]",
                                            eth_json_data(account, ETH_ADDRESS),
                                            eth_json_quantity(heights[i])),
                                  balances[i], &ignored) == VT_OK;
    }
    for (size_t i = ETH_WORD; i > 0 && result; i--) {
        sum = (sum >> 8) + balances[1][i - 1] + amount_be[i - 1];
        result = (uint8_t)sum == balances[0][i - 1];
    }
    return result;
}

/* Whether the ledger shows the effect of an order. Anybody can pay a recipient,
 * so the vault must have lost the ETH, too, with no deposit to hide a loss. */
static int shows_effect(struct vt_ad *ad, const struct eth_log *log,
                        const struct order *order)
{
    const uint8_t *amount = field_of(order, FIELD_AMOUNT);

    if (!eth_fits(field_of(order, FIELD_TOKEN), 0)) {
        return shows_transfer(ad, log, order);
    }
    return log->is_alone &&
           has_more_by(ad, log->vault, log->height - 1, log->height, amount) &&
           has_more_by(ad, order->to, log->height, log->height - 1, amount);
}

/* Nobody may know of the restore that undid a payout with this number, so only
 * an effect or the option `relayed` settles it. Otherwise the scan is refused,
 * and the operator reads on without this payout. */
static vt_status judge_untraced(struct vt_ad *ad, const struct relay *r,
                                int *is_other, struct vt_err *err)
{
    const uint64_t number = r->payout->number;
    char transaction[2 + 2 * 32 + 1];
    struct order undone = {0};

    *is_other =
        find_undone(ad, r, &undone) && shows_effect(ad, r->log, &undone);
    if (*is_other != shows_effect(ad, r->log, r->order)) {
        return VT_OK;
    }
    *is_other = is_listed(ad, number, "failed");
    if (is_decided(ad, number)) {
        return VT_OK;
    }
    eth_to_text(r->log->transaction, 32, transaction);
    return outside_fail(err, VT_E_DENIED,
                        "transaction %s relayed payout %" PRIu64
                        " or an undone one; use a node with "
                        "traces, or set relayed = %" PRIu64 ":paid or %" PRIu64
                        ":failed",
                        transaction, number, number, number);
}

/* Each throttled trace pauses all requests, so asking again at once would hold
 * up the whole scan, and not only this payout. */
static vt_status ask_trace(struct vt_ad *ad, const char *method,
                           const struct eth_log *log, json_t **trace,
                           struct vt_err *err)
{
    if (outside_is_throttled(&ad->rpc, method)) {
        ad->rpc.http_status = OUTSIDE_THROTTLED;
        return outside_fail(err, VT_E_IO,
                            "the outside node has had too many requests for "
                            "traces (HTTP 429)");
    }
    return outside_call(&ad->rpc, method,
                        json_pack("[o, {s:s}]",
                                  eth_json_data(log->transaction, 32), "tracer",
                                  "callTracer"),
                        trace, err);
}

static vt_status compare_relayed(struct vt_ad *ad, const struct relay *r,
                                 int *is_other, struct vt_err *err)
{
    const struct eth_log *log = r->log;
    const char *expected = r->expected;
    static const char method[] = "debug_traceTransaction";
    struct vt_err why = {.size = sizeof why};
    json_t *trace = NULL;
    vt_status status = ask_trace(ad, method, log, &trace, &why);
    const char *input = find_traced(trace, log->vault, expected);

    *is_other = input != NULL && differs(input, expected);
    if (status == VT_OK && input == NULL) {
        status = eth_malformed(&why, method);
    }
    json_decref(trace);
    if (status != VT_OK && may_pass(ad, log->subject, why.text)) {
        return outside_fail(err, VT_E_IO,
                            "cannot trace payout %" PRIu64
                            "; if that lasts, use another node, or "
                            "set relayed = %" PRIu64 ":paid or %" PRIu64
                            ":failed: %.120s",
                            log->subject, log->subject, log->subject, why.text);
    }
    return status == VT_OK ? VT_OK : judge_untraced(ad, r, is_other, err);
}

/* The log has only the number, so the rest comes from the call. Its gas is no
 * part of what the owner asked for. */
vt_status eth_is_other_payout(struct vt_ad *ad,
                              const struct vt_ad_payout *payout,
                              const struct eth_log *log, int *is_other,
                              struct vt_err *err)
{
    static const char method[] = "eth_getTransactionByBlockHashAndIndex";
    char expected[2 + 2 * (4 + PAYOUT_WORDS * ETH_WORD) + 1];
    struct order order = {0};
    struct eth_bytes call = {0};
    json_t *result = NULL;
    const char *input;
    uint8_t word[32];
    vt_status status = make_order(ad, payout, &order, err);

    if (status == VT_OK) {
        status = outside_call(&ad->rpc, method,
                              json_pack("[o, o]", eth_json_data(log->block, 32),
                                        eth_json_quantity(log->place)),
                              &result, err);
    }
    input = json_string_value(json_object_get(result, "input"));
    if (status == VT_OK &&
        (input == NULL ||
         !eth_read_data(json_string_value(json_object_get(result, "hash")),
                        word, 32) ||
         memcmp(word, log->transaction, 32) != 0)) {
        status = eth_malformed(err, method);
    } else if (status == VT_OK) {
        eth_put_selector(&call, pay_function);
        eth_put(&call, order.fields.at, order.fields.len - ETH_WORD);
        eth_to_text(call.at, call.len, expected);
        if (pay_input(result, log->vault, expected) != NULL) {
            *is_other = differs(input, expected);
        } else {
            const struct relay relay = {payout, &order, log, input, expected};

            status = compare_relayed(ad, &relay, is_other, err);
        }
    }
    json_decref(result);
    return status;
}
