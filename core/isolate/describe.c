/* SPDX-License-Identifier: Apache-2.0
 *
 * describe.c - what a plugin says about itself, from its process to a module of
 * this one. The host writes it with the same functions it is read with here,
 * but by then the plugin's own code may have run there: it is as foreign as a
 * file.
 */
#include "isolate/describe.h"

#include "base/status.h"
#include "isolate/inside.h"
#include "plugin/loader.h"

#include <string.h>

/* ---- on the plugin's side ------------------------------------------------ */

static uint32_t functions_of(const struct vt_consensus *t)
{
    return (t->check_header != NULL ? VT_HAS_CHECK_HEADER : 0u) |
           (t->check_evidence != NULL ? VT_HAS_CHECK_EVIDENCE : 0u) |
           (t->compare != NULL ? VT_HAS_COMPARE : 0u) |
           (t->random != NULL ? VT_HAS_RANDOM : 0u) |
           (t->check_stage != NULL ? VT_HAS_CHECK_STAGE : 0u) |
           (t->check_short != NULL ? VT_HAS_SHORT : 0u);
}

static void put_keys(struct vt_buf *out, struct vt_tab keys)
{
    (void)vt_buf_put_u32(out, keys.count);
    for (uint32_t i = 0; i < keys.count; i++) {
        const struct vt_key *k = VT_AT(struct vt_key, keys, i);

        vt_image_put_text(out, k->name);
        (void)vt_buf_put_u32(out, k->type);
        (void)vt_buf_put_u32(out, k->flags);
        vt_image_put_text(out, k->defval);
        vt_image_put_text(out, k->range);
        vt_image_put_text(out, k->doc);
        vt_image_put_text(out, k->since);
    }
}

static void put_consensus(struct vt_buf *out, const struct vt_consensus *t)
{
    (void)vt_buf_put_u32(out, t->finality);
    (void)vt_buf_put_u32(out, t->members_min);
    (void)vt_buf_put_u32(out, t->members_max);
    /* The fault model uses two bytes that ABI 1.0 builds leave zero and ignore,
     * so a running node still understands a plugin host upgraded on disk. */
    (void)vt_buf_put_u16(out, (uint16_t)functions_of(t));
    (void)vt_buf_put_u8(out, (uint8_t)t->faults);
    (void)vt_buf_put_u8(out, (uint8_t)t->quorum);
    if (t->exclusive_roles != 0) { /* never in a plugin of ABI 1.0 */
        (void)vt_buf_put_u64(out, t->exclusive_roles);
    }
}

static void put_settlement(struct vt_buf *out, const struct vt_settlement *t)
{
    (void)vt_buf_put_u32(out, t->flags);
    (void)vt_buf_put_u32(out, t->decimals);
    (void)vt_buf_put_u32(out, t->finality_depth);
    (void)vt_buf_put_u64(out, t->retry_after_ns);
}

void vt_describe_put(struct vt_buf *out, const struct vt_module *m,
                     enum vt_plugin_kind kind)
{
    const struct vt_plugin *d = &m->desc;
    const char *const texts[] = {d->id,      d->version, d->vendor,
                                 d->license, d->url,     d->build};

    (void)vt_buf_put_u16(out, d->abi_major);
    (void)vt_buf_put_u16(out, d->abi_minor);
    (void)vt_buf_put_u32(out, d->flags);
    (void)vt_buf_put_u32(out, d->protocol);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        vt_image_put_text(out, texts[i]);
    }
    (void)vt_buf_put_u32(out, d->needs.count);
    for (uint32_t i = 0; i < d->needs.count; i++) {
        const struct vt_need *need = VT_AT(struct vt_need, d->needs, i);

        vt_image_put_text(out, need->id);
        (void)vt_buf_put_u32(out, need->min_size);
        (void)vt_buf_put_u32(out, need->optional);
    }
    put_keys(out, d->keys);
    (void)vt_buf_put_u32(out, d->ifaces.count);
    for (uint32_t i = 0; i < d->ifaces.count; i++) {
        vt_image_put_text(out, VT_AT(struct vt_iface, d->ifaces, i)->id);
    }
    if (kind == VT_KIND_CONSENSUS) {
        put_consensus(out, m->consensus);
    } else {
        put_settlement(out, m->settlement);
    }
}

/* ---- on the node's ------------------------------------------------------- */

struct reading {
    struct vt_rd *rd;
    struct vt_arena *texts;
};

static const char *text(const struct reading *r)
{
    return vt_image_get_text(r->rd, r->texts, VT_ISOLATED_TEXT_MAX);
}

/* Room for as many rows as are announced; NULL when there are too many. */
static void *rows(const struct reading *r, size_t size, struct vt_tab *out)
{
    return vt_image_get_rows(r->rd, r->texts, VT_ISOLATED_ROWS_MAX, size, out);
}

static void get_tables(const struct reading *r, struct vt_plugin *d)
{
    struct vt_need *needs = rows(r, sizeof *needs, &d->needs);
    struct vt_key *keys;

    for (uint32_t i = 0; i < d->needs.count; i++) {
        needs[i].id = text(r);
        needs[i].min_size = vt_rd_u32(r->rd);
        needs[i].optional = vt_rd_u32(r->rd);
    }
    keys = rows(r, sizeof *keys, &d->keys);
    for (uint32_t i = 0; i < d->keys.count; i++) {
        keys[i].name = text(r);
        keys[i].type = vt_rd_u32(r->rd);
        keys[i].flags = vt_rd_u32(r->rd);
        keys[i].defval = text(r);
        keys[i].range = text(r);
        keys[i].doc = text(r);
        keys[i].since = text(r);
    }
}

/* The ids of all it offers; only its kind is used here. */
static struct vt_tab get_offers(const struct reading *r)
{
    struct vt_tab offers;
    struct vt_iface *list = rows(r, sizeof *list, &offers);

    for (uint32_t i = 0; i < offers.count; i++) {
        list[i].id = text(r);
        r->rd->failed = r->rd->failed || list[i].id == NULL;
    }
    return offers;
}

static void get_head(const struct reading *r, struct vt_plugin *d)
{
    memcpy(d->magic, VT_PLUGIN_MAGIC, sizeof d->magic);
    d->size = VT_UPTO(struct vt_plugin, self_test);
    d->abi_major = vt_rd_u16(r->rd);
    d->abi_minor = vt_rd_u16(r->rd);
    d->flags = vt_rd_u32(r->rd);
    d->protocol = vt_rd_u32(r->rd);
    d->id = text(r);
    d->version = text(r);
    d->vendor = text(r);
    d->license = text(r);
    d->url = text(r);
    d->build = text(r);
}

/* Does it say what was signed? The module is left without interfaces: its only
 * row points to a table that was copied and is gone. */
static vt_status check_offers(struct vt_module *module, struct vt_tab offers,
                              struct vt_err *err)
{
    struct vt_tab *own = &module->desc.ifaces;
    const struct vt_tab none = {own->ptr, 0, own->stride};
    vt_status status;

    *own = offers;
    status = vt_module_agrees(module, err);
    *own = none;
    return status;
}

/* The one interface, by the kind that was asked for. */
union offered {
    struct vt_consensus consensus;
    struct {
        struct vt_adapter adapter;
        struct vt_settlement settlement;
    };
};

static struct vt_iface get_table(struct vt_rd *rd, enum vt_plugin_kind kind,
                                 union offered *out)
{
    memset(out, 0, sizeof *out);
    if (kind == VT_KIND_CONSENSUS) {
        out->consensus.size = VT_UPTO(struct vt_consensus, exclusive_roles);
        out->consensus.finality = vt_rd_u32(rd);
        out->consensus.members_min = vt_rd_u32(rd);
        out->consensus.members_max = vt_rd_u32(rd);
        vt_isolated_fill(&out->consensus, vt_rd_u16(rd));
        out->consensus.faults = vt_rd_u8(rd);
        out->consensus.quorum = vt_rd_u8(rd);
        out->consensus.exclusive_roles = rd->left > 0 ? vt_rd_u64(rd) : 0;
        return (struct vt_iface){VT_IF_CONSENSUS, &out->consensus};
    }
    out->settlement.size = VT_UPTO(struct vt_settlement, cost);
    out->settlement.flags = vt_rd_u32(rd);
    out->settlement.decimals = vt_rd_u32(rd);
    out->settlement.finality_depth = vt_rd_u32(rd);
    out->settlement.retry_after_ns = vt_rd_u64(rd);
    vt_isolated_fill_settlement(&out->settlement);
    out->adapter.size = VT_UPTO(struct vt_adapter, audit);
    out->adapter.anchors = &out->settlement;
    return (struct vt_iface){VT_IF_ADAPTER, &out->adapter};
}

vt_status vt_isolated_describe(struct vt_isolated *s, struct vt_rd *answer,
                               struct vt_err *err)
{
    const struct reading r = {answer, &s->texts};
    union offered table;
    struct vt_iface iface;
    struct vt_plugin d = {.name = s->stem, .ifaces = {&iface, 1, sizeof iface}};
    struct vt_tab offers;
    vt_status status;

    get_head(&r, &d);
    get_tables(&r, &d);
    offers = get_offers(&r);
    iface = get_table(answer, s->kind, &table);
    if (!vt_rd_end(answer)) {
        return vt_refuse(err, VT_E_CORRUPT, s->file.shown, "descriptor",
                         "what its process says about it is malformed");
    }
    s->module.stem = s->stem;
    s->module.file = s->file.shown;
    memcpy(s->module.sha256, s->file.sha256, 32);
    s->module.is_builtin = s->file.path[0] == '\0';
    s->module.origin = s->file.origin;
    status = vt_descriptor_read(&d, s->stem, s->file.shown, 0, &s->module, err);
    if (status == VT_OK) {
        s->module.isolated = s;
        status = check_offers(&s->module, offers, err);
    }
    return status == VT_OK ? vt_registry_note(&s->module) : status;
}
