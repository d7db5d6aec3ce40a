/* SPDX-License-Identifier: Apache-2.0
 *
 * bundle.c - the fuzz targets for the archives of `vtchain app fetch` and the
 * descriptions of `vtchain app new`.
 */
#include "base/status.h"
#include "fuzz/targets.h"
#include "modules/applications/cli/bundle.h"
#include "modules/applications/cli/description.h"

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

void vt_fuzz_description(const struct vt_fuzz_target *self,
                         struct vt_view bytes)
{
    static struct vt_description description;
    struct vt_buf text = VT_BUF_INIT(VT_DESCRIPTION_OUTPUT_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *json = NULL;

    (void)self;
    memset(&description, 0, sizeof description);
    if (vt_json_parse(bytes, VT_DESCRIPTION_BYTES_MAX, &json, &err) == VT_OK &&
        vt_description_read(json, &description, &err) == VT_OK) {
        vt_description_put_contract(&description, &text);
        vt_description_put_tests(&description, &text);
        vt_fuzz_must(text.failed == VT_OK, "a description can be generated");
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refused description has a reason");
    }
    vt_json_free(json);
    vt_buf_fini(&text);
}
