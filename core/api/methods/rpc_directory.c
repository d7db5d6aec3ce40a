/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_directory.c - chain.directory: which nodes say that they serve a chain,
 * with their own signed words.
 */
#include "api/methods.h"

#include "api/methods/paging.h"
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

void vt_rpc_chain_directory(struct vt_call *call, struct vt_args *args)
{
    struct vt_paging page = vt_paging_of(args);
    const size_t max = page.is_paged ? VT_NOTICES_MAX : LISTED_MAX;
    struct vt_notice_info *list = vt_alloc_array(max, sizeof *list);
    const struct vt_links *links = call->node->args.links;
    struct vt_json_maker m;
    size_t count = list == NULL || links == NULL
                       ? 0
                       : vt_links_notices(links, &args->chain->id, list, max);

    vt_paging_select(&page, count);
    vt_paging_begin(call, &m, &page);
    for (uint64_t i = page.first; i < page.end; i++) {
        put_notice(&m, &list[i]);
    }
    vt_call_end(call, &m);
    vt_free(list);
}
