/* SPDX-License-Identifier: Apache-2.0
 *
 * audit.c - compares a block's postings with what the block wrote.
 */
#include "base/arena.h"
#include "base/map.h"
#include "ledger/module.h"
#include "ledger/posting_count.h"
#include "ledger/posting_tree.h"
#include "modules/bank/changes.h"

#define MEMORY_MAX ((size_t)1 << 30)

struct account_key {
    uint8_t kind; /* enum vt_party_kind */
    struct vt_address address;
    struct vt_hash asset;
};

/* What the postings say about one account. */
struct sums {
    struct vt_amount debits, credits; /* modulo 2^128 */
    struct vt_amount balance;         /* of an address, after the last one */
    uint64_t sequence;                /* the same */
    int has_changed;                  /* according to the state */
};

struct audit {
    const struct vt_exec *x;
    struct vt_ledger_store before; /* reads the parent state */
    struct vt_map *accounts;
    struct vt_arena arena;
    const char *why;
};

static struct vt_amount wrapping_sum(struct vt_amount a, struct vt_amount b)
{
    const uint64_t lo = a.lo + b.lo;

    return (struct vt_amount){lo, a.hi + b.hi + (lo < a.lo)};
}

static int is_balanced(struct vt_amount left, struct vt_amount more_left,
                       struct vt_amount right, struct vt_amount more_right)
{
    return vt_amount_cmp(wrapping_sum(left, more_left),
                         wrapping_sum(right, more_right)) == 0;
}

/* Returns NULL without memory. */
static struct sums *sums_of(struct audit *a, const struct account_key *key,
                            int *is_new)
{
    struct sums *sums = vt_map_get(a->accounts, key);

    *is_new = sums == NULL;
    if (*is_new) {
        sums = vt_arena_alloc(&a->arena, sizeof *sums);
    }
    if (sums == NULL || vt_map_put(a->accounts, key, sums, NULL) != VT_OK) {
        a->why = "there is no memory to audit the postings";
        return NULL;
    }
    return sums;
}

static void follow_sequence(struct audit *a, const struct account_key *key,
                            struct sums *sums, uint64_t sequence)
{
    uint64_t expected = 0;

    if (key->kind == VT_PARTY_ADDRESS &&
        a->x->rules->version >= VT_RULES_POSTING_TREE) {
        expected = 1 + (sums->sequence > 0
                            ? sums->sequence
                            : vt_balance_count_load(&a->before, &key->address,
                                                    &key->asset));
    }
    if (sequence != expected) {
        a->why = "a posting's sequence number does not follow the previous one";
    }
    sums->sequence = sequence;
}

static void add_side(struct audit *a, const struct vt_posting *posting,
                     int is_credit)
{
    const struct vt_party *party = is_credit ? &posting->to : &posting->from;
    const struct account_key key = {(uint8_t)party->kind, party->address,
                                    posting->asset};
    const struct vt_amount none = vt_amount_u64(0);
    const struct vt_amount debit = is_credit ? none : posting->amount;
    const struct vt_amount credit = is_credit ? posting->amount : none;
    int is_new;
    struct sums *sums = sums_of(a, &key, &is_new);

    if (sums == NULL) {
        return;
    }
    if (party->kind == VT_PARTY_ADDRESS && !is_new &&
        !is_balanced(sums->balance, credit, party->balance, debit)) {
        a->why = "a posting's balance does not follow from the previous one";
    }
    follow_sequence(a, &key, sums, party->sequence);
    sums->balance = party->balance;
    sums->debits = wrapping_sum(sums->debits, debit);
    sums->credits = wrapping_sum(sums->credits, credit);
}

static void compare(void *ctx, const struct vt_bank_change *change,
                    struct vt_amount before)
{
    struct audit *a = ctx;
    const struct account_key key = {change->is_supply ? VT_PARTY_SUPPLY
                                                      : VT_PARTY_ADDRESS,
                                    change->owner, change->asset};
    int is_new;
    struct sums *sums = sums_of(a, &key, &is_new);

    if (sums == NULL) {
        return;
    }
    sums->has_changed = 1;
    /* A supply grows by the debits of its account. */
    if (change->is_supply
            ? !is_balanced(before, sums->debits, change->amount, sums->credits)
            : !is_balanced(before, sums->credits, change->amount,
                           sums->debits) ||
                  vt_amount_cmp(sums->balance, change->amount) != 0) {
        a->why = "the postings do not explain a change of a balance or supply";
    }
}

/* The state has no total of the escrow, and no supply of a native asset. */
static int is_in_state(const struct account_key *key)
{
    return key->kind != VT_PARTY_ESCROW &&
           (key->kind != VT_PARTY_SUPPLY || !vt_asset_is_native(&key->asset));
}

static void check_totals(struct audit *a)
{
    size_t position = 0;
    const void *key;
    void *value;

    while (vt_map_next(a->accounts, &position, &key, &value)) {
        const struct account_key *account = key;
        const struct sums *sums = value;

        if (sums->sequence > 0 &&
            sums->sequence != vt_balance_count_load(a->x->store,
                                                    &account->address,
                                                    &account->asset)) {
            a->why = "a balance's counter is not its last sequence number";
        }
        if (!sums->has_changed && is_in_state(key) &&
            vt_amount_cmp(sums->debits, sums->credits) != 0) {
            a->why = "the postings change an account that stayed as it was";
        }
    }
}

const char *vt_bank_audit_postings(const struct vt_exec *x)
{
    struct audit a = {.x = x,
                      .accounts = vt_map_new(sizeof(struct account_key),
                                             UINT32_C(1) << 23, x->block.seed)};
    struct vt_view list = vt_exec_postings(x);
    struct vt_posting posting;

    if (a.accounts == NULL) {
        return "there is no memory to audit the postings";
    }
    vt_arena_init(&a.arena, MEMORY_MAX);
    vt_store_init(&a.before, x->store->parent, x->block.seed);
    while (vt_posting_take(&list, &posting)) {
        add_side(&a, &posting, 0);
        add_side(&a, &posting, 1);
    }
    vt_bank_visit_changes(x, compare, &a);
    check_totals(&a);
    vt_store_fini(&a.before);
    vt_map_free(a.accounts);
    vt_arena_fini(&a.arena);
    return a.why;
}
