/* SPDX-License-Identifier: Apache-2.0
 *
 * vault.c - a vault's address is a hash of its code, keys and threshold, and
 * of the contract that created it (CREATE2, EIP-1014).
 */
#include "config.h"

#include "vault.h"

#include "answer.h"
#include "plain.h"
#include "submit.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define DEPLOY_POLLS 720u /* three minutes */
#define DEPLOY_POLL_NS 250000000
#define DEPLOYED_CODE_MIN 4096u /* of each kind of vault */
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
static vt_status put_creation(struct eth_bytes *out, struct vt_view code,
                              const struct vt_ad_vault *vault,
                              struct vt_err *err)
{
    if (!has_good_terms(vault)) {
        return outside_fail(err, VT_E_INVALID,
                            "a vault needs up to %u different keys of 20 bytes "
                            "each, and a threshold that they can reach",
                            VT_AD_KEYS_MAX);
    }
    eth_put(out, code.ptr, code.len);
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
    uint8_t hash[32];

    eth_keccak(creation->at, creation->len, hash);
    eth_salted_address(creator, 0, hash, out);
}

static int is_made_by(const uint8_t creator[32],
                      const struct eth_bytes *creation,
                      const struct vt_ad_vault *vault)
{
    uint8_t expected[ETH_ADDRESS];

    address_of(creator + 32 - ETH_ADDRESS, creation, expected);
    return memcmp(expected, vault->locator.ptr, ETH_ADDRESS) == 0;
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

vt_status eth_identify_vault(struct vt_ad *ad, const struct vt_ad_vault *vault,
                             enum eth_vault_kind *kind, struct vt_err *err)
{
    struct eth_bytes collecting = {0};
    struct eth_bytes basic = {0};
    uint8_t creator[32];
    char text[ETH_ADDRESS_TEXT];
    vt_status status = check_locator(vault, err);

    *kind = ETH_VAULT_FALSE;
    if (status == VT_OK) {
        status = put_creation(&collecting, eth_collecting_code, vault, err);
    }
    if (status == VT_OK) {
        status = put_creation(&basic, eth_vault_code, vault, err);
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
    *kind = is_made_by(creator, &collecting, vault) ? ETH_VAULT_COLLECTING
            : is_made_by(creator, &basic, vault)    ? ETH_VAULT_BASIC
                                                    : ETH_VAULT_FALSE;
    if (*kind != ETH_VAULT_FALSE) {
        return VT_OK;
    }
    eth_to_text(vault->locator.ptr, ETH_ADDRESS, text);
    return outside_fail(err, VT_E_INVALID,
                        "%s is not a vault contract with these keys and this "
                        "threshold; make one with `vtchain settlement deploy`",
                        text);
}

vt_status eth_verify_vault(struct vt_ad *ad, const struct vt_ad_vault *vault,
                           struct vt_err *err)
{
    enum eth_vault_kind kind;

    return eth_identify_vault(ad, vault, &kind, err);
}

static int is_part_of(const struct eth_bytes *part, struct vt_view whole)
{
    for (size_t at = 0; at + part->len <= whole.len; at++) {
        if (memcmp(whole.ptr + at, part->at, part->len) == 0) {
            return 1;
        }
    }
    return 0;
}

/* The creation code contains the deployed code, which has no immutables. */
vt_status eth_ask_is_vault(struct vt_ad *ad, const uint8_t account[ETH_ADDRESS],
                           int *is_vault, struct vt_err *err)
{
    struct eth_bytes code = {0};
    json_t *result = NULL;
    vt_status status =
        outside_call(&ad->rpc, "eth_getCode", eth_about(account), &result, err);

    if (status == VT_OK && json_string_length(result) < 2) {
        status = eth_malformed(err, "eth_getCode");
    }
    code.len = status == VT_OK ? json_string_length(result) / 2 - 1 : 0;
    *is_vault = code.len >= DEPLOYED_CODE_MIN && code.len <= ETH_CODE_MAX &&
                eth_read_data(json_string_value(result), code.at, code.len) &&
                (is_part_of(&code, eth_collecting_code) ||
                 is_part_of(&code, eth_vault_code));
    json_decref(result);
    return status;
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
    struct eth_errand errand = {.data = &data, .price_cap = ad->price_cap};
    uint8_t creator[ETH_ADDRESS];
    uint64_t nonce = 0;
    int is_mined = 0;
    vt_status status;

    eth_put(&data, eth_creator_code.ptr, eth_creator_code.len);
    eth_put_last_bytes(&data, 0, creation);
    eth_keccak(data.at, data.len, errand.subject);
    status = eth_submit(ad, &errand, &nonce, err);
    if (status == VT_OK) {
        status = await_nonce(ad, nonce, &is_mined, err);
    }
    vt_eth_address_of_creation(ad->key.address, nonce, creator);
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
    vt_status status = put_creation(&creation, eth_collecting_code, vault, err);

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

static void name_plain(const struct vt_ad_vault *vault,
                       enum eth_vault_kind kind, uint32_t slot, char *out)
{
    uint8_t address[ETH_ADDRESS];
    struct eth_plain plain;

    out[0] = '\0';
    if (kind == ETH_VAULT_COLLECTING) {
        eth_plain_init(&plain, vault->locator.ptr);
        eth_plain_address(&plain, slot, address);
        eth_to_text(address, sizeof address, out);
    }
}

vt_status eth_address(struct vt_ad *ad, const struct vt_ad_vault *vault,
                      uint32_t slot, struct vt_ad_address *out,
                      struct vt_err *err)
{
    enum eth_vault_kind kind = ETH_VAULT_FALSE;
    vt_status status;

    if (slot >= UINT32_MAX / MEMO_SCALE) {
        return outside_fail(err, VT_E_INVALID,
                            "slot %" PRIu32 " is too large for a memo", slot);
    }
    status = eth_check_network(ad, err);
    if (status == VT_OK) {
        status = eth_identify_vault(ad, vault, &kind, err);
    }
    if (status == VT_OK && VT_HAS(struct vt_ad_address, out, plain)) {
        name_plain(vault, kind, slot, out->plain);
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

static vt_status no_token(const struct vt_ad_audit *audit, const char *function,
                          struct vt_err *err)
{
    return outside_fail(err, VT_E_INVALID,
                        "%s is no ERC-20 token on this network, because it "
                        "does not answer `%s`; check the address",
                        audit->token, function);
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
        status = eth_ask_contract(ad, token, &call, found, err);
    }
    if (status == VT_E_INVALID || (status == VT_OK && !eth_fits(found, 1))) {
        return no_token(audit, "decimals", err);
    }
    if (status != VT_OK || found[31] == audit->decimals) {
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
                 : eth_ask_contract(ad, token, &call, found_be, err);
    if (status == VT_OK) {
        eth_limit_amount(found_be);
    }
    return status;
}

vt_status eth_audit(struct vt_ad *ad, const struct vt_ad_audit *audit,
                    uint8_t found_be[32], struct vt_err *err)
{
    enum eth_vault_kind kind = ETH_VAULT_FALSE;
    uint8_t token[ETH_ADDRESS];
    vt_status status = eth_read_token(audit->token, token, err);

    if (status == VT_OK) {
        status = eth_check_network(ad, err);
    }
    if (status == VT_OK) {
        status = check_decimals(ad, audit, token, err);
    }
    if (status == VT_OK) {
        status = eth_identify_vault(ad, audit->vault, &kind, err);
        status = status == VT_E_INVALID ? VT_OK : status;
    }
    if (status != VT_OK) {
        return status;
    }
    /* Whatever a false vault has, its operators cannot pay it out. Another
     * account then shows whether the token has balances. */
    status = eth_ask_balance(
        ad,
        kind == ETH_VAULT_FALSE ? ad->key.address : audit->vault->locator.ptr,
        token, found_be, err);
    if (kind == ETH_VAULT_FALSE) {
        memset(found_be, 0, 32);
    }
    return status == VT_E_INVALID ? no_token(audit, "balanceOf", err) : status;
}
