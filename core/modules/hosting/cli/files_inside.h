/* SPDX-License-Identifier: Apache-2.0
 *
 * files_inside.h - what the files behind files.h and `vtchain file` share.
 * Ownership, threads and errors are as in that header.
 */
#ifndef VT_MODULES_HOSTING_CLI_FILES_INSIDE_H
#define VT_MODULES_HOSTING_CLI_FILES_INSIDE_H

#include "cli/progress.h"
#include "cli/tx.h"
#include "ledger/rules.h"
#include "modules/hosting/cli/files.h"

#define VT_LOST_SHOWN_MAX 1000u

/* What a chain says about all of its files. */
struct vt_cli_hosting {
    struct vt_rules rules; /* only the fees and the gas asset */
    int64_t time_ms;
    uint64_t validators;
    struct vt_hosting_period period; /* only its number */
    /* The certified nodes come first, and then the other registered ones. */
    size_t node_count, registered_count;
    struct vt_file_server nodes[VT_DATA_NODES_MAX];
    /* What vt_cli_ask_holders has learnt from each node. */
    bool is_asked[VT_DATA_NODES_MAX], is_unreachable[VT_DATA_NODES_MAX];
    size_t lost_count;
    struct {
        struct vt_hash file;
        size_t node;
    } lost[VT_LOST_SHOWN_MAX];
};
int vt_cli_hosting_ask(struct vt_cli *cli, struct vt_cli_hosting *out);
/* Reads a file as the API describes it. */
int vt_cli_hosted_file_parse(struct vt_cli *cli, const struct vt_json *json,
                             uint32_t gas_decimals, struct vt_hosted_file *out);
/* vt_cli_file_find, but an unknown file is a zeroed one. */
int vt_cli_hosted_file_ask(struct vt_cli *cli, const struct vt_hash *id,
                           uint32_t gas_decimals, struct vt_hosted_file *out);

/* ---- holders.c ----------------------------------------------------------- */

enum vt_holder_state {
    VT_HOLDER_CURRENT,
    VT_HOLDER_LAPSED,
    VT_HOLDER_NONE, /* the node has left, or is no holder */
    VT_HOLDER_UNCERTIFIED,
    /* These two are current on the chain. */
    VT_HOLDER_LOST,
    VT_HOLDER_UNREACHABLE
};
/* Asks the file's holders that were not asked before. A copy then counts only
 * if its node answers and does not report it as lost. Sets no error. */
void vt_cli_ask_holders(struct vt_cli *cli, struct vt_cli_hosting *hosting,
                        const struct vt_hosted_file *file);
enum vt_holder_state vt_cli_holder_state(const struct vt_cli_hosting *hosting,
                                         const struct vt_hosted_file *file,
                                         const struct vt_address *node);
/* Puts the registered nodes of this kind into out, by rank. Returns their
 * number. */
size_t vt_cli_holders(const struct vt_cli_hosting *hosting,
                      const struct vt_hosted_file *file,
                      enum vt_holder_state kind, struct vt_file_server *out);
uint32_t vt_cli_copy_count(const struct vt_cli_hosting *hosting,
                           const struct vt_hosted_file *file);

/* ---- files.c, files_put.c ------------------------------------------------ */

/* What the file has cost since it was last charged; 0 for an erased one. */
struct vt_amount vt_cli_rent_accrued(const struct vt_cli_hosting *hosting,
                                     const struct vt_hosted_file *file);

/* What vt_cli_file_put would send. */
struct vt_cli_file_quote {
    struct vt_hash id;
    struct vt_tx_file_store store;
    uint64_t daily_rent;
    int is_paid;           /* nothing needs to be sent */
    int was_erased;        /* as a private file, so it may have grants */
    struct vt_rules rules; /* as above */
};
int vt_cli_file_quote(struct vt_cli *cli, const struct vt_cli_file_put *put,
                      const struct vt_chunk_list *list,
                      struct vt_cli_file_quote *out);

/* A transfer with the command's credentials and a progress line. It must stay
 * in place, and ends with vt_progress_end. */
struct vt_cli_transfer {
    struct vt_cli *cli;
    struct vt_progress progress;
    struct vt_transfer transfer;
    struct vt_file_server servers[VT_DATA_NODES_MAX];
};
void vt_cli_transfer_begin(struct vt_cli_transfer *t, struct vt_cli *cli,
                           const struct vt_hosted_file *file,
                           const char *label);
/* Begins a progress line for this many bytes. */
struct vt_file_progress vt_cli_byte_progress(struct vt_progress *progress,
                                             const struct vt_cli *cli,
                                             const char *label, uint64_t size);

/* For the rows of commands. */
#define FILE_ID_ARG ARG("ID", "the file's id, as `file put` prints it")
#define EXAMPLE_FILE_ID                                                        \
    "5b0f6c1d8a3e47f2b9c04d7e61a8f35c2d9e70b4a6c183f5e2d7094b8c6a1f3e"

#endif
