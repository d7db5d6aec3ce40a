/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery_file.c - a recovery as the JSON file that governors sign and
 * operators install.
 */
#include "chain/recovery.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "json/json_file.h"
#include "modules/governance/governance.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#define FORMAT "vtchain recovery 1"

void vt_recovery_to_json(const struct vt_block *block, struct vt_view seal,
                         struct vt_json_maker *m)
{
    vt_json_put_text(m, "format", FORMAT);
    vt_json_put_hex(m, "block", block->raw);
    vt_json_put_hex(m, "seal", seal);
}

static int is_well_formed(const struct vt_recovery *r)
{
    const struct vt_header *h = &r->block->header;
    struct vt_tx_switch spec;

    return vt_header_is_recovery(h) && h->tx_count == 0 &&
           vt_tx_switch_decode(h->payload, &spec) == VT_OK &&
           spec.at == h->height && vt_seal_is_recovery(vt_buf_view(&r->seal));
}

vt_status vt_recovery_from_json(const struct vt_json *json,
                                struct vt_recovery **list, struct vt_err *err)
{
    struct vt_buf raw = VT_BUF_INIT(VT_RECOVERY_FILE_MAX);
    struct vt_recovery *r = vt_alloc(sizeof *r);
    int is_valid;

    if (r == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a recovery");
    }
    vt_buf_init(&r->seal, VT_SEAL_MAX);
    is_valid = strcmp(vt_json_text_or(json, "format", ""), FORMAT) == 0 &&
               vt_json_get_hex(json, "block", &raw, NULL) == VT_OK &&
               vt_json_get_hex(json, "seal", &r->seal, NULL) == VT_OK &&
               vt_block_decode(vt_buf_view(&raw), &r->block, NULL) == VT_OK &&
               is_well_formed(r);
    vt_buf_fini(&raw);
    if (!is_valid) {
        vt_recoveries_free(r);
        return vt_err_set(err, VT_E_INVALID,
                          "this is not a recovery, or it is damaged; use the "
                          "file that `vtchain chain recover` wrote");
    }
    r->next = *list;
    *list = r;
    return VT_OK;
}

vt_status vt_recovery_load(const char *path, struct vt_recovery **list,
                           struct vt_err *err)
{
    struct vt_json *json = NULL;
    vt_status status = vt_json_load(path, VT_RECOVERY_FILE_MAX, &json, err);

    if (status == VT_OK && vt_recovery_from_json(json, list, err) != VT_OK) {
        (void)vt_err_wrap(err, "%s", path);
        status = VT_E_INVALID;
    }
    vt_json_free(json);
    return status;
}

/* Which of two recoveries a node followed would depend on the order of files.
 */
static vt_status check_unique(const char *path, const struct vt_recovery *first,
                              struct vt_err *err)
{
    const struct vt_header *h = &first->block->header;

    return vt_recovery_at(first->next, &h->chain_id, h->height) == NULL
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "%s: another file there recovers the same chain "
                            "at the same height; keep only the agreed one",
                            path);
}

vt_status vt_recoveries_load(const char *path, struct vt_recovery **list,
                             struct vt_err *err)
{
    DIR *folder = opendir(path);
    const struct dirent *entry;
    vt_status status = VT_OK;
    char file[PATH_MAX];
    uint32_t count = 0;

    if (folder == NULL) {
        return errno == ENOENT ? VT_OK : vt_recovery_load(path, list, err);
    }
    while (status == VT_OK && (entry = readdir(folder)) != NULL) {
        if (entry->d_name[0] == '.') {
            continue;
        }
        (void)snprintf(file, sizeof file, "%s/%s", path, entry->d_name);
        status = ++count > VT_RECOVERIES_MAX
                     ? vt_err_set(err, VT_E_LIMIT, "%s: more than %u files",
                                  path, VT_RECOVERIES_MAX)
                     : vt_recovery_load(file, list, err);
        if (status == VT_OK) {
            status = check_unique(file, *list, err);
        }
    }
    (void)closedir(folder);
    return status;
}

void vt_recoveries_free(struct vt_recovery *list)
{
    while (list != NULL) {
        struct vt_recovery *next = list->next;

        vt_block_unref(list->block);
        vt_buf_fini(&list->seal);
        vt_free(list);
        list = next;
    }
}
