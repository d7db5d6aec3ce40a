/* SPDX-License-Identifier: Apache-2.0
 *
 * import.h - what the steps of `vtchain tx import` share.
 *
 *     check -> batch -> settle -> plan -> confirm -> send -> report
 *
 * No row is paid twice because its request id derives from its batch, on any
 * machine. The journal remembers for longer than the ledger. Journals of 0.2.0
 * and 0.3.0 also have attempts with nonces or random ids; their rows get a new
 * transaction only when those provably cannot be executed.
 *
 * Functions that return int return 0, or an exit code with the command's error
 * set. A fault of the file is no such error: it is added to the findings, so
 * that one run reports them all. Thread: main.
 */
#ifndef VT_MODULES_BANK_CLI_IMPORT_IMPORT_H
#define VT_MODULES_BANK_CLI_IMPORT_IMPORT_H

#include "base/typed.h"
#include "cli/csv/sheet.h"
#include "cli/fetch.h"
#include "modules/bank/cli/import/journal.h"
#include "modules/contracts/cli/remote.h"

#define VT_IMPORT_NAMES_MAX 256u     /* assets, and contracts, of one file */
#define VT_IMPORT_FINDINGS_MAX 1000u /* that are listed, of each kind */
#define VT_IMPORT_WINDOW 512u        /* transactions in flight */
#define VT_IMPORT_FAILURE_SIZE 400u

struct vt_import_asset {
    struct vt_cli_asset asset;
    struct vt_amount balance;
    struct vt_amount total, due; /* of the file; of its unpaid rows */
    size_t rows;
    int is_unit_checked, is_unit_refused;    /* so that it is said once */
    const struct vt_csv_record *unit_record; /* the first with a unit format */
};

struct vt_import_row {
    const struct vt_csv_record *record;
    struct vt_hash id;
    struct vt_hash request_id;
    uint32_t copy;
    const struct vt_import_row *twin; /* the last equal row above it */
    uint16_t kind;
    struct vt_view payload;
    struct vt_address to;
    struct vt_import_asset *asset;
    struct vt_amount amount;
    uint64_t gas; /* of a call; 0 until it is estimated */
};

/* A control total or count. */
struct vt_import_total {
    const struct vt_csv_record *record;
    size_t position; /* the number of rows above it */
    enum vt_total_kind {
        VT_TOTAL_NONE,
        VT_TOTAL_SUB,
        VT_TOTAL_PLAIN,
        VT_TOTAL_GRAND,
        VT_TOTAL_COUNT
    } kind;
    const struct vt_import_asset *asset; /* NULL for all */
    char figure[64], mark;
};

struct vt_import_findings {
    struct vt_import_finding {
        uint32_t line; /* 0 for the whole file */
        int column;    /* -1 for the whole row */
        size_t order;
        const char *text;
    } listed[VT_IMPORT_FINDINGS_MAX];
    size_t count; /* may be more than are listed */
};

/* The sender's account after the node's last final block. */
struct vt_import_account {
    uint64_t height, nonce;
    uint64_t next_nonce; /* after the pending transactions */
};

struct vt_import {
    struct vt_cli *cli;
    const char *path;
    struct vt_cli_key key;
    char sender[91];
    struct vt_arena arena;

    /* The chain. */
    struct vt_json *status;
    /* The node's time at the last settling. It is the import's only clock, so
     * that the journal's times compare with the ledger's and with each other.
     */
    uint64_t now_ms;
    struct vt_hash chain_id;
    struct vt_amount fee, gas_price; /* fee: --fee, or the minimum */
    struct vt_import_account account;
    struct vt_import_asset assets[VT_IMPORT_NAMES_MAX];
    size_t asset_count;
    struct vt_import_asset *gas;

    /* The file. */
    struct vt_sheet_columns columns;
    struct vt_sheet sheet;
    struct vt_import_source source;
    struct vt_hash digest; /* of its bytes */
    char decimal_mark;     /* 0 if it is unknown */
    char scale[VT_TYPED_SIZE];
    const struct vt_import_asset *asset_above; /* the last that a cell named */
    struct vt_import_total *totals;
    size_t total_count;
    struct vt_import_row *rows;
    size_t row_count;
    struct vt_import_findings problems, warnings;

    /* What the names in the file stand for. */
    struct vt_import_name {
        const char *text;
        const char *problem; /* NULL if it was found */
        struct vt_import_asset *asset;
        struct vt_interface *interface;
    } asset_names[VT_IMPORT_NAMES_MAX], contracts[VT_IMPORT_NAMES_MAX];
    size_t asset_name_count, contract_count;
    struct vt_target *target; /* NULL until the first call */

    /* The batch. */
    char batch[NAME_MAX + 1];
    struct vt_hash batch_key; /* from which the rows' ids derive */
    char folder[PATH_MAX];    /* of this account's journals on this chain */
    int lock;
    struct vt_import_journal journal;
    struct vt_attempt **pending; /* in the order of signing */
    size_t pending_count, pending_capacity;
    size_t done_before, failed_before, final_count;
    struct vt_amount fees_due;

    /* Request ids. */
    uint64_t final_height;           /* at the last settling */
    uint64_t next_inquiry;           /* the height that may bring news */
    struct vt_import_row **places;   /* the order of sending */
    struct vt_map *by_request;       /* the row of each id */
    uint64_t known_height, known_ms; /* the journal has what ran up to here */
    uint64_t fingerprint;            /* of all rows */
    uint64_t mixed_fingerprint;      /* replaces it if a row had another id */
    /* The first payment, until it has shown that the key is this file's. */
    const struct vt_import_row *claim;
};

static inline const char *vt_import_cell(const struct vt_import *im,
                                         const struct vt_csv_record *record,
                                         enum vt_sheet_field field)
{
    return vt_csv_cell(record, im->sheet.column[field]);
}

static inline int vt_import_has_calls(const struct vt_import *im)
{
    for (size_t i = 0; i < im->row_count; i++) {
        if (im->rows[i].kind != VT_TX_TRANSFER) {
            return 1;
        }
    }
    return 0;
}

/* The options that begin another batch with the same rows. */
static inline const char *vt_import_batch_option(const struct vt_import *im)
{
    return vt_cli_has_request_id(im->cli) ? "--new-batch and --request-id"
                                          : "--batch";
}

/* Has the user named the batch, so that the file's name does not matter? */
static inline int vt_import_is_named(const struct vt_import *im)
{
    return vt_cli_has_request_id(im->cli) || vt_cli_given(im->cli, "batch");
}

/* findings.c. `field` is VT_FIELDS for the whole row, and `record` is NULL for
 * the whole file. */
void vt_import_note(struct vt_import *im, struct vt_import_findings *findings,
                    const struct vt_csv_record *record,
                    enum vt_sheet_field field, const char *fmt, ...)
    __attribute__((format(printf, 5, 6)));
#define vt_import_problem(im, ...)                                             \
    vt_import_note(im, &(im)->problems, __VA_ARGS__)
#define vt_import_warning(im, ...)                                             \
    vt_import_note(im, &(im)->warnings, __VA_ARGS__)
/* Prints the findings on stderr in the order of their lines, unless --json. */
void vt_import_print_findings(struct vt_import *im);
void vt_import_put_findings(const struct vt_import *im,
                            struct vt_json_maker *m);

/* names.c. After a problem, *out is NULL. An empty name is the token. */
int vt_import_asset(struct vt_import *im, const struct vt_csv_record *record,
                    const char *name, struct vt_import_asset **out);
int vt_import_interface(struct vt_import *im, const struct vt_import_row *row,
                        const struct vt_interface **out);

/* check.c: turns the sheet into rows. */
int vt_import_check(struct vt_import *im);
/* units.c: sets the row's asset, which is NULL after a problem, and amount. */
int vt_import_check_funds(struct vt_import *im, struct vt_import_row *row);
/* The decimal mark of a cell, or 0; and its amount after --scale. */
char vt_import_mark(const struct vt_import *im,
                    const struct vt_csv_record *record, int column);
vt_status vt_import_amount(const struct vt_import *im,
                           const struct vt_csv_record *record, int column,
                           uint32_t decimals, struct vt_amount *out,
                           struct vt_err *err);
/* Does free text, as a phrase of words.h, name a scale or another asset than
 * the row's? And does a phrase that stands for a unit name a scale? */
int vt_import_is_other_unit(const struct vt_import *im,
                            const struct vt_import_row *row,
                            const char *phrase);
int vt_import_is_scale(const char *phrase);
/* totals.c: returns 1 if the record is a row of totals, or may be one.
 * `recipient` is the column of its address. */
int vt_import_take_total(struct vt_import *im,
                         const struct vt_csv_record *record, int recipient);
void vt_import_check_totals(struct vt_import *im);
/* columns.c: checks the titles, and the columns that are not sent. */
void vt_import_check_columns(struct vt_import *im);
/* call.c: appends the payload of a row with a method. */
int vt_import_check_call(struct vt_import *im, struct vt_import_row *row,
                         struct vt_buf *payload);
/* Simulates the call to find its gas limit. */
int vt_import_estimate(struct vt_import *im, struct vt_import_row *row);

/* batch.c: locks the account's journals, and reads that of this batch. */
int vt_import_open_batch(struct vt_import *im);
/* Refuses a file that disagrees with what was sent before. */
int vt_import_compare(struct vt_import *im);

/* period.c: what the journal keeps about the file, and about a row. */
#define VT_IMPORT_NOTES_SIZE (16 * VT_CSV_COLUMNS_MAX + 1)
void vt_import_describe_source(struct vt_import *im);
void vt_import_row_notes(const struct vt_import *im,
                         const struct vt_import_row *row,
                         char out[VT_IMPORT_NOTES_SIZE]);
/* Refuses to join a batch of another machine on the file's name alone. */
int vt_import_check_origin(struct vt_import *im);
/* Refuses a file that may repeat the batch's rows for a new period. */
int vt_import_compare_period(struct vt_import *im);

/* copies.c: returns a set that the caller frees, or NULL without memory. */
struct vt_map *vt_import_index_payments(
    const struct vt_import_journal *journal);
/* Could the row be one of those payments? In a file that is named like a copy,
 * the recipient is enough. */
int vt_import_resembles(const struct vt_map *payments,
                        const struct vt_import_row *row, int is_named_copy);
int vt_import_is_named_copy(const char *batch, const char *other);

/* settle.c: reads the account, and records the outcome of each pending attempt
 * that has one by now. */
int vt_import_settle(struct vt_import *im);
int vt_import_add_pending(struct vt_import *im, struct vt_attempt *attempt);
int vt_import_record(struct vt_import *im, struct vt_attempt *a,
                     const struct vt_attempt *outcome);
int vt_import_record_void(struct vt_import *im, struct vt_attempt *a,
                          const char *reason);
/* Returns 1 if an answer of tx.get or tx.submit has a receipt. *out then
 * borrows from the answer and from `text`. */
int vt_import_read_outcome(const struct vt_json *answer, struct vt_attempt *out,
                           char text[VT_IMPORT_FAILURE_SIZE]);
int vt_import_is_sender_of(const struct vt_import *im,
                           const struct vt_json *tx);

/* requests.c: the part of settling that concerns request ids. */
int vt_import_settle_requests(struct vt_import *im);
/* Records what an answer of ledger.request, which may be NULL, tells. */
int vt_import_take_entry(struct vt_import *im, const struct vt_hash *request_id,
                         const struct vt_json *answer);

/* keyed.c: gives each row its request id. */
int vt_import_assign_ids(struct vt_import *im);
/* Records the rows that ran under the key, and refuses another file. */
int vt_import_look_up_rows(struct vt_import *im);
/* Clears `claim` once that row is final, or fails if another file has sent it.
 */
int vt_import_check_claim(struct vt_import *im);
/* Fails because transaction `first` has the place of `row`, which may be NULL.
 */
int vt_import_conflict(struct vt_import *im, const struct vt_import_row *row,
                       const struct vt_hash *first);

/* plan.c: settles, then adds up what is due, compares it with the funds, and
 * checks the keys of its recipients. */
int vt_import_plan(struct vt_import *im);
struct vt_amount vt_import_fee(const struct vt_import *im,
                               const struct vt_import_row *row);

/* send.c: returns when every row has an outcome. */
int vt_import_send(struct vt_import *im);
/* Adds an attempt to the journal. `guard` has its version, and its nonce or its
 * request id and expiry. */
int vt_import_sign(struct vt_import *im, const struct vt_import_row *row,
                   const struct vt_tx *guard,
                   const struct vt_import_source *source,
                   struct vt_attempt **out);

/* report.c */
struct vt_import_counts {
    size_t done, failed, pending, unsent;
};
struct vt_import_counts vt_import_count(const struct vt_import *im);
/* Writes the address with this chain's prefix. */
void vt_import_address(const struct vt_import *im,
                       const struct vt_address *address, char out[91]);
void vt_import_print_plan(const struct vt_import *im);
void vt_import_put_summary(const struct vt_import *im, struct vt_json_maker *m);
void vt_import_write_result(const struct vt_import *im, FILE *to);

#endif
