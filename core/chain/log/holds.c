/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - see holds.h.
 */
#include "chain/log/holds.h"

#include "base/alloc.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>

#define HOLDS_MAX 16u

struct hold {
    const char *who;
    uint64_t height;
};

struct vt_holds {
    pthread_mutex_t lock;
    uint64_t archives_needed;
    struct vt_retention now;
    struct hold holds[HOLDS_MAX];
    size_t hold_count;
    struct vt_archive_info archives[VT_ARCHIVES_MAX];
    size_t archive_count;
};

struct vt_holds *vt_holds_new(const struct vt_chain_config *config)
{
    struct vt_holds *holds = vt_alloc(sizeof *holds);

    if (holds != NULL) {
        (void)pthread_mutex_init(&holds->lock, NULL);
        holds->archives_needed = config->retain_archives;
        holds->now.is_on = vt_chain_config_prunes(config);
    }
    return holds;
}

void vt_holds_free(struct vt_holds *holds)
{
    if (holds != NULL) {
        (void)pthread_mutex_destroy(&holds->lock);
        vt_free(holds);
    }
}

uint64_t vt_holds_set(struct vt_holds *holds, const char *who, uint64_t height)
{
    uint64_t kept = VT_HOLD_NONE;
    size_t i = 0;

    (void)pthread_mutex_lock(&holds->lock);
    while (i < holds->hold_count && strcmp(holds->holds[i].who, who) != 0) {
        i++;
    }
    if (i < HOLDS_MAX) {
        holds->holds[i] = (struct hold){who, height};
        holds->hold_count += i == holds->hold_count;
        kept = height > holds->now.complete_from ? height
                                                 : holds->now.complete_from;
    }
    (void)pthread_mutex_unlock(&holds->lock);
    return kept;
}

void vt_holds_set_archive(struct vt_holds *holds,
                          const struct vt_archive_info *archive)
{
    size_t i = 0;

    (void)pthread_mutex_lock(&holds->lock);
    while (i < holds->archive_count &&
           strcmp(holds->archives[i].name, archive->name) != 0) {
        i++;
    }
    if (archive->last_height == 0 && i < holds->archive_count) {
        holds->archives[i] = holds->archives[--holds->archive_count];
    } else if (archive->last_height > 0 && i < VT_ARCHIVES_MAX) {
        holds->archives[i] = *archive;
        holds->archive_count += i == holds->archive_count;
    }
    (void)pthread_mutex_unlock(&holds->lock);
}

size_t vt_holds_archives(struct vt_holds *holds, struct vt_archive_info *out,
                         size_t max)
{
    size_t count = 0;

    (void)pthread_mutex_lock(&holds->lock);
    for (; count < max && count < holds->archive_count; count++) {
        out[count] = holds->archives[count];
    }
    (void)pthread_mutex_unlock(&holds->lock);
    return count;
}

void vt_holds_describe(struct vt_holds *holds, struct vt_retention *out)
{
    (void)pthread_mutex_lock(&holds->lock);
    *out = holds->now;
    (void)pthread_mutex_unlock(&holds->lock);
}

static const char *holder_of(const struct vt_holds *holds, uint64_t height)
{
    const struct hold *lowest = NULL;
    uint64_t copies = 0;

    for (size_t i = 0; i < holds->archive_count; i++) {
        copies += holds->archives[i].first_height <= height &&
                  height <= holds->archives[i].last_height;
    }
    if (copies < holds->archives_needed) {
        return "archives";
    }
    for (size_t i = 0; i < holds->hold_count; i++) {
        if (lowest == NULL || holds->holds[i].height < lowest->height) {
            lowest = &holds->holds[i];
        }
    }
    return lowest != NULL && lowest->height <= height ? lowest->who : NULL;
}

static void raise_ledger(struct vt_retention *now, uint32_t ledger,
                         uint64_t height)
{
    if (height > now->ledger_from[ledger]) {
        now->ledger_from[ledger] = height;
    }
    if (height > now->executed_from[ledger]) {
        now->executed_from[ledger] = height;
    }
    if (height > now->complete_from) {
        now->complete_from = height;
    }
}

const char *vt_holds_claim(struct vt_holds *holds, uint32_t ledgers,
                           uint64_t height)
{
    const char *holder;

    (void)pthread_mutex_lock(&holds->lock);
    holder = holder_of(holds, height);
    for (uint32_t k = 0; k < VT_LEDGER_COUNT && holder == NULL; k++) {
        if ((ledgers >> k & 1u) != 0) {
            raise_ledger(&holds->now, k, height + 1);
        }
    }
    (void)pthread_mutex_unlock(&holds->lock);
    return holder;
}

void vt_holds_raise(struct vt_holds *holds, enum vt_ledger_kind ledger,
                    uint64_t height)
{
    (void)pthread_mutex_lock(&holds->lock);
    raise_ledger(&holds->now, ledger, height);
    (void)pthread_mutex_unlock(&holds->lock);
}

void vt_holds_lower(struct vt_holds *holds, enum vt_ledger_kind ledger,
                    uint64_t height)
{
    struct vt_retention *now = &holds->now;

    (void)pthread_mutex_lock(&holds->lock);
    now->ledger_from[ledger] = height;
    now->complete_from = 0;
    for (uint32_t k = 0; k < VT_LEDGER_COUNT; k++) {
        raise_ledger(now, k, now->ledger_from[k]);
    }
    (void)pthread_mutex_unlock(&holds->lock);
}

void vt_holds_raise_executed(struct vt_holds *holds, enum vt_ledger_kind ledger,
                             uint64_t height)
{
    (void)pthread_mutex_lock(&holds->lock);
    if (height > holds->now.executed_from[ledger]) {
        holds->now.executed_from[ledger] = height;
    }
    (void)pthread_mutex_unlock(&holds->lock);
}

void vt_holds_report(struct vt_holds *holds, const char *who, uint64_t height)
{
    (void)pthread_mutex_lock(&holds->lock);
    (void)snprintf(holds->now.held_by, sizeof holds->now.held_by, "%s",
                   who == NULL ? "" : who);
    holds->now.held_at = who == NULL ? 0 : height;
    (void)pthread_mutex_unlock(&holds->lock);
}
