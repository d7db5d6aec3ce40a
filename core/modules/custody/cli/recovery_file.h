/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery_file.h - all that the chain knows and a recovery needs: the chain's
 * id, and a network with its vaults and assets. It holds no secret. Functions
 * return 0 or an exit code, and borrow their arguments. The caller frees the
 * JSON that they give. Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_RECOVERY_FILE_H
#define VT_MODULES_CUSTODY_CLI_RECOVERY_FILE_H

#include <vt/adapter.h>

#include "base/arena.h"
#include "modules/custody/cli/lookup.h"

/* The content in the form that an adapter takes. */
struct vt_recovery_file {
    struct vt_json *json;
    const struct vt_json *network; /* as `custody.networks` has it */
    const struct vt_json *assets;  /* symbol, token, decimals, amount_min */
    struct vt_hash chain_id;
    struct vt_outside_network ledger; /* only the form of its addresses */
    int has_coins;
    struct vt_ad_vault vaults[VT_VAULTS_MAX]; /* vault N is at N - 1 */
    uint32_t vault_count;
    struct vt_arena arena;
    int is_malformed; /* something was missing, or memory ran out */
};

/* Makes the content for a network of the command's chain, from its node. */
int vt_recovery_file_fetch(struct vt_cli *cli, const char *network,
                           struct vt_json **out);
/* The same from the data of the stopped node that has this INI file. */
int vt_recovery_file_extract(struct vt_cli *cli, const char *ini,
                             const char *network, struct vt_json **out);
/* Writes it unless the file has it already. It refuses to replace a file that
 * has a vault which the new content lacks. */
int vt_recovery_file_save(struct vt_cli *cli, const char *path,
                          const struct vt_json *json);

/* `path` names the content in errors. Free *out in both cases. */
int vt_recovery_file_decode(struct vt_cli *cli, const char *path,
                            const struct vt_json *json,
                            struct vt_recovery_file *out);
/* Accepts a zeroed one. */
void vt_recovery_file_free(struct vt_recovery_file *file);
/* These last as long as the file, and set is_malformed if they fail. */
void *vt_recovery_file_alloc(struct vt_recovery_file *file, size_t count,
                             size_t size);
struct vt_view vt_recovery_file_hex(struct vt_recovery_file *file,
                                    const struct vt_json *json,
                                    const char *path);
/* The vault that has this slot, or NULL. */
const struct vt_ad_vault *vt_recovery_file_vault_of(
    const struct vt_recovery_file *file, uint32_t slot);

/* Read and atomically write a recovery file or a plan. */
int vt_recovery_json_read(struct vt_cli *cli, const char *path,
                          struct vt_json **out);
int vt_recovery_json_write(struct vt_cli *cli, const char *path,
                           const struct vt_json *json);

#endif
