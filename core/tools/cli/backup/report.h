/* SPDX-License-Identifier: Apache-2.0
 *
 * report.h - what the commands `backup` and `db` share in talking to the user:
 * --chain, progress, and an answer with a row for each chain. Thread: main.
 */
#ifndef VT_CLI_BACKUP_REPORT_H
#define VT_CLI_BACKUP_REPORT_H

#include "chain/audit.h"
#include "cli/backup/series.h"
#include "cli/command_options.h"
#include "cli/table.h"

#define ONE_CHAIN                                                              \
    TEXT("chain", "", "NAME", VT_COMPLETE_NONE, "only this chain, not all")
#define NODE_INI FILE_ARG("CONFIG", "the INI of the stopped node")
#define S3_OPTIONS                                                             \
    TEXT("s3_region", "us-east-1", "NAME", VT_COMPLETE_NONE,                   \
         "the region for which requests to S3 are signed"),                    \
        PATH("s3_credentials", "FILE", VT_COMPLETE_FILE,                       \
             "a file with the S3 keys; by default they come from the "         \
             "environment"),                                                   \
        PATH("s3_ca", "FILE", VT_COMPLETE_FILE,                                \
             "the CA of the S3 server's certificate")

/* Opens the first argument with S3_OPTIONS. Returns as vt_repository_open. */
vt_status vt_report_open_repository(const struct vt_cli *cli,
                                    struct vt_repository *out,
                                    struct vt_err *err);
/* Opens its backup --number. Returns as vt_series_open. */
vt_status vt_report_open_series(const struct vt_cli *cli, struct vt_series *out,
                                struct vt_err *err);

/* Whether --chain is absent or names this chain. */
int vt_report_selects(const struct vt_cli *cli, const char *name);
/* Returns VT_E_NOTFOUND: `where` has none of the selected chains. */
vt_status vt_report_no_chain(const struct vt_cli *cli, const char *where,
                             struct vt_err *err);

/* Callbacks of a diff and of a replay; ctx is a struct vt_progress. */
void vt_report_bytes(void *ctx, uint64_t bytes);
void vt_report_blocks(void *ctx, uint64_t done, uint64_t total);

/* vt_audit_run with progress. */
vt_status vt_report_audit(const struct vt_cli *cli,
                          const struct vt_store_set *stores,
                          struct vt_audit *out, struct vt_err *err);
/* Returns VT_E_CORRUPT with the audit's first damage, or VT_OK. */
vt_status vt_report_damage(const struct vt_audit *audit, struct vt_err *err);
/* Puts the audit's members into the open object. */
void vt_report_put_audit(struct vt_json_maker *m, const struct vt_audit *audit);
/* Puts `height` and `block`, which is null for a zero id. */
void vt_report_put_position(struct vt_json_maker *m, uint64_t height,
                            const struct vt_hash *block);
/* Puts a text that may hold any bytes, such as a path; null if it is empty. */
void vt_report_put_text(struct vt_json_maker *m, const char *key,
                        const char *text);

/* Ends m, whose array "chains" is open, as the answer: JSON or a table. After a
 * failure it becomes the error's details. An error that the command has set
 * already takes precedence over err. Returns the exit code. */
int vt_report_end(struct vt_cli *cli, vt_status status,
                  const struct vt_err *err, struct vt_json_maker *m,
                  const struct vt_column *columns, size_t count);
/* The same for rows of audits; it fails if one has damage, naming the cure. */
int vt_report_end_audits(struct vt_cli *cli, vt_status status,
                         const struct vt_err *err, struct vt_json_maker *m,
                         const struct vt_err *damage, const char *cure);

#endif
