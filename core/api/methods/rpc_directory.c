/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_directory.c - chain.directory: which nodes say that they serve a chain,
 * with their own signed words.
 */
#include "api/methods.h"

#include "base/alloc.h"

#define LISTED_MAX 256u /* without paging: the first ones */

static void put_notice(struct vt_json_maker *m,
                       const struct vt_notice_info *info)
{
    char roles[VT_ROLES_TEXT];

    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", info->name);
    vt_json_put_text(m, "organisation", info->organisation);
    vt_json_put_text(m, "address", info->notice.address);
    vt_json_put_text(m, "roles", vt_roles_format(info->notice.roles, roles));
    vt_show_u64(m, "first_height", info->notice.first_height);
    vt_json_put_i64(m, "expires_ms", info->notice.expires_ms);
    vt_json_put_hex(m, "signed", info->raw);
    vt_json_close(m);
}

void vt_compute_chain_directory(struct vt_answer *a, const struct vt_args *args)
{
    const size_t max = a->page.is_paged ? VT_NOTICES_MAX : LISTED_MAX;
    struct vt_notice_info *list = vt_alloc_array(max, sizeof *list);
    const struct vt_links *links = a->call->node->args.links;
    size_t count = list == NULL || links == NULL
                       ? 0
                       : vt_links_notices(links, &args->chain->id, list, max);

    for (uint64_t i = vt_answer_page(a, count); i < a->page.end; i++) {
        put_notice(&a->json, &list[i]);
    }
    vt_free(list);
}
