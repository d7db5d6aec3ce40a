/* SPDX-License-Identifier: Apache-2.0
 *
 * census.c - see census.h.
 */
#include "chain/log/census.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "ledger/module.h"

static void count_asset(struct vt_census *census,
                        const struct vt_record_type *record,
                        struct vt_view value)
{
    struct vt_hash asset;

    if (vt_ledger_held_asset(record, value, &asset)) {
        census->on_asset(census->ctx, &asset);
    }
}

void vt_census_count(struct vt_census *census, struct vt_view entry)
{
    count_asset(census, NULL, entry);
}

static void count_change(void *ctx, const struct vt_record_type *record,
                         struct vt_view before, struct vt_view after)
{
    if (before.len == 0) {
        count_asset(ctx, record, after);
    }
}

void vt_census_count_block(struct vt_census *census, const struct vt_exec *exec)
{
    vt_store_visit_changes(exec->store, count_change, census);
}

void vt_census_put_asset(void *writer, const struct vt_hash *id)
{
    vt_writer_put(writer, STATE_ASSET, vt_view_of(id->b, 32), vt_view_str(""));
}

static vt_status read_asset(void *ctx, struct vt_view key, struct vt_view value,
                            struct vt_err *err)
{
    const struct vt_census *census = ctx;
    struct vt_hash id;

    (void)value;
    (void)err;
    if (key.len != sizeof id) {
        return VT_E_CORRUPT;
    }
    memcpy(id.b, key.ptr, sizeof id);
    census->on_asset(census->ctx, &id);
    return VT_OK;
}

vt_status vt_census_read_assets(const struct vt_store *store,
                                struct vt_census *census)
{
    struct vt_err err = VT_ERR_INIT;

    return vt_log_walk(store, STATE_ASSET, vt_view_of(NULL, 0), read_asset,
                       census, &err);
}
