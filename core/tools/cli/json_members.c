/* SPDX-License-Identifier: Apache-2.0
 *
 * json_members.c - see json_members.h.
 */
#include "cli/json_members.h"

#include "cli/common.h"

static void put(struct vt_json_maker *m, const struct vt_json_entry *e)
{
    switch (e->kind) {
    case VT_JSON_TEXT:
        vt_json_put_text(m, e->key, e->text);
        break;
    case VT_JSON_NUMBER:
        vt_json_put_u64(m, e->key, e->number);
        break;
    case VT_JSON_BOOL:
        vt_json_put_bool(m, e->key, e->number != 0);
        break;
    case VT_JSON_HASH:
        vt_json_put_hash(m, e->key, e->hash);
        break;
    case VT_JSON_HEX:
        vt_json_put_hex(m, e->key, e->bytes);
        break;
    case VT_JSON_ADDRESS:
        vt_json_put_address(m, e->key, e->address);
        break;
    case VT_JSON_VALUE:
        vt_json_put(m, e->key, e->json);
        break;
    default:
        vt_json_put_members(m, e->json);
    }
}

void vt_json_put_list(struct vt_json_maker *m, const struct vt_json_entry *list)
{
    for (; list->kind != VT_JSON_END; list++) {
        if (list->key != NULL) {
            put(m, list);
        }
    }
}

void vt_json_put_object_of(struct vt_json_maker *m, const char *key,
                           const struct vt_json_entry *list)
{
    vt_json_open_object(m, key);
    vt_json_put_list(m, list);
    vt_json_close(m);
}

struct vt_json *vt_json_object_of(const struct vt_json_entry *list)
{
    struct vt_json *object = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_list(&m, list);
    return vt_json_end(&m, &object) == VT_OK ? object : NULL;
}
