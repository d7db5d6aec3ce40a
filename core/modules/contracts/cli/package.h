/* SPDX-License-Identifier: Apache-2.0
 *
 * package.h - a contract's package, read from a file or built from a folder.
 *
 * Functions that return int return 0, or an exit code with the command's error
 * set. Thread: main.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_PACKAGE_H
#define VT_MODULES_CONTRACTS_CLI_PACKAGE_H

#include "cli/cli.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/interface.h"

struct vt_cli_package {
    char path[PATH_MAX];
    struct vt_buf bytes;
    struct vt_hash id;
    struct vt_package parts; /* borrows from `bytes` */
    /* The file `runtime` beside the package; empty unless the package names
     * that one. */
    struct vt_buf runtime;
    struct vt_interface *interface; /* NULL if the contract reads raw bytes */
};

enum vt_rebuild { VT_REBUILD_IF_CHANGED, VT_REBUILD_ALWAYS };

/* Is this a folder or a package? */
int vt_cli_is_package(const char *path);
/* Reads a package, or builds a folder. Call vt_cli_package_fini in any case. */
int vt_cli_package_open(struct vt_cli *cli, const char *path,
                        enum vt_rebuild rebuild, struct vt_cli_package *out);
/* The same for a copy of these bytes, without the runtime. */
int vt_cli_package_parse(struct vt_cli *cli, const char *name,
                         struct vt_view bytes, struct vt_cli_package *out);
void vt_cli_package_fini(struct vt_cli_package *package);
/* compare.c: lists the differences as objects with `part` and `text`. Only the
 * part "tool" leaves the contract's behaviour the same. The caller frees the
 * list; it is NULL with the command's error set. */
struct vt_json *vt_cli_package_compare(struct vt_cli *cli,
                                       const struct vt_cli_package *deployed,
                                       const struct vt_cli_package *built);
/* How many of these differences have the part "tool". */
size_t vt_cli_count_tools(const struct vt_json *differences);
/* Fetches the package that an answer of contract.get names into a zeroed *out,
 * which stays empty if the chain holds none. */
int vt_cli_package_download(struct vt_cli *cli, const struct vt_json *contract,
                            struct vt_cli_package *out);

/* Code that a compiler has written. */
struct vt_cli_probe {
    const char *name; /* in messages */
    struct vt_view runtime, code;
    /* If it is empty, the code is asked for it. */
    struct vt_buf *interface;
    /* Receives the code as an image, if the VM makes one. */
    struct vt_buf *image;
};
/* probe.c: loads the code in a VM as a deployment would. */
int vt_cli_probe(struct vt_cli *cli, struct vt_cli_probe *probe);

#endif
