/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_trust.c - the operator's side: whose plugins nodes of this machine load.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/ca/ca.h"
#include "cli/commands.h"
#include "cli/plugin/publishers.h"
#include "net/loop.h"

static const char *trusted_dir(const struct vt_cli *cli)
{
    const char *given = vt_cli_text(cli, "trusted");

    return given[0] == '\0' ? VT_TRUSTDIR : given;
}

int vt_cli_open_publishers(struct vt_cli *cli, struct vt_publishers **out)
{
    const char *const dirs[VT_PUBLISHERS_DIRS_MAX] = {trusted_dir(cli), NULL};
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_publishers_new(dirs, vt_clock_wall_ms, out, &err);

    if (status == VT_OK) {
        status = vt_publishers_refresh(*out, &err);
        if (status != VT_OK) {
            vt_publishers_free(*out);
        }
    }
    return vt_cli_check(cli, status, &err);
}

void vt_cli_put_publisher(struct vt_json_maker *m, const struct vt_publisher *p,
                          int64_t now_ms)
{
    char until[32];

    vt_cli_date(p->not_after_ms, until);
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", p->name);
    vt_json_put_text(m, "organisation", p->organisation);
    vt_json_put_text(m, "state",
                     p->is_revoked              ? "revoked"
                     : now_ms > p->not_after_ms ? "expired"
                                                : "good");
    vt_json_put_text(m, "until", until);
    vt_json_put_i64(m, "not_before_ms", p->not_before_ms);
    vt_json_put_i64(m, "not_after_ms", p->not_after_ms);
    vt_json_put_hex(m, "key", vt_view_of(p->key, sizeof p->key));
    vt_json_close(m);
}

int vt_cli_publishers(struct vt_cli *cli, struct vt_json_maker *m,
                      const char *none)
{
    static const struct vt_column columns[] = {
        {"NAME", "name", 0},
        {"ORGANISATION", "organisation", 0},
        {"STATE", "state", 0},
        {"UNTIL (UTC)", "until", 0},
        {"KEY", "key", 0}};

    return vt_cli_show_rows(cli, 0, m, VT_COLUMNS(columns), none);
}

static int print_one(struct vt_cli *cli, const struct vt_publisher *one)
{
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    vt_cli_put_publisher(&m, one, vt_clock_wall_ms());
    return vt_cli_publishers(cli, &m, "");
}

static int vt_cmd_trust_add(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_publisher one;

    return vt_publishers_add(trusted_dir(cli), vt_cli_arg(cli, 0), &one,
                             &err) == VT_OK
               ? print_one(cli, &one)
               : vt_cli_fail_err(cli, &err);
}

static int vt_cmd_trust_revoke(struct vt_cli *cli)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_publisher one;

    return vt_publishers_revoke(trusted_dir(cli), vt_cli_arg(cli, 0), &one,
                                &err) == VT_OK
               ? print_one(cli, &one)
               : vt_cli_fail_err(cli, &err);
}

static int vt_cmd_trust_remove(struct vt_cli *cli)
{
    const char *name = vt_cli_arg(cli, 0);
    struct vt_err err = VT_ERR_INIT;

    if (vt_publishers_remove(trusted_dir(cli), name, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if (cli->json) {
        return vt_cli_show_text(cli, "removed", name);
    }
    (void)printf("%s is not trusted any more\n", name);
    return VT_EXIT_OK;
}

static int vt_cmd_trust_list(struct vt_cli *cli)
{
    struct vt_publisher *list = vt_alloc_array(VT_PUBLISHERS_MAX, sizeof *list);
    struct vt_publishers *publishers = NULL;
    struct vt_json_maker m;
    size_t count;
    int code = list == NULL ? vt_cli_no_memory(cli)
                            : vt_cli_open_publishers(cli, &publishers);

    if (code == 0) {
        count = vt_publishers_list(publishers, list, VT_PUBLISHERS_MAX);
        vt_json_begin_array(&m);
        for (size_t i = 0; i < count; i++) {
            vt_cli_put_publisher(&m, &list[i], vt_clock_wall_ms());
        }
        code = vt_cli_publishers(cli, &m,
                                 "nobody; `vtchain plugin trust add` takes a "
                                 "publisher's .pub file");
        vt_publishers_free(publishers);
    }
    vt_free(list);
    return code;
}

const struct vt_cli_command vt_cli_trust_add_commands[] = {
    {.path = "plugin trust add",
     .summary = "trust a publisher, so that nodes load its signed plugins",
     .args = {FILE_ARG("FILE", "the publisher's certificate, NAME.pub")},
     .options = {TRUSTED},
     .example = "vtchain plugin trust add ./acme-2026.pub --trusted trusted",
     .run = vt_cmd_trust_add},
    {0}};

const struct vt_cli_command vt_cli_trust_commands[] = {
    {.path = "plugin trust list",
     .summary = "list the trusted publishers",
     .options = {TRUSTED},
     .example = "vtchain plugin trust list --trusted trusted",
     .run = vt_cmd_trust_list},
    {.path = "plugin trust remove",
     .summary = "stop trusting a publisher",
     .args = {ARG("NAME", "name of the publisher")},
     .options = {TRUSTED},
     .example = "vtchain plugin trust remove acme-2026 --trusted trusted",
     .run = vt_cmd_trust_remove},
    {.path = "plugin trust revoke",
     .summary = "permanently reject plugins signed with a publisher's key",
     .details = "Use this if the key was stolen. Nodes that run one of its "
                "plugins report that within a second and refuse the plugin at "
                "their next start.",
     .args = {FILE_ARG("PUBLISHER",
                       "the publisher's name, or the path of its certificate")},
     .options = {TRUSTED},
     .example = "vtchain plugin trust revoke ./acme-2026.pub --trusted trusted",
     .run = vt_cmd_trust_revoke},
    {0}};
