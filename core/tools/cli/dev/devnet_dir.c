/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_dir.c - where a network's files go.
 */
#include "cli/cli.h"

#include "base/file.h"
#include "cli/dev/devnet.h"
#include "cli/plugins.h"
#include "net/loop.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static int choose_dir(struct vt_cli *cli, const char *stem, char out[PATH_MAX])
{
    const char *keep = vt_cli_text(cli, "keep");
    const char *tmp = getenv("TMPDIR");

    if (keep[0] != '\0') {
        if ((mkdir(keep, 0700) != 0 && errno != EEXIST) ||
            realpath(keep, out) == NULL) {
            return vt_cli_bad_input(cli, "--keep %s: %s", keep,
                                    strerror(errno));
        }
        return 0;
    }
    (void)snprintf(out, PATH_MAX, "%.200s/%s-XXXXXX",
                   tmp == NULL || tmp[0] != '/' ? "/tmp" : tmp, stem);
    if (mkdtemp(out) == NULL) {
        return vt_cli_failed(cli, "%s: %s", out, strerror(errno));
    }
    return 0;
}

/* The nodes of a network that is being resumed. */
static uint32_t count_nodes(const char *dir)
{
    char path[PATH_MAX + 32];
    uint32_t count = 0;

    do {
        (void)snprintf(path, sizeof path, "%s/node%u/node.ini", dir, count + 1);
    } while (access(path, F_OK) == 0 && ++count < VT_DEVNET_NODES_MAX);
    return count;
}

int vt_cli_devnet_run(struct vt_cli *cli, const char *stem,
                      struct vt_devnet_args args,
                      int (*run)(struct vt_cli *cli, struct vt_devnet *net,
                                 struct vt_registry *registry))
{
    char dir[PATH_MAX];
    char plugins[PATH_MAX];
    struct vt_devnet net;
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_plugin_path(cli, plugins);

    args.dir = dir;
    args.plugins = plugins;
    args.nodes = (uint32_t)vt_cli_u64(cli, "nodes");
    args.now_ms = vt_clock_wall_ms();
    if (code == 0) {
        code = vt_cli_registry(cli, &args.registry);
    }
    if (code == 0) {
        code = choose_dir(cli, stem, dir);
    }
    if (code == 0 && !vt_cli_given(cli, "nodes") && count_nodes(dir) > 0) {
        args.nodes = count_nodes(dir);
    }
    if (code == 0) {
        code = vt_devnet_make(&args, &net, &err) == VT_OK
                   ? run(cli, &net, args.registry)
                   : vt_cli_fail_err(cli, &err);
        if (vt_cli_text(cli, "keep")[0] == '\0') {
            vt_dir_remove(net.dir);
        }
    }
    vt_registry_free(args.registry);
    return code;
}
