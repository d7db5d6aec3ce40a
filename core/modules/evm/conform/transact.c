/* SPDX-License-Identifier: Apache-2.0
 *
 * transact.c - the conformance tests of a virtual machine with `transact`. The
 * mock host has one storage word and three accounts with code, which the last
 * byte of an address selects. Its answers depend only on the transaction.
 */
#include <vt/evm.h>

#include "base/bytes.h"
#include "base/status.h"
#include "conform/cell.h"
#include "conform/hooks.h"

#include <inttypes.h>
#include <pthread.h>
#include <sched.h>
#include <string.h>

#define GAS 1000000u
#define NESTING_MAX 16u
#define DEPTH_MAX 1024u
#define THREADS 4u
#define THREAD_STACK_BYTES (512u << 10)
#define REASON "refused"

enum { SAMPLE = 0xa0, ENDLESS, RECURSIVE, FOREIGN };

/* clang-format off */
#define CALL(to) 0x5f, 0x5f, 0x5f, 0x5f, 0x5f, 0x60, to, 0x5a, 0xf1
/* It uses every function of the host, and returns its input of 32 bytes. */
static const uint8_t sample[] = {
    0x5f, 0x35, 0x5f, 0x55,             /* SSTORE(0, CALLDATALOAD(0)) */
    0x30, 0x60, 0x20, 0x5f, 0xa1,       /* LOG1(0, 32, ADDRESS) */
    0x5f, 0x40, 0x61, 0x10, 0x00, 0x52, /* MSTORE(4096, BLOCKHASH(0)) */
    CALL(FOREIGN),
    0x61, 0x33, 0xff, 0x5f, 0x52,       /* the code SELFDESTRUCT(CALLER) */
    0x60, 0x02, 0x60, 0x1e, 0x5f, 0xf0, /* CREATE(0, 30, 2) */
    0x5f, 0x54, 0x5f, 0x52,             /* MSTORE(0, SLOAD(0)) */
    0x60, 0x20, 0x5f, 0xf3};            /* RETURN(0, 32) */
static const uint8_t endless[] = {0x5b, 0x5f, 0x56};
static const uint8_t recursive[] = {CALL(RECURSIVE)};
/* clang-format on */
static const struct vt_view programs[] = {{sample, sizeof sample},
                                          {endless, sizeof endless},
                                          {recursive, sizeof recursive}};
static const uint8_t input[32] = VT_CELL_INPUT;
static const struct vt_evm_block block = {.size = sizeof block, .number = 7};

/* A test sets the members up to `nesting`, and `run` the rest. */
struct mock {
    struct vt_evm_host host; /* first, so that the VM's pointer is ours */
    struct vt_cell *cell;
    uint8_t to;
    uint32_t flags;
    uint64_t gas;
    uint64_t fault_at, refuse_at; /* the number of a function call, from 1 */
    uint32_t refusal;
    uint32_t nesting; /* how often `call` runs the sample inside itself */
    uint32_t depth, depth_max;
    int has_faulted, must_leave;
    uint8_t word[32];
    struct vt_cell_end end;
    struct vt_evm_result result;
};

static void run(struct mock *m);

static struct mock *mock_of(struct vt_evm_host *host)
{
    return (struct mock *)(void *)host;
}

/* Records a function call. `answer` is NULL unless the host may refuse. */
static vt_status note(struct vt_evm_host *host, const void *bytes, size_t len,
                      struct vt_evm_ending *answer)
{
    struct mock *m = mock_of(host);

    VT_EXPECT(m->cell->t, !m->has_faulted, "goes on after a fault of the host");
    VT_EXPECT(m->cell->t, !m->must_leave,
              "goes on with a frame that the host has ended");
    vt_cell_record(&m->end, 'h', bytes, len);
    m->has_faulted = ++m->end.asked == m->fault_at;
    if (m->end.asked == m->refuse_at && answer != NULL) {
        answer->outcome = m->refusal;
        answer->output = vt_view_str(REASON);
        m->must_leave = 1;
    }
    return m->has_faulted ? VT_E_IO : VT_OK;
}

static int has_program(const uint8_t address[20])
{
    return address[19] >= SAMPLE && address[19] < FOREIGN && address[0] == 0;
}

static vt_status account(struct vt_evm_host *host, const uint8_t address[20],
                         struct vt_evm_account *out)
{
    out->flags = address[19] == FOREIGN ? VT_EVM_FOREIGN : 0;
    out->code_hash[0] = has_program(address) ? address[19] : 0;
    return note(host, address, 20, NULL);
}

/* It is not recorded, since a VM may have cached the code. */
static vt_status code(struct vt_evm_host *host, const uint8_t address[20],
                      struct vt_view *out)
{
    (void)host;
    *out =
        has_program(address) ? programs[address[19] - SAMPLE] : vt_view_str("");
    return VT_OK;
}

static vt_status load(struct vt_evm_host *host, const uint8_t address[20],
                      const uint8_t slot[32], uint8_t out[32])
{
    (void)address;
    memcpy(out, mock_of(host)->word, 32);
    return note(host, slot, 32, NULL);
}

static vt_status store(struct vt_evm_host *host, const uint8_t address[20],
                       const uint8_t slot[32], const uint8_t value[32],
                       struct vt_evm_ending *answer)
{
    (void)address;
    memcpy(mock_of(host)->word, value, 32);
    return note(host, slot, 32, answer);
}

static vt_status set_nonce(struct vt_evm_host *host, const uint8_t address[20],
                           uint64_t nonce)
{
    (void)address;
    return note(host, &nonce, sizeof nonce, NULL);
}

static vt_status set_code(struct vt_evm_host *host, const uint8_t address[20],
                          struct vt_view bytes)
{
    (void)bytes;
    return note(host, address, 20, NULL);
}

static vt_status burn(struct vt_evm_host *host, const uint8_t address[20])
{
    return note(host, address, 20, NULL);
}

static vt_status add_log(struct vt_evm_host *host, const uint8_t address[20],
                         struct vt_view topics, struct vt_view data,
                         struct vt_evm_ending *answer)
{
    (void)address;
    vt_cell_record(&mock_of(host)->end, 't', topics.ptr, topics.len);
    return note(host, data.ptr, data.len, answer);
}

static vt_status block_hash(struct vt_evm_host *host, uint64_t number,
                            uint8_t out[32])
{
    memset(out, 1, 32);
    return note(host, &number, sizeof number, NULL);
}

static vt_status enter(struct vt_evm_host *host,
                       const struct vt_evm_message *message,
                       struct vt_evm_ending *answer)
{
    struct mock *m = mock_of(host);

    VT_EXPECT(m->cell->t, message->depth == m->depth,
              "enters depth %u while %u frames are open", message->depth,
              m->depth);
    m->depth_max = m->depth > m->depth_max ? m->depth : m->depth_max;
    m->depth++;
    return note(host, &message->gas, sizeof message->gas, answer);
}

static vt_status leave(struct vt_evm_host *host,
                       const struct vt_evm_ending *ending)
{
    struct mock *m = mock_of(host);

    VT_EXPECT(m->cell->t, m->depth > 0, "leaves more frames than it entered");
    VT_EXPECT(m->cell->t,
              !m->must_leave ||
                  (ending->outcome == m->refusal &&
                   vt_view_eq(ending->output, vt_view_str(REASON)) &&
                   (m->refusal == VT_OUT_REVERTED || ending->gas_left == 0)),
              "a frame that the host has ended with outcome %u leaves with "
              "outcome %u, another output or unused gas",
              m->refusal, ending->outcome);
    m->depth--;
    m->must_leave = 0;
    return note(host, &ending->gas_left, sizeof ending->gas_left, NULL);
}

static struct mock sample_on(struct vt_cell *cell)
{
    return (struct mock){.cell = cell, .to = SAMPLE, .gas = GAS};
}

static void expect_echo(const struct mock *m)
{
    VT_EXPECT(m->cell->t,
              m->end.status == VT_OK && m->result.outcome == VT_OUT_DONE &&
                  m->end.is_echo,
              "the sample does not return its input: status %d, outcome %u",
              m->end.status, m->result.outcome);
}

static vt_status call(struct vt_evm_host *host,
                      const struct vt_evm_message *message,
                      struct vt_evm_ending *answer)
{
    const struct mock *m = mock_of(host);
    struct mock inner = sample_on(m->cell);

    (void)sched_yield(); /* Threads then overlap even on one processor. */
    if (m->nesting > 0) {
        inner.nesting = m->nesting - 1;
        inner.flags = VT_EVM_INNER;
        run(&inner);
        expect_echo(&inner);
    }
    answer->gas_left = message->gas;
    return note(host, message->to, 20, NULL);
}

static vt_status take_output(struct vt_sink *sink, const void *bytes,
                             size_t len)
{
    struct mock *m = sink->ctx;

    m->end.is_echo =
        vt_view_eq(vt_view_of(bytes, len), vt_view_of(input, sizeof input));
    return VT_OK;
}

static void run(struct mock *m)
{
    const struct vt_vm_table *table = m->cell->stable;
    const struct vt_evm_transaction transaction = {
        .size = sizeof transaction,
        .flags = m->flags,
        .revision = table->revision_max,
        .gas_limit = m->gas,
        .sender = {2},
        .to = {[19] = m->to},
        .input = {input, sizeof input}};
    struct vt_sink sink = {sizeof sink, 0, m, take_output};
    struct vt_err err = VT_ERR_INIT;

    m->host = (struct vt_evm_host){sizeof m->host, 0,     &block,  account,
                                   code,           load,  store,   set_nonce,
                                   set_code,       burn,  add_log, block_hash,
                                   enter,          leave, call};
    m->result = (struct vt_evm_result){.size = sizeof m->result};
    m->end.status = table->transact(m->cell->vm, &m->host, &transaction,
                                    &m->result, &sink, &err);
    m->end.outcome = (int32_t)m->result.outcome;
    m->end.gas_left = (int64_t)(m->gas - m->result.gas_used);
    VT_EXPECT(m->cell->t, m->end.status != VT_OK || m->depth == 0,
              "returns while %u frames are open", m->depth);
    VT_EXPECT(m->cell->t,
              m->result.outcome != VT_EVM_INVALID ||
                  (m->end.asked == 0 && err.text[0] != '\0'),
              "uses the host for an invalid transaction, or gives no reason");
}

/* ---- the tests ----------------------------------------------------------- */

struct fixture {
    struct vt_cell cell;
    struct vt_probe probe;
    struct mock first; /* an undisturbed run of the sample */
};

static void set_up(struct vt_trial *t, struct fixture *f)
{
    if (t->module->vm == NULL || t->module->vm->transact == NULL) {
        vt_trial_skip(t, "only for a virtual machine with `transact`");
    }
    vt_cell_begin(&f->cell, t, &f->probe);
    f->first = sample_on(&f->cell);
    run(&f->first);
    expect_echo(&f->first);
}

static void expect_same(struct fixture *f, uint32_t nesting)
{
    struct mock m = sample_on(&f->cell);

    m.nesting = nesting;
    run(&m);
    VT_EXPECT(f->cell.t, vt_cell_is_same(&m.end, &f->first.end),
              "the same transaction gives another result or uses other gas");
}

static void transacts_deterministically(struct vt_trial *t)
{
    struct fixture f;
    struct fixture other;

    set_up(t, &f);
    set_up(t, &other);
    other.first.end = f.first.end;
    for (uint32_t nesting = 0; nesting < NESTING_MAX; nesting++) {
        expect_same(nesting % 2 == 0 ? &other : &f, nesting);
    }
    vt_cell_close(&f.cell);
    vt_cell_close(&other.cell);
}

static void meters_an_endless_transaction(struct vt_trial *t)
{
    struct fixture f;

    set_up(t, &f);
    for (uint64_t gas = 1; gas <= 10 * GAS; gas *= 10) {
        struct mock m = {.cell = &f.cell, .to = ENDLESS, .gas = gas};

        run(&m);
        VT_EXPECT(t,
                  gas < 21000 ? m.result.outcome == VT_EVM_INVALID
                              : m.result.outcome == VT_OUT_NO_GAS &&
                                    m.result.gas_used == gas,
                  "an endless loop with %" PRIu64 " gas has outcome %u", gas,
                  m.result.outcome);
    }
    vt_cell_close(&f.cell);
}

static void stops_at_a_fault_of_the_host(struct vt_trial *t)
{
    struct fixture f;

    set_up(t, &f);
    for (uint64_t at = 1; at <= f.first.end.asked; at++) {
        struct mock m = sample_on(&f.cell);

        m.fault_at = at;
        run(&m);
        VT_EXPECT(t, m.end.status == VT_E_IO,
                  "returns %d after a fault at call %" PRIu64, m.end.status,
                  at);
    }
    expect_same(&f, 0);
    vt_cell_close(&f.cell);
}

static void ends_a_frame_that_the_host_refuses(struct vt_trial *t)
{
    struct fixture f;

    set_up(t, &f);
    for (uint64_t i = 0; i < 2 * f.first.end.asked; i++) {
        struct mock m = sample_on(&f.cell);

        m.refuse_at = 1 + i / 2;
        m.refusal = i % 2 == 0 ? VT_OUT_REVERTED : VT_OUT_LIMIT;
        run(&m);
        VT_EXPECT(t, m.end.status == VT_OK, "returns %d after a refusal",
                  m.end.status);
    }
    vt_cell_close(&f.cell);
}

static void transacts_without_memory(struct vt_trial *t)
{
    struct fixture f;
    uint64_t n = 0;
    int64_t blocks;

    vt_hooks_install(t);
    set_up(t, &f);
    vt_cell_close(&f.cell);
    blocks = vt_hooks_blocks();
    do {
        struct mock m = sample_on(&f.cell);

        vt_hooks_fail_at(0);
        vt_cell_begin(&f.cell, t, &f.probe);
        vt_hooks_fail_at(++n);
        run(&m);
        VT_EXPECT(t, m.end.status < 0 || vt_cell_is_same(&m.end, &f.first.end),
                  "the result changes if allocation %" PRIu64 " fails", n);
        vt_cell_close(&f.cell);
        VT_EXPECT(t, vt_hooks_blocks() <= blocks,
                  "memory leaks if allocation %" PRIu64 " fails", n);
    } while (vt_hooks_has_failed());
}

static void *transact_often(void *fixture)
{
    struct fixture *f = fixture;
    struct mock deep = {.cell = &f->cell,
                        .to = RECURSIVE,
                        .flags = VT_EVM_UNCAPPED,
                        .gas = UINT64_C(1) << 50};

    for (uint32_t i = 0; i < 50 * vt_trial_rounds(f->cell.t); i++) {
        expect_same(f, 0);
    }
    run(&deep);
    VT_EXPECT(f->cell.t, deep.depth_max == DEPTH_MAX,
              "an endless recursion reaches depth %u", deep.depth_max);
    return NULL;
}

static void transacts_on_threads_with_small_stacks(struct vt_trial *t)
{
    pthread_t threads[THREADS];
    pthread_attr_t small;
    struct fixture f;

    set_up(t, &f);
    (void)pthread_attr_init(&small);
    if (!vt_trial_is_instrumented()) {
        (void)pthread_attr_setstacksize(&small, THREAD_STACK_BYTES);
    }
    for (uint32_t i = 0; i < THREADS; i++) {
        VT_EXPECT(t,
                  pthread_create(&threads[i], &small, transact_often, &f) == 0,
                  "no thread for the test");
    }
    for (uint32_t i = 0; i < THREADS; i++) {
        (void)pthread_join(threads[i], NULL);
    }
    (void)pthread_attr_destroy(&small);
    vt_cell_close(&f.cell);
}

#define MACHINE VT_FOR(VT_KIND_ENGINE), 0, 0
const struct vt_conform_test vt_tests_transact[] = {
    VT_TEST(transacts_deterministically, "R38", 5, MACHINE),
    VT_TEST(meters_an_endless_transaction, "R44", 5, MACHINE),
    VT_TEST(stops_at_a_fault_of_the_host, "R44", 5, MACHINE),
    VT_TEST(ends_a_frame_that_the_host_refuses, "R44", 5, MACHINE),
    VT_TEST(transacts_without_memory, "R60", 5, MACHINE),
    VT_TEST(transacts_on_threads_with_small_stacks, "R30", 5, MACHINE),
    {0}};
