/* SPDX-License-Identifier: Apache-2.0
 *
 * create.c - makes a contract's folder from a template.
 */
#include "base/bytes.h"
#include "modules/contracts/cli/sdk.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_MAX 1048576u

static int write_new(struct vt_cli *cli, const char *dir, const char *name,
                     struct vt_view text)
{
    char path[PATH_MAX];
    int error;

    if (vt_sdk_path(cli, path, dir, name) != 0) {
        return cli->exit_code;
    }
    error = vt_file_create(path, text, 0666);
    return error == 0 ? 0 : vt_cli_failed(cli, "%s: %s", path, strerror(error));
}

struct copy {
    struct vt_cli *cli;
    const char *from, *to;
    int code;
};

static int copy_folder(struct vt_cli *cli, const char *from, const char *to);

static void copy_entry(void *ctx, const char *name)
{
    struct copy *c = ctx;
    SCOPED_BUF text = VT_BUF_INIT(FILE_MAX);
    char from[PATH_MAX];
    char to[PATH_MAX];
    int error;

    if (c->code != 0 || name[0] == '.') {
        return;
    }
    if (vt_sdk_path(c->cli, from, c->from, name) != 0 ||
        vt_sdk_path(c->cli, to, c->to, name) != 0) {
        c->code = c->cli->exit_code;
        return;
    }
    error = vt_file_read(from, &text);
    if (error == EISDIR) {
        (void)mkdir(to, 0777);
        c->code = copy_folder(c->cli, from, to);
    } else if (error != 0) {
        c->code = vt_cli_failed(c->cli, "%s: %s", from, strerror(error));
    } else {
        c->code = write_new(c->cli, c->to, name, vt_buf_view(&text));
    }
}

static int copy_folder(struct vt_cli *cli, const char *from, const char *to)
{
    struct copy c = {cli, from, to, 0};
    const int error = vt_dir_each(from, "", copy_entry, &c);

    return error == 0 ? c.code
                      : vt_cli_failed(cli, "%s: %s", from, strerror(error));
}

static void count_entry(void *count, const char *name)
{
    *(size_t *)count += name[0] != '.';
}

int vt_project_make_folder(struct vt_cli *cli, const char *dir)
{
    size_t count = 0;
    int error = mkdir(dir, 0777) == 0 ? 0 : errno;

    if (error == EEXIST) {
        error = vt_dir_each(dir, "", count_entry, &count);
    }
    if (error != 0 || count > 0) {
        return vt_cli_bad_input(cli, "%s: %s", dir,
                                error != 0 ? strerror(error)
                                           : "is not empty; name a new folder");
    }
    return 0;
}

/* The folder's name, as far as it is an identifier. */
static void choose_name(const char *dir, char out[VT_SDK_NAME_MAX + 1])
{
    char real[PATH_MAX];
    const char *base = realpath(dir, real) == NULL ? "" : strrchr(real, '/');
    size_t len = 0;

    for (; *base != '\0' && len < VT_SDK_NAME_MAX; base++) {
        const unsigned char c = (unsigned char)*base;

        if (isalpha(c) || (len > 0 && isdigit(c))) {
            out[len++] = *base;
        } else if (len > 0 && out[len - 1] != '_') {
            out[len++] = '_';
        }
    }
    out[len] = '\0';
}

static int write_settings(struct vt_cli *cli, const char *dir,
                          const char *language, const char *fallback_name)
{
    char name[VT_SDK_NAME_MAX + 1];
    char text[PATH_MAX];
    int code;

    choose_name(dir, name);
    (void)snprintf(text, sizeof text, "[contract]\nname = %s\nlanguage = %s\n",
                   name[0] == '\0' ? fallback_name : name, language);
    code = write_new(cli, dir, "contract.ini", vt_view_str(text));
    if (code == 0) {
        code = vt_sdk_path(cli, text, dir, ".gitignore");
    }
    return code != 0 || access(text, F_OK) == 0
               ? code
               : write_new(cli, dir, ".gitignore", vt_view_str("/build/\n"));
}

/* The counter gets a unit test and its client, if the language has them. */
static int add_unit_test(struct vt_cli *cli, const char *root,
                         const char *language, const char *dir)
{
    char from[PATH_MAX + 64];

    (void)snprintf(from, sizeof from, "%s/testing/%s", root,
                   strcmp(language, "typescript") == 0 ||
                           strcmp(language, "solidity") == 0
                       ? "javascript"
                       : language);
    return access(from, X_OK) == 0 ? copy_folder(cli, from, dir) : 0;
}

int vt_project_create(struct vt_cli *cli, const char *dir, const char *language,
                      const char *template_name)
{
    char root[PATH_MAX];
    char from[PATH_MAX + 64];
    char test[32];
    struct copy scenario = {cli, from, dir, 0};

    if (vt_sdk_root(cli, root) != 0) {
        return cli->exit_code;
    }
    (void)snprintf(from, sizeof from, "%s/%s/templates/%s", root, language,
                   template_name);
    if (access(from, X_OK) != 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_sdk",
                           "%s: %s; install the SDK for %s", from,
                           strerror(errno), language);
    }
    if (vt_project_make_folder(cli, dir) != 0 ||
        copy_folder(cli, from, dir) != 0 ||
        write_settings(cli, dir, language, template_name) != 0) {
        return cli->exit_code;
    }
    (void)snprintf(from, sizeof from, "%s/scenarios", root);
    (void)snprintf(test, sizeof test, "%s.test", template_name);
    if (strcmp(language, "solidity") != 0) { /* Its templates have their own. */
        copy_entry(&scenario, test);
    }
    return scenario.code == 0 && strcmp(template_name, "counter") == 0
               ? add_unit_test(cli, root, language, dir)
               : scenario.code;
}
