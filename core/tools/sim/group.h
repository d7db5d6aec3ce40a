/* SPDX-License-Identifier: Apache-2.0
 *
 * group.h - groups of members of a simulated cluster: whom a fault hits, who
 * lies, who is accused.
 */
#ifndef VT_SIM_GROUP_H
#define VT_SIM_GROUP_H

#include <stdint.h>

#define VT_SIM_NODES_MAX 256u
#define VT_SIM_GROUP_WORDS (VT_SIM_NODES_MAX / 64u)

/* Member m is bit m mod 64 of word m / 64. All zero: nobody. */
struct vt_sim_group {
    uint64_t w[VT_SIM_GROUP_WORDS];
};

static inline int vt_sim_is_in(const struct vt_sim_group *group, uint32_t m)
{
    return (int)(group->w[m / 64] >> m % 64 & 1);
}

static inline void vt_sim_group_add(struct vt_sim_group *group, uint32_t m)
{
    group->w[m / 64] |= UINT64_C(1) << m % 64;
}

/* The first n members. */
static inline struct vt_sim_group vt_sim_group_first(uint32_t n)
{
    struct vt_sim_group out = {{0}};

    for (uint32_t m = 0; m < n; m++) {
        vt_sim_group_add(&out, m);
    }
    return out;
}

/* Every member, however many there are. */
static inline struct vt_sim_group vt_sim_group_all(void)
{
    return vt_sim_group_first(VT_SIM_NODES_MAX);
}

static inline void vt_sim_group_join(struct vt_sim_group *group,
                                     const struct vt_sim_group *more)
{
    for (uint32_t i = 0; i < VT_SIM_GROUP_WORDS; i++) {
        group->w[i] |= more->w[i];
    }
}

/* Only those stay who are in the other one, too. */
static inline void vt_sim_group_keep(struct vt_sim_group *group,
                                     const struct vt_sim_group *other)
{
    for (uint32_t i = 0; i < VT_SIM_GROUP_WORDS; i++) {
        group->w[i] &= other->w[i];
    }
}

/* Those leave who are in the other one. */
static inline void vt_sim_group_drop(struct vt_sim_group *group,
                                     const struct vt_sim_group *other)
{
    for (uint32_t i = 0; i < VT_SIM_GROUP_WORDS; i++) {
        group->w[i] &= ~other->w[i];
    }
}

static inline uint32_t vt_sim_group_count(const struct vt_sim_group *group)
{
    uint32_t count = 0;

    for (uint32_t m = 0; m < VT_SIM_NODES_MAX; m++) {
        count += (uint32_t)vt_sim_is_in(group, m);
    }
    return count;
}

static inline int vt_sim_group_eq(const struct vt_sim_group *a,
                                  const struct vt_sim_group *b)
{
    uint64_t other = 0;

    for (uint32_t i = 0; i < VT_SIM_GROUP_WORDS; i++) {
        other |= a->w[i] ^ b->w[i];
    }
    return other == 0;
}

static inline int vt_sim_is_empty(const struct vt_sim_group *group)
{
    const struct vt_sim_group nobody = {{0}};

    return vt_sim_group_eq(group, &nobody);
}

#endif
