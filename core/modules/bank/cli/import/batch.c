/* SPDX-License-Identifier: Apache-2.0
 *
 * batch.c - finds the journal of an import, and compares the file with what
 * this and the account's other batches have sent.
 */
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/ca/ca.h"
#include "cli/paths.h"
#include "modules/bank/bank.h"
#include "modules/bank/cli/import/import.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/file.h>

#define SUFFIX ".jsonl"
#define BATCH_MAX 200u /* bytes of a name */
/* After this long, a new key may repeat a finished batch, as weekly wages do.
 */
#define RECENT_MS (UINT64_C(5) * 24 * 3600 * 1000)
#define OPTION_SIZE (NAME_MAX + 32)

static int is_good_name(const char *name, size_t len)
{
    return len > 0 && len <= BATCH_MAX && name[0] != '.' &&
           strchr(name, '/') == NULL && vt_utf8_is_plain(vt_view_of(name, len));
}

static int name_after_key(struct vt_import *im)
{
    const char *key = vt_cli_text(im->cli, "request_id");

    if (vt_cli_given(im->cli, "batch")) {
        return vt_cli_usage(
            im->cli, "--request-id names the batch, so leave out --batch");
    }
    vt_request_id_of_key(vt_view_str(key), &im->batch_key);
    if (is_good_name(key, strlen(key))) {
        (void)snprintf(im->batch, sizeof im->batch, "%s", key);
    } else {
        vt_hex_encode(im->batch_key.b, VT_HASH_LEN, im->batch);
    }
    return 0;
}

static int choose_name(struct vt_import *im)
{
    const char *name = vt_cli_text(im->cli, "batch");
    size_t len = strlen(name);

    if (vt_cli_has_request_id(im->cli)) {
        return name_after_key(im);
    }
    if (!vt_cli_given(im->cli, "batch")) {
        const char *slash = strrchr(im->path, '/');
        const char *dot;

        name = slash == NULL ? im->path : slash + 1;
        name += strspn(name, ".");
        dot = strrchr(name, '.');
        len = dot == NULL ? strlen(name) : (size_t)(dot - name);
    }
    if (!is_good_name(name, len)) {
        return vt_cli_usage(im->cli,
                            "'%.60s' cannot name a batch; give --batch a name "
                            "of 1 to %u bytes of UTF-8, without a slash or a "
                            "leading dot",
                            name, BATCH_MAX);
    }
    memcpy(im->batch, name, len);
    vt_request_id_of_key(vt_view_of(name, len), &im->batch_key);
    return 0;
}

static int read_journal(struct vt_import *im, const char *batch,
                        struct vt_import_journal *out)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX + NAME_MAX + 16];
    vt_status status;

    (void)snprintf(path, sizeof path, "%s%s" SUFFIX, im->folder, batch);
    status = vt_import_journal_read(out, path, &err);
    if (status != VT_E_CORRUPT) {
        return vt_cli_check(im->cli, status, &err);
    }
    return vt_cli_fail(im->cli, VT_EXIT_FAILED, "journal_damaged",
                       "%s: %s, so it is unknown what was paid; restore the "
                       "journal, or see `vtchain tx export %s` and import only "
                       "the unpaid rows after removing it",
                       path, err.text, im->sender);
}

/* The lock ends with the process, however that ends. */
static int lock_folder(struct vt_import *im)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_path_make_parent(im->folder, &err) != VT_OK) {
        return vt_cli_fail_err(im->cli, &err);
    }
    im->lock = open(im->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (im->lock >= 0 && flock(im->lock, LOCK_EX | LOCK_NB) == 0) {
        return 0;
    }
    return errno == EWOULDBLOCK
               ? vt_cli_fail(im->cli, VT_EXIT_FAILED, "import_running",
                             "another import is sending from %s on this chain; "
                             "wait until it ends",
                             im->sender)
               : vt_cli_failed(im->cli, "%s: %s", im->folder, strerror(errno));
}

/* Writes the option that continues a batch. */
static void option_of(const char *batch, char out[OPTION_SIZE])
{
    struct vt_hash id;

    /* name_after_key may have kept only the hash of the key. */
    if (vt_hex_decode(batch, strlen(batch), id.b, VT_HASH_LEN) == 0) {
        (void)snprintf(out, OPTION_SIZE, "the --request-id that it began with");
    } else {
        (void)snprintf(out, OPTION_SIZE, "--batch '%s'", batch);
    }
}

int vt_import_open_batch(struct vt_import *im)
{
    struct vt_err err = VT_ERR_INIT;
    char chain[2 * VT_HASH_LEN + 1];
    char tail[256];

    vt_hex_encode(im->chain_id.b, VT_HASH_LEN, chain);
    (void)snprintf(tail, sizeof tail, "imports/%s/%s/", chain, im->sender);
    if (vt_path_user("XDG_DATA_HOME", ".local/share", tail, im->folder, &err) !=
        VT_OK) {
        return vt_cli_fail_err(im->cli, &err);
    }
    if (choose_name(im) != 0 ||
        (!vt_cli_flag(im->cli, "dry_run") && lock_folder(im) != 0)) {
        return im->cli->exit_code;
    }
    return read_journal(im, im->batch, &im->journal);
}

static void report_missing(struct vt_import *im, const struct vt_attempt *a,
                           int is_accepted)
{
    struct vt_tx_transfer transfer;
    char id[2 * VT_HASH_LEN + 1];
    char to[91] = "a contract";
    char date[32];

    if (a->tx.kind == VT_TX_TRANSFER &&
        vt_tx_transfer_decode(a->tx.payload, &transfer) == VT_OK) {
        vt_import_address(im, &transfer.to, to);
    }
    vt_hex_encode(a->ran.b, VT_HASH_LEN, id);
    vt_cli_date((int64_t)a->time_ms, date);
    vt_import_note(
        im, is_accepted ? &im->warnings : &im->problems, NULL, VT_FIELDS,
        "the former line %" PRIu32 " is changed or gone, but it %s "
        "to %s on %s UTC as transaction %s",
        a->line,
        a->state == VT_ATTEMPT_DONE ? "was sent" : "may have been sent", to,
        date, id);
}

/* If a row was sent with a nonce or a random id, only the journal can keep its
 * edited form from being paid as a new one. */
static int compare_own(struct vt_import *im)
{
    const struct vt_import_counts counts = vt_import_count(im);
    const int is_accepted = counts.unsent == 0;
    const struct vt_attempt *a;
    size_t missing = 0;

    for (size_t at = 0; (a = vt_import_journal_next(&im->journal, &at));) {
        if (!a->is_wanted && vt_attempt_counts(a) &&
            a == vt_import_journal_find(&im->journal, &a->row)) {
            report_missing(im, a, is_accepted);
            missing++;
        }
    }
    return missing == 0 || is_accepted
               ? 0
               : vt_cli_fail(im->cli, VT_EXIT_BAD_INPUT, "file_changed",
                             "the file lacks %zu of the rows that batch '%s' "
                             "has sent, so nothing was sent now; restore them, "
                             "or use --batch with a new name to send all rows",
                             missing, im->batch);
}

static int is_recent_or_unfinished(const struct vt_import_journal *journal,
                                   uint64_t now_ms)
{
    const struct vt_attempt *a;
    uint64_t done = 0;

    for (size_t at = 0; (a = vt_import_journal_next(journal, &at));) {
        if (a->time_ms + RECENT_MS > now_ms || a->state == VT_ATTEMPT_PENDING) {
            return 1;
        }
        done += a->state == VT_ATTEMPT_DONE;
    }
    return done < journal->source.rows;
}

/* What another batch has in common with the file. */
struct overlap {
    const char *batch;
    int is_named_copy;
    size_t shared, equal;
    uint32_t first_line;
};

static void refuse_overlap(struct vt_import *im, const struct overlap *o)
{
    const int is_equal = o->equal == o->shared;
    const int is_keyed = vt_cli_has_request_id(im->cli);
    char to_continue[OPTION_SIZE];
    char to_begin[OPTION_SIZE] = "--new-batch";

    option_of(o->batch, to_continue);
    if (!is_keyed) {
        option_of(im->batch, to_begin);
    }
    (void)vt_cli_fail(
        im->cli, VT_EXIT_BAD_INPUT, "sent_before",
        "batch '%s' has sent %zu of these rows already%s, the first on "
        "line %" PRIu32 ", so nothing was sent now; if %s, "
        "continue with %s%s%s, and if these are new payments, %s %s",
        o->batch, o->shared,
        is_equal           ? ""
        : o->is_named_copy ? ", or others to the same recipients"
                           : ", apart from their memos",
        o->first_line, is_keyed ? "this is that batch" : "this file is a copy",
        is_equal ? "" : "the original and ", to_continue,
        is_keyed ? " in place of this key" : "", is_keyed ? "add" : "use",
        to_begin);
}

/* A copy of a file under another name or key must not pay its rows again. Rows
 * that are only similar do not stop a batch that has begun. */
static void compare_other(void *ctx, const char *batch)
{
    struct vt_import *im = ctx;
    struct overlap o = {.batch = batch,
                        .is_named_copy =
                            vt_import_is_named_copy(im->batch, batch)};
    struct vt_import_journal other;
    struct vt_map *payments = NULL;

    if (im->cli->exit_code != 0 || strcmp(batch, im->batch) == 0) {
        return;
    }
    if (read_journal(im, batch, &other) != 0 ||
        (vt_cli_has_request_id(im->cli) &&
         !is_recent_or_unfinished(&other, im->now_ms))) {
        vt_import_journal_close(&other);
        return;
    }
    if (vt_map_count(im->journal.by_id) == 0 &&
        (payments = vt_import_index_payments(&other)) == NULL) {
        (void)vt_cli_no_memory(im->cli);
    }
    for (size_t i = 0; i < im->row_count && im->cli->exit_code == 0; i++) {
        const struct vt_import_row *row = &im->rows[i];
        const int is_equal =
            vt_attempt_counts(vt_import_journal_find(&other, &row->id)) &&
            !vt_attempt_counts(vt_import_journal_find(&im->journal, &row->id));

        if (is_equal || (payments != NULL &&
                         vt_import_resembles(payments, row, o.is_named_copy))) {
            o.first_line = o.shared++ == 0 ? row->record->line : o.first_line;
            o.equal += (size_t)is_equal;
        }
    }
    vt_map_free(payments);
    vt_import_journal_close(&other);
    if (o.shared > 0) {
        refuse_overlap(im, &o);
    }
}

/* A key alone does not say that its batch is new: people add one to make a
 * retry safe. */
static int may_repeat_other(const struct vt_import *im)
{
    return vt_cli_has_request_id(im->cli)
               ? !vt_cli_flag(im->cli, "new_batch") &&
                     vt_map_count(im->journal.by_id) == 0
               : !vt_cli_given(im->cli, "batch");
}

int vt_import_compare(struct vt_import *im)
{
    int error = 0;

    vt_import_describe_source(im);
    if (compare_own(im) == 0 && vt_import_check_origin(im) == 0 &&
        vt_import_compare_period(im) == 0 && may_repeat_other(im)) {
        error = vt_dir_each(im->folder, SUFFIX, compare_other, im);
    }
    return error == 0 || error == ENOENT
               ? im->cli->exit_code
               : vt_cli_failed(im->cli, "%s: %s", im->folder, strerror(error));
}
