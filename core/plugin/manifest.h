/* SPDX-License-Identifier: Apache-2.0
 *
 * manifest.h - what a plugin file is, as text beside it that its publisher can
 * sign: STEM.plugin for STEM.so.
 *
 *   [plugin]
 *   id = com.acme.turbo
 *   name = acme
 *   version = 3.4.1
 *   abi = 1.0
 *   offers = vt.consensus/1
 *   protocol = 5
 *   license = LicenseRef-Acme-EULA
 *   sha256 = <hex of the whole file>
 *   size = 812336
 *   debug = build-id:<hex>                 not there when the file has none
 *   library = <sha256> <path>              one for each private library
 *   [signature]                            not there before it is signed
 *   key = acme-2026                        name of the publisher
 *   ed25519 = <Base64>                     over all above [signature]
 *
 * There is one way to write it: exactly these lines. Thread: any.
 */
#ifndef VT_PLUGIN_MANIFEST_H
#define VT_PLUGIN_MANIFEST_H

#include "plugin/registry.h"

#define VT_MANIFEST_MAX 8192u /* bytes of one */
#define VT_MANIFEST_LIBRARY "library = "
#define VT_MANIFEST_LIBRARIES_SIZE 4096u

struct vt_manifest {
    char id[129], name[33], version[65], offers[513], license[129];
    uint16_t abi_major, abi_minor;
    uint32_t protocol;
    uint8_t sha256[32];
    uint64_t size;
    char build_id[VT_BUILD_ID_TEXT];            /* hexadecimal, "" = none */
    char libraries[VT_MANIFEST_LIBRARIES_SIZE]; /* whole lines */
    char publisher[65];                         /* "" = not signed */
    char signature[89];                         /* Base64 */
};

/* Of a plugin that was loaded from a file, not signed. VT_E_LIMIT when it says
 * more about itself than fits, or a refusal of its private libraries. */
vt_status vt_manifest_of(const struct vt_module *module,
                         struct vt_manifest *out, struct vt_err *err);
/* Appended to out. */
vt_status vt_manifest_encode(const struct vt_manifest *manifest,
                             struct vt_buf *out);
/* out_text is the part that is signed, inside text. Returns VT_OK;
 * VT_E_CORRUPT. */
vt_status vt_manifest_decode(struct vt_view text, struct vt_manifest *out,
                             struct vt_view *out_text, struct vt_err *err);

/* "/a/b/ring.so" -> "/a/b/ring.plugin". VT_E_INVALID for another name,
 * VT_E_LIMIT. */
vt_status vt_manifest_path(const char *file, char *out, size_t size,
                           struct vt_err *err);
/* Appended to out. Returns VT_OK, VT_E_NOTFOUND, VT_E_LIMIT, VT_E_IO. */
vt_status vt_manifest_read(const char *path, struct vt_buf *out,
                           struct vt_err *err);

#endif
