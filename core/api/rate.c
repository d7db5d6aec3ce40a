/* SPDX-License-Identifier: Apache-2.0
 *
 * rate.c - all clients share one window, so forgetting them is one step.
 */
#include "api/rate.h"

#include "base/hash.h"

#define WINDOW_NS UINT64_C(1000000000)

void vt_rate_fini(struct vt_rate *rate)
{
    vt_map_free(rate->clients);
    rate->clients = NULL;
}

static void start_window(struct vt_rate *rate, uint64_t now_ns)
{
    uint8_t seed[16];

    vt_rate_fini(rate);
    rate->window_end_ns = now_ns + WINDOW_NS;
    if (vt_random(seed, sizeof seed) == VT_OK) {
        rate->clients =
            vt_map_new(sizeof(struct vt_hash), VT_RATE_CLIENTS_MAX, seed);
    }
}

static uint32_t *counter_of(struct vt_rate *rate, struct vt_view client)
{
    const size_t used = vt_map_count(rate->clients);
    struct vt_hash key;
    uint32_t *calls;

    vt_hash_plain(client.ptr, client.len, &key);
    calls = vt_map_get(rate->clients, &key);
    if (calls == NULL && used < VT_RATE_CLIENTS_MAX &&
        vt_map_put(rate->clients, &key, &rate->calls[used], NULL) == VT_OK) {
        calls = &rate->calls[used];
        *calls = 0;
    }
    return calls;
}

int vt_rate_allow(struct vt_rate *rate, struct vt_view client, uint32_t limit,
                  uint64_t now_ns)
{
    uint32_t *calls;

    if (limit == 0) {
        return 1;
    }
    if (now_ns >= rate->window_end_ns) {
        start_window(rate, now_ns);
    }
    calls = rate->clients == NULL ? NULL : counter_of(rate, client);
    if (calls == NULL || *calls >= limit) {
        return 0;
    }
    (*calls)++;
    return 1;
}
