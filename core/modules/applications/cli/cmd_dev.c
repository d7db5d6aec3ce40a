/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_dev.c - app dev: runs `vtchain dev` as a child, and publishes a folder on
 * its network whenever the folder changes.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/dev/devnet_child.h"
#include "cli/table.h"
#include "modules/applications/cli/commands.h"
#include "modules/applications/cli/preview.h"
#include "modules/applications/cli/release.h"
#include "modules/contracts/cli/sdk.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define WEB_PORT 7301u
#define WEB_OFFSET 200u /* from --port */
#define TURN_MS 250u

struct session {
    struct vt_cli *cli;
    const char *dir;
    struct vt_devnet_child child;
    struct vt_cli
        publisher; /* `app publish` with that network's node and keys */
    struct vt_preview preview;
    char name[VT_APP_NAME_MAX + 1];
    struct vt_hash published; /* the fingerprint of the files last tried */
};

/* ---- the network --------------------------------------------------------- */

static int open_publisher(struct session *s)
{
    char keys[PATH_MAX + 16];
    char timeout[48];
    const char *argv[] = {"vtchain",
                          "app",
                          "publish",
                          keys,
                          timeout,
                          "--node",
                          vt_json_text_or(s->child.network, "nodes[0].api", ""),
                          "--plugins",
                          vt_cli_text(s->cli, "plugins")};
    int code;

    (void)snprintf(keys, sizeof keys, "--keys=%s/keys",
                   vt_json_text_or(s->child.network, "dir", ""));
    (void)snprintf(timeout, sizeof timeout, "--timeout=%" PRIu64 "ms",
                   vt_cli_u64(s->cli, "timeout") / 1000000);
    code = vt_cli_parse(&s->publisher, vt_cli_given(s->cli, "plugins") ? 9 : 7,
                        (char **)(uintptr_t)argv);
    s->publisher.json = s->cli->json;
    s->publisher.quiet = s->cli->quiet;
    s->publisher.verbose = s->cli->verbose;
    return code;
}

/* ---- changes ------------------------------------------------------------- */

static vt_status mix_file(void *sum, const char *path, const struct stat *info,
                          struct vt_err *err)
{
    const int64_t facts[] = {info->st_size, info->st_ctim.tv_sec,
                             info->st_ctim.tv_nsec};
    const struct vt_hash before = *(struct vt_hash *)sum;
    const struct vt_view parts[] = {{before.b, sizeof before.b},
                                    vt_view_of(facts, sizeof facts),
                                    vt_view_str(path)};

    (void)err;
    vt_hash_tagged("VTC/appwatch/1", parts, 3, sum);
    return VT_OK;
}

/* Publishing reports what cannot be read. */
static void mix_tree(const char *dir, const char *name, struct vt_hash *sum)
{
    char path[PATH_MAX];

    if (name[0] != '\0' &&
        snprintf(path, sizeof path, "%s/%s", dir, name) < PATH_MAX) {
        (void)vt_folder_walk(path, (struct vt_folder_visitor){mix_file, sum},
                             NULL);
    }
}

static struct vt_hash fingerprint(const char *dir)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_app_manifest manifest;
    struct vt_hash sum = {{1}};
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/" VT_MANIFEST_FILE, dir);
    mix_tree(dir, VT_MANIFEST_FILE, &sum);
    if (vt_app_manifest_read(path, &manifest, &err) == VT_OK) {
        mix_tree(dir, manifest.web, &sum);
        for (size_t i = 0; i < manifest.contract_count; i++) {
            mix_tree(dir, manifest.contracts[i].path, &sum);
        }
    }
    vt_app_manifest_fini(&manifest);
    return sum;
}

static int publish(struct session *s)
{
    struct vt_release *r = vt_alloc(sizeof *r);
    struct vt_err err = VT_ERR_INIT;
    int code;

    s->published = fingerprint(s->dir);
    if (r == NULL) {
        return vt_cli_no_memory(&s->publisher);
    }
    r->cli = &s->publisher;
    r->dir = s->dir;
    r->sender = VT_APP_DEVELOPER;
    r->mode = VT_RELEASE_ANY;
    code = vt_release_run(r);
    if (code == 0) {
        (void)snprintf(s->name, sizeof s->name, "%s", r->manifest.name);
        vt_bundle_fini(&s->preview.bundle);
        code = vt_cli_check(r->cli,
                            vt_bundle_unpack(vt_buf_view(&r->bundle.archive),
                                             &s->preview.bundle, &err),
                            &err);
        vt_cli_note(s->cli, "published %s as version number %" PRIu64,
                    r->manifest.name, r->number);
    }
    vt_release_fini(r);
    vt_free(r);
    return code;
}

/* A failure leaves the last version running, so that the next edit can mend it.
 */
static void watch(struct session *s)
{
    const uint64_t wait_ns = vt_cli_u64(s->cli, "for");
    const uint64_t end_ns =
        wait_ns == 0 ? UINT64_MAX : vt_clock_mono_ns() + wait_ns;

    while (!vt_interrupted && vt_clock_mono_ns() < end_ns) {
        struct vt_hash now;

        vt_web_server_turn(&s->preview.server, TURN_MS);
        now = fingerprint(s->dir);
        if (!vt_hash_eq(&now, &s->published) && publish(s) != 0) {
            (void)fprintf(stderr, "not published: %s\n", s->publisher.message);
            vt_cli_forget_error(&s->publisher);
        }
    }
}

/* ---- the command --------------------------------------------------------- */

static int announce(const struct session *s)
{
    static const struct vt_column fields[] = {{"open", "client", 0},
                                              {"wallet", "wallet", 0},
                                              {"files", "url", 0},
                                              {"node", "node", 0},
                                              {"network", "dir", 0}};
    const char *client = vt_json_text_or(s->child.network, "web.apps", NULL);
    struct vt_json_maker m;
    char url[128];
    int code;

    (void)snprintf(url, sizeof url, "http://%s/", s->preview.server.host);
    vt_json_begin(&m);
    vt_json_put_text(&m, "url", url);
    if (client != NULL) {
        (void)snprintf(url, sizeof url, "%s#/main/%s?live", client, s->name);
        vt_json_put_text(&m, "client", url);
        vt_json_put(&m, "wallet", vt_json_at(s->child.network, "web.wallet"));
    }
    vt_json_put(&m, "node", vt_json_at(s->child.network, "nodes[0].api"));
    vt_json_put(&m, "dir", vt_json_at(s->child.network, "dir"));
    code =
        vt_cli_show_fields(s->cli, vt_cli_made(s->cli, &m), VT_COLUMNS(fields));
    (void)fflush(stdout);
    vt_cli_note(s->cli, "Saving a file publishes it. Ctrl-C stops all.");
    return code;
}

static int run(struct session *s)
{
    const uint64_t port = vt_cli_u64(s->cli, "port");

    if (vt_devnet_child_start(&s->child, s->cli) != 0) {
        return s->cli->exit_code;
    }
    if (open_publisher(s) != 0 ||
        vt_preview_init(&s->preview, &s->publisher,
                        (uint16_t)(port == 0 ? WEB_PORT : port + WEB_OFFSET)) !=
            0 ||
        vt_app_certify(&s->publisher,
                       vt_json_text_or(s->child.network, "dir", "")) != 0 ||
        publish(s) != 0) {
        return vt_cli_fail(s->cli, s->publisher.exit_code, s->publisher.code,
                           "%s", s->publisher.message);
    }
    if (announce(s) != 0) {
        return s->cli->exit_code;
    }
    watch(s);
    return 0;
}

int vt_cmd_app_dev(struct vt_cli *cli)
{
    struct session s = {.cli = cli,
                        .dir = cli->arg_count > 0 ? vt_cli_arg(cli, 0) : "."};
    struct vt_app_manifest manifest = {0};
    int code = vt_release_read_manifest(cli, s.dir, &manifest);

    vt_app_manifest_fini(&manifest);
    vt_catch_interrupts(0);
    code = code != 0 ? code : run(&s);
    vt_preview_fini(&s.preview);
    vt_cli_fini(&s.publisher);
    vt_devnet_child_stop(&s.child);
    return code;
}
