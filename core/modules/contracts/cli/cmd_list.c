/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_list.c - lists the contracts of a chain. The state has only the hash of a
 * contract's address, so the address is derived again from the
 * sender and the nonce of the deployment.
 */
#include "cli/commands.h"
#include "cli/entries.h"
#include "cli/table.h"
#include "modules/contracts/contracts.h"

#include <inttypes.h>

/* So many of the largest transactions fit into one response. */
#define TXS_PER_PAGE 25u
/* Trying this many nonces takes less time than reading a large block. */
#define NONCES_MAX 65536u

struct listing {
    struct vt_cli *cli;
    struct vt_json_maker rows;
};

static int is_at(const struct vt_address *address, const struct vt_hash *key)
{
    struct vt_hash place;

    vt_contract_key(address, &place);
    return vt_hash_eq(&place, key);
}

/* This also works if the node has pruned the block. */
static int derive_from_owner(const struct vt_address *owner,
                             const struct vt_hash *key, struct vt_address *out)
{
    if (vt_address_eq(owner, &vt_address_black_hole)) {
        return 0;
    }
    for (uint64_t nonce = 0; nonce < NONCES_MAX; nonce++) {
        vt_contract_address(owner, nonce, out);
        if (is_at(out, key)) {
            return 1;
        }
    }
    return 0;
}

static int derive_from_senders(const struct vt_json *txs,
                               const struct vt_hash *key,
                               struct vt_address *out)
{
    VT_JSON_FOR (tx, txs) {
        struct vt_address sender;
        struct vt_hash id;

        if (vt_json_at(tx, "request_id") != NULL &&
            vt_json_get_hash(tx, "id", &id, NULL) == VT_OK) {
            vt_contract_address_of_request(&id, out);
        } else if (vt_read_account(vt_json_text_or(tx, "sender", ""), &sender,
                                   NULL) == VT_OK) {
            vt_contract_address(&sender, vt_json_u64_or(tx, "nonce", 0), out);
        } else {
            continue;
        }
        if (is_at(out, key)) {
            return 1;
        }
    }
    return 0;
}

static int find_in_block(struct vt_cli *cli, uint64_t height,
                         const struct vt_hash *key, struct vt_address *out)
{
    for (uint64_t first = 0, count = 1; count > 0; first += count) {
        SCOPED_JSON block = NULL;
        int is_found;

        if (vt_cli_query(cli, "block.get", &block, AS_NUMBER("height", height),
                         AS_BOOL("txs", 1), AS_NUMBER("first", first),
                         AS_NUMBER("count", TXS_PER_PAGE)) != 0) {
            return cli->exit_code;
        }
        count = vt_json_count(vt_json_at(block, "txs"));
        is_found = derive_from_senders(vt_json_at(block, "txs"), key, out);
        if (is_found) {
            return 0;
        }
    }
    return vt_cli_failed(
        cli,
        "block %" PRIu64
        " lacks a deployment that the state records; ask another node",
        height);
}

static int add(void *ctx, const struct vt_hash *key, const void *value)
{
    static const char *const members[] = {"contract", "owner",    "since",
                                          "version",  "bytecode", "status"};
    const struct vt_contract *contract = value;
    struct listing *l = ctx;
    SCOPED_JSON answer = NULL;
    struct vt_address address;

    if (!derive_from_owner(&contract->owner, key, &address) &&
        find_in_block(l->cli, contract->since, key, &address) != 0) {
        return l->cli->exit_code;
    }
    if (vt_cli_query(l->cli, "contract.get", &answer,
                     AS_ADDRESS("address", &address)) != 0) {
        return l->cli->exit_code;
    }
    vt_json_open_object(&l->rows, NULL);
    vt_json_put_text(&l->rows, "name",
                     vt_json_text_or(answer, "interface.name", ""));
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        vt_json_put(&l->rows, members[i], vt_json_at(answer, members[i]));
    }
    vt_json_close(&l->rows);
    return 0;
}

static int cmd_contract_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"CONTRACT", "contract", 0},
                                               {"NAME", "name", 0},
                                               {"VERSION", "version", 1},
                                               {"SINCE", "since", 1},
                                               {"STATUS", "status", 0}};
    struct listing l = {.cli = cli};
    int code;

    vt_json_begin_array(&l.rows);
    code =
        vt_cli_entries(cli, VT_LEDGER_CONTRACT, &vt_contract_record, add, &l);
    return vt_cli_show_rows(cli, code, &l.rows, VT_COLUMNS(columns),
                            "no contracts");
}

const struct vt_cli_command vt_cli_contract_list_commands[] = {
    {.path = "contract list",
     .summary = "list the contracts of a chain",
     .details = "Needs a full node. For an immutable contract, or an owner "
                "with very many transactions, the node must also have the "
                "block of the deployment.",
     .options = {CHAIN},
     .example = "vtchain contract list",
     .run = cmd_contract_list,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
