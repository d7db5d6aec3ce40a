/* SPDX-License-Identifier: Apache-2.0
 *
 * main_chains.c - see main_chains.h.
 */
#include "chain/main_chains.h"

#include "base/alloc.h"
#include "ledger/rules.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>

struct vt_main_chain {
    struct vt_main_chain *next;
    char name[VT_CHAIN_NAME_MAX + 1];
    _Atomic uint64_t last_decision, starting_until_ns;
    _Atomic int64_t known_until_ms;
    _Atomic uint32_t genesis_rules;
    /* Nobody holds it during a read, so no subchain delays its parent. */
    pthread_mutex_t lock;
    pthread_cond_t has_no_readers;
    uint32_t readers;
    struct vt_main_chain_tip tip;
};

struct vt_main_chains {
    pthread_mutex_t lock;
    struct vt_main_chain *first;
};

struct vt_main_chains *vt_main_chains_new(void)
{
    struct vt_main_chains *all = vt_alloc(sizeof *all);

    if (all != NULL) {
        (void)pthread_mutex_init(&all->lock, NULL);
    }
    return all;
}

void vt_main_chains_free(struct vt_main_chains *all)
{
    if (all == NULL) {
        return;
    }
    while (all->first != NULL) {
        struct vt_main_chain *place = all->first;

        all->first = place->next;
        (void)pthread_cond_destroy(&place->has_no_readers);
        (void)pthread_mutex_destroy(&place->lock);
        vt_free(place);
    }
    (void)pthread_mutex_destroy(&all->lock);
    vt_free(all);
}

static struct vt_main_chain *find_or_add(struct vt_main_chains *all,
                                         const char *name)
{
    struct vt_main_chain *place = all->first;

    while (place != NULL && strcmp(place->name, name) != 0) {
        place = place->next;
    }
    if (place == NULL && (place = vt_alloc(sizeof *place)) != NULL) {
        (void)snprintf(place->name, sizeof place->name, "%s", name);
        (void)pthread_mutex_init(&place->lock, NULL);
        (void)pthread_cond_init(&place->has_no_readers, NULL);
        place->next = all->first;
        all->first = place;
    }
    return place;
}

vt_status vt_main_chain_join(const struct vt_chain_args *args,
                             struct vt_main_chain **out)
{
    struct vt_main_chains *all = args->main_chains;
    const int is_subchain = args->rules->is_subchain;

    *out = NULL;
    if (all == NULL) {
        return VT_OK;
    }
    (void)pthread_mutex_lock(&all->lock);
    *out = find_or_add(all,
                       is_subchain ? args->config->parent : args->config->name);
    (void)pthread_mutex_unlock(&all->lock);
    if (*out != NULL && !is_subchain) {
        (*out)->genesis_rules = args->rules->version;
        (*out)->starting_until_ns = UINT64_MAX;
    }
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}

void vt_main_chain_show(struct vt_main_chain *place,
                        const struct vt_main_chain_tip *tip,
                        uint64_t starting_until_ns)
{
    struct vt_state *old;

    if (tip->state != NULL) {
        (void)vt_state_ref(tip->state);
    }
    (void)pthread_mutex_lock(&place->lock);
    old = place->tip.state;
    place->tip = *tip;
    place->last_decision = tip->last_decision;
    place->starting_until_ns = starting_until_ns;
    (void)pthread_mutex_unlock(&place->lock);
    vt_state_unref(old);
}

void vt_main_chain_note_contact(struct vt_main_chain *place, bool is_in_touch,
                                int64_t now_ms, int64_t tip_ms)
{
    int64_t until_ms = place->known_until_ms;

    if (is_in_touch) {
        until_ms = INT64_MAX;
    } else if (until_ms == INT64_MAX) {
        until_ms = now_ms;
    } else if (until_ms < tip_ms) {
        until_ms = tip_ms;
    }
    place->known_until_ms = until_ms;
}

void vt_main_chain_withdraw(struct vt_main_chain *place)
{
    if (place == NULL) {
        return;
    }
    vt_main_chain_show(place, &(struct vt_main_chain_tip){0}, 0);
    (void)pthread_mutex_lock(&place->lock);
    while (place->readers > 0) {
        (void)pthread_cond_wait(&place->has_no_readers, &place->lock);
    }
    (void)pthread_mutex_unlock(&place->lock);
}

uint64_t vt_main_chain_last_decision(const struct vt_main_chain *place)
{
    return place->last_decision;
}

uint32_t vt_main_chain_genesis_rules(const struct vt_main_chain *place)
{
    return place->genesis_rules;
}

uint64_t vt_main_chain_starting_until(const struct vt_main_chain *place)
{
    return place->starting_until_ns;
}

int64_t vt_main_chain_known_until(const struct vt_main_chain *place)
{
    return place->known_until_ms;
}

int vt_main_chain_borrow(struct vt_main_chain *place,
                         struct vt_main_chain_tip *out)
{
    (void)pthread_mutex_lock(&place->lock);
    *out = place->tip;
    if (out->state != NULL) {
        out->party.state = out->state = vt_state_reader(out->state);
        place->readers++;
    }
    (void)pthread_mutex_unlock(&place->lock);
    return out->state != NULL;
}

void vt_main_chain_give_back(struct vt_main_chain *place,
                             struct vt_main_chain_tip *tip)
{
    vt_state_unref(tip->state);
    (void)pthread_mutex_lock(&place->lock);
    if (--place->readers == 0) {
        (void)pthread_cond_broadcast(&place->has_no_readers);
    }
    (void)pthread_mutex_unlock(&place->lock);
}
