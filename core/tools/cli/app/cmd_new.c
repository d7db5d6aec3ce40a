/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_new.c - makes an application's folder from configs/templates/application.
 */
#include "base/bytes.h"
#include "cli/app/bundle.h"
#include "cli/app/commands.h"
#include "cli/app/manifest.h"
#include "cli/contract/sdk.h"
#include "cli/devnet.h"

#include <ctype.h>
#include <stdlib.h>
#include <sys/stat.h>

#define MANIFEST_MAX 65536u

extern const char vt_template_app_ini[], vt_template_index_html[],
    vt_template_app_js[];

/* The folder's name, as far as it fits the rule for names. */
static void choose_name(const char *dir, char out[VT_APP_NAME_MAX + 1])
{
    char real[PATH_MAX];
    const char *base = realpath(dir, real) == NULL ? "" : strrchr(real, '/');
    size_t len = 0;

    for (; *base != '\0' && len < VT_APP_NAME_MAX; base++) {
        const unsigned char c = (unsigned char)*base;

        if (isalpha(c) || (len > 0 && isdigit(c))) {
            out[len++] = (char)tolower(c);
        } else if (len > 0 && out[len - 1] != '-') {
            out[len++] = '-';
        }
    }
    (void)snprintf(out + len, VT_APP_NAME_MAX + 1 - len, "%s",
                   len == 0 ? "counter" : "");
}

static vt_status write_files(const char *dir, const char *name,
                             struct vt_err *err)
{
    static const char *const drop[] = {NULL};
    struct vt_devnet_change change = {"application", "name", name, 0};
    struct vt_buf manifest = VT_BUF_INIT(MANIFEST_MAX);
    vt_status status =
        vt_devnet_ini(vt_template_app_ini, &change, 1, drop, &manifest);
    const char *const files[][2] = {{VT_MANIFEST_FILE, vt_buf_text(&manifest)},
                                    {".gitignore", "/build/\n"},
                                    {"web/index.html", vt_template_index_html},
                                    {"web/app.js", vt_template_app_js}};
    struct vt_bundle bundle = {0};

    for (size_t i = 0; i < sizeof files / sizeof *files && status == VT_OK;
         i++) {
        status =
            vt_bundle_add(&bundle, files[i][0], vt_view_str(files[i][1]), err);
    }
    status = status == VT_OK ? vt_bundle_extract(&bundle, dir, err) : status;
    vt_bundle_fini(&bundle);
    vt_buf_fini(&manifest);
    return status;
}

int vt_cmd_app_new(struct vt_cli *cli)
{
    const char *dir = vt_cli_arg(cli, 0);
    struct vt_err err = VT_ERR_INIT;
    char name[VT_APP_NAME_MAX + 1];
    char contracts[PATH_MAX];
    char counter[PATH_MAX];

    if (vt_project_make_folder(cli, dir) != 0 ||
        vt_sdk_path(cli, contracts, dir, "contracts") != 0 ||
        vt_sdk_path(cli, counter, contracts, "counter") != 0 ||
        vt_project_make_folder(cli, contracts) != 0 ||
        vt_project_create(cli, counter, vt_cli_text(cli, "language"),
                          "counter") != 0) {
        return cli->exit_code;
    }
    choose_name(dir, name);
    if (write_files(dir, name, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    vt_cli_note(cli, "`vtchain app dev %s` runs it", dir);
    return vt_cli_show_text(cli, "name", name);
}
