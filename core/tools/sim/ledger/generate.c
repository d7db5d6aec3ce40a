/* SPDX-License-Identifier: Apache-2.0
 *
 * generate.c - selects generators, and draws the steps of a seed from them.
 */
#include "base/status.h"
#include "sim/ledger/world.h"

#include <stdio.h>
#include <string.h>

#define DRAWS_MAX 1000u
#define CREATION_ODDS 20u /* One in so many draws creates a late subchain. */

/* ---- selection ----------------------------------------------------------- */

static void select_all(struct vt_lsim_selection *out)
{
    out->count = 0;
    for (uint32_t i = 0; i < VT_LSIM_KINDS; i++) {
        for (const struct vt_lsim_generator *g = vt_lsim_kinds[i].generators;
             g->name != NULL && out->count < VT_LSIM_GENERATORS_MAX; g++) {
            out->items[out->count].generator = g;
            out->items[out->count].is_certain = 0;
            out->items[out->count++].kind = &vt_lsim_kinds[i];
        }
    }
}

enum choice { LEFT_OUT, POSSIBLE, CERTAIN };

/* Cuts off the sign. */
static enum choice take_choice(struct vt_view *name)
{
    const int sign = name->len > 0 ? name->ptr[0] : 0;

    if (sign != '-' && sign != '+') {
        return POSSIBLE;
    }
    *name = vt_view_of(name->ptr + 1, name->len - 1);
    return sign == '+' ? CERTAIN : LEFT_OUT;
}

/* Returns 0 if nothing has that name. */
static int mark(const struct vt_lsim_selection *all, struct vt_view name,
                enum choice *marks)
{
    const enum choice choice = take_choice(&name);
    int is_known = 0;

    for (uint32_t i = 0; i < all->count; i++) {
        const char *own = all->items[i].generator->name;

        if (vt_view_eq(name, vt_view_str(own)) ||
            vt_view_eq(name, vt_view_str("all")) ||
            vt_view_eq(name, vt_view_str(all->items[i].kind->module))) {
            marks[i] = choice;
            is_known = 1;
        }
    }
    return is_known;
}

vt_status vt_lsim_select(const char *list, struct vt_lsim_selection *out,
                         struct vt_err *err)
{
    enum choice marks[VT_LSIM_GENERATORS_MAX] = {LEFT_OUT};
    struct vt_view rest = vt_view_str(list);
    struct vt_view name;
    uint32_t kept = 0;

    select_all(out);
    while (vt_lsim_take(&rest, ',', &name)) {
        if (!mark(out, name, marks)) {
            return vt_err_set(err, VT_E_INVALID,
                              "--workload: `%.*s` is no module or generator of "
                              "this build; `--workload list` shows them",
                              (int)name.len, (const char *)name.ptr);
        }
    }
    for (uint32_t i = 0; i < out->count; i++) {
        if (marks[i] != LEFT_OUT) {
            out->items[i].is_certain = marks[i] == CERTAIN;
            out->items[kept++] = out->items[i];
        }
    }
    out->count = kept;
    return kept > 0 ? VT_OK
                    : vt_err_set(err, VT_E_INVALID,
                                 "--workload selects no generator; begin the "
                                 "list with `all` or a module");
}

/* ---- a seed's subset ----------------------------------------------------- */

static int is_same_module(const struct vt_lsim_selection *s, uint32_t a,
                          uint32_t b)
{
    return strcmp(s->items[a].kind->module, s->items[b].kind->module) == 0;
}

static uint32_t count_modules(const struct vt_lsim_selection *s)
{
    uint32_t count = 1;

    for (uint32_t i = 1; i < s->count; i++) {
        count += !is_same_module(s, i - 1, i);
    }
    return count;
}

void vt_lsim_dealer_init(struct lsim_dealer *d, struct vt_lsim_scenario *s,
                         const struct vt_lsim_selection *selection)
{
    /* A seed has at least two modules on average. */
    const uint64_t least = 32 / count_modules(selection);
    uint64_t sixteenths;
    int needs_subchain = 0;
    int has_module = 0;

    memset(d, 0, sizeof *d);
    vt_rng_init(&d->rng, ~s->sim.seed);
    sixteenths = 2 + vt_rng_below(&d->rng, 7);
    sixteenths = sixteenths > least ? sixteenths : least;
    while (d->enabled.count == 0) {
        for (uint32_t i = 0; i < selection->count; i++) {
            if (i == 0 || !is_same_module(selection, i - 1, i)) {
                has_module = vt_rng_chance(&d->rng, sixteenths, 16);
            }
            if (selection->items[i].is_certain) {
                /* Consecutive seeds give it each twist in turn. */
                d->opening[d->opening_count++] = (struct vt_lsim_step){
                    .generator = selection->items[i].generator,
                    .twist =
                        (enum vt_lsim_twist)((s->sim.seed + i) % VT_TWISTS)};
            }
            if (selection->items[i].is_certain ||
                (has_module && vt_rng_chance(&d->rng, 3, 4))) {
                d->enabled.items[d->enabled.count++] = selection->items[i];
                needs_subchain |=
                    selection->items[i].generator->scope == VT_ON_SUBCHAIN;
            }
        }
    }
    s->has_uninformed_node = 0;
    s->subchains = (uint32_t)(needs_subchain + vt_rng_chance(&d->rng, 1, 4));
    s->late_subchains = (uint32_t)vt_rng_below(&d->rng, s->subchains + 1);
}

/* ---- steps --------------------------------------------------------------- */

/* A module with many generators gets only a somewhat larger share. */
static const struct vt_lsim_generator *draw_generator(struct lsim_dealer *d)
{
    for (;;) {
        const uint32_t i = (uint32_t)vt_rng_below(&d->rng, d->enabled.count);
        const struct vt_lsim_generator *g = d->enabled.items[i].generator;
        uint64_t siblings = 0;

        for (uint32_t k = 0; k < d->enabled.count; k++) {
            siblings += (uint64_t)is_same_module(&d->enabled, i, k);
        }
        if (vt_rng_chance(&d->rng, 3, (siblings + 2) * (g->rarity + 1))) {
            return g;
        }
    }
}

static uint64_t draw_amount(struct vt_rng *rng)
{
    static const uint64_t limits[] = {2,    10,    100,    1000,      1000,
                                      1000, 10000, 100000, 1000000000};

    return vt_rng_below(
        rng, limits[vt_rng_below(rng, sizeof limits / sizeof *limits)]);
}

static const char *draw_asset(struct vt_rng *rng, struct vt_lsim_chain *c)
{
    const struct vt_address user = vt_lsim_address(c, "by");
    const struct vt_lsim_asset *asset = NULL;

    if (vt_rng_chance(rng, 1, 30)) {
        return "NONE";
    }
    for (uint32_t i = 0; i < 4; i++) {
        asset = &c->assets[vt_rng_below(rng, c->asset_count)];
        if (vt_lsim_balance(c, &user, &asset->id) > 0) {
            break;
        }
    }
    return asset->name;
}

static struct vt_view draw_value(struct vt_rng *rng, struct vt_lsim_chain *c,
                                 struct vt_view type)
{
    struct vt_view chosen = {0};
    struct vt_view word;

    if (vt_view_eq(type, vt_view_str("user"))) {
        return vt_view_str(
            vt_lsim_actor_names[vt_rng_below(rng, VT_LSIM_USERS)]);
    }
    if (vt_view_eq(type, vt_view_str("amount"))) {
        return vt_view_str(vt_lsim_text(c, "%u", (unsigned)draw_amount(rng)));
    }
    if (vt_view_eq(type, vt_view_str("asset"))) {
        return vt_view_str(draw_asset(rng, c));
    }
    if (vt_view_eq(type, vt_view_str("parent-asset"))) {
        return vt_view_str(draw_asset(rng, c->parent));
    }
    for (uint64_t count = 1; vt_lsim_take(&type, '|', &word); count++) {
        chosen = vt_rng_chance(rng, 1, count) ? word : chosen;
    }
    return chosen;
}

static enum vt_lsim_twist draw_twist(struct vt_rng *rng)
{
    const uint64_t roll = vt_rng_below(rng, 100);

    return roll < 25   ? VT_TWIST_NO_WAIT
           : roll < 31 ? VT_TWIST_STRANGER
           : roll < 34 ? VT_TWIST_TRUNCATED
                       : VT_TWIST_NONE;
}

/* The parent has twice the share of a subchain. */
static uint32_t draw_chain(struct vt_rng *rng, const struct lsim_world *w)
{
    if (w->chain_count <= w->scenario->subchains &&
        vt_rng_chance(rng, 1, CREATION_ODDS)) {
        return w->chain_count;
    }
    return (uint32_t)vt_rng_below(rng, w->chain_count + 1) % w->chain_count;
}

static int fits(const struct lsim_world *w, const struct vt_lsim_step *step)
{
    return !w->chains[step->chain].shown.is_closed &&
           step->generator->scope !=
               (step->chain == 0 ? VT_ON_SUBCHAIN : VT_ON_PARENT);
}

static void take_opening_step(struct lsim_dealer *d, struct vt_lsim_step *out)
{
    struct vt_lsim_step *step =
        &d->opening[vt_rng_below(&d->rng, d->opening_count)];

    *out = *step;
    out->chain = out->generator->scope == VT_ON_SUBCHAIN;
    *step = d->opening[--d->opening_count];
}

/* Steps come in bursts of one generator on one chain, so that they collide. */
int vt_lsim_deal(struct lsim_dealer *d, struct lsim_world *w,
                 struct vt_lsim_step *out)
{
    struct lsim_parameter p;
    uint32_t draws = 0;

    do {
        if (draws++ == DRAWS_MAX) {
            return 0;
        }
        if (d->opening_count > 0) {
            take_opening_step(d, out);
            continue;
        }
        *out = (struct vt_lsim_step){
            d->last.generator, d->last.chain, draw_twist(&d->rng), {{0}}};
        if (out->generator == NULL || out->generator->rarity > 0 ||
            vt_rng_chance(&d->rng, 2, 3)) {
            out->generator = draw_generator(d);
            out->chain = draw_chain(&d->rng, w);
        }
    } while (!fits(w, out));
    /* The values depend on the chain's assets. */
    if (!vt_lsim_add_chains(w, out->chain) && w->failed != VT_OK) {
        return 0;
    }
    w->step = out;
    for (uint32_t i = 0; vt_lsim_parameter_at(out->generator, i, &p); i++) {
        const struct vt_view value =
            draw_value(&d->rng, &w->chains[out->chain].shown, p.type);

        (void)snprintf(out->values[i], VT_LSIM_WORD_MAX, "%.*s", (int)value.len,
                       (const char *)value.ptr);
    }
    d->last = *out;
    return 1;
}
