/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_source.h - gathers the proofs of an exit, from the command's node or
 * from what --archive or --data names. Functions return 0 or an exit code.
 * Thread: main.
 */
#ifndef VT_MODULES_MOVES_CLI_EXIT_SOURCE_H
#define VT_MODULES_MOVES_CLI_EXIT_SOURCE_H

#include "cli/cli.h"

#define VT_EXIT_FILE_MAX ((size_t)256 << 20)

/* For the tables of commands. */
/* clang-format off */
#define EXIT_SUBCHAIN {"NAME", "name of the subchain; on a subchain, the id of the other chain", 0, VT_COMPLETE_CHAIN}
/* clang-format on */
#define EXIT_SOURCES                                                           \
    PATH("archive", "FOLDER", VT_COMPLETE_FILE,                                \
         "an archive's folder or S3 URL; the proofs are built from it"),       \
        PATH("data", "FILE", VT_COMPLETE_FILE,                                 \
             "INI of a node that no longer runs the subchain; the proofs are " \
             "built from its data and its archive"),                           \
        PATH("genesis", "FILE", VT_COMPLETE_FILE,                              \
             "with --archive or --data: the genesis file of a private "        \
             "subchain")

struct vt_state;

struct vt_exit_info {
    const char *name;
    struct vt_json *json; /* the result of exit.get; the caller frees it */
    struct vt_hash id, root;
    uint64_t height, later_from;
};

/* Asks the parent about the subchain of the first argument. */
int vt_cli_exit_info(struct vt_cli *cli, struct vt_exit_info *out);
/* Gives the rows of move.list for this subchain. The caller frees them. */
int vt_cli_exit_deposits(struct vt_cli *cli, const struct vt_exit_info *info,
                         struct vt_json **out);
/* Returns 1 if such a row is the owner's and was not refunded. */
int vt_cli_exit_is_open_deposit(const struct vt_json *row,
                                const struct vt_address *owner);
/* Gives the content of a file of proofs for these accounts, against the highest
 * attested state. The caller frees it. */
int vt_cli_exit_gather(struct vt_cli *cli, const struct vt_exit_info *info,
                       const struct vt_address *owners, size_t count,
                       struct vt_json **out);

/* exit_stored.c: lends the attested state to `use`, which reports a failure
 * through `cli`. */
typedef void vt_exit_state_fn(void *ctx, const struct vt_state *state);
int vt_cli_exit_rebuild(struct vt_cli *cli, const struct vt_exit_info *info,
                        vt_exit_state_fn *use, void *ctx);

#endif
