/* SPDX-License-Identifier: Apache-2.0
 *
 * profile.c - from a profile's name and a seed to a plan: how many faults of
 * which kinds the profile allows is a table, which, when and whom is drawn.
 */
#include "base/rng.h"
#include "base/status.h"
#include "sim/plan.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define MS UINT64_C(1000000) /* nanoseconds */
#define SPAN_MS 6000u        /* faults begin within it */
#define SHORTEST_MS 20u
#define LONGEST_MS 1500u
#define EFFECTS_MAX 48u /* of a node from a moment on, until it crashes */

#define NETWORK                                                                \
    VT_SIM_PARTITION, VT_SIM_CUT, VT_SIM_GRAPH, VT_SIM_FLAP, VT_SIM_SLOW,      \
        VT_SIM_HOLD, VT_SIM_BANDWIDTH, VT_SIM_DELAY, VT_SIM_CORRUPT,           \
        VT_SIM_LOSS
#define DISKS VT_SIM_CRASH, VT_SIM_CRASH, VT_SIM_DISK_FULL, VT_SIM_SYNC_STALL
#define MACHINES                                                               \
    VT_SIM_CLOCK, VT_SIM_DRIFT, VT_SIM_PAUSE, VT_SIM_EXECUTOR,                 \
        VT_SIM_NO_FETCH, VT_SIM_FLOOD

struct profile {
    const char *name;
    struct vt_sim_switches usual; /* byzantine 1: as many as may lie */
    uint32_t picks_min, picks_max;
    uint32_t menu_count;
    enum vt_sim_verb menu[24];
    int restores;       /* one node loses data */
    int has_only_twins; /* its liars are two nodes with one key */
};

static const struct profile profiles[] = {
    {.name = "calm"},
    {.name = "usual", .usual = {50, 20, 50, 2, 1, 0}},
    {.name = "network",
     .usual = {20, 20, 100, 0, 1, 0},
     .picks_min = 2,
     .picks_max = 8,
     .menu_count = 10,
     .menu = {NETWORK}},
    {.name = "disk",
     .usual = {10, 10, 20, 4, 0, 0},
     .picks_min = 1,
     .picks_max = 6,
     .menu_count = 4,
     .menu = {DISKS}},
    {.name = "machine",
     .usual = {20, 10, 20, 1, 0, 0},
     .picks_min = 2,
     .picks_max = 6,
     .menu_count = 6,
     .menu = {MACHINES}},
    {.name = "byzantine", .usual = {30, 10, 50, 1, 1, 1}},
    {.name = "twins", .usual = {20, 10, 50, 0, 2, 1}, .has_only_twins = 1},
    {.name = "storm",
     .usual = {60, 20, 100, 3, 1, 1},
     .picks_min = 3,
     .picks_max = 12,
     .menu_count = 20,
     .menu = {NETWORK, DISKS, MACHINES}},
    {.name = "restore", .usual = {20, 10, 20, 2, 1, 0}, .restores = 1},
    {.name = "slow",
     .usual = {10, 10, 20, 1, 0, 0},
     .picks_min = 6,
     .picks_max = 12,
     .menu_count = 5,
     .menu = {VT_SIM_PAUSE, VT_SIM_PAUSE, VT_SIM_SLOW, VT_SIM_EXECUTOR,
              VT_SIM_SYNC_STALL}},
    {.name = "signer",
     .usual = {10, 10, 20, 1, 0, 0},
     .picks_min = 3,
     .picks_max = 10,
     .menu_count = 1,
     .menu = {VT_SIM_SIGNER_DOWN}},
};

#define PROFILES (sizeof profiles / sizeof profiles[0])

const char *vt_sim_profile_name(size_t i)
{
    return i < PROFILES ? profiles[i].name : NULL;
}

struct maker {
    const struct profile *profile;
    struct vt_sim_plan *plan;
    struct vt_rng rng;
    uint32_t nodes;
    vt_status status;
};

static uint64_t draw(struct maker *m, uint64_t from, uint64_t to)
{
    return from + vt_rng_below(&m->rng, to - from + 1);
}

static struct vt_sim_group one_member(struct maker *m)
{
    struct vt_sim_group one = {{0}};

    vt_sim_group_add(&one, (uint32_t)vt_rng_below(&m->rng, m->nodes));
    return one;
}

/* Each by the fall of a coin. */
static struct vt_sim_group some_members(struct maker *m)
{
    struct vt_sim_group all = vt_sim_group_first(m->nodes);
    struct vt_sim_group some = {{0}};

    for (uint32_t i = 0; i < (m->nodes + 63) / 64; i++) {
        some.w[i] = vt_rng_u64(&m->rng);
    }
    vt_sim_group_keep(&some, &all);
    return some;
}

static struct vt_sim_group all_but(const struct maker *m,
                                   const struct vt_sim_group *set)
{
    struct vt_sim_group all = vt_sim_group_first(m->nodes);

    vt_sim_group_drop(&all, set);
    return all;
}

static void add(struct maker *m, const struct vt_sim_fault *f)
{
    vt_status status = vt_sim_plan_add(m->plan, f);

    m->status = m->status == VT_OK ? status : m->status;
}

/* ---- one fault of each kind ---------------------------------------------- */

static void draw_sides(struct maker *m, struct vt_sim_fault *f)
{
    f->set_count = 2;
    f->set[0] = some_members(m);
    f->set[1] = all_but(m, &f->set[0]);
    if (vt_sim_is_empty(&f->set[0]) || vt_sim_is_empty(&f->set[1])) {
        f->set[0] = one_member(m); /* one alone, then */
        f->set[1] = all_but(m, &f->set[0]);
    }
    if (vt_sim_is_empty(&f->set[1])) {
        f->set_count = 1;
    }
}

/* Mostly one; f of them, all but one or all at once are another matter. */
static struct vt_sim_group draw_victims(struct maker *m)
{
    struct vt_sim_group set = one_member(m);

    switch (vt_rng_below(&m->rng, 16)) {
    case 0:
        return vt_sim_group_first(m->nodes);
    case 1:
        return m->nodes == 1 ? set : all_but(m, &set);
    case 2:
        for (uint32_t i = 1; i < (m->nodes - 1) / 3; i++) {
            struct vt_sim_group one = one_member(m);

            vt_sim_group_join(&set, &one);
        }
        return set;
    default:
        return set;
    }
}

static void draw_crash(struct maker *m, struct vt_sim_fault *f)
{
    f->set[0] = draw_victims(m);
    if (!vt_rng_chance(&m->rng, 1, 4)) {
        f->after_effect = (uint32_t)draw(m, 1, EFFECTS_MAX);
    }
}

static int64_t draw_by(struct maker *m, enum vt_sim_verb verb)
{
    static const struct range {
        int64_t from, to;
        uint64_t unit; /* 0: the verb has no number, and none is drawn */
    } ranges[VT_SIM_VERBS] = {[VT_SIM_FLAP] = {20, 300, MS},
                              [VT_SIM_SLOW] = {10, 100, 1},
                              [VT_SIM_BANDWIDTH] = {20000, 2000000, 1},
                              [VT_SIM_DELAY] = {1, 60, MS},
                              [VT_SIM_LOSS] = {50, 300, 1},
                              [VT_SIM_CORRUPT] = {1, 100, 1},
                              [VT_SIM_SYNC_STALL] = {100, 3000, MS},
                              [VT_SIM_CLOCK] = {-4000, 4000, MS},
                              [VT_SIM_DRIFT] = {-20, 20, 1},
                              [VT_SIM_EXECUTOR] = {10, 1000, 1},
                              [VT_SIM_FLOOD] = {50, 600, 1},
                              [VT_SIM_LATE] = {100, 790, MS},
                              [VT_SIM_GARBAGE] = {50, 500, 1}};
    const struct range *r = &ranges[verb];

    return r->unit == 0
               ? 0
               : (r->from + (int64_t)draw(m, 0, (uint64_t)(r->to - r->from))) *
                     (int64_t)r->unit;
}

static void draw_who(struct maker *m, struct vt_sim_fault *f)
{
    f->set_count = 1;
    f->set[0] = one_member(m);
    switch (f->verb) {
    case VT_SIM_PARTITION:
    case VT_SIM_FLAP:
        draw_sides(m, f);
        break;
    case VT_SIM_CUT:
        f->set_count = 2;
        f->set[1] = one_member(m);
        f->kind = (uint32_t)vt_rng_below(&m->rng, VT_SIM_CLASSES + 1);
        break;
    case VT_SIM_GRAPH:
    case VT_SIM_DELAY:
        f->kind = (uint32_t)vt_rng_below(&m->rng, 3);
        break;
    case VT_SIM_HOLD:
        f->kind = (uint32_t)vt_rng_below(&m->rng, VT_SIM_CLASSES);
        break;
    case VT_SIM_CRASH:
        draw_crash(m, f);
        break;
    case VT_SIM_SIGNER_DOWN:
        f->set[0] = draw_victims(m);
        break;
    default:
        break;
    }
    if (f->verb == VT_SIM_DELAY || f->verb == VT_SIM_LOSS ||
        f->verb == VT_SIM_CORRUPT || f->verb == VT_SIM_HOLD) {
        f->set_count = 0; /* of the whole network */
    }
}

static void add_fault(struct maker *m, enum vt_sim_verb verb)
{
    struct vt_sim_fault f = {.verb = verb};

    f.at_ns = draw(m, 0, SPAN_MS) * MS;
    f.for_ns = draw(m, SHORTEST_MS, LONGEST_MS) * MS;
    draw_who(m, &f);
    if ((verb == VT_SIM_PARTITION || verb == VT_SIM_FLAP) && f.set_count < 2) {
        return; /* nobody to part from */
    }
    f.by = draw_by(m, verb);
    if (verb == VT_SIM_FLOOD) {
        f.for_ns = 0;
    }
    add(m, &f);
}

/* Without a backup the node comes back empty. */
static void add_restore(struct maker *m)
{
    struct vt_sim_fault f = {
        .verb = VT_SIM_BACKUP, .set_count = 1, .set = {one_member(m)}};

    f.at_ns = draw(m, 0, SPAN_MS - LONGEST_MS) * MS;
    if (!vt_rng_chance(&m->rng, 1, 3)) {
        add(m, &f);
    }
    f.verb = VT_SIM_RESTORE;
    f.at_ns += draw(m, 1, LONGEST_MS) * MS;
    f.for_ns = draw(m, SHORTEST_MS, LONGEST_MS) * MS;
    f.after_effect = (uint32_t)draw(m, 0, EFFECTS_MAX);
    add(m, &f);
}

static void add_rate(struct maker *m, enum vt_sim_verb verb, uint32_t permille)
{
    struct vt_sim_fault f = {.verb = verb, .by = permille};

    if (permille > 0) {
        add(m, &f);
    }
}

static void add_liars(struct maker *m, uint32_t count)
{
    struct vt_sim_group liars = {{0}};
    const enum vt_sim_verb first_lie =
        m->profile->has_only_twins ? VT_SIM_TWIN : VT_SIM_SILENT;
    uint64_t kinds = VT_SIM_DOUBLE_VOTE + 1u - first_lie;

    while (count > 0) {
        struct vt_sim_fault f = {.set_count = 1, .set = {one_member(m)}};

        struct vt_sim_group before = liars;

        vt_sim_group_join(&liars, &f.set[0]);
        if (vt_sim_group_eq(&liars, &before)) {
            continue;
        }
        count--;
        f.verb = (enum vt_sim_verb)(first_lie + vt_rng_below(&m->rng, kinds));
        f.by = draw_by(m, f.verb);
        add(m, &f);
    }
}

/* ---- a profile ----------------------------------------------------------- */

static uint32_t either(uint32_t given, uint32_t usual)
{
    return given == VT_SIM_AS_PROFILE ? usual : given;
}

static void fill(struct maker *m, const struct vt_sim_switches *s)
{
    const struct profile *p = m->profile;
    uint32_t may_lie = (m->nodes - 1) / 3;
    uint32_t liars = either(s->byzantine, p->usual.byzantine * may_lie);
    uint32_t picks = (uint32_t)draw(m, p->picks_min, p->picks_max);

    add_rate(m, VT_SIM_LOSS, either(s->loss, p->usual.loss));
    add_rate(m, VT_SIM_DUPLICATE, either(s->duplicate, p->usual.duplicate));
    add_rate(m, VT_SIM_REORDER, either(s->reorder, p->usual.reorder));
    for (uint32_t i = either(s->crashes, p->usual.crashes); i > 0; i--) {
        add_fault(m, VT_SIM_CRASH);
    }
    for (uint32_t i = either(s->partitions, p->usual.partitions); i > 0; i--) {
        add_fault(m, VT_SIM_PARTITION);
    }
    if (p->restores && m->nodes > 1) { /* alone it would lose final blocks */
        add_restore(m);
    }
    add_liars(m, liars < may_lie ? liars : may_lie);
    for (uint32_t i = 0; i < picks && p->menu_count > 0; i++) {
        add_fault(m, p->menu[vt_rng_below(&m->rng, p->menu_count)]);
    }
}

vt_status vt_sim_profile_plan(const char *profile,
                              const struct vt_sim_switches *switches,
                              uint32_t nodes, uint64_t seed,
                              struct vt_sim_plan *out, struct vt_err *err)
{
    struct maker m = {.plan = out, .nodes = nodes};
    char names[160] = "";
    size_t used = 0;

    for (size_t i = 0; i < PROFILES && m.profile == NULL; i++) {
        if (strcmp(profiles[i].name, profile) == 0) {
            m.profile = &profiles[i];
        }
    }
    for (size_t i = 0; i < PROFILES; i++) {
        used += (size_t)snprintf(names + used, sizeof names - used, "%s%s",
                                 i == 0 ? "" : ", ", profiles[i].name);
    }
    if (m.profile == NULL) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "profile: there is no \"%s\"; there are %s", profile,
                          names);
    }
    vt_rng_init(&m.rng, seed * 4 + 1);
    vt_sim_plan_init(out);
    fill(&m, switches);
    if (m.status != VT_OK) {
        vt_sim_plan_fini(out);
        return vt_err_set(err, m.status, "the plan has too many faults");
    }
    return VT_OK;
}
