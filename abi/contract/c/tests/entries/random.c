/* SPDX-License-Identifier: Apache-2.0
 *
 * Runs a random program on a stored map and on an array, and compares what the
 * two runs see.
 */
#include "vtchain.h"

enum { KEYS = 6, RANKS = 4, POINTERS = 3, STEPS = 40 };

VT_RECORD(Inner, (vt_string, note), (vt_int_list, numbers));
VT_RECORD(Row, (vt_int32, rank), (Inner, inner));
VT_MAP(Row, rows, (vt_int32, id));
VT_INDEX(rows, by_rank, (vt_int32, rank));
VT_ERROR(Differs);
VT_REMOTE(vt_int32, reenter, (vt_int32, id), (vt_bool, clears));

struct run {
    Row **memory; /* NULL for the run on storage */
    uint32_t random, digest;
    Row *pointers[POINTERS];
};

static vt_int32 pick(struct run *run, uint32_t count)
{
    run->random = run->random * 1664525U + 1013904223U;
    return (vt_int32)((run->random >> 16) % count);
}

static void see(struct run *run, vt_int number)
{
    run->digest = run->digest * 31U + (uint32_t)number;
}

static void see_row(struct run *run, vt_int32 id, Row row)
{
    see(run, id);
    see(run, row.rank);
    see(run, row.inner.note[0]);
    for (size_t i = 0; i < row.inner.numbers.count; i++) {
        see(run, row.inner.numbers.items[i]);
    }
}

static Row *entry(struct run *run, vt_int32 id, bool may_create)
{
    if (run->memory == NULL) {
        return may_create ? vt_entry(rows, id) : vt_find_entry(rows, id);
    }
    if (run->memory[id] == NULL && may_create) {
        run->memory[id] = vt_allocate(sizeof(Row));
        *run->memory[id] = Row_zero();
    }
    return run->memory[id];
}

static Row_optional find(struct run *run, vt_int32 id)
{
    if (run->memory == NULL) {
        return vt_find(rows, id);
    }
    const Row *row = run->memory[id];
    return (Row_optional){row != NULL, row != NULL ? *row : Row_zero()};
}

/* Storage shares no list between two keys, so the array gets its own too. */
static void put(struct run *run, vt_int32 id, Row row)
{
    vt_int_list numbers = {0};

    if (run->memory == NULL) {
        vt_put(rows, id, row);
        return;
    }
    for (size_t i = 0; i < row.inner.numbers.count; i++) {
        vt_append(&numbers, row.inner.numbers.items[i]);
    }
    row.inner.numbers = numbers;
    *entry(run, id, true) = row;
}

static void delete_row(struct run *run, vt_int32 id)
{
    if (run->memory == NULL) {
        vt_delete(rows, id);
    } else {
        run->memory[id] = NULL;
    }
}

static void change(struct run *run, Row *row)
{
    static const vt_string notes[] = {"a", "\"b\",", "\n"};
    const vt_int32 kind = pick(run, 4), number = pick(run, 100);

    if (kind == 0) {
        row->rank = number % RANKS;
    } else if (kind == 1) {
        row->inner.note = notes[number % 3];
    } else if (kind == 2 && row->inner.numbers.count > 0) {
        row->inner.numbers.items[0] = number;
    } else {
        vt_append(&row->inner.numbers, number);
    }
}

static vt_int32 call_back(struct run *run, vt_int32 id, bool clears)
{
    Row *row = entry(run, id, true);

    vt_append(&row->inner.numbers, row->rank);
    if (clears) {
        row->inner.numbers.count = 0;
    }
    return (vt_int32)row->inner.numbers.count;
}

VT_METHOD_WITH(VT_REENTRANT, vt_int32, reenter, (vt_int32, id),
               (vt_bool, clears))
{
    return call_back(&(struct run){0}, id, clears);
}

static void visit(struct run *run, vt_int32 id, Row row, bool changes)
{
    see_row(run, id, row);
    if (changes) {
        change(run, entry(run, pick(run, KEYS), true));
    }
}

static void scan(struct run *run, bool changes)
{
    rows_scan stored = {.limit = KEYS};

    while (run->memory == NULL && vt_next(rows, &stored)) {
        visit(run, stored.key.id, stored.value, changes);
    }
    for (vt_int32 id = 0; run->memory != NULL && id < KEYS; id++) {
        if (run->memory[id] != NULL) {
            visit(run, id, *run->memory[id], changes);
        }
    }
}

static void scan_index(struct run *run)
{
    VT_RANGE(by_rank) range = {.limit = KEYS};

    while (run->memory == NULL && vt_next_in(by_rank, &range)) {
        see_row(run, range.key.id, range.value);
    }
    for (vt_int32 i = 0; run->memory != NULL && i < RANKS * KEYS; i++) {
        const Row *row = run->memory[i % KEYS];

        if (row != NULL && row->rank == i / KEYS) {
            see_row(run, i % KEYS, *row);
        }
    }
}

static void step(struct run *run)
{
    const vt_int32 kind = pick(run, 14), id = pick(run, KEYS);
    const bool flag = pick(run, 3) == 0;
    Row **pointer = &run->pointers[pick(run, POINTERS)];

    if (kind < 3) {
        *pointer = entry(run, id, !flag);
        see(run, *pointer == run->pointers[0]);
    } else if (kind < 7 && *pointer != NULL) {
        change(run, *pointer);
        see_row(run, 0, **pointer);
    } else if (kind == 7) {
        const Row_optional found = find(run, id);
        see_row(run, found.present, found.value);
    } else if (kind == 8) {
        put(run, id, *pointer != NULL ? **pointer : Row_zero());
    } else if (kind == 9) {
        delete_row(run, id);
    } else if (kind == 10) {
        scan(run, flag);
    } else if (kind == 11) {
        scan_index(run);
    } else if (kind == 12) {
        see(run, run->memory != NULL
                     ? call_back(run, id, flag)
                     : vt_call(reenter, vt_context().self, id, flag));
    }
}

static uint32_t run_round(Row **memory, vt_int32 seed, vt_int32 round)
{
    struct run run = {memory, (uint32_t)(seed * 7919 + round * 104729)};

    scan(&run, false);
    for (int i = 0; i < STEPS; i++) {
        step(&run);
    }
    return run.digest;
}

/* Memory does not last, so the array repeats the earlier rounds. */
VT_METHOD(void, play, (vt_int32, seed), (vt_int32, round))
{
    Row *memory[KEYS] = {0};
    uint32_t expected = 0;

    for (vt_int32 i = 0; i <= round; i++) {
        expected = run_round(memory, seed, i);
    }
    vt_require(run_round(NULL, seed, round) == expected, Differs,
               "storage and memory differ");
}
