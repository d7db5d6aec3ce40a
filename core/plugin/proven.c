/* SPDX-License-Identifier: Apache-2.0
 *
 * proven.c - a ring of the last good answers, the oldest goes first.
 */
#include "plugin/proven.h"

#include "base/bytes.h"
#include "base/hash.h"

#include <string.h>

void vt_proven_init(struct vt_proven *proven)
{
    memset(proven, 0, sizeof *proven);
    (void)pthread_mutex_init(&proven->lock, NULL);
}

void vt_proven_fini(struct vt_proven *proven)
{
    (void)pthread_mutex_destroy(&proven->lock);
}

void vt_proven_question(const char *scheme, struct vt_view pk,
                        struct vt_view alpha, struct vt_view proof,
                        uint8_t out[32])
{
    uint8_t lens[16] = {0};
    struct vt_view parts[] = {vt_view_of(lens, sizeof lens), pk, alpha, proof,
                              vt_view_of(scheme, strlen(scheme))};
    struct vt_hash hash;

    vt_put_u64(lens, pk.len);
    vt_put_u64(lens + 8, alpha.len);
    vt_hash_tagged("VTC/host/proven/1", parts, 5, &hash);
    memcpy(out, hash.b, 32);
}

int vt_proven_get(struct vt_proven *proven, const uint8_t question[32],
                  uint8_t value[32])
{
    int found = 0;

    (void)pthread_mutex_lock(&proven->lock);
    for (uint32_t i = 0; i < VT_PROVEN_COUNT && !found; i++) {
        if (proven->ring[i].is_used &&
            memcmp(proven->ring[i].question, question, 32) == 0) {
            memcpy(value, proven->ring[i].value, 32);
            found = 1;
        }
    }
    (void)pthread_mutex_unlock(&proven->lock);
    return found;
}

void vt_proven_put(struct vt_proven *proven, const uint8_t question[32],
                   const uint8_t value[32])
{
    uint32_t at;

    (void)pthread_mutex_lock(&proven->lock);
    at = proven->next++ % VT_PROVEN_COUNT;
    memcpy(proven->ring[at].question, question, 32);
    memcpy(proven->ring[at].value, value, 32);
    proven->ring[at].is_used = 1;
    (void)pthread_mutex_unlock(&proven->lock);
}
