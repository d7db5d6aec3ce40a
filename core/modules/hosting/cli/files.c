/* SPDX-License-Identifier: Apache-2.0
 *
 * files.c - what the chain says about hosted files and their data nodes.
 */
#include "modules/hosting/cli/files.h"

#include "base/bytes.h"
#include "cli/hooks.h"
#include "cli/node.h"
#include "cli/tx.h"
#include "modules/hosting/cli/files_inside.h"
#include "net/loop.h"

#define MIB_SHIFT 20

static vt_status get_address(const struct vt_json *json, const char *path,
                             struct vt_address *out, struct vt_err *err)
{
    return vt_address_parse(vt_json_text_or(json, path, ""), out, err);
}

/* Above 2^53 the API writes a number as text. */
static uint64_t number_at(const struct vt_json *json, const char *path)
{
    struct vt_amount large = {0, 0};

    (void)vt_amount_parse(vt_json_text_or(json, path, "0"), 0, &large, NULL);
    return vt_json_u64_or(json, path, large.lo);
}

int vt_cli_hosted_file_parse(struct vt_cli *cli, const struct vt_json *json,
                             uint32_t gas_decimals, struct vt_hosted_file *out)
{
    const struct vt_json *holders = vt_json_at(json, "holders");
    struct vt_err err = VT_ERR_INIT;
    struct vt_hash id;
    int is_good;

    *out = (struct vt_hosted_file){.size = number_at(json, "size"),
                                   .copies = (uint8_t)number_at(json, "copies"),
                                   .daily_rent = number_at(json, "daily_rent"),
                                   .charged_ms = number_at(json, "charged_ms")};
    out->is_private = vt_json_bool_or(json, "is_private", 0) != 0;
    is_good = vt_json_get_hash(json, "id", &out->id, &err) == VT_OK &&
              vt_json_get_hash(json, "root", &out->root, &err) == VT_OK &&
              get_address(json, "owner", &out->owner, &err) == VT_OK &&
              (vt_json_is_null(vt_json_at(json, "subject")) ||
               get_address(json, "subject", &out->subject, &err) == VT_OK) &&
              vt_json_get_amount(json, "deposit", gas_decimals, &out->deposit,
                                 &err) == VT_OK;
    while (is_good && out->holder_count < vt_json_count(holders) &&
           out->holder_count < VT_COPIES_MAX) {
        const struct vt_json *item = vt_json_item(holders, out->holder_count);
        struct vt_file_holder *holder = &out->holders[out->holder_count++];

        holder->period = number_at(item, "period");
        is_good = get_address(item, "node", &holder->node, &err) == VT_OK;
    }
    if (!is_good) {
        return vt_cli_bad_answer(cli, "hosting.file", &err);
    }
    /* The id commits to the root, so the node that is asked cannot swap it. */
    id = vt_file_id(&out->owner, &out->root, out->size);
    return vt_hash_eq(&id, &out->id)
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "bad_proof",
                             "the node names a root that does not belong to "
                             "the file's id; use another node");
}

int vt_cli_hosted_file_ask(struct vt_cli *cli, const struct vt_hash *id,
                           uint32_t gas_decimals, struct vt_hosted_file *out)
{
    const struct vt_hash wanted = *id;
    SCOPED_JSON file = NULL;
    int code = vt_cli_look_up(cli, "hosting.file", &file, AS_HASH("id", id));

    *out = (struct vt_hosted_file){.id = wanted};
    if (file != NULL) {
        code = vt_cli_hosted_file_parse(cli, file, gas_decimals, out);
    }
    return code != 0 || vt_hash_eq(&wanted, &out->id)
               ? code
               : vt_cli_fail(
                     cli, VT_EXIT_FAILED, "bad_proof",
                     "the node answers with another file; use another node");
}

int vt_cli_file_argument(struct vt_cli *cli, struct vt_hosted_file *out)
{
    const char *text = vt_cli_arg(cli, 0);
    struct vt_hash id;

    *out = (struct vt_hosted_file){0};
    return vt_read_id(text, &id)
               ? vt_cli_file_find(cli, &id, out)
               : vt_cli_bad_input(cli,
                                  "'%.80s' is not a file's id, which has 64 "
                                  "hexadecimal digits; see `vtchain file list`",
                                  text);
}

int vt_cli_read_file_id(struct vt_cli_form *form, const char *text, void *out)
{
    struct vt_hosted_file file;
    const int code = vt_cli_file_argument(form->cli, &file);

    (void)text; /* It is the first argument. */
    *(struct vt_hash *)out = file.id;
    return code;
}

int vt_cli_file_find(struct vt_cli *cli, const struct vt_hash *id,
                     struct vt_hosted_file *out)
{
    SCOPED_JSON status = NULL;
    char hex[2 * VT_HASH_LEN + 1];
    int code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);

    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    if (code == 0) {
        code = vt_cli_hosted_file_ask(
            cli, id, (uint32_t)vt_json_u64_or(status, "gas.decimals", 0), out);
    }
    return code != 0 || out->size > 0
               ? code
               : vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                             "chain %s has no file %s; see `vtchain file list`",
                             vt_cli_chain(cli), hex);
}

/* ---- the chain ----------------------------------------------------------- */

static void read_status(const struct vt_json *status,
                        struct vt_cli_hosting *out)
{
    const int64_t final_ms =
        (int64_t)vt_json_u64_or(status, "final_time_ms", 0);
    struct vt_rules *rules = &out->rules;

    vt_cli_fee_rules(status, rules);
    rules->gas_decimals = (uint32_t)vt_json_u64_or(status, "gas.decimals", 0);
    (void)snprintf(rules->gas_name, sizeof rules->gas_name, "%s",
                   vt_json_text_or(status, "gas.symbol", ""));
    rules->fees.warning_ms =
        (int64_t)vt_json_u64_or(status, "fees.warning_ms", 0);
    rules->fees.grace_ms = (int64_t)vt_json_u64_or(status, "fees.grace_ms", 0);
    out->validators = vt_json_u64_or(status, "member_count", 1);
    out->time_ms = vt_clock_wall_ms();
    out->time_ms = out->time_ms > final_ms ? out->time_ms : final_ms;
}

static void read_nodes(const struct vt_json *items, int are_certified,
                       struct vt_cli_hosting *out)
{
    VT_JSON_FOR (item, items) {
        struct vt_file_server *node = &out->nodes[out->registered_count];
        const char *url = vt_json_text_or(item, "url", "");

        if (out->registered_count < VT_DATA_NODES_MAX &&
            vt_json_bool_or(item, "is_certified", 1) == are_certified &&
            vt_data_node_url_is_good(vt_view_str(url)) &&
            get_address(item, "account", &node->account, NULL) == VT_OK) {
            (void)snprintf(node->url, sizeof node->url, "%s", url);
            out->registered_count++;
        }
    }
}

int vt_cli_hosting_ask(struct vt_cli *cli, struct vt_cli_hosting *out)
{
    SCOPED_JSON status = vt_cli_ask_chain(cli, "chain.status");
    SCOPED_JSON period = NULL;
    SCOPED_JSON nodes = NULL;

    memset(out, 0, sizeof *out);
    if (status == NULL ||
        vt_cli_look_up(cli, "hosting.period", &period, NO_MEMBERS) != 0 ||
        vt_cli_scan(cli, "hosting.nodes", &nodes, NO_MEMBERS) != 0) {
        return cli->exit_code;
    }
    read_status(status, out);
    out->period.number = number_at(period, "number");
    read_nodes(nodes, 1, out);
    out->node_count = out->registered_count;
    read_nodes(nodes, 0, out);
    return 0;
}

/* Rent accrues until the grace period has ended. */
struct vt_amount vt_cli_rent_accrued(const struct vt_cli_hosting *hosting,
                                     const struct vt_hosted_file *file)
{
    const int64_t until_ms =
        vt_rent_state(&hosting->rules, file, hosting->time_ms) ==
                VT_RENT_SUSPENDED
            ? vt_rent_due_ms(file) + hosting->rules.fees.grace_ms
            : hosting->time_ms;
    struct vt_amount rent = {0, 0};

    if ((uint64_t)until_ms > file->charged_ms) {
        (void)!vt_amount_mul_div(vt_amount_u64(file->daily_rent),
                                 (uint64_t)until_ms - file->charged_ms,
                                 VT_DAY_MS, &rent);
    }
    return rent;
}

/* ---- transfers and transactions ------------------------------------------ */

static void show_bytes(void *progress, uint64_t done)
{
    vt_progress_update(progress, done >> MIB_SHIFT);
}

struct vt_file_progress vt_cli_byte_progress(struct vt_progress *progress,
                                             const struct vt_cli *cli,
                                             const char *label, uint64_t size)
{
    vt_progress_begin_logged(progress, cli, label, size >> MIB_SHIFT, "MiB");
    return (struct vt_file_progress){show_bytes, progress};
}

static vt_status connect_to(void *ctx, struct vt_client_args args,
                            struct vt_client **out, struct vt_err *err)
{
    struct vt_cli *cli = ((struct vt_cli_transfer *)ctx)->cli;

    if (vt_cli_connect(cli, args, out) == 0) {
        return VT_OK;
    }
    (void)vt_err_set(err, VT_E_INVALID, "%.240s", cli->message);
    vt_cli_forget_error(cli);
    return VT_E_INVALID;
}

static void on_failure(void *ctx, const struct vt_file_server *server,
                       const struct vt_err *why)
{
    struct vt_cli_transfer *t = ctx;
    struct vt_progress shown = t->progress;

    (void)server;
    vt_progress_end(&shown); /* clears the line; the next update draws it */
    vt_cli_note(t->cli, "%s", why->text);
}

void vt_cli_transfer_begin(struct vt_cli_transfer *t, struct vt_cli *cli,
                           const struct vt_hosted_file *file, const char *label)
{
    t->cli = cli;
    t->transfer = (struct vt_transfer){
        .chain = vt_cli_chain(cli),
        .file = file,
        .servers = t->servers,
        .connect = connect_to,
        .on_failure = on_failure,
        .ctx = t,
        .progress = vt_cli_byte_progress(&t->progress, cli, label, file->size)};
}
