/* SPDX-License-Identifier: Apache-2.0
 *
 * descriptor.c - nothing of a plugin is used before it was copied and checked
 * here: sizes, pointers inside the file, strings, tables, needs, options.
 */
#include "config.h"

#include <vt/evm.h>
#include <vt/extension.h>

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "config/option.h"
#include "plugin/fault_model.h"
#include "plugin/loader.h"
#include "plugin/shape.h"
#include "wire/names.h"

#include <link.h>
#include <string.h>

#define SIZE_MAX_BYTES 65536u
#define TEXT_MAX 1024u
#define COUNT_MAX 256u

struct reader {
    const char *file;
    uintptr_t probe; /* an address inside the file, 0 = do not check */
    uintptr_t low[16], high[16];
    size_t ranges;
    struct vt_err *err;
};

static int note_ranges(struct dl_phdr_info *info, size_t size, void *ctx)
{
    struct reader *r = ctx;
    int found = 0;

    (void)size;
    for (int i = 0; i < info->dlpi_phnum; i++) {
        const ElfW(Phdr) *ph = &info->dlpi_phdr[i];
        uintptr_t low = info->dlpi_addr + ph->p_vaddr;

        if (ph->p_type == PT_LOAD && r->ranges < 16) {
            r->low[r->ranges] = low;
            r->high[r->ranges++] = low + ph->p_memsz;
            found = found || (r->probe >= low && r->probe < low + ph->p_memsz);
        }
    }
    if (!found) {
        r->ranges = 0;
    }
    return found;
}

/* Bytes readable from ptr on. */
static size_t room_at(const struct reader *r, const void *ptr)
{
    uintptr_t at = (uintptr_t)ptr;

    if (ptr == NULL) {
        return 0;
    }
    if (r->probe == 0) {
        return SIZE_MAX_BYTES;
    }
    for (size_t i = 0; i < r->ranges; i++) {
        if (at >= r->low[i] && at < r->high[i]) {
            return r->high[i] - at;
        }
    }
    return 0;
}

static int is_utf8(const char *text, size_t len)
{
    for (size_t i = 0; i < len;) {
        unsigned char c = (unsigned char)text[i];
        size_t more = c < 0x80 ? 0 : c >= 0xf0 ? 3 : c >= 0xe0 ? 2 : 1;

        if (c < 0x20 || c == 0x7f || (c >= 0x80 && c < 0xc2) || c > 0xf4 ||
            i + more >= len + (more == 0)) {
            return 0;
        }
        for (size_t k = 1; k <= more; k++) {
            if (((unsigned char)text[i + k] & 0xc0) != 0x80) {
                return 0;
            }
        }
        i += more + 1;
    }
    return 1;
}

static int text_ok(const struct reader *r, const char *text)
{
    size_t room = room_at(r, text);
    size_t len;

    if (room > TEXT_MAX) {
        room = TEXT_MAX;
    }
    len = room == 0 ? 0 : strnlen(text, room);
    return room > 0 && len < room && is_utf8(text, len);
}

static vt_status bad(const struct reader *r, const char *what)
{
    return vt_refuse(
        r->err, VT_E_CORRUPT, r->file, "descriptor",
        "%s: its vendor can find such faults with `vtchain plugin check`",
        what);
}

/* Its own size is what a struct begins with. */
static vt_status bad_size(const struct reader *r, const char *what, size_t size,
                          size_t least)
{
    return vt_refuse(
        r->err, VT_E_CORRUPT, r->file, "descriptor",
        "%s: it says %zu bytes, with all that must be there it has %zu: its "
        "vendor must write VT_UPTO(struct, last member)",
        what, size, least);
}

/* The first min(size, own) bytes of a struct that starts with its size. */
static vt_status copy_sized(const struct reader *r, const void *from,
                            size_t size_at, size_t least, void *to, size_t own,
                            const char *what)
{
    uint32_t size;

    if (room_at(r, from) < size_at + sizeof size) {
        return bad(r, what);
    }
    memcpy(&size, (const uint8_t *)from + size_at, sizeof size);
    if (size < least || size > SIZE_MAX_BYTES || room_at(r, from) < size) {
        return bad_size(r, what, size, least);
    }
    memset(to, 0, own);
    memcpy(to, from, size < own ? size : own);
    return VT_OK;
}

static int tab_ok(const struct reader *r, const struct vt_tab *tab, size_t size)
{
    return tab->count == 0 ||
           (tab->count <= COUNT_MAX && tab->stride >= size &&
            tab->stride <= SIZE_MAX_BYTES &&
            room_at(r, tab->ptr) >= (size_t)tab->count * tab->stride);
}

/* A table as an array of the host's own element size, the first `size` bytes
 * of each; vt_descriptor_drop frees it. */
static vt_status copy_tab(const struct reader *r, const struct vt_tab *from,
                          size_t size, const char *what, struct vt_tab *out)
{
    uint8_t *copy = NULL;

    if (!tab_ok(r, from, size)) {
        return bad(r, what);
    }
    if (from->count > 0) {
        copy = vt_alloc_array(from->count, size);
        if (copy == NULL) {
            return vt_refuse(r->err, VT_E_NOMEM, r->file, "descriptor",
                             "out of memory");
        }
    }
    for (uint32_t i = 0; i < from->count; i++) {
        memcpy(copy + (size_t)i * size,
               (const uint8_t *)from->ptr + (size_t)i * from->stride, size);
    }
    out->ptr = copy;
    out->count = from->count;
    out->stride = (uint32_t)size;
    return VT_OK;
}

static vt_status check_head(const struct reader *r, const char *stem,
                            const struct vt_plugin *d)
{
    const char *const texts[] = {d->id,      d->name, d->version, d->vendor,
                                 d->license, d->url,  d->build};

    if (memcmp(d->magic, VT_PLUGIN_MAGIC, sizeof d->magic) != 0) {
        return bad(r, "wrong magic");
    }
    if (d->abi_major != VT_ABI_MAJOR || d->abi_minor > VT_ABI_MINOR) {
        return vt_refuse(r->err, VT_E_UNSUPPORTED, r->file, "descriptor",
                         "needs plugin ABI %u.%u, this host has %d.%d: use a "
                         "matching release",
                         d->abi_major, d->abi_minor, VT_ABI_MAJOR,
                         VT_ABI_MINOR);
    }
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (!text_ok(r, texts[i])) {
            return bad(r, "a text of it is missing or not UTF-8");
        }
    }
    if (strcmp(d->name, stem) != 0) {
        return bad(r, "the name in its descriptor differs from the file name");
    }
    return strchr(d->id, '.') == NULL ? bad(r, "its id is not reverse DNS")
                                      : VT_OK;
}

static uint32_t service_size(const char *id)
{
    static const struct {
        const char *id;
        uint32_t size;
    } known[] = {
        {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, enabled)},
        {VT_SVC_METRICS, VT_UPTO(struct vt_svc_metrics, set)},
        {VT_SVC_CRYPTO, VT_UPTO(struct vt_svc_crypto, check_flaw)},
        {VT_SVC_CLOCK, VT_UPTO(struct vt_svc_clock, wall_ms)},
        {VT_SVC_NATIVE, VT_UPTO(struct vt_svc_native, close)},
        {VT_SVC_NET, VT_UPTO(struct vt_svc_net, ask)},
        {VT_SVC_HTTP, VT_UPTO(struct vt_svc_net, ask)},
    };
    const struct vt_shape *effect = vt_shape_of_need(id);

    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (strcmp(known[i].id, id) == 0) {
            return known[i].size;
        }
    }
    return effect == NULL ? 0 : effect->size;
}

static vt_status check_needs(const struct reader *r, const struct vt_plugin *d)
{
    for (uint32_t i = 0; i < d->needs.count; i++) {
        const struct vt_need *need = VT_AT(struct vt_need, d->needs, i);
        uint32_t size;

        if (!text_ok(r, need->id)) {
            return bad(r, "a need has no id");
        }
        size = service_size(need->id);
        if (!need->optional && (size == 0 || size < need->min_size)) {
            return vt_refuse(r->err, VT_E_UNSUPPORTED, r->file, "needs",
                             "%s of %u bytes, this host has %u: update the "
                             "host or use an older release",
                             need->id, need->min_size, size);
        }
    }
    return VT_OK;
}

static vt_status check_keys(const struct reader *r, struct vt_plugin *d)
{
    struct vt_options *options = NULL;
    vt_status status;

    for (uint32_t i = 0; i < d->keys.count; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, d->keys, i);

        if (!text_ok(r, key->name) || !text_ok(r, key->doc) ||
            !text_ok(r, key->since) ||
            (key->defval != NULL && !text_ok(r, key->defval)) ||
            (key->range != NULL && !text_ok(r, key->range))) {
            return bad(r, "an option's text is missing or not UTF-8");
        }
    }
    status = vt_options_new(d->name, d->keys, "/", &options, r->err);
    vt_options_free(options);
    return status == VT_OK ? VT_OK
                           : vt_err_wrap(r->err, "%s: options", r->file);
}

static int consensus_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_consensus *t = table;

    (void)r;
    return t->create == NULL || t->destroy == NULL || t->step == NULL ||
           t->digest == NULL || t->check_proof == NULL || t->finality == 0 ||
           t->finality > VT_FIN_DEPTH || t->members_min == 0 ||
           t->members_max < t->members_min ||
           (t->shorten_proof == NULL) != (t->check_short == NULL);
}

static int storage_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_storage *t = table;

    (void)r;
    return t->open == NULL || t->close == NULL || t->begin == NULL ||
           t->get == NULL || t->put == NULL || t->del == NULL ||
           t->cursor == NULL || t->seek == NULL || t->step == NULL ||
           t->cursor_close == NULL || t->commit == NULL || t->abort == NULL ||
           t->checkpoint == NULL || t->verify == NULL || t->stats == NULL ||
           t->key_max < 64 || t->spaces_max < 16 || t->value_max < 65536;
}

static int aggregates_ok(const struct vt_signature *t)
{
    return (t->flags & VT_SIGF_AGGREGATE) == 0 ||
           (t->aggregate != NULL && t->verify_aggregate != NULL &&
            t->aggregate_head <= 256 && t->aggregate_each <= 256);
}

static int group_ok(const struct vt_signature *t)
{
    return (t->flags & VT_SIGF_GROUP) == 0 ||
           (t->group_key != NULL && t->group_nonce != NULL &&
            t->group_nonces != NULL && t->group_sign != NULL &&
            t->group_check != NULL && t->group_finish != NULL &&
            t->group_max > 0 && t->nonce_len > 0 && t->nonce_len <= 256 &&
            t->nonce_secret_len > 0 && t->nonce_secret_len <= 256 &&
            t->part_len > 0 && t->part_len <= 256);
}

static int signature_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_signature *t = table;

    return t->keypair == NULL || t->sign == NULL || t->verify == NULL ||
           t->verify_many == NULL || t->pk_check == NULL || t->code == 0 ||
           t->code > 127 || t->code == VT_SCHEME_LISTED || t->seed_len == 0 ||
           t->sk_len == 0 || t->pk_len == 0 || t->sig_max == 0 ||
           !text_ok(r, t->scheme) || !text_ok(r, t->ruleset) ||
           (t->vrf_len > 0 &&
            (t->vrf_prove == NULL || t->vrf_verify == NULL)) ||
           !aggregates_ok(t) || !group_ok(t);
}

static vt_status check_signature_sizes(const struct reader *r,
                                       const struct vt_signature *t)
{
    /* These functions serve validators and multisig accounts. */
    const int is_plain = t->vrf_len == 0 &&
                         (t->flags & (VT_SIGF_AGGREGATE | VT_SIGF_GROUP)) == 0;
    const struct {
        const char *name;
        uint32_t bytes, limit;
    } sizes[] = {{"pk_len", t->pk_len, is_plain ? 4096 : 64},
                 {"sig_max", t->sig_max, is_plain ? 8192 : 256},
                 {"sk_len", t->sk_len, is_plain ? 8192 : 64},
                 {"seed_len", t->seed_len, 64},
                 {"vrf_len", t->vrf_len, 256}};

    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        if (sizes[i].bytes > sizes[i].limit) {
            return vt_refuse(
                r->err, VT_E_CORRUPT, r->file, "descriptor",
                "its signature table has %s = %u, and this release supports at "
                "most %u bytes: use a smaller scheme or encoding",
                sizes[i].name, sizes[i].bytes, sizes[i].limit);
        }
    }
    return VT_OK;
}

static int program_ok(const struct reader *r, struct vt_view code)
{
    return code.len > 0 && room_at(r, code.ptr) >= code.len;
}

static int engine_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_vm_engine *t = table;

    return t->create == NULL || t->destroy == NULL || t->validate == NULL ||
           t->prepare == NULL || t->release == NULL || t->execute == NULL ||
           t->gas_table == NULL || t->revision_min == 0 ||
           t->revision_max < t->revision_min || t->sample_len == 0 ||
           room_at(r, t->sample) < t->sample_len ||
           (t->endless.len > 0 && !program_ok(r, t->endless)) ||
           !text_ok(r, t->bytecode) ||
           !vt_bytecode_name_is_good(vt_view_str(t->bytecode));
}

static int vm_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_vm_table *t = table;

    if (t->create == NULL || t->destroy == NULL || t->gas_table == NULL ||
        t->revision_min == 0 || t->revision_max < t->revision_min ||
        !text_ok(r, t->bytecode) ||
        !vt_bytecode_name_is_good(vt_view_str(t->bytecode))) {
        return 1;
    }
    return t->transact != NULL
               ? t->load != NULL || strcmp(t->bytecode, VT_EVM_BYTECODE) != 0
               : t->load == NULL || t->release == NULL || t->execute == NULL ||
                     !program_ok(r, t->sample) || !program_ok(r, t->endless);
}

static int settlement_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_settlement *t = table;

    (void)r;
    return t->create == NULL || t->destroy == NULL || t->submit == NULL ||
           t->poll == NULL || t->check_proof == NULL || t->cost == NULL ||
           t->retry_after_ns == 0;
}

static int adapter_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_adapter *t = table;

    (void)r;
    if (t->open == NULL) {
        return t->anchors == NULL || t->close != NULL;
    }
    return t->close == NULL || t->public_key == NULL || t->tip == NULL ||
           t->address == NULL || t->scan == NULL || t->quote == NULL ||
           t->sign == NULL || t->send == NULL || t->audit == NULL ||
           ((t->flags & VT_ADF_BATCH) != 0 && t->costs == NULL);
}

static int extension_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_extension *t = table;

    (void)r;
    return t->base == NULL || t->reserved != 0 ||
           (t->endpoints.count > 0 && (t->start == NULL || t->serve == NULL));
}

static int service_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_service *t = table;

    (void)r;
    return t->create == NULL || t->destroy == NULL ||
           (t->flags != 0 && (t->flags & ~VT_SV_POSTINGS) != VT_SV_INDEX) ||
           (t->flags != 0 && t->put == NULL);
}

static int signer_is_incomplete(const struct reader *r, const void *table)
{
    const struct vt_signer_table *t = table;

    (void)r;
    return t->open == NULL || t->close == NULL || t->public_key == NULL ||
           t->sign == NULL;
}

/* The interfaces that this host knows. */
#define KIND(id, member, T, last)                                              \
    {                                                                          \
        id, "its " #member " table has a wrong size",                          \
            "its " #member " table is incomplete",                             \
            offsetof(struct vt_module, member), VT_UPTO(struct T, last),       \
            sizeof(struct T), member##_is_incomplete                           \
    }
static const struct kind {
    const char *id, *wrong_size, *incomplete;
    size_t offset; /* of the module's pointer to the table */
    size_t least, size;
    int (*is_incomplete)(const struct reader *r, const void *table);
} kinds[] = {
    KIND(VT_IF_CONSENSUS, consensus, vt_consensus, compare),
    KIND(VT_IF_STORAGE, storage, vt_storage, stats),
    KIND(VT_IF_SIGNATURE, signature, vt_signature, pk_check),
    KIND(VT_IF_ENGINE, engine, vt_vm_engine, sample_len),
    KIND(VT_IF_VM, vm, vt_vm_table, endless),
    KIND(VT_IF_ADAPTER, adapter, vt_adapter, audit),
    KIND(VT_IF_EXTENSION, extension, vt_extension, cancel),
    KIND(VT_IF_SIGNER, signer, vt_signer_table, sign),
};
#define KINDS (sizeof kinds / sizeof kinds[0])

static void free_copy(const void *copy)
{
    vt_free((void *)(uintptr_t)copy); /* const for its readers only */
}

static vt_status take_table(const struct reader *r, const struct kind *kind,
                            const void *from, struct vt_module *m)
{
    void *t = vt_alloc(kind->size);
    vt_status status;

    if (t == NULL) {
        return VT_E_NOMEM;
    }
    memcpy((uint8_t *)m + kind->offset, &t, sizeof t);
    status =
        copy_sized(r, from, 0, kind->least, t, kind->size, kind->wrong_size);
    if (status == VT_OK && kind->is_incomplete(r, t)) {
        return bad(r, kind->incomplete);
    }
    if (status == VT_OK && t == m->signature) {
        return check_signature_sizes(r, t);
    }
    if (status == VT_OK && t == m->consensus && !vt_fault_model_is_valid(t)) {
        return bad(r, "its fault model is invalid (faults needs "
                      "VT_FAULT_CRASH and no unknown bit, quorum a "
                      "VT_QUORUM_ value)");
    }
    return status;
}

/* Moves the stable table's anchors to m->settlement, and drops that table if
 * they were all it had. */
static vt_status take_anchors(const struct reader *r, struct vt_module *m)
{
    static const struct kind anchors =
        KIND(VT_IF_ADAPTER, settlement, vt_settlement, cost);
    struct vt_adapter *adapter = (struct vt_adapter *)(uintptr_t)m->adapter;
    vt_status status = VT_OK;

    if (adapter->anchors != NULL) {
        status = take_table(r, &anchors, adapter->anchors, m);
        adapter->anchors = NULL;
    }
    if (adapter->open == NULL) {
        vt_free(adapter);
        m->adapter = NULL;
    }
    return status;
}

/* Moves the stable table's base to m->service. The endpoints stay in the file,
 * so their bounds are checked here. */
static vt_status take_base(const struct reader *r, struct vt_module *m)
{
    static const struct kind base =
        KIND(VT_IF_EXTENSION, service, vt_service, put);
    const struct vt_tab *endpoints = &m->extension->endpoints;

    if (!tab_ok(r, endpoints, VT_UPTO(struct vt_sv_endpoint, reserved))) {
        return bad(r, "its table of endpoints");
    }
    for (uint32_t i = 0; i < endpoints->count; i++) {
        const struct vt_sv_endpoint *e =
            VT_AT(struct vt_sv_endpoint, *endpoints, i);
        const size_t room = room_at(r, e->openrpc);

        if (!text_ok(r, e->name) ||
            (e->openrpc != NULL && strnlen(e->openrpc, room) == room)) {
            return bad(r, "an endpoint's text is missing or not UTF-8");
        }
    }
    return take_table(r, &base, m->extension->base, m);
}

/* id is the last one it offers; NULL when there is none. */
static vt_status refuse_strange(const struct reader *r, const char *id)
{
    size_t stem = id == NULL ? 0 : strcspn(id, "/");

    if (id == NULL) {
        return vt_refuse(r->err, VT_E_INVALID, r->file, "interfaces",
                         "offers none: name one in ifaces");
    }
    for (size_t i = 0; i < KINDS; i++) {
        if (strncmp(kinds[i].id, id, stem + 1) == 0) {
            return vt_refuse(r->err, VT_E_UNSUPPORTED, r->file, "interfaces",
                             "offers %.60s, this host knows %s: use builds "
                             "that match",
                             id, kinds[i].id);
        }
    }
    return vt_refuse(r->err, VT_E_UNSUPPORTED, r->file, "interfaces",
                     "offers %.60s, which this host does not know: use a "
                     "matching release",
                     id);
}

static vt_status take_interfaces(const struct reader *r, struct vt_module *m)
{
    const char *strange = NULL;
    int taken = 0;

    for (uint32_t i = 0; i < m->desc.ifaces.count; i++) {
        const struct vt_iface *iface =
            VT_AT(struct vt_iface, m->desc.ifaces, i);
        size_t k = 0;
        vt_status status;

        if (!text_ok(r, iface->id)) {
            return bad(r, "an interface has no id");
        }
        while (k < KINDS && strcmp(iface->id, kinds[k].id) != 0) {
            k++;
        }
        if (k == KINDS) {
            strange = iface->id;
            continue; /* a vendor's own, or newer than this host */
        }
        status = take_table(r, &kinds[k], iface->table, m);
        if (status != VT_OK) {
            return status;
        }
        taken++;
    }
    return taken > 0 ? VT_OK : refuse_strange(r, strange);
}

static vt_status copy_tables(const struct reader *r, struct vt_plugin *d)
{
    const struct vt_plugin given = *d;
    vt_status status;

    /* what is not copied yet must not look like ours */
    memset(&d->ifaces, 0, sizeof d->ifaces);
    memset(&d->needs, 0, sizeof d->needs);
    memset(&d->keys, 0, sizeof d->keys);
    status = copy_tab(r, &given.ifaces, sizeof(struct vt_iface),
                      "its interface table", &d->ifaces);
    if (status == VT_OK) {
        status = copy_tab(r, &given.needs, sizeof(struct vt_need),
                          "its table of needs", &d->needs);
    }
    if (status == VT_OK) {
        status = copy_tab(r, &given.keys, sizeof(struct vt_key),
                          "its table of options", &d->keys);
    }
    return status;
}

void vt_descriptor_drop(struct vt_module *m)
{
    free_copy(m->desc.ifaces.ptr);
    free_copy(m->desc.needs.ptr);
    free_copy(m->desc.keys.ptr);
    free_copy(m->consensus);
    free_copy(m->storage);
    free_copy(m->signature);
    free_copy(m->engine);
    free_copy(m->vm);
    free_copy(m->settlement);
    free_copy(m->adapter);
    free_copy(m->extension);
    free_copy(m->signer);
    free_copy(m->service);
}

static vt_status read_all(const struct reader *r, const struct vt_plugin *raw,
                          const char *stem, struct vt_module *m)
{
    struct vt_plugin *d = &m->desc;
    struct vt_plugin head;
    vt_status status =
        copy_sized(r, raw, offsetof(struct vt_plugin, size),
                   VT_UPTO(struct vt_plugin, self_test), &head, sizeof head,
                   "its size is not that of a descriptor");

    if (status == VT_OK) {
        status = check_head(r, stem, &head);
    }
    if (status == VT_OK) {
        *d = head;
        status = copy_tables(r, d);
    }
    if (status == VT_OK) {
        status = take_interfaces(r, m);
    }
    if (status == VT_OK && m->adapter != NULL) {
        status = take_anchors(r, m);
    }
    if (status == VT_OK && m->extension != NULL) {
        status = take_base(r, m);
    }
    if (m->engine != NULL) {
        free_copy(m->vm);
        m->vm = NULL;
    }
    if (status == VT_OK) {
        status = check_needs(r, d);
    }
    return status == VT_OK ? check_keys(r, d) : status;
}

vt_status vt_descriptor_read(const struct vt_plugin *raw, const char *stem,
                             const char *file, int bounded, struct vt_module *m,
                             struct vt_err *err)
{
    struct reader r = {.file = file, .err = err};
    vt_status status;

    if (bounded) {
        r.probe = (uintptr_t)raw;
        (void)dl_iterate_phdr(note_ranges, &r);
    }
    status = read_all(&r, raw, stem, m);
    if (status != VT_OK) {
        vt_descriptor_drop(m);
    }
    return status;
}
