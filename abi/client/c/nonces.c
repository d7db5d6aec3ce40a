/* SPDX-License-Identifier: Apache-2.0
 *
 * nonces.c - the nonces of each account, for any number of threads.
 */
#include "client.h"

#include <time.h>

struct sdk_account {
    pthread_mutex_t turn;
    /* The client's lock guards these two. */
    struct sdk_nonce *in_flight; /* in ascending order */
    uint64_t floor; /* Every lower nonce is final, whatever a node says. */
};

void sdk_account_free(struct sdk_account *account)
{
    (void)pthread_mutex_destroy(&account->turn);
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
    (void)pthread_mutex_init(&account->turn, NULL);
    if (!sdk_check(vt_map_put(client->accounts, sender, account, NULL),
                   VTC_SYSTEM, NULL, error)) {
        sdk_account_free(account);
        return NULL;
    }
    return account;
}

static int lock_within(pthread_mutex_t *mutex, uint32_t timeout_ms)
{
    struct timespec end;
    uint64_t ns;

    (void)clock_gettime(CLOCK_REALTIME, &end);
    ns = (uint64_t)end.tv_nsec + (uint64_t)timeout_ms * 1000000;
    end.tv_sec += (time_t)(ns / 1000000000);
    end.tv_nsec = (long)(ns % 1000000000);
    return pthread_mutex_timedlock(mutex, &end) == 0;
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
    (void)pthread_mutex_unlock(&client->lock);
    if (nonce->account == NULL) {
        return 0;
    }
    if (!lock_within(&nonce->account->turn, timeout_ms)) {
        sdk_fail(error, VTC_UNAVAILABLE,
                 "the timeout passed behind earlier transactions of this key, "
                 "so this one was not signed; send it again");
        return 0;
    }
    return 1;
}

void sdk_nonce_end_turn(struct sdk_nonce *nonce)
{
    (void)pthread_mutex_unlock(&nonce->account->turn);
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
