/* SPDX-License-Identifier: Apache-2.0
 *
 * sdk.h - a contract's source folder, and the SDK of its language.
 *
 * Functions that return int return 0, or an exit code with the command's error
 * set. Thread: main.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_SDK_H
#define VT_MODULES_CONTRACTS_CLI_SDK_H

#include "cli/cli.h"

#define VT_SDK_LANGUAGES                                                       \
    "javascript|typescript|python|go|java|csharp|c|rust|solidity"
#define VT_SDK_NAME_MAX 48u
#define VT_SDK_OUTPUT_MAX 65536u /* bytes of a compiler's messages */

/* A folder with a contract.ini. */
struct vt_project {
    const char *dir; /* borrowed */
    char name[VT_SDK_NAME_MAX + 1];
    char language[16];
    uint64_t data_version; /* 0 if it has none */
};

/* Joins a folder and a name. */
int vt_sdk_path(struct vt_cli *cli, char out[PATH_MAX], const char *dir,
                const char *name);
/* The folder that holds the SDKs of all languages: VTCHAIN_SDK_DIR, that of the
 * source tree for a program in a build tree, or the installed one. */
int vt_sdk_root(struct vt_cli *cli, char out[PATH_MAX]);

int vt_project_read(struct vt_cli *cli, const char *dir,
                    struct vt_project *out);
/* Hashes the names, sizes and change times of the sources and the SDKs. Returns
 * 0 if they cannot all be seen, and sets no error. */
int vt_project_fingerprint(const struct vt_project *project, const char *root,
                           struct vt_hash *out);
/* Runs the language's `build` program, which writes to the folder out_dir. Its
 * messages are shown and added to `output`, or dropped if that is NULL. */
int vt_project_compile(struct vt_cli *cli, const struct vt_project *project,
                       const char *root, const char *out_dir,
                       struct vt_buf *output);
/* Shows the warnings among the messages of an earlier build. */
void vt_project_show_warnings(const struct vt_cli *cli, const char *text);

/* Creates a folder, or accepts one that has only hidden files. */
int vt_project_make_folder(struct vt_cli *cli, const char *dir);
/* Copies a template and its test into a folder that is new or empty. */
int vt_project_create(struct vt_cli *cli, const char *dir, const char *language,
                      const char *template_name);

#endif
