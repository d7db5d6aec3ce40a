/* SPDX-License-Identifier: Apache-2.0
 *
 * period.c - tells a batch's own file from next month's file of the same name.
 *
 * Both have the same payments, so the journal also keeps what surrounds them:
 * the file's path and stamp, and notes on its titles and on each row's other
 * columns. A note is a hash of a column's name and one of its value. Only
 * columns that both files have are compared. Journals of 0.2.0 have none of
 * this.
 */
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/ca/ca.h"
#include "cli/csv/words.h"
#include "modules/bank/cli/import/import.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>

#define HASH_DIGITS 8u
#define NOTE_LEN (2 * HASH_DIGITS)

static void put_hash(const char *text, char *out)
{
    struct vt_phrase phrase;
    const struct vt_view part = vt_view_str(vt_phrase_of(text, &phrase));
    struct vt_hash hash;

    vt_hash_tagged("VTC/import-note/1", &part, 1, &hash);
    vt_hex_encode(hash.b, HASH_DIGITS / 2, out);
}

static void put_note(const char *name, const char *value,
                     char out[NOTE_LEN + 1])
{
    put_hash(name, out);
    put_hash(value, out + HASH_DIGITS);
}

/* Do the notes have this name, but only with other values? */
static int contradicts(const char *notes, const char *name, const char *value)
{
    char note[NOTE_LEN + 1];
    int has_name = 0;

    put_note(name, value, note);
    for (; strnlen(notes, NOTE_LEN) == NOTE_LEN; notes += NOTE_LEN) {
        if (memcmp(notes, note, NOTE_LEN) == 0) {
            return 0;
        }
        has_name |= memcmp(notes, note, HASH_DIGITS) == 0;
    }
    return has_name;
}

static int is_noted(const struct vt_import *im, const struct vt_import_row *row,
                    int column)
{
    const enum vt_sheet_field field = vt_sheet_field_at(&im->sheet, column);

    return field == VT_FIELDS ||
           (field == VT_FIELD_MEMO && row->kind != VT_TX_TRANSFER);
}

void vt_import_row_notes(const struct vt_import *im,
                         const struct vt_import_row *row,
                         char out[VT_IMPORT_NOTES_SIZE])
{
    out[0] = '\0';
    for (int i = 0; i < (int)im->sheet.header.count; i++) {
        if (is_noted(im, row, i)) {
            put_note(im->sheet.header.cells[i], vt_csv_cell(row->record, i),
                     out);
            out += NOTE_LEN;
        }
    }
}

/* Returns part number `index` of what heads the table, or NULL after the last.
 * An amount's column may be named after its month. */
static const char *heading(const struct vt_import *im, size_t index,
                           const char **name, char joined[VT_PHRASE_SIZE])
{
    const struct vt_sheet *sheet = &im->sheet;
    const int amount = sheet->column[VT_FIELD_AMOUNT];

    *name = index == 0 ? "sheet" : index == 1 ? "amount column" : "title";
    if (index < 2) {
        return index == 0 ? sheet->name
               : amount >= 0 && sheet->is_column_named[amount]
                   ? sheet->header.cells[amount]
                   : "";
    }
    if (index - 2 >= sheet->title_count) {
        return NULL;
    }
    joined[0] = '\0';
    for (size_t i = 0; i < sheet->titles[index - 2].count; i++) {
        const size_t used = strlen(joined);

        (void)snprintf(joined + used, VT_PHRASE_SIZE - used, "%s%s",
                       used > 0 ? " " : "", sheet->titles[index - 2].cells[i]);
    }
    return joined;
}

/* The next period's file may have the very same bytes. */
static void put_stamp(struct vt_import *im, const struct stat *info)
{
    uint8_t saved[16];
    const struct vt_view parts[] = {{im->digest.b, VT_HASH_LEN},
                                    {saved, sizeof saved}};
    struct vt_hash stamp;

    vt_put_u64(saved, (uint64_t)info->st_mtim.tv_sec);
    vt_put_u64(saved + 8, (uint64_t)info->st_mtim.tv_nsec);
    vt_hash_tagged("VTC/import-stamp/1", parts, 2, &stamp);
    vt_hex_encode(stamp.b, VT_HASH_LEN, im->source.stamp);
}

void vt_import_describe_source(struct vt_import *im)
{
    char joined[VT_PHRASE_SIZE];
    char *notes = im->source.notes;
    char path[PATH_MAX];
    const char *value;
    const char *name;
    struct stat info = {0};

    im->source.rows = im->row_count;
    (void)stat(im->path, &info);
    put_stamp(im, &info);
    if (S_ISREG(info.st_mode) && realpath(im->path, path) != NULL) {
        vt_utf8_clean(vt_view_str(path), im->source.path,
                      sizeof im->source.path);
    }
    for (size_t i = 0; (value = heading(im, i, &name, joined)) != NULL; i++) {
        if (value[0] != '\0') {
            put_note(name, value, notes);
            notes += NOTE_LEN;
        }
    }
}

/* ---- signs of another period --------------------------------------------- */

struct history {
    size_t sent;      /* rows of this file that the batch has sent */
    size_t done;      /* of all its files */
    uint64_t last_ms; /* when it last signed one */
    char sign[PATH_MAX + 128];
};

static void compare_notes(const struct vt_import *im, struct history *h)
{
    char joined[VT_PHRASE_SIZE];
    const char *value;
    const char *name;

    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_import_row *row = &im->rows[i];
        const struct vt_attempt *a =
            vt_import_journal_find(&im->journal, &row->id);

        if (!vt_attempt_counts(a)) {
            continue;
        }
        h->sent++;
        for (int k = 0; k < (int)im->sheet.header.count && !h->sign[0]; k++) {
            name = im->sheet.header.cells[k];
            value = vt_csv_cell(row->record, k);
            if (is_noted(im, row, k) && contradicts(a->notes, name, value)) {
                (void)snprintf(h->sign, sizeof h->sign,
                               "line %" PRIu32 " now has '%.60s' in the column "
                               "'%.60s'",
                               row->record->line, value, name);
            }
        }
    }
    for (size_t i = 0; (value = heading(im, i, &name, joined)) != NULL; i++) {
        if (h->sign[0] == '\0' && value[0] != '\0' &&
            contradicts(im->journal.source.notes, name, value)) {
            (void)snprintf(h->sign, sizeof h->sign, "the %s is now '%.80s'",
                           name, value);
        }
    }
}

static int is_in_other_folder(const char *path, const char *former)
{
    const char *slash = strrchr(path, '/');
    const char *former_slash = strrchr(former, '/');

    return slash != NULL && former_slash != NULL &&
           (slash - path != former_slash - former ||
            strncmp(path, former, (size_t)(slash - path)) != 0);
}

/* These signs count only while the file's name stands for the batch. */
static void compare_files(const struct vt_import *im, struct history *h)
{
    const struct vt_import_source *former = &im->journal.source;
    const int is_finished = h->done >= former->rows;
    struct stat info;

    /* An unfinished batch may move to another folder or machine. */
    if (is_in_other_folder(im->source.path, former->path) &&
        (is_finished || stat(former->path, &info) == 0)) {
        (void)snprintf(h->sign, sizeof h->sign, "that was from %s",
                       former->path);
    } else if (strcmp(im->source.stamp, former->stamp) != 0) {
        (void)snprintf(h->sign, sizeof h->sign,
                       "the file has been saved again since");
    }
}

/* The ledger keeps none of these signs, so only the user can tell whether a
 * batch that began without this journal had the same file. */
int vt_import_check_origin(struct vt_import *im)
{
    const struct vt_attempt *first;
    size_t at = 0;

    do {
        first = vt_import_journal_next(&im->journal, &at);
    } while (first != NULL && first->state == VT_ATTEMPT_VOID);
    if (first == NULL || vt_hash_eq(&first->ran, &first->tx.id) ||
        vt_import_is_named(im) || vt_cli_flag(im->cli, "same_batch")) {
        return 0;
    }
    return vt_cli_fail(
        im->cli, VT_EXIT_BAD_INPUT, "other_period",
        "%s: a batch '%s' with these rows began in block %" PRIu64
        ", and no journal here tells from which file, so "
        "nothing was paid now; if these are new payments, "
        "--batch with a new name pays all rows, and if they "
        "are the same, --same-batch pays only the unpaid ones",
        im->path, im->batch, first->height);
}

int vt_import_compare_period(struct vt_import *im)
{
    struct history h = {0};
    const struct vt_attempt *a;
    char sign[300];
    char date[32];

    for (size_t at = 0; (a = vt_import_journal_next(&im->journal, &at));) {
        h.done += a->state == VT_ATTEMPT_DONE;
        h.last_ms = a->time_ms > h.last_ms ? a->time_ms : h.last_ms;
    }
    compare_notes(im, &h);
    if (h.sent == 0) {
        return 0;
    }
    if (h.sign[0] == '\0' && im->journal.source.rows > 0 &&
        !vt_import_is_named(im)) {
        compare_files(im, &h);
    }
    vt_cli_date((int64_t)h.last_ms, date);
    if (h.sign[0] == '\0' || vt_cli_flag(im->cli, "same_batch")) {
        vt_import_warning(im, NULL, VT_FIELDS,
                          "batch '%s' sent %zu of these rows by %s UTC, and "
                          "they are not paid again; for a new period, use "
                          "%s with a new name",
                          im->batch, h.sent, date, vt_import_batch_option(im));
        return 0;
    }
    vt_utf8_clean(vt_view_str(h.sign), sign, sizeof sign);
    return vt_cli_fail(im->cli, VT_EXIT_BAD_INPUT, "other_period",
                       "batch '%s' sent %zu of these %zu rows by %s UTC, but "
                       "%s, so nothing was sent now; if this is a new "
                       "period, %s with a new name pays all %zu, and if it "
                       "is the same, --same-batch pays the other %zu",
                       im->batch, h.sent, im->row_count, date, sign,
                       vt_import_batch_option(im), im->row_count,
                       im->row_count - h.sent);
}
