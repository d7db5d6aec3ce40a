/* SPDX-License-Identifier: Apache-2.0
 *
 * plain.c - see plain.h.
 */
#include "modules/custody/cli/plain.h"

#include "base/bytes.h"
#include "net/loop.h"

#include <strings.h>

/* A call of `pending` does bounded work and never says that it has seen every
 * slot. It is taken to look at no fewer than these. */
#define SLOTS_PER_CALL 64u
#define PAUSE_MS 1000u

struct survey {
    const struct vt_plain_search *search;
    struct vt_buf slots; /* of uint32_t: those of the last call */
    uint32_t calls;
    int is_complete; /* The only slot has shown. */
};

static vt_status keep_slot(void *ctx, const struct vt_ad_event *event)
{
    struct survey *s = ctx;
    const struct vt_plain_search *search = s->search;

    if (!VT_HAS(struct vt_ad_event, event, wait) ||
        event->wait != VT_AD_UNCOLLECTED ||
        strcasecmp(event->token, search->token) != 0 ||
        (search->only_slot != 0 && event->slot != search->only_slot)) {
        return VT_OK;
    }
    search->on_slot(search->ctx, event->slot);
    return vt_buf_put(&s->slots, &event->slot, sizeof event->slot);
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
    vt_buf_clear(&s->slots);
    return status == VT_OK
               ? a->table->pending(a->instance, &scan, keep_slot, s, err)
               : status;
}

static int has_seen_all(const struct survey *s)
{
    return s->calls > 2 * (s->search->vault->slot_count / SLOTS_PER_CALL + 1);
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
        if (s->search->only_slot != 0 && s->slots.len > 0) {
            s->is_complete = 1;
        }
    } while (status == VT_OK && !s->is_complete && !has_seen_all(s));
    return status;
}

static vt_status collect(const struct survey *s, struct vt_err *err)
{
    const struct vt_cli_adapter *a = s->search->adapter;
    const struct vt_ad_collection collection = {
        .size = VT_UPTO(struct vt_ad_collection, slots),
        .token = s->search->token,
        .vault = s->search->vault,
        .slots = {s->slots.data, (uint32_t)(s->slots.len / sizeof(uint32_t)),
                  sizeof(uint32_t)}};

    return a->table->collect(a->instance, &collection, err);
}

vt_status vt_plain_collect_all(const struct vt_plain_search *search,
                               struct vt_err *err)
{
    const struct vt_adapter *table = search->adapter->table;
    const uint64_t end_ns = vt_clock_mono_ns() + search->patience_ns;
    struct survey s = {.search = search,
                       .slots =
                           VT_BUF_INIT(2 * sizeof(uint32_t) * VT_SLOTS_MAX)};
    vt_status status;

    if (!VT_HAS(struct vt_adapter, table, collect) || table->pending == NULL ||
        table->collect == NULL) {
        return VT_OK;
    }
    while ((status = survey(&s, err)) == VT_OK && s.slots.len > 0) {
        status = vt_clock_mono_ns() < end_ns
                     ? collect(&s, err)
                     : vt_err_set(err, VT_E_IO,
                                  "%zu plain addresses still hold funds; run "
                                  "this again, or with a longer --wait",
                                  s.slots.len / sizeof(uint32_t));
        if (status != VT_OK) {
            break;
        }
        vt_sleep_ms(PAUSE_MS);
    }
    vt_buf_fini(&s.slots);
    return status;
}
