/* SPDX-License-Identifier: Apache-2.0
 *
 * entries.c - see entries.h.
 */
#include "cli/entries.h"

#include <string.h>

static int bad_page(struct vt_cli *cli)
{
    return vt_cli_bad_answer(
        cli, "state.scan",
        &(struct vt_err){.text = "an entry or `next` is invalid"});
}

static int visit_page(struct vt_cli *cli, const struct vt_json *items,
                      const struct vt_record_type *record,
                      vt_cli_entry_visitor *visit, void *ctx)
{
    int code = vt_json_is_array(items) ? 0 : bad_page(cli);

    for (size_t i = 0; i < vt_json_count(items) && code == 0; i++) {
        const struct vt_json *item = vt_json_item(items, i);
        SCOPED_BUF bytes = VT_BUF_INIT(VT_STATE_VALUE_MAX);
        union vt_any_record value;
        struct vt_hash key;

        if (vt_json_get_hash(item, "key", &key, NULL) != VT_OK ||
            vt_json_get_hex(item, "value", &bytes, NULL) != VT_OK ||
            vt_record_decode(record, vt_buf_view(&bytes), &value) != VT_OK) {
            code = bad_page(cli);
        } else {
            code = visit(ctx, &key, &value);
        }
    }
    return code;
}

int vt_cli_entries(struct vt_cli *cli, enum vt_ledger_kind ledger,
                   const struct vt_record_type *record,
                   vt_cli_entry_visitor *visit, void *ctx)
{
    struct vt_hash next = {{0}};
    int has_more = 1;
    int code = 0;

    while (has_more && code == 0) {
        const struct vt_hash start = next;
        SCOPED_JSON page = NULL;

        code = vt_cli_query(
            cli, "state.scan", &page, AS_NUMBER("ledger", ledger),
            AS_NUMBER("tag", record->tag), AS_HASH("start", &start));
        has_more = !vt_json_is_null(vt_json_at(page, "next"));
        if (has_more && (vt_json_get_hash(page, "next", &next, NULL) != VT_OK ||
                         memcmp(next.b, start.b, VT_HASH_LEN) <= 0)) {
            code = bad_page(cli);
        }
        if (code == 0) {
            code =
                visit_page(cli, vt_json_at(page, "items"), record, visit, ctx);
        }
    }
    return code;
}
