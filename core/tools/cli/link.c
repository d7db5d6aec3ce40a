/* SPDX-License-Identifier: Apache-2.0
 *
 * link.c - see link.h.
 */
#include "cli/link.h"

#include <string.h>

void vt_cli_link_page(struct vt_cli *cli, const char *option, const char *path,
                      struct vt_buf *out)
{
    char site[VT_CLI_SITE_SIZE];

    if (vt_cli_text(cli, option)[0] != '\0') {
        (void)vt_buf_printf(out, "%s", vt_cli_text(cli, option));
    } else {
        vt_cli_site(cli, site);
        (void)vt_buf_printf(out, "%s%s", site, path);
    }
}

void vt_cli_link_text(const char *text, struct vt_buf *out)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";

    for (const char *c = text; *c != '\0'; c++) {
        (void)(strchr(plain, *c) != nullptr
                   ? vt_buf_put(out, c, 1)
                   : vt_buf_printf(out, "%%%02X", (unsigned)(uint8_t)*c));
    }
}
