/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_evm.c - `vtchain dev --evm`.
 *
 * The test keys are funded in the genesis file, by which a kept network is also
 * recognised. All nodes offer the same port, and when one dies another takes
 * it.
 */
#include "base/bech32.h"
#include "base/bytes.h"
#include "base/text.h"
#include "cli/dev/devnet_child.h"
#include "cli/net/doc.h"
#include "cli/node.h"
#include "cli/table.h"
#include "modules/evm/cli/networks.h"
#include "modules/evm/evm.h"

#include <unistd.h>

#define INI_MAX 65536u
#define ROWS_MAX 6u
#define USUAL_PORT 8545u
#define SERVICE "service.eth"
#define FUNDS "10000"
#define PRINTED_KEYS 3u
#define MNEMONIC "test test test test test test test test test test test junk"
#define WARNING                                                                \
    "These keys are public. Never use them on another network, or for "        \
    "anything of value."

/* The first accounts of that mnemonic, at m/44'/60'/0'/0/i. */
static const struct {
    const char *address, *key;
} accounts[] = {
    {"0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266",
     "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80"},
    {"0x70997970C51812dc3A010C7d01b50e0d17dc79C8",
     "0x59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d"},
    {"0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC",
     "0x5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a"},
    {"0x90F79bf6EB2c4f870365E785982E1f101E93b906",
     "0x7c852118294e51e653712a81e05800f419141751be58f605c371e15141b007a6"},
    {"0x15d34AAf54267DB7D7c367839AAf71A00a2C6A65",
     "0x47e179ec197488593b187f80a00eb0da91f1b9d0b13f8733639f19c30a34926a"},
    {"0x9965507D1a55bcC2695C58ba16FB37d819B0A4dc",
     "0x8b3a350cf5c34c9194ca85829a2df0ec3153be0318b5e2d3348e872092edffba"},
    {"0x976EA74026E726554dB657fA54763abd0C3a0aa9",
     "0x92db14e403b83dfe3df233f83dfa3a0d7096f21ca9b0d6d6b8d88b2b4ec1564e"},
    {"0x14dC79964da2C08b23698B3D3cc7Ca32193d9955",
     "0x4bbbf85ce3377467afe5d46f804f221813b2bb87f24d81f60f1fcdbf7cbf4356"},
    {"0x23618e81E3f5cdF7f54C3d65f7FBc0aBf5B21E8f",
     "0xdbda1821b80551c9d65939329250298aa3472ba22feea921c0cf5d620ea67b97"},
    {"0xa0Ee7A142d267C1f36714E4a8F75612F20a79720",
     "0x2a871d0798f97d79848a013d4936a73bf4cc922c825d33c1cf7073dff6d409c6"},
};
#define ACCOUNT_COUNT (sizeof accounts / sizeof accounts[0])

/* ---- the files ----------------------------------------------------------- */

static const char *alias_of(size_t account, char out[VT_BECH32_TEXT_MAX])
{
    uint8_t bytes[VT_ETH_ADDRESS_LEN];
    struct vt_address alias;

    (void)vt_hex_decode(accounts[account].address + 2, 2 * sizeof bytes, bytes,
                        sizeof bytes);
    alias = vt_evm_alias(bytes);
    (void)vt_address_format("vt", &alias, out);
    return out;
}

static const char *genesis_path(const struct vt_devnet *net, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s/chains/main.ini", net->dir);
    return out;
}

static const char *node_path(const struct vt_devnet *net, uint32_t node,
                             const char *name, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s/%s/%s", net->dir, net->nodes[node].name,
                   name);
    return out;
}

static int has_test_keys(const struct vt_devnet *net)
{
    SCOPED_DOC genesis = {.first = NULL};
    struct vt_err err = VT_ERR_INIT;
    char alias[VT_BECH32_TEXT_MAX];
    char path[PATH_MAX];

    return vt_doc_read(&genesis, genesis_path(net, path), vt_view_of(NULL, 0),
                       &err) == VT_OK &&
           vt_doc_find(&genesis, "genesis", alias_of(0, alias)) != NULL;
}

/* Sets these rows in a file, and keeps its other lines. It also appends the
 * rows of `added`, whose keys may repeat. */
static vt_status set_rows(const char *path, const struct vt_doc *rows,
                          struct vt_doc *added, struct vt_err *err)
{
    static const char *const no_sections[] = {NULL};
    struct vt_devnet_change changes[ROWS_MAX];
    SCOPED_BUF before = VT_BUF_INIT(INI_MAX);
    SCOPED_BUF after = VT_BUF_INIT(INI_MAX);
    size_t count = 0;
    const vt_status status =
        vt_text_read(path, VT_TEXT_ANY_BYTES, &before, err);

    added->has_failed |= rows->has_failed;
    VT_DOC_FOR (row, rows) {
        changes[count++] =
            (struct vt_devnet_change){row->section, row->key, row->value, 0};
    }
    (void)vt_devnet_ini(vt_buf_text(&before), changes, count, no_sections,
                        &after);
    for (size_t i = 0; i < count; i++) {
        if (!changes[i].used) {
            vt_doc_set(added, changes[i].section, changes[i].key, "%s",
                       changes[i].value);
        }
    }
    vt_doc_print(added, &after);
    return status == VT_OK ? vt_file_replace(path, &after, 0600, err) : status;
}

static vt_status write_genesis(const struct vt_devnet *net, struct vt_err *err)
{
    SCOPED_DOC genesis = {.first = NULL};
    SCOPED_DOC rows = {.first = NULL};
    SCOPED_DOC funds = {.first = NULL};
    char alias[VT_BECH32_TEXT_MAX];
    char path[PATH_MAX];
    const vt_status status = vt_doc_read(&genesis, genesis_path(net, path),
                                         vt_view_of(NULL, 0), err);
    const char *gas = vt_doc_value(&genesis, "economy", "gas", "BVG");

    vt_doc_set(&rows, "chain", "engines", "%s",
               vt_doc_value(&genesis, "chain", "engines", ""));
    vt_doc_set(&rows, "chain", "signatures", "%s",
               vt_doc_value(&genesis, "chain", "signatures", "schnorr"));
    vt_doc_extend(&rows, "chain", "engines", "evm");
    vt_doc_extend(&rows, "chain", "signatures", "secp256k1");
    for (size_t i = 0; i < ACCOUNT_COUNT; i++) {
        vt_doc_set(&funds, "genesis", alias_of(i, alias), FUNDS " %s", gas);
    }
    /* The native accounts need it to send a value to a Solidity contract. */
    VT_DOC_FOR (row, &genesis) {
        if (strcmp(row->section, "genesis") == 0) {
            vt_doc_set(&funds, "genesis", row->key, FUNDS " %s", gas);
        }
    }
    return status == VT_OK ? set_rows(path, &rows, &funds, err) : status;
}

/* A developer's pages can be at any origin, so all are allowed. Their calls
 * have only the rights of an anonymous client. */
static vt_status write_node(const struct vt_devnet *net, uint32_t node,
                            unsigned port, struct vt_err *err)
{
    SCOPED_DOC rows = {.first = NULL};
    SCOPED_DOC added = {.first = NULL};
    char path[PATH_MAX];

    vt_doc_set(&rows, "services", "eth", "ethrpc");
    vt_doc_set(&rows, SERVICE, "chains", "main");
    vt_doc_set(&rows, SERVICE, "listen", "127.0.0.1:%u", port);
    vt_doc_set(&rows, SERVICE, "node", "http://%s", net->nodes[node].api);
    vt_doc_set(&rows, SERVICE, "origins", "*");
    vt_doc_set(&rows, SERVICE, "standby", "on");
    return set_rows(node_path(net, node, "node.ini", path), &rows, &added, err);
}

static int has_run(const struct vt_devnet *net)
{
    char path[PATH_MAX];

    for (uint32_t i = 0; i < net->node_count; i++) {
        if (access(node_path(net, i, "data", path), F_OK) == 0) {
            return 1;
        }
    }
    return 0;
}

/* A network with ports of its own choice leaves the usual one to others. */
static unsigned choose_port(const struct vt_cli *cli,
                            const struct vt_devnet *net)
{
    return vt_cli_u64(cli, "port") == 0 && vt_devnet_is_free(USUAL_PORT)
               ? USUAL_PORT
               : net->nodes[0].port + VT_DEVNET_NODES_MAX;
}

int vt_evm_dev_prepare(struct vt_cli *cli, const struct vt_devnet *net,
                       struct vt_registry *registry)
{
    const int is_on = has_test_keys(net);
    struct vt_err err = VT_ERR_INIT;
    const char *missing;
    vt_status status;
    unsigned port;

    if (!is_on && !vt_cli_flag(cli, "evm")) {
        return 0;
    }
    missing = vt_evm_missing_plugin(registry);
    port = choose_port(cli, net);
    if (missing != NULL) {
        return vt_cli_failed(cli, "--evm " VT_EVM_MISSING_TEXT, missing);
    }
    if (!is_on && has_run(net)) {
        return vt_cli_bad_input(cli,
                                "%s has a network that was created without "
                                "--evm; give --keep a new folder, or see "
                                "docs/ethereum.md for adding the EVM to a "
                                "running chain",
                                net->dir);
    }
    if (!vt_devnet_is_free((uint16_t)port)) {
        return vt_cli_failed(cli,
                             "port %u on 127.0.0.1 is in use: stop what uses "
                             "it or choose others with --port",
                             port);
    }
    status = is_on ? VT_OK : write_genesis(net, &err);
    for (uint32_t i = 0; i < net->node_count && status == VT_OK; i++) {
        status = write_node(net, i, port, &err);
    }
    return status == VT_OK ? 0 : vt_cli_fail_err(cli, &err);
}

/* ---- what the user is told ----------------------------------------------- */

static int ask_chain_id(struct vt_cli *cli, const struct vt_devnet *net,
                        uint64_t *out)
{
    static const char *const command[] = {"chain", "status", "main", NULL};
    const char *const options[] = {"--node", net->nodes[0].api, NULL};
    SCOPED_JSON status = NULL;
    struct vt_hash id = {{0}};
    struct vt_cli asker;
    const char *text;

    if (vt_cli_parse_words(&asker, command, options, "") == 0) {
        (void)vt_cli_chain_status(&asker, "main", &status);
    }
    text = vt_json_text_or(status, "chain_id", "");
    if (vt_hex_decode(text, strlen(text), id.b, sizeof id.b) != 0) {
        (void)vt_cli_failed(cli, "main has no chain id: %s", asker.message);
    }
    vt_cli_fini(&asker);
    *out = vt_ethereum_chain_id(&id);
    return cli->exit_code;
}

static void put_url(struct vt_json_maker *m, const char *name,
                    const char *scheme, const struct vt_doc *ini)
{
    char url[128];

    (void)snprintf(url, sizeof url, "%s://%s", scheme,
                   vt_doc_value(ini, SERVICE, "listen", ""));
    vt_json_put_text(m, name, url);
}

/* No process is needed, so the child has only its report. */
int vt_evm_dev_start(struct vt_cli *cli, const struct vt_devnet *net,
                     struct vt_devnet_child *child)
{
    SCOPED_DOC ini = {.first = NULL};
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    char text[PATH_MAX];
    uint64_t chain_id;

    if (!has_test_keys(net) || ask_chain_id(cli, net, &chain_id) != 0) {
        return cli->exit_code;
    }
    if (vt_doc_read(&ini, node_path(net, 0, "node.ini", text),
                    vt_view_of(NULL, 0), &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_json_begin(&m);
    put_url(&m, "rpc", "http", &ini);
    put_url(&m, "websocket", "ws", &ini);
    vt_json_put_u64(&m, "chain_id", chain_id);
    vt_json_put_text(&m, "mnemonic", MNEMONIC);
    vt_json_put_text(&m, "warning", WARNING);
    vt_json_open_array(&m, "accounts");
    for (size_t i = 0; i < ACCOUNT_COUNT; i++) {
        vt_json_put_object(&m, NULL, AS_TEXT("address", accounts[i].address),
                           AS_TEXT("private_key", accounts[i].key),
                           AS_TEXT("alias", alias_of(i, text)));
    }
    vt_json_close(&m);
    child->network = vt_cli_made(cli, &m);
    return cli->exit_code;
}

void vt_evm_dev_describe(struct vt_json_maker *m, const struct vt_devnet *net,
                         const struct vt_json *report)
{
    (void)net;
    vt_json_put(m, "evm", report);
}

void vt_evm_dev_print(const struct vt_json *answer, const char *program,
                      const char *options)
{
    const struct vt_json *evm = vt_json_at(answer, "evm");

    (void)program;
    (void)options;
    if (evm == NULL) {
        return;
    }
    vt_json_show(evm, "\nEthereum's tools reach the chain main:\n"
                      "  RPC       {rpc} and {websocket}\n"
                      "  Chain id  {chain_id}\n"
                      "  Mnemonic  {mnemonic}\n");
    (void)printf("\nIts first %zu accounts began with " FUNDS
                 " BVG each. These are %u of them, with their keys:\n",
                 ACCOUNT_COUNT, PRINTED_KEYS);
    for (size_t i = 0; i < PRINTED_KEYS; i++) {
        (void)printf("  %s  %s\n", accounts[i].address, accounts[i].key);
    }
    (void)printf(WARNING "\n\n  cast send %s --value 1ether --rpc-url %s "
                         "--private-key %s\n",
                 accounts[1].address, vt_json_text_or(evm, "rpc", ""),
                 accounts[0].key);
}
