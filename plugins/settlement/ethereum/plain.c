/* SPDX-License-Identifier: Apache-2.0
 *
 * plain.c - computes plain addresses, reads their balances and collects them.
 */
#include "plain.h"

#include "answer.h"
#include "submit.h"
#include "vault.h"

#include <inttypes.h>
#include <string.h>

/* Slots in one transaction. If each used all the gas that the vault gives it,
 * they would still fit into the 2^24 that a transaction may have. */
#define COLLECT_MAX 20u
#define SLOT_GAS                                                               \
    700000u /* the vault's 600,000, and what it needs around them */
/* The most for a slot that needs more, and is collected by itself. That covers
 * any token whose transfer fits a payout. */
#define ALONE_GAS 1500000u

static const char collect_function[] = "collect(uint32[],address)";

/* A plain address is that of a minimal proxy (EIP-1167) for the vault's first
 * contract, with the slot as its salt. */
void eth_plain_init(struct eth_plain *plain, const uint8_t vault[ETH_ADDRESS])
{
    static const uint8_t head[] = {0x3d, 0x60, 0x2d, 0x80, 0x60, 0x0a, 0x3d,
                                   0x39, 0x81, 0xf3, 0x36, 0x3d, 0x3d, 0x37,
                                   0x3d, 0x3d, 0x3d, 0x36, 0x3d, 0x73};
    static const uint8_t tail[] = {0x5a, 0xf4, 0x3d, 0x82, 0x80,
                                   0x3e, 0x90, 0x3d, 0x91, 0x60,
                                   0x2b, 0x57, 0xfd, 0x5b, 0xf3};
    uint8_t code[sizeof head + ETH_ADDRESS + sizeof tail];

    memcpy(code, head, sizeof head);
    vt_eth_address_of_creation(vault, 1, code + sizeof head);
    memcpy(code + sizeof head + ETH_ADDRESS, tail, sizeof tail);
    eth_keccak(code, sizeof code, plain->code_hash);
    memcpy(plain->vault, vault, ETH_ADDRESS);
}

void eth_plain_address(const struct eth_plain *plain, uint32_t slot,
                       uint8_t out[ETH_ADDRESS])
{
    eth_salted_address(plain->vault, slot, plain->code_hash, out);
}

static void put_call(struct eth_bytes *call, const char *function,
                     const uint32_t *slots, uint32_t count,
                     const uint8_t token[ETH_ADDRESS])
{
    eth_put_selector(call, function);
    eth_put_number(call, 2 * ETH_WORD);
    eth_put_word(call, token, ETH_ADDRESS);
    eth_put_number(call, count);
    for (uint32_t i = 0; i < count; i++) {
        eth_put_number(call, slots[i]);
    }
}

/* Calls a function that returns a word for each slot. */
static vt_status ask_each(struct vt_ad *ad, const char *function, uint32_t gas,
                          struct eth_balances *each, struct vt_err *err)
{
    struct eth_bytes call = {0};
    uint8_t words[2 + ETH_READ_MAX][ETH_WORD]; /* after an offset and a count */
    vt_status status;

    put_call(&call, function, each->slots, each->count, each->token);
    status = eth_ask_words(
        ad, (struct eth_call){.to = each->vault, .data = &call, .gas = gas},
        (uint8_t *)words, 2 + (size_t)each->count, err);
    if (status == VT_OK) {
        memcpy(each->amounts_be, words + 2, (size_t)each->count * ETH_WORD);
    }
    /* The vault is verified, so a node that lacks it errs or lags. */
    return status == VT_E_INVALID ? VT_E_IO : status;
}

vt_status eth_ask_uncollected(struct vt_ad *ad, struct eth_balances *balances,
                              struct vt_err *err)
{
    const vt_status status =
        ask_each(ad, "uncollected(uint32[],address)", 0, balances, err);

    for (uint32_t i = 0; i < balances->count && status == VT_OK; i++) {
        eth_limit_amount(balances->amounts_be[i]);
    }
    return status;
}

struct choice {
    struct eth_balances held, trial;
    uint32_t slots[COLLECT_MAX];
    uint32_t count;
    uint32_t refused_count, refused; /* the last slot that cannot be moved */
    struct eth_bytes alone; /* the call for a slot that moves only by itself */
};

/* The vault's limit for a slot is fixed, but the price of new state is not. */
static vt_status try_alone(struct vt_ad *ad, struct choice *c, uint32_t slot,
                           struct vt_err *err)
{
    const struct eth_call trial = {
        .to = c->held.vault, .data = &c->alone, .gas = ALONE_GAS};
    uint8_t has_moved[ETH_WORD];
    vt_status status;

    eth_put_selector(&c->alone, "collectSlot(uint32,address)");
    eth_put_number(&c->alone, slot);
    eth_put_word(&c->alone, c->held.token, ETH_ADDRESS);
    status = eth_ask_words(ad, trial, has_moved, 1, err);
    if (status != VT_OK || eth_fits(has_moved, 0)) {
        c->alone.len = 0;
        c->refused = slot;
        c->refused_count++;
    }
    return status == VT_E_DENIED || status == VT_E_INVALID ? VT_OK : status;
}

/* A trial finds the slots that a token has blocked, which would otherwise cost
 * gas in every round. */
static vt_status choose_movable(struct vt_ad *ad, struct choice *c,
                                struct vt_err *err)
{
    vt_status status = eth_ask_uncollected(ad, &c->held, err);
    uint32_t next = 0;

    while (status == VT_OK && next < c->held.count && c->count < COLLECT_MAX) {
        c->trial.count = 0;
        for (; next < c->held.count && c->count + c->trial.count < COLLECT_MAX;
             next++) {
            if (!eth_fits(c->held.amounts_be[next], 0)) {
                c->trial.slots[c->trial.count++] = c->held.slots[next];
            }
        }
        if (c->trial.count > 0) {
            status = ask_each(ad, collect_function, c->trial.count * SLOT_GAS,
                              &c->trial, err);
        }
        for (uint32_t i = 0; i < c->trial.count && status == VT_OK; i++) {
            if (!eth_fits(c->trial.amounts_be[i], 0)) {
                c->slots[c->count++] = c->trial.slots[i];
            } else if (c->alone.len == 0) {
                status = try_alone(ad, c, c->trial.slots[i], err);
            }
        }
    }
    return status;
}

static vt_status choose(struct vt_ad *ad, struct vt_tab slots, struct choice *c,
                        struct vt_err *err)
{
    vt_status status = VT_OK;
    uint32_t next = 0;

    c->trial = c->held;
    while (status == VT_OK && next < slots.count && c->count < COLLECT_MAX) {
        c->held.count = 0;
        for (; next < slots.count && c->held.count < ETH_READ_MAX; next++) {
            c->held.slots[c->held.count++] = *VT_AT(uint32_t, slots, next);
        }
        status = choose_movable(ad, c, err);
    }
    /* Another operator's collection may have been mined before the trial. */
    if (status == VT_OK && c->count == 0 && c->refused_count > 0) {
        c->held.count = 1;
        c->held.slots[0] = c->refused;
        status = eth_ask_uncollected(ad, &c->held, err);
        c->refused_count *= !eth_fits(c->held.amounts_be[0], 0);
    }
    return status;
}

/* The subject leaves out the slots, so that a longer list is no duplicate. */
static vt_status submit(struct vt_ad *ad, const struct choice *c,
                        struct vt_err *err)
{
    struct eth_bytes call = {0};
    struct eth_errand errand = {.to = {c->held.vault, ETH_ADDRESS},
                                .data = c->count > 0 ? &call : &c->alone};
    uint8_t subject[2 * ETH_ADDRESS];
    uint64_t nonce = 0;

    memcpy(subject, c->held.vault, ETH_ADDRESS);
    memcpy(subject + ETH_ADDRESS, c->held.token, ETH_ADDRESS);
    eth_keccak(subject, sizeof subject, errand.subject);
    put_call(&call, collect_function, c->slots, c->count, c->held.token);
    errand.price_cap = ad->price_cap;
    return eth_submit(ad, &errand, &nonce, err);
}

vt_status eth_collect(struct vt_ad *ad,
                      const struct vt_ad_collection *collection,
                      struct vt_err *err)
{
    enum eth_vault_kind kind = ETH_VAULT_FALSE;
    struct choice c = {0};
    vt_status status = eth_read_token(collection->token, c.held.token, err);

    if (status == VT_OK) {
        status = eth_check_network(ad, err);
    }
    if (status == VT_OK) {
        status = eth_identify_vault(ad, collection->vault, &kind, err);
    }
    if (status != VT_OK || kind != ETH_VAULT_COLLECTING) {
        return status;
    }
    memcpy(c.held.vault, collection->vault->locator.ptr, ETH_ADDRESS);
    status = choose(ad, collection->slots, &c, err);
    if (status != VT_OK) {
        return status;
    }
    if (c.count > 0 || c.alone.len > 0) {
        return submit(ad, &c, err);
    }
    return c.refused_count == 0
               ? VT_OK
               : outside_fail(err, VT_E_DENIED,
                              "the token %.64s refuses to leave the address of "
                              "slot %" PRIu32 "; the deposit waits until its "
                              "issuer allows that",
                              collection->token, c.refused);
}
