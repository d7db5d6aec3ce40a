/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_source.c - see exit_source.h.
 */
#include "modules/moves/cli/exit_source.h"

#include "cli/node.h"
#include "cli/table.h"
#include "modules/moves/exit.h"

#include <inttypes.h>
#include <string.h>

struct source {
    struct vt_cli *cli;
    const struct vt_exit_info *info;
    const struct vt_address *owners;
    size_t owner_count;
    struct vt_hash parent;
    struct vt_json *deposits;
    const struct vt_state *state; /* NULL: the node is asked */
    struct vt_json_maker file;
};

int vt_cli_exit_info(struct vt_cli *cli, struct vt_exit_info *out)
{
    struct vt_err err = VT_ERR_INIT;

    *out = (struct vt_exit_info){.name = vt_cli_arg(cli, 0)};
    /* No name is as long as an id. */
    if (vt_cli_query(
            cli, "exit.get", &out->json,
            AS_TEXT(strlen(out->name) >= 2 * sizeof out->id ? "id" : "name",
                    out->name)) != 0) {
        return cli->exit_code;
    }
    out->height = vt_json_u64_or(out->json, "root_height", 0);
    out->later_from = vt_json_u64_or(out->json, "later_from", 0);
    return vt_json_get_hash(out->json, "id", &out->id, &err) == VT_OK &&
                   vt_json_get_hash(out->json, "root", &out->root, &err) ==
                       VT_OK
               ? 0
               : vt_cli_bad_answer(cli, "exit.get", &err);
}

int vt_cli_exit_deposits(struct vt_cli *cli, const struct vt_exit_info *info,
                         struct vt_json **out)
{
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "id", &info->id);
    return vt_cli_call_all(cli, "move.list", &m, "", out);
}

int vt_cli_exit_is_open_deposit(const struct vt_json *row,
                                const struct vt_address *owner)
{
    struct vt_address sender;

    return !vt_json_bool_or(row, "returned", 1) &&
           vt_read_account(vt_json_text_or(row, "sender", ""), &sender, NULL) ==
               VT_OK &&
           vt_address_eq(&sender, owner);
}

/* ---- proofs -------------------------------------------------------------- */

static int read_page(struct source *s, const struct vt_exit_query *query,
                     struct vt_json **out)
{
    struct vt_json_maker m;
    struct vt_err err = VT_ERR_INIT;
    struct vt_hash root;
    vt_status status = VT_OK;

    if (s->state != NULL) {
        vt_json_begin(&m);
        status = vt_exit_put_proofs(&m, s->state, query);
        *out = vt_cli_made(s->cli, &m);
    } else {
        (void)vt_cli_query(
            s->cli, "exit.proofs", out, AS_TEXT("chain", s->info->name),
            AS_HASH("id", &query->parent), AS_ADDRESS("address", &query->owner),
            AS_NUMBER("height", s->info->height),
            AS_HEX(query->after.len > 0 ? "after" : NULL, query->after),
            AS_NUMBER(query->is_deposit ? "number" : NULL, query->number));
    }
    if (*out == NULL && strstr(s->cli->message, "has no chain") != NULL) {
        return vt_cli_fail(
            s->cli, s->cli->exit_code, "not_found",
            "this node does not run %.40s, or does not let you read it; take "
            "the proofs from --archive FOLDER or --data NODE.ini, or give "
            "`exit claim` or `exit award` a saved file with --proofs FILE",
            s->info->name);
    }
    if (*out == NULL) {
        return s->cli->exit_code;
    }
    return status == VT_OK &&
                   vt_json_get_hash(*out, "root", &root, &err) == VT_OK &&
                   vt_hash_eq(&root, &s->info->root)
               ? 0
               : vt_cli_failed(s->cli,
                               "the state of %.40s at height %" PRIu64
                               " is damaged or is not the attested one; use "
                               "another node",
                               s->info->name, s->info->height);
}

/* Leaves out a withdrawal that has arrived. */
static int put_claim(struct source *s, const struct vt_json *claim)
{
    SCOPED_JSON status = NULL;

    if (vt_json_text_is(claim, "kind", "withdrawal") &&
        vt_cli_query(s->cli, "move.get", &status, AS_HASH("id", &s->info->id),
                     AS_NUMBER("number", vt_json_u64_or(claim, "number", 0))) !=
            0) {
        return s->cli->exit_code;
    }
    if (status == NULL || !vt_json_bool_or(status, "arrived", 0)) {
        vt_json_put(&s->file, NULL, claim);
    }
    return 0;
}

static int put_entries(struct source *s, const struct vt_address *owner)
{
    struct vt_exit_query query = {.parent = s->parent, .owner = *owner};
    SCOPED_BUF after = VT_BUF_INIT(VT_HASH_LEN);
    int code;

    do {
        struct vt_err err = VT_ERR_INIT;
        SCOPED_JSON page = NULL;

        query.after = vt_buf_view(&after);
        code = read_page(s, &query, &page);
        VT_JSON_FOR (claim, vt_json_at(page, "claims")) {
            code = code != 0 ? code : put_claim(s, claim);
        }
        vt_buf_clear(&after);
        if (code == 0 && !vt_json_is_null(vt_json_at(page, "next")) &&
            vt_json_get_hex(page, "next", &after, &err) != VT_OK) {
            code = vt_cli_bad_answer(s->cli, "exit.proofs", &err);
        }
    } while (code == 0 && after.len > 0);
    return code;
}

static int put_deposit(struct source *s, const struct vt_address *owner,
                       const struct vt_json *row)
{
    const struct vt_exit_query query = {.parent = s->parent,
                                        .owner = *owner,
                                        .is_deposit = 1,
                                        .number =
                                            vt_json_u64_or(row, "number", 0)};
    SCOPED_JSON page = NULL;

    if (query.number >= s->info->later_from ||
        !vt_cli_exit_is_open_deposit(row, owner)) {
        return 0;
    }
    if (read_page(s, &query, &page) != 0) {
        return s->cli->exit_code;
    }
    VT_JSON_FOR (claim, vt_json_at(page, "claims")) {
        vt_json_put_object(
            &s->file, NULL, MEMBERS_OF(claim),
            AS_TEXT("symbol", vt_json_label(row, "symbol")),
            AS_TEXT("amount", vt_json_text_or(row, "amount", "")));
    }
    return 0;
}

static int put_accounts(struct source *s)
{
    int code = 0;

    for (size_t i = 0; i < s->owner_count && code == 0; i++) {
        vt_json_open_object(&s->file, NULL);
        vt_json_put_address(&s->file, "address", &s->owners[i]);
        vt_json_open_array(&s->file, "claims");
        code = s->info->height == 0 ? 0 : put_entries(s, &s->owners[i]);
        VT_JSON_FOR (row, s->deposits) {
            code = code != 0 ? code : put_deposit(s, &s->owners[i], row);
        }
        vt_json_close(&s->file);
        vt_json_close(&s->file);
    }
    return code;
}

static void use_state(void *ctx, const struct vt_state *state)
{
    struct source *s = ctx;

    s->state = state;
    (void)put_accounts(s);
    s->state = NULL;
}

static int put_all(struct source *s)
{
    return s->info->height > 0 && (vt_cli_given(s->cli, "data") ||
                                   vt_cli_given(s->cli, "archive"))
               ? vt_cli_exit_rebuild(s->cli, s->info, use_state, s)
               : put_accounts(s);
}

int vt_cli_exit_gather(struct vt_cli *cli, const struct vt_exit_info *info,
                       const struct vt_address *owners, size_t count,
                       struct vt_json **out)
{
    struct source s = {
        .cli = cli, .info = info, .owners = owners, .owner_count = count};
    int code;

    *out = NULL;
    if (vt_cli_chain_id(cli, vt_cli_chain(cli), &s.parent) != 0 ||
        vt_cli_exit_deposits(cli, info, &s.deposits) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&s.file);
    vt_json_put_list(&s.file, VT_JSON_LIST(AS_TEXT("name", info->name),
                                           AS_NUMBER("height", info->height),
                                           AS_HASH("root", &info->root)));
    vt_json_open_array(&s.file, "accounts");
    code = put_all(&s);
    vt_json_close(&s.file);
    vt_json_free(s.deposits);
    return vt_json_end(&s.file, out) == VT_OK || code != 0
               ? code
               : vt_cli_no_memory(cli);
}
