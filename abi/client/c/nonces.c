/* SPDX-License-Identifier: Apache-2.0
 *
 * nonces.c - the nonces of each account, for any number of threads.
 */
#include "client.h"

#include <time.h>

struct sdk_account {
    /* The client's lock guards all members. */
    struct sdk_nonce *queue; /* in order of arrival; the first has the turn */
    uint64_t taken_ms; /* when a node last took a transaction of the queue */
    struct sdk_nonce *in_flight; /* in ascending order */
    uint64_t floor; /* Every lower nonce is final, whatever a node says. */
};

void sdk_account_free(struct sdk_account *account)
{
    vt_free(account);
}

static struct sdk_account *add_account(vtc_client *client,
                                       const struct vt_address *sender,
                                       vtc_error *error)
{
    struct sdk_account *account = sdk_alloc(sizeof *account, error);

    if (account == NULL) {
        return NULL;
    }
    if (!sdk_check(vt_map_put(client->accounts, sender, account, NULL),
                   VTC_SYSTEM, NULL, error)) {
        sdk_account_free(account);
        return NULL;
    }
    return account;
}

/* Returns the link to `nonce`, or for NULL the end of the queue. */
static struct sdk_nonce **link_in_queue(struct sdk_account *account,
                                        const struct sdk_nonce *nonce)
{
    struct sdk_nonce **link = &account->queue;

    while (*link != nonce) {
        link = &(*link)->behind;
    }
    return link;
}

static void join_queue(struct sdk_nonce *nonce)
{
    pthread_condattr_t attributes;

    (void)pthread_condattr_init(&attributes);
    (void)pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    (void)pthread_cond_init(&nonce->is_first, &attributes);
    (void)pthread_condattr_destroy(&attributes);
    nonce->behind = NULL;
    *link_in_queue(nonce->account, NULL) = nonce;
}

static void leave_queue(struct sdk_nonce *nonce)
{
    struct sdk_account *account = nonce->account;

    *link_in_queue(account, nonce) = nonce->behind;
    (void)pthread_cond_destroy(&nonce->is_first);
    if (account->queue != NULL) {
        (void)pthread_cond_signal(&account->queue->is_first);
    }
}

/* The caller holds the client's lock. */
static int await_turn(vtc_client *client, struct sdk_nonce *nonce,
                      uint32_t timeout_ms)
{
    const struct sdk_account *account = nonce->account;
    const uint64_t began = sdk_now_ms();

    join_queue(nonce);
    while (account->queue != nonce) {
        const uint64_t end_ms =
            (account->taken_ms > began ? account->taken_ms : began) +
            timeout_ms;
        const struct timespec end = {(time_t)(end_ms / 1000),
                                     (long)(end_ms % 1000) * 1000000};

        if (sdk_now_ms() >= end_ms) {
            leave_queue(nonce);
            return 0;
        }
        (void)pthread_cond_timedwait(&nonce->is_first, &client->lock, &end);
    }
    return 1;
}

int sdk_nonce_begin_turn(vtc_client *client, const struct vt_address *sender,
                         uint32_t timeout_ms, struct sdk_nonce *nonce,
                         vtc_error *error)
{
    if (!sdk_ok(error)) {
        return 0;
    }
    (void)pthread_mutex_lock(&client->lock);
    nonce->account = vt_map_get(client->accounts, sender);
    if (nonce->account == NULL) {
        nonce->account = add_account(client, sender, error);
    }
    if (nonce->account != NULL && !await_turn(client, nonce, timeout_ms)) {
        sdk_fail(error, VTC_UNAVAILABLE,
                 "no node took an earlier transaction of this key within the "
                 "timeout, so this one was not signed; send it again");
    }
    (void)pthread_mutex_unlock(&client->lock);
    return sdk_ok(error);
}

void sdk_nonce_end_turn(vtc_client *client, struct sdk_nonce *nonce,
                        int is_taken)
{
    (void)pthread_mutex_lock(&client->lock);
    if (is_taken) {
        nonce->account->taken_ms = sdk_now_ms();
    }
    leave_queue(nonce);
    (void)pthread_mutex_unlock(&client->lock);
}

void sdk_nonce_reserve(vtc_client *client, struct sdk_nonce *nonce,
                       uint64_t reported)
{
    struct sdk_account *account = nonce->account;
    struct sdk_nonce **link = &account->in_flight;

    (void)pthread_mutex_lock(&client->lock);
    nonce->number = reported > account->floor ? reported : account->floor;
    for (; *link != NULL && (*link)->number <= nonce->number;
         link = &(*link)->next) {
        nonce->number += (*link)->number == nonce->number;
    }
    nonce->next = *link;
    *link = nonce;
    (void)pthread_mutex_unlock(&client->lock);
}

void sdk_nonce_release(vtc_client *client, struct sdk_nonce *nonce,
                       int is_final)
{
    struct sdk_account *account = nonce->account;
    struct sdk_nonce **link = &account->in_flight;

    (void)pthread_mutex_lock(&client->lock);
    while (*link != NULL && *link != nonce) {
        link = &(*link)->next;
    }
    if (*link != NULL) {
        *link = nonce->next;
        if (is_final && nonce->number >= account->floor) {
            account->floor = nonce->number + 1;
        }
    }
    (void)pthread_mutex_unlock(&client->lock);
}
