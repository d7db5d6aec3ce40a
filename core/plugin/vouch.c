/* SPDX-License-Identifier: Apache-2.0
 *
 * vouch.c - who stands behind the bytes of a plugin file: a publisher who
 * signed its manifest, or the package manager that put it into the installed
 * folder. Judged before any of them runs, on the very bytes that are loaded.
 */
#include "config.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "plugin/libraries.h"
#include "plugin/loader.h"
#include "plugin/manifest.h"

#include <limits.h>
#include <link.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define OFF 0u
#define ENFORCE 2u

/* ---- the file itself ----------------------------------------------------- */

/* In a segment of notes: name and description are padded to 4 bytes. */
static int find_build_id(struct vt_view notes, char out[VT_BUILD_ID_TEXT])
{
    size_t at = 0;
    ElfW(Nhdr) note;

    while (notes.len - at >= sizeof note) {
        size_t name_at = at + sizeof note;
        size_t desc_at;

        memcpy(&note, notes.ptr + at, sizeof note);
        desc_at = name_at + ((size_t)note.n_namesz + 3) / 4 * 4;
        if (note.n_namesz > notes.len || desc_at > notes.len ||
            note.n_descsz > notes.len - desc_at) {
            return 0;
        }
        if (note.n_type == NT_GNU_BUILD_ID && note.n_namesz == 4 &&
            memcmp(notes.ptr + name_at, "GNU", 4) == 0 && note.n_descsz > 0 &&
            note.n_descsz <= (VT_BUILD_ID_TEXT - 1) / 2) {
            vt_hex_encode(notes.ptr + desc_at, note.n_descsz, out);
            return 1;
        }
        at = desc_at + ((size_t)note.n_descsz + 3) / 4 * 4;
        if (at > notes.len) {
            return 0;
        }
    }
    return 0;
}

/* Segments lie inside the file: file_check.c saw to that. */
static void read_build_id(struct vt_view bytes, char out[VT_BUILD_ID_TEXT])
{
    ElfW(Ehdr) head;
    ElfW(Phdr) ph;

    out[0] = '\0';
    memcpy(&head, bytes.ptr, sizeof head);
    for (size_t i = 0; i < head.e_phnum; i++) {
        memcpy(&ph, bytes.ptr + head.e_phoff + i * sizeof ph, sizeof ph);
        if (ph.p_type == PT_NOTE &&
            find_build_id(vt_view_of(bytes.ptr + ph.p_offset, ph.p_filesz),
                          out)) {
            return;
        }
    }
}

/* Only root can have put it into root's folder of installed plugins. */
static int is_installed(const struct vt_file_bytes *file)
{
    const char *path = file->path;
    char dir[PATH_MAX];
    char real[PATH_MAX];
    char installed[PATH_MAX];
    struct stat st;

    for (size_t i = 0; i < file->libraries->count; i++) {
        if (file->libraries->at[i].owner != 0) {
            return 0;
        }
    }
    (void)snprintf(dir, sizeof dir, "%.*s", (int)(strrchr(path, '/') - path),
                   path);
    return file->owner == 0 && realpath(dir, real) != NULL &&
           realpath(VT_PLUGINDIR, installed) != NULL &&
           strcmp(real, installed) == 0 && stat(real, &st) == 0 &&
           st.st_uid == 0;
}

/* ---- the manifest -------------------------------------------------------- */

static vt_status check_signer(const struct vt_registry_policy *policy,
                              const struct vt_manifest *m, struct vt_view text,
                              struct vt_origin *origin, struct vt_err *err)
{
    uint8_t key[sizeof origin->key];
    vt_status status;

    if (m->publisher[0] == '\0') {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "its manifest is not signed: ask its publisher for "
                          "one that is");
    }
    if (policy->vouchers.check == NULL) {
        return vt_err_set(err, VT_E_NOTFOUND, "no publishers are known here");
    }
    status = policy->vouchers.check(policy->vouchers.ctx, m->publisher, text,
                                    m->signature, key, err);
    if (status == VT_OK) {
        origin->kind = VT_ORIGIN_PUBLISHER;
        memcpy(origin->key, key, sizeof key);
        memcpy(origin->publisher, m->publisher, sizeof origin->publisher);
        vt_hash_plain(text.ptr, text.len, &origin->manifest);
    }
    return status;
}

/* VT_E_NOTFOUND: nobody we know speaks for the file, but nothing speaks against
 * it either. */
static vt_status check_manifest(const struct vt_registry_policy *policy,
                                const struct vt_file_bytes *file,
                                struct vt_origin *origin, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_MANIFEST_MAX);
    char path[PATH_MAX + 8];
    struct vt_manifest m;
    struct vt_view about = {NULL, 0};
    vt_status status = vt_manifest_path(file->path, path, sizeof path, err);

    if (status == VT_OK) {
        status = vt_manifest_read(path, &text, err);
    }
    if (status == VT_E_NOTFOUND) {
        (void)vt_err_set(err, status,
                         "no signed manifest beside it: ask its publisher for "
                         "%.40s.plugin, or install it in " VT_PLUGINDIR,
                         file->stem);
    }
    if (status == VT_OK) {
        status = vt_manifest_decode(vt_buf_view(&text), &m, &about, err);
    }
    if (status == VT_OK &&
        (memcmp(m.sha256, file->sha256, sizeof m.sha256) != 0 ||
         m.size != file->bytes.len || strcmp(m.name, file->stem) != 0)) {
        status = vt_err_set(err, VT_E_DENIED,
                            "it is not the file its manifest was made for, "
                            "but changed, damaged or another release: install "
                            "it again");
    }
    if (status == VT_OK && strcmp(m.libraries, file->libraries->rows) != 0) {
        status = vt_err_set(
            err, VT_E_DENIED,
            "its private libraries are not those in its manifest: install "
            "them again, or ask its publisher to sign them too");
    }
    if (status == VT_OK) {
        status = check_signer(policy, &m, about, origin, err);
    }
    vt_buf_fini(&text);
    return status;
}

vt_status vt_file_vouch(const struct vt_registry_policy *policy,
                        const struct vt_file_bytes *file, struct vt_origin *out,
                        struct vt_err *err)
{
    struct vt_err why = VT_ERR_INIT;
    vt_status status;

    memset(out, 0, sizeof *out);
    out->size = file->bytes.len;
    read_build_id(file->bytes, out->build_id);
    if (policy->vouchers.check == NULL && policy->signature == OFF) {
        return VT_OK;
    }
    out->kind = VT_ORIGIN_NOBODY;
    status = check_manifest(policy, file, out, &why);
    if (status == VT_E_NOTFOUND && is_installed(file)) {
        out->kind = VT_ORIGIN_PACKAGE;
        status = VT_OK;
    }
    if (status == VT_OK) {
        return VT_OK;
    }
    (void)snprintf(out->why, sizeof out->why, "%s", why.text);
    if (policy->signature == ENFORCE) {
        return vt_refuse(err, VT_E_DENIED, file->path, "signature", "%s",
                         why.text);
    }
    if (policy->signature != OFF) {
        vt_log("plugin", VT_LOG_WARN, "%s: signature: %s", file->path,
               why.text);
    }
    return VT_OK;
}

/* ---- the plugin ---------------------------------------------------------- */

vt_status vt_module_agrees(struct vt_module *module, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_MANIFEST_MAX);
    struct vt_manifest m;
    struct vt_hash hash;
    vt_status status;

    if (module->origin.kind != VT_ORIGIN_PUBLISHER) {
        return VT_OK;
    }
    status = vt_manifest_of(module, &m, err);
    if (status == VT_OK) {
        status = vt_manifest_encode(&m, &text);
    }
    vt_hash_plain(text.data, text.len, &hash);
    vt_buf_fini(&text);
    return status != VT_OK || vt_hash_eq(&hash, &module->origin.manifest)
               ? status
               : vt_refuse(err, VT_E_DENIED, module->file, "signature",
                           "its manifest says other things than the plugin: "
                           "ask its publisher for a release that was checked");
}

vt_status vt_policy_standing(const struct vt_registry_policy *policy,
                             const struct vt_module *module, struct vt_err *err)
{
    const struct vt_origin *origin = &module->origin;
    struct vt_err why = VT_ERR_INIT;

    if (origin->kind == VT_ORIGIN_NOBODY || origin->kind == VT_ORIGIN_UNASKED) {
        return vt_refuse(err, VT_E_DENIED, module->file, "signature", "%s",
                         origin->why[0] == '\0'
                             ? "its signature was not checked"
                             : origin->why);
    }
    if (origin->kind != VT_ORIGIN_PUBLISHER ||
        policy->vouchers.standing == NULL ||
        policy->vouchers.standing(policy->vouchers.ctx, origin->key, &why) ==
            VT_OK) {
        return VT_OK;
    }
    return vt_refuse(err, VT_E_DENIED, module->file, "signature", "%s",
                     why.text);
}
