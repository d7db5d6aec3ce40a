/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_evm.c - evm address and evm token, and the module's part of other
 * commands.
 */
#include "cli/commands.h"
#include "cli/extension.h"
#include "cli/send.h"
#include "cli/table.h"
#include "modules/evm/cli/solidity.h"

static int has_evm(const struct vt_json *status)
{
    int found = 0;

    VT_JSON_FOR (engine, vt_json_at(status, "contracts.engines")) {
        found |= vt_json_text_is(engine, "bytecode", VT_EVM_BYTECODE);
    }
    return found;
}

int vt_cli_require_evm(struct vt_cli *cli)
{
    SCOPED_JSON status = NULL;

    if (vt_cli_chain_status(cli, vt_cli_chain(cli), &status) != 0) {
        return cli->exit_code;
    }
    return has_evm(status)
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED,
                             vt_tx_code_name(VT_TX_EVM_OFF),
                             "chain %s: %s. `vtchain dev --evm` starts a "
                             "network that has it",
                             vt_cli_chain(cli), vt_tx_code_text(VT_TX_EVM_OFF));
}

int vt_cli_evm_format(struct vt_cli *cli, const struct vt_address *address,
                      char out[VT_BECH32_TEXT_MAX])
{
    SCOPED_JSON status = NULL;
    const int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);

    (void)vt_address_format(vt_json_text_is(status, "parent", "") ? "vt" : "vs",
                            address, out);
    return code;
}

/* The contracts of the two native assets exist before their entries do. */
static const struct vt_hash *native_asset_at(const struct vt_address *address)
{
    const struct vt_hash *const assets[] = {&vt_asset_token, &vt_asset_gas};
    uint8_t contract[VT_ETH_ADDRESS_LEN];

    for (size_t i = 0; i < 2; i++) {
        vt_evm_token_address(assets[i], contract);
        if (memcmp(contract, vt_evm_shown(address), sizeof contract) == 0) {
            return assets[i];
        }
    }
    return NULL;
}

int vt_cli_evm_owner(struct vt_cli *cli, struct vt_address *address,
                     struct vt_json **entry)
{
    const struct vt_hash *asset = native_asset_at(address);
    struct vt_address keyless = *address;
    SCOPED_JSON contract = NULL;

    if (asset != NULL) {
        *entry =
            vt_cli_object(cli, AS_TEXT("role", "token"), AS_HASH("id", asset));
        return *entry != NULL ? 0 : cli->exit_code;
    }
    if (vt_cli_look_up(cli, "evm.address", entry,
                       AS_ADDRESS("alias", address)) != 0) {
        return cli->exit_code;
    }
    if (vt_json_text_is(*entry, "role", "linked")) {
        address->b[0] = (uint8_t)vt_json_u64_or(*entry, "scheme", 0);
    } else if (*entry == NULL || vt_json_text_is(*entry, "role", "plain")) {
        keyless.b[0] = 0;
        if (vt_cli_query(cli, "contract.get", &contract,
                         AS_ADDRESS("address", &keyless)) == 0) {
            *address = keyless;
        } else if (strcmp(cli->code, "not_found") != 0) {
            return cli->exit_code;
        }
        vt_cli_forget_error(cli);
    }
    return 0;
}

static int show_address(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {
        {"address", "address", 0}, {"Ethereum address", "ethereum_address", 0}};
    const char *typed = vt_cli_arg(cli, 0);
    SCOPED_JSON entry = NULL;
    struct vt_address address;
    char ethereum[VT_ETH_ADDRESS_TEXT_SIZE];
    char text[VT_BECH32_TEXT_MAX];

    if (vt_cli_key_or_address(cli, typed, &address) != 0) {
        return cli->exit_code;
    }
    vt_eth_address_text(vt_evm_shown(&address), ethereum);
    (void)vt_address_format(strncmp(typed, "vs1", 3) == 0 ? "vs" : "vt",
                            &address, text);
    /* Only the chain knows whose address 20 bytes are. */
    if (strncmp(typed, "0x", 2) == 0 &&
        (vt_cli_require_evm(cli) != 0 ||
         (address.b[0] == VT_SCHEME_SECP256K1 &&
          vt_cli_evm_owner(cli, &address, &entry) != 0) ||
         vt_cli_evm_format(cli, &address, text) != 0)) {
        return cli->exit_code;
    }
    return vt_cli_show_object(cli, fields, AS_TEXT("address", text),
                              AS_TEXT("ethereum_address", ethereum));
}

static int show_token(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {
        {"asset", "label", 0},
        {"Ethereum address", "ethereum_address", 0},
        {"decimals", "decimals", 0},
        {"transaction", "transaction", 0}};
    SCOPED_JSON entry = NULL;
    SCOPED_JSON outcome = NULL;
    struct vt_cli_asset asset;
    struct vt_address alias = {{VT_SCHEME_SECP256K1}};
    char ethereum[VT_ETH_ADDRESS_TEXT_SIZE];

    if (vt_cli_require_evm(cli) != 0 ||
        vt_cli_asset_get(cli, vt_cli_arg(cli, 0), &asset) != 0) {
        return cli->exit_code;
    }
    vt_evm_token_address(&asset.id, alias.b + 1);
    vt_eth_address_text(vt_evm_shown(&alias), ethereum);
    if (vt_cli_evm_owner(cli, &alias, &entry) != 0) {
        return cli->exit_code;
    }
    if (!vt_json_text_is(entry, "role", "token") ||
        vt_cli_flag(cli, "collect")) {
        const struct vt_cli_send tx = {
            .kind = VT_TX_EVM_TOKEN, .is_step = 1, .outcome = &outcome};

        if (vt_cli_default_key(cli) != 0 ||
            vt_cli_send_as(cli, tx, &asset.id) != 0) {
            return cli->exit_code;
        }
        if (outcome == NULL) { /* It was printed, and not sent. */
            return 0;
        }
    }
    return vt_cli_show_object(
        cli, fields, AS_HASH("asset", &asset.id), AS_TEXT("label", asset.label),
        AS_TEXT("ethereum_address", ethereum),
        AS_NUMBER("decimals", asset.decimals),
        IF_TEXT("transaction", vt_json_text_or(outcome, "id", NULL)));
}

const struct vt_cli_command vt_cli_evm_commands[] = {
    {.path = "evm address",
     .summary = "show an account's address in VTChain's and Ethereum's form",
     .details = "For an Ethereum address, it asks the chain whose it is. A "
                "native account is found after its first transaction on a "
                "chain with the EVM.",
     .args = {{"ACCOUNT", "the name of a key, or an address in either form", 0,
               VT_COMPLETE_KEY}},
     .options = {CHAIN, KEYS, PLUGINS},
     .example = "vtchain evm address alice",
     .run = show_address},
    {.path = "evm token",
     .summary = "show the address of an asset's ERC-20 contract",
     .details = "If the asset has no contract yet, a transaction of --key "
                "creates it.",
     .args = {ARG("ASSET", "a label such as BVC, an id, or ISSUER/SYMBOL")},
     .options = {CHAIN, SIGNER, ENVELOPE_BUT_KEY,
                 FLAG("collect",
                      "send the transaction anyway, to collect what "
                      "the key's Ethereum address has of the asset")},
     .example = "vtchain evm token BVC",
     .run = show_token,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};

/* ---- other commands ------------------------------------------------------ */

static int run(struct vt_cli *cli)
{
    int is_done = 0;
    const int code = vt_solidity_run(cli, &is_done);

    return code != 0 || is_done ? code : cli->command->run(cli);
}

#define ABI_OPTION                                                             \
    PATH("abi", "FILE", VT_COMPLETE_FILE,                                      \
         "ABI of a Solidity contract, or an artifact of Foundry or Hardhat")

const struct vt_cli_extension vt_cli_solidity_extension = {
    .options = {{"contract call", ABI_OPTION},
                {"contract query", ABI_OPTION},
                {"contract show", ABI_OPTION},
                {"ide", FLAG("evm", "let a new network run Solidity")}},
    .run = run};
