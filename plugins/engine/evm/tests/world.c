/* SPDX-License-Identifier: Apache-2.0
 *
 * world.c - see world.h.
 */
#include "world.h"

#include "../../../common/ethereum/keccak.h"
#include "../prices.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define BUCKETS 16384u
#define LOG_HEADS_MAX 192u /* all of an encoded log but its data */

struct allocation {
    struct allocation *next;
    max_align_t bytes[];
};

/* The old contents of an account's fields, or of a slot's value. */
struct change {
    void *place;
    size_t len;
    uint8_t old[sizeof(struct world_fields)];
};

static const uint8_t zeros[32];
static const uint8_t ripemd[20] = {[19] = 3};

struct world world;

static struct allocation *allocations;
static struct world_account *account_buckets[BUCKETS];
static struct world_slot *slot_buckets[BUCKETS];
static struct vt_rlp_writer journal; /* of struct change */
static struct savepoint {
    size_t journal, logs;
} savepoints[LIMIT_DEPTH + 2];
static size_t depth;
static int is_ripemd_touched;

static void *needed(void *memory)
{
    if (memory == NULL) {
        perror("world");
        abort();
    }
    return memory;
}

void *world_alloc(size_t size)
{
    struct allocation *a = needed(calloc(1, sizeof *a + size));

    a->next = allocations;
    allocations = a;
    return a->bytes;
}

void world_reserve(struct vt_rlp_writer *w, size_t len)
{
    if (w->len + len > w->room) {
        w->room = 2 * (w->len + len);
        w->bytes = needed(realloc(w->bytes, w->room));
    }
}

/* ---- accounts and slots -------------------------------------------------- */

static size_t bucket_of(const uint8_t address[20], const uint8_t key[32])
{
    const uint64_t sum = limb_load(address) + 3 * limb_load(address + 12) +
                         5 * limb_load(key) + 7 * limb_load(key + 24);

    return (size_t)((sum * UINT64_C(0x9e3779b97f4a7c15) >> 50) % BUCKETS);
}

struct world_account *world_find(const uint8_t address[20])
{
    struct world_account **bucket = &account_buckets[bucket_of(address, zeros)];
    struct world_account *a = *bucket;

    while (a != NULL && memcmp(a->address, address, 20) != 0) {
        a = a->next_in_bucket;
    }
    if (a == NULL) {
        a = world_alloc(sizeof *a);
        memcpy(a->address, address, 20);
        a->next_in_bucket = *bucket;
        a->next = world.accounts;
        *bucket = world.accounts = a;
    }
    return a;
}

static struct world_slot *find_slot(const struct world_account *account,
                                    const uint8_t key[32])
{
    struct world_slot *s = slot_buckets[bucket_of(account->address, key)];

    while (s != NULL &&
           (s->account != account || memcmp(s->key, key, 32) != 0)) {
        s = s->next_in_bucket;
    }
    return s;
}

static void remember(void *place, size_t len)
{
    struct change change = {place, len, {0}};

    memcpy(change.old, place, len);
    world_reserve(&journal, sizeof change);
    vt_rlp_put_raw(&journal,
                   (struct vt_view){(const uint8_t *)&change, sizeof change});
}

static void go_back(struct savepoint to)
{
    while (journal.len > to.journal) {
        struct change change;

        journal.len -= sizeof change;
        memcpy(&change, journal.bytes + journal.len, sizeof change);
        memcpy(change.place, change.old, change.len);
    }
    world.logs.len = to.logs;
}

struct world_fields *world_change(const uint8_t address[20])
{
    struct world_account *a = world_find(address);

    remember(&a->is, sizeof a->is);
    a->is.exists = a->is.is_touched = 1;
    a->last_changed = world.transactions;
    is_ripemd_touched |= memcmp(address, ripemd, 20) == 0;
    return &a->is;
}

void world_set_code(const uint8_t address[20], struct vt_view code)
{
    struct world_fields *is = world_change(address);

    is->code = (struct vt_view){NULL, code.len};
    memset(is->code_hash, 0, 32);
    if (code.len > 0) {
        is->code.ptr = memcpy(world_alloc(code.len), code.ptr, code.len);
        vt_keccak256(code, is->code_hash);
    }
}

void world_store(const uint8_t address[20], const uint8_t key[32],
                 const uint8_t value[32])
{
    struct world_account *a = world_find(address);
    struct world_slot *s = find_slot(a, key);
    struct world_fields *is = world_change(address);

    if (s == NULL) {
        struct world_slot **bucket = &slot_buckets[bucket_of(address, key)];

        s = world_alloc(sizeof *s);
        *s = (struct world_slot){*bucket, a->slots, a, {0}, {0}};
        memcpy(s->key, key, 32);
        *bucket = a->slots = s;
    }
    is->nonzero_slots -= memcmp(s->value, zeros, 32) != 0;
    is->nonzero_slots += memcmp(value, zeros, 32) != 0;
    remember(s->value, 32);
    memcpy(s->value, value, 32);
}

/* ---- transactions -------------------------------------------------------- */

void world_begin(void)
{
    /* Accounts that a test has set up are not touched. */
    for (struct world_account *a = world.accounts; a != NULL && journal.len > 0;
         a = a->next) {
        a->is.is_touched = a->is.is_destroyed = 0;
    }
    journal.len = world.logs.len = depth = 0;
    is_ripemd_touched = 0;
    world.transactions++;
}

void world_undo(void)
{
    go_back((struct savepoint){0, 0});
}

void world_commit(void)
{
    /* By a historical accident, a revert does not undo this one touch. */
    if (is_ripemd_touched) {
        (void)world_change(ripemd);
    }
    for (struct world_account *a = world.accounts; a != NULL; a = a->next) {
        if (a->is.is_destroyed && a->is.nonzero_slots > 0) {
            (void)fputs("a destroyed account has storage left\n", stderr);
            abort();
        }
        if (a->is.is_destroyed ||
            (a->is.is_touched && a->is.nonce == 0 && a->is.code.len == 0 &&
             word_is_zero(&a->is.balance))) {
            memset(&a->is, 0, sizeof a->is);
            for (struct world_slot *s = a->slots; s != NULL; s = s->next) {
                memset(s->value, 0, 32);
            }
        }
    }
}

/* ---- the host ------------------------------------------------------------ */

static vt_status account(struct vt_evm_host *host, const uint8_t address[20],
                         struct vt_evm_account *out)
{
    const struct world_fields *is = &world_find(address)->is;

    (void)host;
    out->flags = is->nonzero_slots > 0 ? VT_EVM_HAS_STORAGE : 0;
    out->nonce = is->nonce;
    word_store(&is->balance, out->balance);
    memcpy(out->code_hash, is->code_hash, 32);
    return VT_OK;
}

static vt_status code(struct vt_evm_host *host, const uint8_t address[20],
                      struct vt_view *out)
{
    (void)host;
    *out = world_find(address)->is.code;
    return VT_OK;
}

static vt_status load(struct vt_evm_host *host, const uint8_t address[20],
                      const uint8_t slot[32], uint8_t out[32])
{
    const struct world_slot *s = find_slot(world_find(address), slot);

    (void)host;
    memcpy(out, s != NULL ? s->value : zeros, 32);
    return VT_OK;
}

static vt_status store(struct vt_evm_host *host, const uint8_t address[20],
                       const uint8_t slot[32], const uint8_t value[32],
                       struct vt_evm_ending *answer)
{
    (void)host;
    (void)answer;
    world_store(address, slot, value);
    return VT_OK;
}

/* Only destruction lowers a nonce. */
static vt_status set_nonce(struct vt_evm_host *host, const uint8_t address[20],
                           uint64_t nonce)
{
    struct world_fields *is = world_change(address);

    (void)host;
    is->nonce = nonce;
    is->is_destroyed = nonce == 0;
    return VT_OK;
}

static vt_status set_code(struct vt_evm_host *host, const uint8_t address[20],
                          struct vt_view bytes)
{
    (void)host;
    world_set_code(address, bytes);
    return VT_OK;
}

static vt_status burn(struct vt_evm_host *host, const uint8_t address[20])
{
    (void)host;
    world_change(address)->balance = word_of(0);
    return VT_OK;
}

static void put_log(struct vt_rlp_writer *w, const uint8_t address[20],
                    struct vt_view topics, struct vt_view data)
{
    vt_rlp_put_string(w, (struct vt_view){address, 20});
    vt_rlp_put_head(w, VT_RLP_LIST, topics.len / 32 * 33);
    for (size_t at = 0; at < topics.len; at += 32) {
        vt_rlp_put_string(w, (struct vt_view){topics.ptr + at, 32});
    }
    vt_rlp_put_string(w, data);
}

static vt_status add_log(struct vt_evm_host *host, const uint8_t address[20],
                         struct vt_view topics, struct vt_view data,
                         struct vt_evm_ending *answer)
{
    struct vt_rlp_writer measure = {NULL, 0, 0};

    (void)host;
    (void)answer;
    put_log(&measure, address, topics, data);
    world_reserve(&world.logs, LOG_HEADS_MAX + data.len);
    vt_rlp_put_head(&world.logs, VT_RLP_LIST, measure.len);
    put_log(&world.logs, address, topics, data);
    return VT_OK;
}

/* The convention of the state tests. */
static vt_status block_hash(struct vt_evm_host *host, uint64_t number,
                            uint8_t out[32])
{
    char text[24];
    const int len = snprintf(text, sizeof text, "%" PRIu64, number);

    (void)host;
    vt_keccak256((struct vt_view){(const uint8_t *)text, (size_t)len}, out);
    return VT_OK;
}

static vt_status enter(struct vt_evm_host *host, const struct vt_evm_message *m,
                       struct vt_evm_ending *answer)
{
    const struct word value = word_load(m->value);
    struct word *balance;

    (void)host;
    savepoints[depth++] = (struct savepoint){journal.len, world.logs.len};
    if (m->kind == VT_EVM_CALLCODE || m->kind == VT_EVM_DELEGATECALL) {
        return VT_OK;
    }
    if (!word_is_zero(&value)) {
        balance = &world_change(m->from)->balance;
        answer->outcome =
            word_is_less(balance, &value) ? VT_OUT_NO_FUNDS : VT_OUT_DONE;
        *balance = word_sub(balance, &value);
    }
    balance = &world_change(m->to)->balance;
    *balance = word_add(balance, &value);
    return VT_OK;
}

static vt_status leave(struct vt_evm_host *host,
                       const struct vt_evm_ending *ending)
{
    (void)host;
    depth--;
    if (ending->outcome != VT_OUT_DONE) {
        go_back(savepoints[depth]);
    }
    return VT_OK;
}

void world_reset(void)
{
    while (allocations != NULL) {
        struct allocation *next = allocations->next;

        free(allocations);
        allocations = next;
    }
    memset(account_buckets, 0, sizeof account_buckets);
    memset(slot_buckets, 0, sizeof slot_buckets);
    world.accounts = NULL;
    journal.len = 0;
    /* No account is foreign, so `call` is never used. */
    world.host = (struct vt_evm_host){.size = sizeof world.host,
                                      .block = &world.block,
                                      .account = account,
                                      .code = code,
                                      .load = load,
                                      .store = store,
                                      .set_nonce = set_nonce,
                                      .set_code = set_code,
                                      .burn = burn,
                                      .log = add_log,
                                      .block_hash = block_hash,
                                      .enter = enter,
                                      .leave = leave};
}
