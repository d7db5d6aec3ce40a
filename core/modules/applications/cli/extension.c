/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.c - `vtchain dev --app` and `vtchain contract call --use-fee`.
 */
#include "cli/commands.h"
#include "cli/dev/devnet_child.h"
#include "cli/extension.h"
#include "modules/applications/cli/commands.h"
#include "modules/applications/cli/use_fee.h"
#include "modules/applications/schema.h"

#include <stdlib.h>
#include <unistd.h>

extern const char vt_template_applications[]; /* devnet.sh */

/* A plain name is an example's, so a folder of the same name is `./NAME`. */
static int find_application(struct vt_cli *cli, char out[PATH_MAX])
{
    const char *given = vt_cli_text(cli, "app");
    char script[PATH_MAX + 8];

    if (!vt_app_find_example(cli, given, out) && realpath(given, out) == NULL) {
        vt_cli_forget_error(cli);
        return vt_cli_bad_input(
            cli,
            "--app %.200s: give lending or auction, which come with the "
            "contract SDKs, or an application's folder",
            given);
    }
    (void)snprintf(script, sizeof script, "%s/dev.sh", out);
    return access(script, R_OK) == 0
               ? 0
               : vt_cli_bad_input(
                     cli,
                     "--app %.200s has no dev.sh that sets it up; `vtchain app "
                     "dev` runs an application without one",
                     given);
}

static int check(struct vt_cli *cli)
{
    char folder[PATH_MAX];

    return vt_cli_given(cli, "app") ? find_application(cli, folder) : 0;
}

static int start(struct vt_cli *cli, const struct vt_devnet *net,
                 struct vt_devnet_child *child)
{
    char folder[PATH_MAX];
    const int has_settlement =
        vt_cli_find_option(cli->command->options, "--settlement") != NULL &&
        vt_cli_flag(cli, "settlement");
    const struct vt_devnet_script script = {
        "the application",
        vt_template_applications,
        {folder, has_settlement ? "yes" : ""}};

    if (!vt_cli_given(cli, "app")) {
        return 0;
    }
    return find_application(cli, folder) != 0
               ? cli->exit_code
               : vt_devnet_child_script(child, cli, net, &script);
}

static void put_application(struct vt_json_maker *m,
                            const struct vt_devnet *net,
                            const struct vt_json *application)
{
    char url[256];

    vt_json_open_object(m, "application");
    vt_json_put_members(m, application);
    if (net->web.is_on) {
        (void)snprintf(url, sizeof url,
                       "http://127.0.0.1:%u/apps/#/%.64s/%.64s", net->web.port,
                       vt_json_text_or(application, "chain", ""),
                       vt_json_text_or(application, "name", ""));
        vt_json_put_text(m, "url", url);
    }
    vt_json_close(m);
}

static void print(const struct vt_json *json, const char *program,
                  const char *options)
{
    (void)program;
    (void)options;
    if (vt_json_at(json, "application") != NULL) {
        (void)printf("\nThe application %s runs on the chain %s, with invented "
                     "sample data:\n  %s\n",
                     vt_json_text_or(json, "application.name", ""),
                     vt_json_text_or(json, "application.chain", ""),
                     vt_json_text_or(json, "application.url",
                                     "(this network serves no web pages)"));
    }
}

const struct vt_cli_extension vt_cli_applications_extension = {
    .options =
        {{"dev",
          STRING("app", "NAME",
                 "also run an application with sample data: lending, auction, "
                 "or a folder with a dev.sh")},
         {"contract call", STRING("use_fee", "MAX",
                                  "most to pay for the use of the contract's "
                                  "application, if a fee is due")}},
    .dev_stage = VT_DEV_CLIENT,
    .dev_check = check,
    .dev_start = start,
    .dev_describe = put_application,
    .dev_print = print,
    .call_fee = {"use_fee", VT_TX_APP_PAY, vt_cli_use_fee}};
