/* SPDX-License-Identifier: Apache-2.0
 *
 * watch.c - see watch.h. It must wake a subscriber for all that own/trim.c lets
 * through, and may wake it for more.
 */
#include "api/events/watch.h"

#include "api/events/block_events.h"
#include "api/own/own.h"
#include "api/show.h"
#include "base/alloc.h"
#include "ledger/timer.h"
#include "modules/contracts/contracts.h"

#define BUCKETS 256u /* by the last byte of the account */

struct vt_watch {
    struct vt_sub *reader;
    struct vt_interfaces *interfaces;
    struct vt_seen passed; /* the last block that it has sifted to its end */
    uint64_t height;       /* of the block that it is sifting */
    /* The contract for whose event all were woken last, and at which height. */
    struct vt_address announcer;
    uint64_t announced_at;
    struct vt_list members[BUCKETS];
};

static struct vt_sub *member_at(struct vt_list *item)
{
    return VT_CONTAINER(item, struct vt_sub, in_watch);
}

static struct vt_list *bucket_of(struct vt_watch *watch,
                                 const struct vt_address *account)
{
    return &watch->members[account->b[VT_ADDRESS_LEN - 1]];
}

/* ---- sleeping and waking ------------------------------------------------- */

bool vt_watch_rest(struct vt_sub *sub)
{
    if (sub->watch == nullptr || !sub->has_begun || sub->reading != nullptr ||
        sub->next.txs > 0 || sub->next.height < sub->quiet_from) {
        return false;
    }
    sub->is_asleep = true;
    vt_list_remove(&sub->list);
    vt_list_append(&sub->events->asleep, &sub->list);
    return true;
}

static void wake(struct vt_sub *sub)
{
    const struct vt_seen *passed = &sub->watch->passed;

    if (!sub->is_asleep) {
        return;
    }
    if (vt_seen_is_known(passed) && passed->height >= sub->next.height) {
        sub->next = sub->sent = (struct vt_place){passed->height + 1, 0};
        sub->seen = sub->sent_seen = *passed;
    }
    sub->is_asleep = false;
    vt_list_remove(&sub->list);
    vt_list_insert(&sub->events->subs, &sub->list); /* It has waited longest. */
}

void vt_watch_wake_all(struct vt_events *events)
{
    while (!vt_list_empty(&events->asleep)) {
        wake(VT_CONTAINER(events->asleep.next, struct vt_sub, list));
    }
}

/* Makes it read the block that is being sifted. */
static void alert(struct vt_sub *sub)
{
    if (sub->quiet_from <= sub->watch->height) {
        sub->quiet_from = sub->watch->height + 1;
        wake(sub);
        vt_events_kick(sub->events);
    }
}

static void alert_account(struct vt_watch *watch,
                          const struct vt_address *account)
{
    VT_LIST_FOR (item, bucket_of(watch, account)) {
        if (vt_viewer_may_be(&member_at(item)->viewer, account)) {
            alert(member_at(item));
        }
    }
}

/* A timer's event is not subject to the choice of contracts. */
static void alert_followers(struct vt_watch *watch,
                            const struct vt_address *contract)
{
    if (watch->announced_at == watch->height &&
        vt_address_eq(&watch->announcer, contract)) {
        return;
    }
    watch->announcer = *contract;
    watch->announced_at = watch->height;
    for (size_t i = 0; i < BUCKETS; i++) {
        VT_LIST_FOR (item, &watch->members[i]) {
            struct vt_sub *sub = member_at(item);

            if ((sub->wants & VT_WANT_TIMER) != 0 ||
                vt_sub_has_chosen(sub, contract)) {
                alert(sub);
            }
        }
    }
}

/* ---- whom a block concerns ----------------------------------------------- */

static void sift_event(struct vt_watch *watch, const struct vt_own *own,
                       const struct vt_run_event *event)
{
    const struct vt_json *shown;
    const struct vt_json *fields;
    struct vt_json *list = nullptr;
    struct vt_address account;
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    vt_show_run_event(&m, watch->reader->chain->rules, event);
    if (vt_json_end(&m, &list) != VT_OK) {
        alert_followers(watch, &event->contract);
        return;
    }
    shown = vt_json_item(list, 0);
    fields = vt_json_at(shown, "fields");
    for (size_t i = 0; i < vt_json_count(fields); i++) {
        if (vt_own_address_at(vt_json_member(fields, i, nullptr), "",
                              &account)) {
            alert_account(watch, &account);
        }
    }
    if (fields != nullptr &&
        vt_own_is_for_customers(own, &event->contract,
                                vt_json_text_or(shown, "name", ""))) {
        alert_followers(watch, &event->contract);
    }
    vt_json_free(list);
}

static void sift_run(struct vt_watch *watch, struct vt_view result)
{
    struct vt_run_result run;
    struct vt_run_event event;
    struct vt_snap snap;

    if (result.len == 0 || vt_run_result_decode(result, &run) != VT_OK) {
        return;
    }
    vt_api_snap(watch->reader->chain, &snap);
    while (vt_run_event_take(&run.events, &event)) {
        sift_event(watch,
                   &(struct vt_own){.state = snap.state,
                                    .interfaces = watch->interfaces},
                   &event);
    }
    vt_api_snap_fini(&snap);
}

static void sift_postings(struct vt_watch *watch, struct vt_view list)
{
    const bool wants_all = (watch->reader->wants & VT_WANT_POSTING) != 0;
    struct vt_posting posting;

    while (vt_posting_take(&list, &posting)) {
        if (!wants_all && posting.origin.kind != VT_POSTED_BY_TIMER) {
            continue;
        }
        if (posting.from.kind == VT_PARTY_ADDRESS) {
            alert_account(watch, &posting.from.address);
        }
        if (posting.to.kind == VT_PARTY_ADDRESS) {
            alert_account(watch, &posting.to.address);
        }
    }
}

static void sift(void *ctx, const struct vt_told *told)
{
    struct vt_watch *watch = ctx;
    struct vt_view timers = vt_buf_view(&told->timers);
    struct vt_timer_result timer;

    watch->height = told->block->header.height;
    for (uint32_t i = told->first; i < told->end; i++) {
        const struct vt_tx *tx = &told->block->txs[i];

        if (vt_tx_is_wanted(watch->reader->wants, tx)) {
            const struct vt_address payee = vt_tx_payee(tx);

            alert_account(watch, &tx->sender);
            alert_account(watch, &payee);
        }
        sift_run(watch, vt_told_run(told, i));
    }
    while (vt_timer_result_take(&timers, &timer)) {
        sift_run(watch, timer.run);
    }
    sift_postings(watch, vt_buf_view(&told->postings));
    if (vt_told_ends_block(told)) {
        watch->passed = (struct vt_seen){watch->height, told->block->id, 1};
    }
}

/* ---- the reader ---------------------------------------------------------- */

static size_t no_backlog(void *)
{
    return 0;
}

/* Its only event is its eviction. */
static vt_status ignore(void *, const struct vt_event_text *)
{
    return VT_OK;
}

/* Its members go on by themselves, and so learn what has stopped it. */
static void end(void *ctx)
{
    struct vt_watch *watch = ctx;

    for (size_t i = 0; i < BUCKETS; i++) {
        VT_LIST_FOR_SAFE (item, next, &watch->members[i]) {
            wake(member_at(item));
            member_at(item)->watch = nullptr;
            vt_list_remove(item);
        }
    }
    vt_events_kick(watch->reader->events);
    vt_free(watch);
}

static const struct vt_taker for_watch = {
    .backlog = no_backlog, .put = ignore, .end = end, .sift = sift};

static struct vt_watch *find_or_make(const struct vt_sub *member)
{
    const struct vt_wish wish = {.wants = member->wants & VT_WANT_TXS,
                                 .viewer = {.is_customer = true}};
    struct vt_watch *watch;

    VT_LIST_FOR (item, &member->events->subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->taker == &for_watch && sub->chain == member->chain &&
            sub->wants == wish.wants) {
            return sub->ctx;
        }
    }
    watch = vt_alloc(sizeof *watch);
    if (watch == nullptr) {
        return nullptr;
    }
    for (size_t i = 0; i < BUCKETS; i++) {
        vt_list_init(&watch->members[i]);
    }
    watch->reader =
        vt_sub_new(member->events, member->chain, &wish, &for_watch, watch);
    if (watch->reader == nullptr) {
        vt_free(watch);
        return nullptr;
    }
    return watch;
}

void vt_watch_join(struct vt_sub *sub, struct vt_interfaces *interfaces)
{
    const struct vt_place *reached;

    if (!sub->viewer.is_customer || sub->cursor != nullptr ||
        (sub->wants & VT_WANT_FINAL) != 0 || (sub->wants & VT_WANT_TXS) == 0) {
        return;
    }
    sub->watch = find_or_make(sub);
    if (sub->watch == nullptr) {
        return;
    }
    sub->watch->interfaces = interfaces;
    vt_list_append(bucket_of(sub->watch, &sub->viewer.account), &sub->in_watch);
    reached = &sub->watch->reader->next;
    sub->quiet_from = reached->height + (reached->txs > 0);
    /* The block that its client named may have to be compared with the next. */
    if (vt_seen_is_known(&sub->claim) &&
        sub->quiet_from < sub->claim.height + 2) {
        sub->quiet_from = sub->claim.height + 2;
    }
}

static bool has_members(const struct vt_watch *watch)
{
    for (size_t i = 0; i < BUCKETS; i++) {
        if (!vt_list_empty(&watch->members[i])) {
            return true;
        }
    }
    return false;
}

void vt_watch_sweep(struct vt_events *events)
{
    VT_LIST_FOR_SAFE (item, next, &events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->taker == &for_watch && !has_members(sub->ctx)) {
            vt_free(sub->ctx);
            vt_sub_free(sub);
        }
    }
}
