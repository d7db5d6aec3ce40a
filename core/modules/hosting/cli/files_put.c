/* SPDX-License-Identifier: Apache-2.0
 *
 * files_put.c - lists a file on the chain, pays its rent and uploads it.
 *
 * The file goes to one data node, and the others fetch it from there. Only when
 * no further copy appears does the command upload to another one.
 */
#include "modules/hosting/cli/files_inside.h"

#include "base/bytes.h"
#include "cli/node.h"
#include "cli/send.h"
#include "modules/hosting/cli/private.h"
#include "net/loop.h"

#include <inttypes.h>

#define DEFAULT_COPIES 3u
#define POLL_MS 150u
#define NS_PER_S UINT64_C(1000000000)
#define PATIENCE_NS (8 * NS_PER_S) /* for a copy, plus two uploads' time */
#define FAILED_ROUNDS_MAX 3u

int vt_cli_file_hash(struct vt_cli *cli, const char *name,
                     const struct vt_file_source *source,
                     struct vt_chunk_list *out)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_progress progress;
    const vt_status status = vt_chunk_list_make(
        source, vt_cli_byte_progress(&progress, cli, "hashing", source->size),
        out, &err);

    vt_progress_end(&progress);
    if (status == VT_E_INVALID || status == VT_E_LIMIT) {
        (void)vt_err_wrap(&err, "%.120s", name);
    }
    return vt_cli_check(cli, status, &err);
}

/* ---- the upload ---------------------------------------------------------- */

struct upload {
    struct vt_cli *cli;
    const struct vt_chunk_list *list;
    const struct vt_file_source *source;
    struct vt_hosted_file *file;
    struct vt_cli_hosting hosting;
    struct vt_address served[VT_DATA_NODES_MAX]; /* they have all chunks */
    uint32_t served_count, failed_rounds, copies;
    uint64_t patience_ns, next_ns, progress_ns;
    struct vt_err failure;
};

/* A holder is offered the file too, because it may have lost chunks that no
 * other node has. */
static size_t candidates(const struct upload *u, int are_holders,
                         struct vt_file_server *out)
{
    size_t count =
        vt_cli_holders(&u->hosting, u->file,
                       are_holders ? VT_HOLDER_CURRENT : VT_HOLDER_NONE, out);
    size_t kept = 0;

    if (!are_holders) {
        count +=
            vt_cli_holders(&u->hosting, u->file, VT_HOLDER_LAPSED, out + count);
    }
    for (size_t i = 0; i < count; i++) {
        uint32_t at = 0;

        while (at < u->served_count &&
               !vt_address_eq(&u->served[at], &out[i].account)) {
            at++;
        }
        if (at == u->served_count) {
            out[kept++] = out[i];
        }
    }
    return kept;
}

/* Returns VT_E_NOTFOUND if there is nobody to upload to. */
static vt_status upload_to_next(struct upload *u, int are_holders)
{
    const uint64_t start_ns = vt_clock_mono_ns();
    struct vt_cli_transfer t;
    vt_status status = VT_E_NOTFOUND;
    size_t next = 0;

    vt_cli_transfer_begin(&t, u->cli, u->file, "uploading");
    t.transfer.server_count = candidates(u, are_holders, t.servers);
    if (u->failed_rounds > 0) {
        t.transfer.on_failure = NULL; /* it was said before */
    }
    if (t.transfer.server_count > 0 && u->served_count < VT_DATA_NODES_MAX) {
        status = vt_transfer_upload(&t.transfer, u->list, u->source, &next,
                                    &u->failure);
    }
    vt_progress_end(&t.progress);
    if (status == VT_OK) {
        u->served[u->served_count++] = t.servers[next - 1].account;
        u->progress_ns = vt_clock_mono_ns();
        u->patience_ns = PATIENCE_NS + 2 * (u->progress_ns - start_ns);
        u->next_ns = u->progress_ns + u->patience_ns;
        u->failure.code = VT_OK;
    } else if (status == VT_E_IO) {
        u->failed_rounds++;
        u->next_ns = vt_clock_mono_ns() + u->failed_rounds * NS_PER_S / 2;
    }
    return status;
}

static int refresh(struct upload *u)
{
    const struct vt_hash id = u->file->id;
    uint32_t copies;

    if (vt_cli_hosting_ask(u->cli, &u->hosting) != 0 ||
        vt_cli_hosted_file_ask(u->cli, &id, u->hosting.rules.gas_decimals,
                               u->file) != 0) {
        return u->cli->exit_code;
    }
    if (vt_rent_state(&u->hosting.rules, u->file, u->hosting.time_ms) >=
        VT_RENT_SUSPENDED) {
        return vt_cli_failed(u->cli, "the chain does not list the file, or its "
                                     "rent is unpaid; see `vtchain file show`");
    }
    copies = vt_cli_copy_count(&u->hosting, u->file);
    if (copies > u->copies) {
        u->progress_ns = vt_clock_mono_ns();
        u->next_ns = u->progress_ns + u->patience_ns;
    }
    u->copies = copies;
    return 0;
}

static int give_up(const struct upload *u)
{
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(u->file->id.b, VT_HASH_LEN, id);
    return vt_cli_fail(
        u->cli, VT_EXIT_FAILED, "copies_missing",
        "file %s has %" PRIu32 " of its %u copies: %s. Its rent runs: repeat "
        "the command to resume, or use `vtchain file erase`",
        id, u->copies, u->file->copies,
        u->failure.code != VT_OK ? u->failure.text
        : u->hosting.node_count < u->file->copies
            ? "the chain has too few data nodes; see `vtchain data-node list`"
            : "the data nodes have not proven more yet");
}

/* VT_E_IO is a failure of the servers, which others may make up for. */
static int is_fatal(vt_status status)
{
    return status != VT_OK && status != VT_E_IO && status != VT_E_NOTFOUND;
}

int vt_cli_file_upload(struct vt_cli *cli, const struct vt_hash *id,
                       const struct vt_chunk_list *list,
                       const struct vt_file_source *source,
                       struct vt_hosted_file *out)
{
    struct upload u = {.cli = cli,
                       .list = list,
                       .source = source,
                       .file = out,
                       .patience_ns = PATIENCE_NS,
                       .progress_ns = vt_clock_mono_ns(),
                       .failure = VT_ERR_INIT};
    vt_status status = VT_OK;
    int code;

    out->id = *id;
    code = refresh(&u);
    while (code == 0 && status == VT_OK) {
        status = upload_to_next(&u, 1);
    }
    u.next_ns = u.served_count == 0 ? 0 : u.next_ns;
    while (code == 0 && !is_fatal(status) && u.copies < out->copies) {
        const uint64_t now_ns = vt_clock_mono_ns();

        if ((u.served_count == 0 && u.failed_rounds >= FAILED_ROUNDS_MAX) ||
            now_ns > u.progress_ns + vt_cli_u64(cli, "timeout") +
                         (u.served_count == 0 ? 0 : u.patience_ns)) {
            return give_up(&u);
        }
        if (now_ns >= u.next_ns) {
            status = upload_to_next(&u, 0);
        }
        vt_sleep_ms(POLL_MS);
        code = refresh(&u);
    }
    if (code == 0 && u.served_count == 0 && status == VT_E_IO) {
        return vt_cli_failed(cli, "the chain lists the file's holders, but %s",
                             u.failure.text);
    }
    return code == 0 && is_fatal(status) ? vt_cli_fail_err(cli, &u.failure)
                                         : code;
}

/* ---- the rent ------------------------------------------------------------ */

/* A development network has no data nodes before its first file. */
static uint32_t default_copies(const struct vt_cli_hosting *hosting,
                               const struct vt_hosted_file *file)
{
    const uint64_t nodes =
        hosting->node_count > 0 ? hosting->node_count : hosting->validators;

    return file->copies > 0         ? file->copies
           : nodes < DEFAULT_COPIES ? (uint32_t)nodes
                                    : DEFAULT_COPIES;
}

int vt_cli_file_quote(struct vt_cli *cli, const struct vt_cli_file_put *put,
                      const struct vt_chunk_list *list,
                      struct vt_cli_file_quote *out)
{
    struct vt_tx_file_store *store = &out->store;
    struct vt_amount need = {0, 0};
    struct vt_cli_hosting hosting;
    struct vt_hosted_file file;

    *out = (struct vt_cli_file_quote){
        .id = vt_file_id(&put->key->account, &list->root, list->size),
        .store = {.root = list->root,
                  .size = list->size,
                  .is_private = put->is_private != 0,
                  .subject = put->subject}};
    if (vt_cli_hosting_ask(cli, &hosting) != 0 ||
        vt_cli_hosted_file_ask(cli, &out->id, hosting.rules.gas_decimals,
                               &file) != 0) {
        return cli->exit_code;
    }
    if (file.copies == 0 && vt_file_has_subject(&file)) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "erased_for_good",
                           "%.120s was stored about this subject and then "
                           "erased, so it cannot be stored again",
                           put->name);
    }
    out->was_erased = file.copies == 0 && file.is_private;
    store->copies =
        (uint8_t)(put->copies > 0 ? put->copies
                                  : default_copies(&hosting, &file));
    if (hosting.node_count > 0 && put->copies > hosting.node_count) {
        return vt_cli_bad_input(
            cli, "chain %s has %zu data nodes, so it cannot keep %u copies",
            vt_cli_chain(cli), hosting.node_count, store->copies);
    }
    out->rules = hosting.rules;
    out->daily_rent = vt_rent_daily(&hosting.rules, list->size, store->copies);
    (void)!vt_amount_mul_u64(vt_amount_u64(out->daily_rent), put->days, &need);
    (void)!vt_amount_sub(
        vt_amount_add_or_max(need, vt_cli_rent_accrued(&hosting, &file)),
        file.deposit, &store->deposit);
    /* A command that resumes does not pay for the minutes in between. */
    out->is_paid =
        file.copies == store->copies && file.is_private >= store->is_private &&
        vt_amount_cmp(store->deposit, vt_amount_u64(out->daily_rent / 24)) <= 0;
    store->deposit = out->is_paid ? vt_amount_u64(0) : store->deposit;
    return 0;
}

/* The first attempt also paid what was owed then, up to the time of grace. If
 * it did, the file is now paid for at most `days`, give or take rounding. */
static int repeats_rent(struct vt_cli *cli,
                        const struct vt_cli_hosting *hosting,
                        const struct vt_hosted_file *file, uint64_t days,
                        struct vt_amount *out)
{
    const struct vt_rules *rules = &hosting->rules;
    const struct vt_amount daily =
        vt_amount_u64(vt_rent_daily(rules, file->size, file->copies));
    const int may_have_owed = vt_rent_due_ms(file) - hosting->time_ms <=
                              (int64_t)(days * VT_DAY_MS + VT_DAY_MS / 24);
    struct vt_amount least = {0, 0};
    struct vt_amount most = {0, 0};
    struct vt_tx_file_rent first;

    (void)!vt_amount_mul_u64(daily, days, &least);
    (void)!vt_amount_mul_div(daily,
                             days * VT_DAY_MS + (uint64_t)rules->fees.grace_ms,
                             VT_DAY_MS, &most);
    if (!vt_cli_request_first(cli, VT_CLI_MAIN_STEP, VT_TX_FILE_RENT, &first) ||
        vt_amount_cmp(first.amount, least) < 0 ||
        vt_amount_cmp(first.amount, may_have_owed ? most : least) > 0) {
        return 0;
    }
    *out = first.amount;
    return 1;
}

/* The chain takes the days of grace at the price that applies now. */
int vt_cli_file_rent(struct vt_cli *cli, const struct vt_hosted_file *file,
                     uint64_t days, struct vt_amount *out)
{
    struct vt_cli_hosting hosting;
    struct vt_amount daily;
    int64_t owed_ms;

    if (vt_cli_hosting_ask(cli, &hosting) != 0) {
        return cli->exit_code;
    }
    daily =
        vt_amount_u64(vt_rent_daily(&hosting.rules, file->size, file->copies));
    if (repeats_rent(cli, &hosting, file, days, out)) {
        return 0;
    }
    owed_ms = hosting.time_ms - vt_rent_due_ms(file);
    owed_ms = owed_ms < hosting.rules.fees.grace_ms
                  ? owed_ms
                  : hosting.rules.fees.grace_ms;
    (void)!vt_amount_mul_div(
        daily, days * VT_DAY_MS + (uint64_t)(owed_ms > 0 ? owed_ms : 0),
        VT_DAY_MS, out);
    /* Any payment makes a new price of zero apply. */
    if (vt_amount_is_zero(*out) && file->daily_rent > 0) {
        *out = vt_amount_u64(1);
    }
    return vt_amount_is_zero(*out)
               ? vt_cli_failed(cli, "no rent is due: the chain asks for none, "
                                    "or the file was erased; nothing was sent")
               : 0;
}

static int send_store(struct vt_cli *cli, const struct vt_cli_file_put *put,
                      const struct vt_tx_file_store *store)
{
    vt_cli_name_step(cli, put->step);
    return vt_cli_send_step(cli, put->key, VT_TX_FILE_STORE, store, 1);
}

static int pay(struct vt_cli *cli, const struct vt_cli_file_put *put,
               const struct vt_cli_file_quote *quote)
{
    const struct vt_rules *rules = &quote->rules;
    char daily[64];
    char deposit[64];

    vt_amount_format(vt_amount_u64(quote->daily_rent), rules->gas_decimals,
                     daily);
    vt_amount_format(quote->store.deposit, rules->gas_decimals, deposit);
    vt_cli_note(cli, "%s: the rent for %u %s is %s %s a day; depositing %s %s",
                put->name, quote->store.copies,
                quote->store.copies == 1 ? "copy" : "copies", daily,
                rules->gas_name, deposit, rules->gas_name);
    return send_store(cli, put, &quote->store);
}

int vt_cli_file_put(struct vt_cli *cli, const struct vt_cli_file_put *put,
                    struct vt_hosted_file *out)
{
    struct vt_cli_file_quote quote;
    struct vt_tx_file_store first;
    struct vt_chunk_list list;
    int code = vt_cli_file_hash(cli, put->name, put->source, &list);

    if (code != 0) {
        return code;
    }
    code = vt_cli_file_quote(cli, put, &list, &quote);
    if (code == 0 &&
        vt_cli_request_first(cli, put->step, VT_TX_FILE_STORE, &first)) {
        quote.store.deposit = first.deposit;
        quote.store.copies =
            put->copies > 0 ? quote.store.copies : first.copies;
        code = send_store(cli, put, &quote.store);
    } else if (code == 0 && !quote.is_paid) {
        code =
            quote.was_erased ? vt_cli_grants_end(cli, put->key, &quote.id) : 0;
        code = code != 0 ? code : pay(cli, put, &quote);
    }
    if (code == 0) {
        code = vt_cli_file_upload(cli, &quote.id, &list, put->source, out);
    }
    vt_chunk_list_fini(&list);
    return code;
}
