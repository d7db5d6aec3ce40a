/* SPDX-License-Identifier: Apache-2.0
 *
 * run.c - see run.h. Records are never removed, so they come from an arena, and
 * their trees only need insertion. Gas bounds their number.
 */
#include "run.h"

#include <stdlib.h>

#define CHUNK_WORDS 1000u
#define FIRST_CHANGES 16u

struct evm_chunk {
    struct evm_chunk *previous;
    size_t used;
    uint64_t words[CHUNK_WORDS];
};

struct evm_change {
    uint8_t *flag;      /* It was clear, or */
    struct word *place; /* this had the old value. */
    struct word old;
};

/* The key is the hash. A run keeps its references to the end, so that it
 * analyses code at most once, whatever the cache drops. */
struct evm_held_code {
    struct evm_node node;
    struct evm_held_code *next;
    struct evm_code *code;
};

/* ---- trees: Andersson, Balanced Search Trees Made Simple (1993) ---------- */

static void *find(struct evm_node *node, const struct word *key)
{
    while (node != NULL && !word_equals(key, &node->key)) {
        node = word_is_less(key, &node->key) ? node->left : node->right;
    }
    return node;
}

static struct evm_node *skew(struct evm_node *node)
{
    struct evm_node *left = node->left;

    if (left == NULL || left->level != node->level) {
        return node;
    }
    node->left = left->right;
    left->right = node;
    return left;
}

static struct evm_node *split(struct evm_node *node)
{
    struct evm_node *right = node->right;

    if (right == NULL || right->right == NULL ||
        right->right->level != node->level) {
        return node;
    }
    node->right = right->left;
    right->left = node;
    right->level++;
    return right;
}

/* Returns the new root. It recurses at most 2 log n deep. */
static struct evm_node *insert(struct evm_node *root, struct evm_node *node)
{
    if (root == NULL) {
        return node;
    }
    if (word_is_less(&node->key, &root->key)) {
        root->left = insert(root->left, node);
    } else {
        root->right = insert(root->right, node);
    }
    return split(skew(root));
}

/* Adds a record of zeros that begins with a node. Returns NULL after a fault.
 */
static void *add(struct evm_run *run, struct evm_node **tree,
                 const struct word *key, size_t size)
{
    const size_t words = (size + sizeof(uint64_t) - 1) / sizeof(uint64_t);
    struct evm_node *node;

    if (run->chunk == NULL || run->chunk->used + words > CHUNK_WORDS) {
        struct evm_chunk *chunk = malloc(sizeof *chunk);

        if (chunk == NULL) {
            evm_fail(run, VT_E_NOMEM);
            return NULL;
        }
        chunk->previous = run->chunk;
        chunk->used = 0;
        run->chunk = chunk;
    }
    node = memset(run->chunk->words + run->chunk->used, 0, size);
    run->chunk->used += words;
    node->key = *key;
    *tree = insert(*tree, node);
    return node;
}

/* ---- records ------------------------------------------------------------- */

void evm_run_release(struct evm_run *run)
{
    for (struct evm_held_code *h = run->held; h != NULL; h = h->next) {
        evm_code_release(run->vm->cache, h->code);
    }
    while (run->chunk != NULL) {
        struct evm_chunk *previous = run->chunk->previous;

        free(run->chunk);
        run->chunk = previous;
    }
    free(run->changes);
}

struct evm_account *evm_account_of(struct evm_run *run,
                                   const struct word *address)
{
    const struct word key = {
        {address->limb[0], address->limb[1], address->limb[2] & UINT32_MAX, 0}};
    struct evm_account *account = find(run->accounts, &key);
    uint8_t bytes[WORD_BYTES];

    if (account != NULL) {
        return account;
    }
    account = add(run, &run->accounts, &key, sizeof *account);
    if (account == NULL) {
        return &run->spare_account;
    }
    word_store(&key, bytes);
    memcpy(account->address, bytes + WORD_BYTES - VT_EVM_ADDRESS_LEN,
           VT_EVM_ADDRESS_LEN);
    account->is_precompile =
        evm_is_precompile(run->vm->fork, account->address) != 0;
    account->is_warm = account->is_precompile;
    account->next = run->account_list;
    run->account_list = account;
    return account;
}

struct evm_account *evm_account_at(struct evm_run *run,
                                   const uint8_t address[20])
{
    const struct word key = word_of_address(address);

    return evm_account_of(run, &key);
}

struct evm_slot *evm_slot_of(struct evm_run *run, struct evm_account *account,
                             const struct word *key)
{
    struct evm_slot *slot = find(account->slots, key);

    if (slot == NULL) {
        slot = add(run, &account->slots, key, sizeof *slot);
    }
    return slot != NULL ? slot : &run->spare_slot;
}

struct word evm_transient_of(const struct evm_account *account,
                             const struct word *key)
{
    const struct evm_slot *slot = find(account->slots, key);

    return slot != NULL ? slot->transient : word_of(0);
}

/* ---- the journal --------------------------------------------------------- */

static void remember(struct evm_run *run, struct evm_change change)
{
    if (run->change_count == run->change_room) {
        const size_t room = 2 * run->change_room + FIRST_CHANGES;
        struct evm_change *changes =
            room > SIZE_MAX / sizeof change
                ? NULL
                : realloc(run->changes, room * sizeof change);

        if (changes == NULL) {
            evm_fail(run, VT_E_NOMEM);
            return;
        }
        run->changes = changes;
        run->change_room = room;
    }
    run->changes[run->change_count++] = change;
}

int evm_raise(struct evm_run *run, uint8_t *flag)
{
    if (*flag) {
        return 0;
    }
    remember(run, (struct evm_change){.flag = flag});
    *flag = 1;
    return 1;
}

void evm_assign(struct evm_run *run, struct word *place,
                const struct word *value)
{
    remember(run, (struct evm_change){.place = place, .old = *place});
    *place = *value;
}

struct evm_mark evm_mark(const struct evm_run *run)
{
    return (struct evm_mark){run->change_count, run->refund};
}

void evm_undo(struct evm_run *run, struct evm_mark mark)
{
    while (run->change_count > mark.changes) {
        const struct evm_change *change = &run->changes[--run->change_count];

        if (change->flag != NULL) {
            *change->flag = 0;
        } else {
            *change->place = change->old;
        }
    }
    run->refund = mark.refund;
}

/* ---- the host's accounts ------------------------------------------------- */

struct vt_evm_account evm_state_of(struct evm_run *run,
                                   const struct evm_account *account)
{
    struct vt_evm_account state = {.size = sizeof state};

    EVM_HOST(run, account, account->address, &state);
    return state;
}

/* SELFBALANCE costs 5 gas, and all else that calls the host at least 20. */
struct word evm_balance_of(struct evm_run *run,
                           const struct evm_account *account)
{
    if (run->balance_owner != account) {
        const struct vt_evm_account state = evm_state_of(run, account);

        run->balance = word_load(state.balance);
        run->balance_owner = account;
    }
    return run->balance;
}

static struct evm_code *fetch_code(struct evm_run *run,
                                   const struct evm_account *account,
                                   const uint8_t hash[32])
{
    struct evm_code *code = evm_cache_find(run->vm->cache, hash);
    struct vt_view bytes = {NULL, 0};

    if (code != NULL) {
        return code;
    }
    EVM_HOST(run, code, account->address, &bytes);
    if (run->fault == VT_OK) {
        code = evm_code_new(run->vm->cache, hash, bytes);
        evm_fail(run, code != NULL ? VT_OK : VT_E_NOMEM);
    }
    return code;
}

const struct evm_code *evm_code_of(struct evm_run *run,
                                   const struct evm_account *account,
                                   const struct vt_evm_account *state)
{
    const struct word hash = word_load(state->code_hash);
    struct evm_held_code *held;

    if (word_is_zero(&hash) || run->fault != VT_OK) {
        return NULL;
    }
    held = find(run->codes, &hash);
    if (held == NULL) {
        held = add(run, &run->codes, &hash, sizeof *held);
        if (held == NULL) {
            return NULL;
        }
        held->code = fetch_code(run, account, state->code_hash);
        held->next = run->held;
        run->held = held;
    }
    return held->code;
}

int evm_has_code(const struct vt_evm_account *state)
{
    const struct word hash = word_load(state->code_hash);

    return !word_is_zero(&hash);
}

int evm_is_empty(const struct vt_evm_account *state)
{
    const struct word balance = word_load(state->balance);

    return state->nonce == 0 && word_is_zero(&balance) && !evm_has_code(state);
}
