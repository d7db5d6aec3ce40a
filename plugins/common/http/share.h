/* SPDX-License-Identifier: Apache-2.0
 *
 * share.h - the one rule by which callers share anything that has a limit.
 *
 * A caller gets no more once it holds over three times what is still free. One
 * that is alone can thus use three quarters, and the rest stays for whoever
 * comes next. Nothing is ever taken away, so the rule also suits what is
 * stored. Thread: any.
 */
#ifndef VT_HTTP_SHARE_H
#define VT_HTTP_SHARE_H

#include <stddef.h>
#include <stdint.h>

/* The number of sixteenths that are kept for higher ranks. */
enum vt_rank {
    VT_RANK_OPERATOR, /* also everybody where credentials are not checked */
    VT_RANK_MEMBER,   /* it has a credential, which not everybody can make */
    VT_RANK_GUEST
};

struct vt_claimant {
    uint64_t key; /* tells callers apart */
    enum vt_rank rank;
};

/* Whether a caller that holds `held` of the `used` places may have another. If
 * it may with held = used, there is no need to count. */
static inline bool vt_has_share(enum vt_rank rank, uint64_t held, uint64_t used,
                                uint64_t limit)
{
    const uint64_t open = limit - limit / 16 * (uint64_t)rank;

    return used < open && held <= 3 * (open - used);
}

#endif
