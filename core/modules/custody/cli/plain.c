/* SPDX-License-Identifier: Apache-2.0
 *
 * plain.c - see plain.h.
 */
#include "modules/custody/cli/plain.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/contracts/contracts.h"
#include "net/loop.h"

#include <stdlib.h>
#include <strings.h>

/* A call of `pending` does bounded work and never says that it has seen every
 * slot. It is taken to look at no fewer than these. */
#define SLOTS_PER_CALL 64u
#define PAUSE_MS 1000u

struct holding {
    struct vt_amount amount;
    uint32_t slot;
};

struct survey {
    const struct vt_plain_search *search;
    struct vt_buf found; /* of struct holding: those of the last call */
    uint32_t dust_count; /* of the last call */
    uint32_t calls;
    int is_over;
};

/* What the survey has found, and is not collected yet. */
struct backlog {
    uint32_t *slots;
    struct vt_amount *amounts; /* as last seen */
    uint32_t count;
};

static vt_status keep_slot(void *ctx, const struct vt_ad_event *event)
{
    struct survey *s = ctx;
    const struct vt_plain_search *search = s->search;
    struct holding one = {.slot = event->slot};

    if (!VT_HAS(struct vt_ad_event, event, wait) ||
        event->wait != VT_AD_UNCOLLECTED ||
        strcasecmp(event->token, search->token) != 0 ||
        event->slot < search->from_slot ||
        (search->only_slot != 0 && event->slot != search->only_slot)) {
        return VT_OK;
    }
    if (!vt_run_read_amount(event->amount_be, &one.amount)) {
        return VT_E_CORRUPT;
    }
    if (!s->is_over) {
        search->on_slot(search->ctx, event->slot);
    }
    if (vt_amount_cmp(one.amount, search->minimum) < 0) {
        s->dust_count++;
        return VT_OK;
    }
    return vt_buf_put(&s->found, &one, sizeof one);
}

static vt_status ask_pending(struct survey *s, struct vt_err *err)
{
    const struct vt_cli_adapter *a = s->search->adapter;
    const struct vt_ad_vault vault = *s->search->vault;
    const struct vt_view token = vt_view_str(s->search->token);
    struct vt_ad_scan scan = {.size = VT_UPTO(struct vt_ad_scan, tokens),
                              .vaults = {&vault, 1, sizeof vault},
                              .payouts = {NULL, 0, sizeof(struct vt_ad_payout)},
                              .tokens = {&token, token.len > 0, sizeof token}};
    const vt_status status = a->table->tip(a->instance, &scan.until, err);

    scan.height = scan.until;
    vt_buf_clear(&s->found);
    s->dust_count = 0;
    return status == VT_OK
               ? a->table->pending(a->instance, &scan, keep_slot, s, err)
               : status;
}

static int has_seen_all(const struct survey *s)
{
    return (s->search->only_slot != 0 && s->found.len > 0) ||
           s->calls > 2 * (s->search->vault->slot_count / SLOTS_PER_CALL + 1);
}

/* Once an event has shown, it shows in every call, so the last one has all.
 * Added slots start the count again. */
static vt_status survey(struct survey *s, struct vt_err *err)
{
    vt_status status;

    do {
        const uint32_t slot_count = s->search->vault->slot_count;

        status = ask_pending(s, err);
        s->calls =
            slot_count == s->search->vault->slot_count ? s->calls + 1 : 0;
    } while (status == VT_OK && !has_seen_all(s));
    s->is_over = 1;
    return status;
}

static int by_slot(const void *one, const void *other)
{
    const struct holding *a = one;
    const struct holding *b = other;

    return (a->slot > b->slot) - (a->slot < b->slot);
}

/* Anybody can pay to an address again, so it may never be empty. Only a
 * collection lowers its balance. */
static void drop_collected(struct survey *s, struct backlog *b)
{
    const size_t count = s->found.len / sizeof(struct holding);
    uint32_t kept = 0;

    if (count > 0) {
        qsort(s->found.data, count, sizeof(struct holding), by_slot);
    }
    for (uint32_t i = 0; i < b->count && count > 0; i++) {
        const struct holding key = {.slot = b->slots[i]};
        const struct holding *now =
            bsearch(&key, s->found.data, count, sizeof key, by_slot);

        if (now != NULL && vt_amount_cmp(now->amount, b->amounts[i]) >= 0) {
            b->slots[kept] = now->slot;
            b->amounts[kept++] = now->amount;
        }
    }
    b->count = kept;
}

static vt_status collect(const struct vt_plain_search *search,
                         const struct backlog *b, struct vt_err *err)
{
    const struct vt_cli_adapter *a = search->adapter;
    const struct vt_ad_collection collection = {
        .size = VT_UPTO(struct vt_ad_collection, slots),
        .token = search->token,
        .vault = search->vault,
        .slots = {b->slots, b->count, sizeof *b->slots}};

    return a->table->collect(a->instance, &collection, err);
}

static vt_status work_off(struct survey *s, struct backlog *b,
                          struct vt_err *err)
{
    const uint64_t end_ns = vt_clock_mono_ns() + s->search->patience_ns;
    vt_status status = VT_OK;

    while (status == VT_OK && b->count > 0) {
        status = vt_clock_mono_ns() < end_ns
                     ? collect(s->search, b, err)
                     : vt_err_set(err, VT_E_IO,
                                  "no collection was mined in time; try again "
                                  "with a longer --wait");
        if (status == VT_OK) {
            vt_sleep_ms(PAUSE_MS);
            status = ask_pending(s, err);
        }
        if (status == VT_OK) {
            drop_collected(s, b);
        }
    }
    if (status != VT_OK) {
        (void)vt_err_wrap(err, "%u plain addresses still hold funds", b->count);
    }
    return status;
}

static vt_status collect_found(struct survey *s, struct vt_err *err)
{
    const struct holding *found = (const void *)s->found.data;
    const size_t count = s->found.len / sizeof *found;
    struct backlog b = {vt_alloc(count * sizeof *b.slots),
                        vt_alloc(count * sizeof *b.amounts), (uint32_t)count};
    vt_status status;

    if (b.slots != NULL && b.amounts != NULL) {
        for (size_t i = 0; i < count; i++) {
            b.slots[i] = found[i].slot;
            b.amounts[i] = found[i].amount;
        }
        status = work_off(s, &b, err);
    } else {
        status = vt_err_set(err, VT_E_NOMEM, "no memory");
    }
    vt_free(b.slots);
    vt_free(b.amounts);
    return status;
}

vt_status vt_plain_collect_all(const struct vt_plain_search *search,
                               uint32_t *dust_count, struct vt_err *err)
{
    const struct vt_adapter *table = search->adapter->table;
    struct survey s = {
        .search = search,
        .found = VT_BUF_INIT(2 * sizeof(struct holding) * VT_SLOTS_MAX)};
    vt_status status;

    *dust_count = 0;
    if (!VT_HAS(struct vt_adapter, table, collect) || table->pending == NULL ||
        table->collect == NULL) {
        return VT_OK;
    }
    status = survey(&s, err);
    *dust_count = s.dust_count;
    if (status == VT_OK && s.found.len > 0) {
        status = collect_found(&s, err);
    }
    vt_buf_fini(&s.found);
    return status;
}
