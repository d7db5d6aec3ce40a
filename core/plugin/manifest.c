/* SPDX-License-Identifier: Apache-2.0
 *
 * manifest.c - see manifest.h. The reader takes what the writer makes of the
 * values it found and nothing else.
 */
#include "plugin/manifest.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "plugin/libraries.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- writing ------------------------------------------------------------- */

vt_status vt_manifest_encode(const struct vt_manifest *m, struct vt_buf *out)
{
    char hex[65];

    vt_hex_encode(m->sha256, sizeof m->sha256, hex);
    (void)vt_buf_printf(out,
                        "[plugin]\nid = %s\nname = %s\nversion = %s\n"
                        "abi = %u.%u\noffers = %s\nprotocol = %" PRIu32 "\n"
                        "license = %s\nsha256 = %s\nsize = %" PRIu64 "\n",
                        m->id, m->name, m->version, m->abi_major, m->abi_minor,
                        m->offers, m->protocol, m->license, hex, m->size);
    if (m->build_id[0] != '\0') {
        (void)vt_buf_printf(out, "debug = build-id:%s\n", m->build_id);
    }
    (void)vt_buf_printf(out, "%s", m->libraries);
    if (m->publisher[0] != '\0') {
        (void)vt_buf_printf(out, "[signature]\nkey = %s\ned25519 = %s\n",
                            m->publisher, m->signature);
    }
    return out->failed;
}

static int put(char *out, size_t size, const char *text)
{
    int len = snprintf(out, size, "%s", text);

    return len >= 0 && (size_t)len < size;
}

static int put_offers(const struct vt_plugin *d, char *out, size_t size)
{
    size_t used = 0;

    for (uint32_t i = 0; i < d->ifaces.count && used < size; i++) {
        int len = snprintf(out + used, size - used, "%s%s", i == 0 ? "" : " ",
                           VT_AT(struct vt_iface, d->ifaces, i)->id);

        used += len < 0 ? size : (size_t)len;
    }
    return used < size;
}

static vt_status put_libraries(const char *path, struct vt_manifest *m,
                               struct vt_err *err)
{
    struct vt_libraries libraries = {};
    const vt_status status = vt_libraries_of(path, &libraries, err);

    memcpy(m->libraries, libraries.rows, sizeof m->libraries);
    vt_libraries_fini(&libraries);
    return status;
}

vt_status vt_manifest_of(const struct vt_module *module,
                         struct vt_manifest *out, struct vt_err *err)
{
    const struct vt_plugin *d = &module->desc;

    memset(out, 0, sizeof *out);
    out->abi_major = d->abi_major;
    out->abi_minor = d->abi_minor;
    out->protocol = d->protocol;
    out->size = module->origin.size;
    memcpy(out->sha256, module->sha256, sizeof out->sha256);
    memcpy(out->build_id, module->origin.build_id, sizeof out->build_id);
    if (!put(out->id, sizeof out->id, d->id) ||
        !put(out->name, sizeof out->name, module->stem) ||
        !put(out->version, sizeof out->version, d->version) ||
        !put(out->license, sizeof out->license, d->license) ||
        !put_offers(d, out->offers, sizeof out->offers)) {
        return vt_err_set(err, VT_E_LIMIT,
                          "%.120s: its id, version, license or interfaces are "
                          "too long for a manifest",
                          module->file);
    }
    return put_libraries(module->file, out, err);
}

/* ---- reading ------------------------------------------------------------- */

struct lines {
    const char *at, *end;
};

/* The line "<key> = <value>" when it is the next one, else "". */
static void take(struct lines *in, const char *key, char *out, size_t size)
{
    size_t key_len = strlen(key);
    size_t left = (size_t)(in->end - in->at);
    const char *stop = left == 0 ? NULL : memchr(in->at, '\n', left);
    size_t len = stop == NULL ? 0 : (size_t)(stop - in->at);

    out[0] = '\0';
    if (len >= key_len && memcmp(in->at, key, key_len) == 0 &&
        len - key_len < size) {
        memcpy(out, in->at + key_len, len - key_len);
        out[len - key_len] = '\0';
        in->at = stop + 1;
    }
}

static void take_libraries(struct lines *in, struct vt_manifest *m)
{
    char row[65 + VT_LIBRARY_NAME_SIZE];

    for (size_t i = 0; i < VT_LIBRARIES_MAX; i++) {
        const size_t used = strlen(m->libraries);

        take(in, VT_MANIFEST_LIBRARY, row, sizeof row);
        if (row[0] != '\0') {
            (void)snprintf(m->libraries + used, sizeof m->libraries - used,
                           VT_MANIFEST_LIBRARY "%s\n", row);
        }
    }
}

static void take_about(struct lines *in, struct vt_manifest *m)
{
    char text[80];
    char *dot = NULL;

    take(in, "[plugin]", text, sizeof text);
    take(in, "id = ", m->id, sizeof m->id);
    take(in, "name = ", m->name, sizeof m->name);
    take(in, "version = ", m->version, sizeof m->version);
    take(in, "abi = ", text, sizeof text);
    m->abi_major = (uint16_t)strtoul(text, &dot, 10);
    m->abi_minor = (uint16_t)(*dot == '\0' ? 0 : strtoul(dot + 1, NULL, 10));
    take(in, "offers = ", m->offers, sizeof m->offers);
    take(in, "protocol = ", text, sizeof text);
    m->protocol = (uint32_t)strtoul(text, NULL, 10);
    take(in, "license = ", m->license, sizeof m->license);
    take(in, "sha256 = ", text, sizeof text);
    (void)vt_hex_decode(text, strlen(text), m->sha256, sizeof m->sha256);
    take(in, "size = ", text, sizeof text);
    m->size = strtoull(text, NULL, 10);
    take(in, "debug = build-id:", m->build_id, sizeof m->build_id);
    take_libraries(in, m);
}

vt_status vt_manifest_decode(struct vt_view text, struct vt_manifest *out,
                             struct vt_view *out_text, struct vt_err *err)
{
    const char *start = (const char *)text.ptr;
    struct vt_buf again = VT_BUF_INIT(VT_MANIFEST_MAX);
    struct lines in = {start, start + text.len};
    char head[16];
    int good;

    memset(out, 0, sizeof *out);
    if (text.len > 0 && text.len <= VT_MANIFEST_MAX) {
        take_about(&in, out);
        *out_text = vt_view_of(text.ptr, (size_t)(in.at - start));
        take(&in, "[signature]", head, sizeof head);
        take(&in, "key = ", out->publisher, sizeof out->publisher);
        take(&in, "ed25519 = ", out->signature, sizeof out->signature);
    }
    good = vt_manifest_encode(out, &again) == VT_OK &&
           vt_view_eq(vt_buf_view(&again), text);
    vt_buf_fini(&again);
    return good ? VT_OK
                : vt_err_set(err, VT_E_CORRUPT,
                             "its manifest is not one that `vtchain plugin "
                             "manifest` writes: make it again");
}

/* ---- files --------------------------------------------------------------- */

vt_status vt_manifest_path(const char *file, char *out, size_t size,
                           struct vt_err *err)
{
    size_t len = strlen(file);

    if (len < 4 || strcmp(file + len - 3, ".so") != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%.160s: a plugin file is called NAME.so", file);
    }
    if (len + sizeof ".plugin" > size) {
        return vt_err_set(err, VT_E_LIMIT, "%.80s...: path too long", file);
    }
    (void)snprintf(out, size, "%.*s.plugin", (int)len - 3, file);
    return VT_OK;
}

vt_status vt_manifest_read(const char *path, struct vt_buf *out,
                           struct vt_err *err)
{
    const int error = vt_file_read(path, out);

    if (error == EFBIG || error == EISDIR) {
        return vt_err_set(err, error == EFBIG ? out->failed : VT_E_IO,
                          "%.160s: cannot be read, or has more than %zu bytes",
                          path, out->max);
    }
    return error == 0
               ? VT_OK
               : vt_err_set(err, error == ENOENT ? VT_E_NOTFOUND : VT_E_IO,
                            "%.160s: %s", path, strerror(error));
}
