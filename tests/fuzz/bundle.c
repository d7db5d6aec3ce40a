/* SPDX-License-Identifier: Apache-2.0
 *
 * bundle.c - the fuzz target for the archives of `vtchain app fetch`.
 */
#include "base/status.h"
#include "cli/app/bundle.h"
#include "fuzz/targets.h"

#include <string.h>

void vt_fuzz_bundle(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf archive = VT_BUF_INIT(VT_BUNDLE_BYTES_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_bundle bundle = {0};

    (void)self;
    if (vt_bundle_unpack(bytes, &bundle, &err) == VT_OK) {
        vt_fuzz_must(bundle.count == 0 ||
                         vt_bundle_pack(&bundle, &archive, &err) == VT_OK,
                     "what was unpacked can be packed");
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refused archive has a reason");
    }
    for (size_t i = 0; i < bundle.count; i++) {
        const char *path = bundle.files[i]->path;

        vt_fuzz_must(path[0] != '/' && strncmp(path, "../", 3) != 0 &&
                         strstr(path, "/../") == NULL,
                     "no path leaves the folder");
    }
    vt_bundle_fini(&bundle);
    vt_buf_fini(&archive);
}
