/* SPDX-License-Identifier: Apache-2.0
 *
 * vault.c - a vault's address is a hash of its code, keys and threshold, and
 * of the contract that created it (CREATE2, EIP-1014).
 */
#include "config.h"

#include "vault.h"

#include "answer.h"
#include "submit.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define DEPLOY_POLLS 720u /* three minutes */
#define DEPLOY_POLL_NS 250000000
#define ETH_DECIMALS 18u
/* A memo is the slot and three check digits; see `record` in Vault.sol. */
#define MEMO_SCALE 1000u
#define MEMO_PRIME 997u

static const uint8_t no_address[ETH_ADDRESS];

static int has_good_terms(const struct vt_ad_vault *vault)
{
    if (vault->threshold == 0 || vault->threshold > vault->keys.count ||
        vault->keys.count > VT_AD_KEYS_MAX) {
        return 0;
    }
    for (uint32_t i = 0; i < vault->keys.count; i++) {
        const struct vt_view *key = VT_AT(struct vt_view, vault->keys, i);

        if (key->len != ETH_ADDRESS) {
            return 0;
        }
        for (uint32_t j = 0; j < i; j++) {
            if (memcmp(key->ptr, VT_AT(struct vt_view, vault->keys, j)->ptr,
                       ETH_ADDRESS) == 0) {
                return 0;
            }
        }
    }
    return 1;
}

/* The vault's code with the arguments of its constructor. */
static vt_status put_creation(struct eth_bytes *out,
                              const struct vt_ad_vault *vault,
                              struct vt_err *err)
{
    if (!has_good_terms(vault)) {
        return outside_fail(err, VT_E_INVALID,
                            "a vault needs up to %u different keys of 20 bytes "
                            "each, and a threshold that they can reach",
                            VT_AD_KEYS_MAX);
    }
    eth_put(out, eth_vault_code.ptr, eth_vault_code.len);
    eth_put_number(out, vault->threshold);
    eth_put_number(out, 2 * ETH_WORD);
    eth_put_number(out, vault->keys.count);
    for (uint32_t i = 0; i < vault->keys.count; i++) {
        eth_put_word(out, VT_AT(struct vt_view, vault->keys, i)->ptr,
                     ETH_ADDRESS);
    }
    return VT_OK;
}

static void address_of(const uint8_t creator[ETH_ADDRESS],
                       const struct eth_bytes *creation,
                       uint8_t out[ETH_ADDRESS])
{
    struct eth_bytes input = {1, {0xff}};

    eth_put(&input, creator, ETH_ADDRESS);
    eth_put_number(&input, 0); /* the salt */
    eth_put_hash(&input, creation->at, creation->len);
    eth_hash_to_address(input.at, input.len, out);
}

static vt_status check_locator(const struct vt_ad_vault *vault,
                               struct vt_err *err)
{
    return vault->locator.len == ETH_ADDRESS
               ? VT_OK
               : outside_fail(
                     err, VT_E_INVALID,
                     "an Ethereum vault needs the 20 bytes that "
                     "`vtchain settlement deploy` prints as its locator");
}

vt_status eth_verify_vault(struct vt_ad *ad, const struct vt_ad_vault *vault,
                           struct vt_err *err)
{
    struct eth_bytes creation = {0};
    uint8_t creator[32];
    uint8_t expected[ETH_ADDRESS];
    char text[ETH_ADDRESS_TEXT];
    vt_status status = check_locator(vault, err);

    if (status == VT_OK) {
        status = put_creation(&creation, vault, err);
    }
    if (status == VT_OK) {
        status = eth_ask_quantity(
            ad, "eth_getStorageAt",
            json_pack("[o, s, s]",
                      eth_json_data(vault->locator.ptr, ETH_ADDRESS), "0x0",
                      "latest"),
            creator, err);
    }
    if (status != VT_OK) {
        return status;
    }
    address_of(creator + 32 - ETH_ADDRESS, &creation, expected);
    if (memcmp(expected, vault->locator.ptr, ETH_ADDRESS) == 0) {
        return VT_OK;
    }
    eth_to_text(vault->locator.ptr, ETH_ADDRESS, text);
    return outside_fail(err, VT_E_INVALID,
                        "%s is not a vault contract with these keys and this "
                        "threshold; make one with `vtchain settlement deploy`",
                        text);
}

static vt_status await_nonce(struct vt_ad *ad, uint64_t nonce, int *is_mined,
                             struct vt_err *err)
{
    const struct timespec pause = {0, DEPLOY_POLL_NS};
    vt_status status = VT_OK;

    *is_mined = 0;
    for (uint32_t i = 0; i < DEPLOY_POLLS && status == VT_OK && !*is_mined;
         i++) {
        uint64_t next = 0;

        if (i > 0) {
            (void)nanosleep(&pause, NULL);
        }
        status = eth_ask_nonce(ad, &next, err);
        *is_mined = next > nonce;
    }
    return status;
}

static vt_status create(struct vt_ad *ad, const struct eth_bytes *creation,
                        uint8_t address[ETH_ADDRESS], struct vt_err *err)
{
    struct eth_bytes data = {0};
    uint8_t subject[32];
    uint8_t creator[ETH_ADDRESS];
    uint64_t nonce = 0;
    int is_mined = 0;
    vt_status status;

    eth_put(&data, eth_creator_code.ptr, eth_creator_code.len);
    eth_put_last_bytes(&data, 0, creation);
    eth_keccak(data.at, data.len, subject);
    status =
        eth_submit(ad, subject, (struct vt_view){NULL, 0}, &data, &nonce, err);
    if (status == VT_OK) {
        status = await_nonce(ad, nonce, &is_mined, err);
    }
    eth_created_address(ad->key.address, nonce, creator);
    address_of(creator, creation, address);
    return status != VT_OK || is_mined
               ? status
               : outside_fail(err, VT_E_IO,
                              "the vault was not mined within three minutes; "
                              "deploy it again, which raises the fee");
}

vt_status eth_deploy(struct vt_ad *ad, const struct vt_ad_vault *vault,
                     struct vt_sink *locator, struct vt_err *err)
{
    struct eth_bytes creation = {0};
    uint8_t address[ETH_ADDRESS];
    const struct vt_ad_vault made = {.size = sizeof made,
                                     .threshold = vault->threshold,
                                     .keys = vault->keys,
                                     .locator = {address, sizeof address}};
    vt_status status = put_creation(&creation, vault, err);

    if (status == VT_OK) {
        status = eth_check_network(ad, err);
    }
    if (status == VT_OK) {
        status = create(ad, &creation, address, err);
    }
    if (status != VT_OK) {
        return status;
    }
    status = eth_verify_vault(ad, &made, err);
    if (status == VT_E_INVALID) {
        return outside_fail(err, VT_E_IO,
                            "the vault's transaction failed, or another one of "
                            "this operator replaced it; deploy it again");
    }
    return status == VT_OK ? locator->write(locator, address, sizeof address)
                           : status;
}

static uint32_t memo_of(const uint8_t vault[ETH_ADDRESS], uint32_t slot)
{
    const uint32_t base = slot * MEMO_SCALE;
    uint32_t wanted = 0;

    for (size_t i = 0; i < ETH_ADDRESS; i++) {
        wanted = (wanted * 256 + vault[i]) % MEMO_PRIME;
    }
    return base + (wanted + MEMO_PRIME - base % MEMO_PRIME) % MEMO_PRIME;
}

vt_status eth_address(struct vt_ad *ad, const struct vt_ad_vault *vault,
                      uint32_t slot, struct vt_ad_address *out,
                      struct vt_err *err)
{
    vt_status status;

    if (slot >= UINT32_MAX / MEMO_SCALE) {
        return outside_fail(err, VT_E_INVALID,
                            "slot %" PRIu32 " is too large for a memo", slot);
    }
    status = eth_check_network(ad, err);
    if (status == VT_OK) {
        status = eth_verify_vault(ad, vault, err);
    }
    if (status == VT_OK) {
        eth_to_text(vault->locator.ptr, ETH_ADDRESS, out->address);
        (void)snprintf(out->memo, sizeof out->memo, "%" PRIu32,
                       memo_of(vault->locator.ptr, slot));
    }
    return status;
}

vt_status eth_read_token(const char *token, uint8_t out[ETH_ADDRESS],
                         struct vt_err *err)
{
    memset(out, 0, ETH_ADDRESS);
    if (token[0] == '\0' || (eth_read_data(token, out, ETH_ADDRESS) &&
                             memcmp(out, no_address, ETH_ADDRESS) != 0)) {
        return VT_OK;
    }
    return outside_fail(err, VT_E_INVALID,
                        "the token %.64s is not the address of a contract",
                        token);
}

static vt_status check_decimals(struct vt_ad *ad,
                                const struct vt_ad_audit *audit,
                                const uint8_t token[ETH_ADDRESS],
                                struct vt_err *err)
{
    struct eth_bytes call = {0};
    uint8_t found[32] = {[31] = ETH_DECIMALS};
    vt_status status = VT_OK;

    if (audit->token[0] != '\0') {
        eth_put_selector(&call, "decimals()");
        status = eth_ask_contract(ad, NULL, token, &call, found, err);
    }
    if (status != VT_OK ||
        (eth_fits(found, 1) && found[31] == audit->decimals)) {
        return status;
    }
    return outside_fail(err, VT_E_INVALID,
                        "%s has %u decimal places, but its asset has %" PRIu32,
                        audit->token[0] == '\0' ? "ETH" : audit->token,
                        found[31], audit->decimals);
}

vt_status eth_ask_balance(struct vt_ad *ad, const uint8_t vault[ETH_ADDRESS],
                          const uint8_t token[ETH_ADDRESS],
                          uint8_t found_be[32], struct vt_err *err)
{
    struct eth_bytes call = {0};
    vt_status status;

    eth_put_selector(&call, "balanceOf(address)");
    eth_put_word(&call, vault, ETH_ADDRESS);
    status = memcmp(token, no_address, ETH_ADDRESS) == 0
                 ? eth_ask_quantity(ad, "eth_getBalance", eth_about(vault),
                                    found_be, err)
                 : eth_ask_contract(ad, NULL, token, &call, found_be, err);
    if (status == VT_OK && !eth_fits(found_be, 16)) {
        memset(found_be, 0, 16);
        memset(found_be + 16, 0xff, 16);
    }
    return status;
}

vt_status eth_audit(struct vt_ad *ad, const struct vt_ad_audit *audit,
                    uint8_t found_be[32], struct vt_err *err)
{
    uint8_t token[ETH_ADDRESS];
    vt_status status = eth_read_token(audit->token, token, err);

    if (status == VT_OK) {
        status = eth_check_network(ad, err);
    }
    if (status == VT_OK) {
        status = check_decimals(ad, audit, token, err);
    }
    if (status == VT_OK) {
        status = eth_verify_vault(ad, audit->vault, err);
        /* Whatever a false vault has, its operators cannot pay it out. */
        if (status == VT_E_INVALID) {
            memset(found_be, 0, 32);
            return VT_OK;
        }
    }
    return status == VT_OK ? eth_ask_balance(ad, audit->vault->locator.ptr,
                                             token, found_be, err)
                           : status;
}
