/* SPDX-License-Identifier: Apache-2.0
 *
 * vault.h - creates, verifies and counts vaults. The rules of node.h apply.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_VAULT_H
#define VT_SETTLEMENT_ETHEREUM_VAULT_H

#include "node.h"

/* The creation code of the contracts in contract/. */
extern const struct vt_view eth_creator_code, eth_vault_code,
    eth_collecting_code;

enum eth_vault_kind {
    ETH_VAULT_FALSE,
    ETH_VAULT_BASIC,     /* Vault.sol, which release 0.2.0 deploys */
    ETH_VAULT_COLLECTING /* CollectingVault.sol */
};

/* Returns VT_E_INVALID unless the locator is the address of one of these, made
 * with exactly these keys and this threshold. It checks no network. */
vt_status eth_verify_vault(struct vt_ad *ad, const struct vt_ad_vault *vault,
                           struct vt_err *err);
/* The same, and it gives the kind. */
vt_status eth_identify_vault(struct vt_ad *ad, const struct vt_ad_vault *vault,
                             enum eth_vault_kind *kind, struct vt_err *err);
/* Whether an account has the code of a vault, of whichever keys. */
vt_status eth_ask_is_vault(struct vt_ad *ad, const uint8_t account[ETH_ADDRESS],
                           int *is_vault, struct vt_err *err);
/* Reads the ABI's name of a token; ETH is the address zero. */
vt_status eth_read_token(const char *token, uint8_t out[ETH_ADDRESS],
                         struct vt_err *err);
/* What a vault holds of such a token, or 2^128 - 1 if that is less. */
vt_status eth_ask_balance(struct vt_ad *ad, const uint8_t vault[ETH_ADDRESS],
                          const uint8_t token[ETH_ADDRESS],
                          uint8_t found_be[32], struct vt_err *err);

/* `deploy`, `address` and `audit` of struct vt_adapter. */
vt_status eth_deploy(struct vt_ad *ad, const struct vt_ad_vault *vault,
                     struct vt_sink *locator, struct vt_err *err);
vt_status eth_address(struct vt_ad *ad, const struct vt_ad_vault *vault,
                      uint32_t slot, struct vt_ad_address *out,
                      struct vt_err *err);
vt_status eth_audit(struct vt_ad *ad, const struct vt_ad_audit *audit,
                    uint8_t found_be[32], struct vt_err *err);

#endif
