/* SPDX-License-Identifier: Apache-2.0
 *
 * host.c - host LEVEL FILE.so...: the suites of core/tools/conform on these
 * plugins, in a program that needs next to nothing, because its binary is kept
 * for years and tries the plugins of releases to come. See old/README.md.
 */
#include "base/buf.h"
#include "base/status.h"
#include "conform/conform.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static void tell(void *ctx, const struct vt_conform_result *r)
{
    if (r->outcome == VT_CONFORM_FAIL) {
        (void)printf("FAIL %s: %s (%s, seed %" PRIu64 "): %s\n",
                     (const char *)ctx, r->name, r->rule, r->seed, r->text);
    }
}

/* 1 when the plugin passed. */
static int try_file(char *file, uint32_t level)
{
    struct vt_buf options = VT_BUF_INIT(VT_CONFORM_OPTIONS_MAX);
    struct vt_conform_total total = {0};
    struct vt_err err = VT_ERR_INIT;
    struct vt_conform_args args = {.file = file,
                                   .level = level,
                                   .seed = 1,
                                   .on_result = tell,
                                   .ctx = file};
    vt_status status = vt_conform_options(file, &options, &err);

    if (status == VT_OK) {
        args.options = vt_buf_text(&options);
        status = vt_conform_run(&args, &total, &err);
    }
    vt_buf_fini(&options);
    (void)printf("%s: %u passed, %u failed, %u skipped%s%s\n", file,
                 total.passed, total.failed, total.skipped,
                 err.text[0] == '\0' ? "" : ": ", err.text);
    return status == VT_OK && total.failed == 0 && total.passed > 0;
}

int main(int argc, char **argv)
{
    int good = argc > 2;

    if (!good) {
        (void)fprintf(stderr, "usage: host LEVEL FILE.so...\n");
    }
    for (int i = 2; i < argc; i++) {
        good &= try_file(argv[i], (uint32_t)strtoul(argv[1], NULL, 10));
    }
    return good ? EXIT_SUCCESS : EXIT_FAILURE;
}
