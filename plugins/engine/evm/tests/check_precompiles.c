/* SPDX-License-Identifier: Apache-2.0
 *
 * check_precompiles.c - addresses, faults, threads and the fuzz target.
 * precompile_cases.py has the results and the prices.
 */
#include "precompile_caller.h"

#include "unit/suite.h"

#include <openssl/crypto.h>

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define GAS 1000000u
#define THREADS 4

/* The allocation with this number fails, unless it is 0. */
static _Thread_local unsigned failing;
static _Thread_local unsigned allocations;

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
void *__real_malloc(size_t size);
void *__real_calloc(size_t count, size_t size);
void *__wrap_malloc(size_t size);
void *__wrap_calloc(size_t count, size_t size);

void *__wrap_malloc(size_t size)
{
    return ++allocations == failing ? NULL : __real_malloc(size);
}

void *__wrap_calloc(size_t count, size_t size)
{
    return ++allocations == failing ? NULL : __real_calloc(count, size);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static void *allocate_for_openssl(size_t size, const char *file, int line)
{
    (void)file;
    (void)line;
    return __wrap_malloc(size);
}

struct sample {
    unsigned number;
    size_t len;
    uint8_t input[192];
    struct answer answer;
};

/* Each of these succeeds and has output. The last two are completed below. */
static struct sample samples[] = {
    {.number = 0x02, .len = 3, .input = "abc"},
    {.number = 0x05,
     .len = 99,
     .input = {[31] = 1, [63] = 1, [95] = 1, 3, 5, 7}},
    {.number = 0x06,
     .len = 128,
     .input = {[31] = 1, [63] = 2, [95] = 1, [127] = 2}},
    {.number = 0x07, .len = 96, .input = {[31] = 1, [63] = 2, 0xab, 0xcd}},
    {.number = 0x08, .len = 192, .input = {[31] = 1, [63] = 2}},
    {.number = 0x0c, .len = 160, .input = {[128] = 0xab, 0xcd}},
    {.number = 0x100, .len = 160},
};
#define SAMPLES (sizeof samples / sizeof samples[0])

static struct evm_precompiles *osaka;

static struct answer call_sample(const struct sample *sample)
{
    return call_precompile(osaka, sample->number,
                           (struct vt_view){sample->input, sample->len}, GAS);
}

/* Frees the answer. */
static int is_answer_of(const struct sample *sample, struct answer answer)
{
    const int is_same =
        answer.status == VT_OK && answer.outcome == VT_OUT_DONE &&
        answer.len == sample->answer.len &&
        memcmp(answer.output, sample->answer.output, answer.len) == 0;

    free(answer.output);
    return is_same;
}

/* With the generator as both key and nonce, r = s = x signs the hash 0. */
static void sign_p256(uint8_t input[160])
{
    static const char generator[] =
        "6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
        "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5";

    ck_assert(OPENSSL_hexstr2buf_ex(input + 96, 64, NULL, generator, '\0'));
    memcpy(input + 32, input + 96, 32);
    memcpy(input + 64, input + 96, 32);
}

static void prepare(void)
{
    static const uint8_t element[64] = {[63] = 1};
    struct answer point;

    if (osaka != NULL) {
        return;
    }
    ck_assert_int_eq(evm_precompiles_new(EVM_OSAKA, &osaka), VT_OK);
    point = call_precompile(osaka, 0x10, (struct vt_view){element, 64}, GAS);
    ck_assert_uint_eq(point.len, 128);
    memcpy(samples[SAMPLES - 2].input, point.output, point.len);
    free(point.output);
    sign_p256(samples[SAMPLES - 1].input);
    for (size_t i = 0; i < SAMPLES; i++) {
        samples[i].answer = call_sample(&samples[i]);
        ck_assert_uint_gt(samples[i].answer.len, 0);
    }
}

START_TEST(each_fork_has_its_addresses)
{
    for (unsigned n = 0; n <= 0xffff; n++) {
        uint8_t address[20] = {[18] = (uint8_t)(n >> 8), (uint8_t)n};

        if (evm_is_precompile(EVM_CANCUN, address) != (n >= 1 && n <= 10) ||
            evm_is_precompile(EVM_OSAKA, address) !=
                ((n >= 1 && n <= 17) || n == 256)) {
            ck_abort_msg("address %u", n);
        }
        address[n % 18] = 1;
        if (evm_is_precompile(EVM_OSAKA, address)) {
            ck_abort_msg("address %u with a high byte", n);
        }
    }
}
END_TEST

START_TEST(a_failed_allocation_is_a_fault_and_never_a_result)
{
    prepare();
    for (size_t i = 0; i < SAMPLES; i++) {
        unsigned faults = 0;
        int has_failed = 1;

        for (unsigned n = 1; has_failed; n++) {
            struct answer answer;

            allocations = 0;
            failing = n;
            answer = call_sample(&samples[i]);
            failing = 0;
            has_failed = allocations >= n;
            faults += answer.status == VT_E_NOMEM;
            ck_assert_msg(answer.status == VT_E_NOMEM ||
                              is_answer_of(&samples[i], answer),
                          "precompile %u, allocation %u", samples[i].number, n);
        }
        /* The first is the precompile's own, the second the sink's. */
        ck_assert_uint_ge(faults, 2);
    }
}
END_TEST

static void *count_wrong_answers(void *count)
{
    for (size_t i = 0; i < 20 * SAMPLES; i++) {
        const struct sample *sample = &samples[i % SAMPLES];

        *(unsigned *)count += !is_answer_of(sample, call_sample(sample));
    }
    return NULL;
}

START_TEST(threads_share_the_precompiles)
{
    pthread_t threads[THREADS];
    unsigned wrong[THREADS] = {0};

    prepare();
    for (size_t i = 0; i < THREADS; i++) {
        ck_assert_int_eq(
            pthread_create(&threads[i], NULL, count_wrong_answers, &wrong[i]),
            0);
    }
    for (size_t i = 0; i < THREADS; i++) {
        ck_assert_int_eq(pthread_join(threads[i], NULL), 0);
        ck_assert_uint_eq(wrong[i], 0);
    }
}
END_TEST

/* Mostly zeros, since those are valid points and small lengths. */
START_TEST(the_fuzz_target_finds_nothing_in_sparse_inputs)
{
    static const size_t lengths[] = {0,   1,   64,  96,  100, 128, 160,
                                     192, 213, 256, 288, 384, 512};
    unsigned seed = 53;

    for (unsigned round = 0; round < 3000; round++) {
        const size_t len = lengths[(size_t)rand_r(&seed) %
                                   (sizeof lengths / sizeof lengths[0])];
        uint8_t *data = calloc(1, 1 + len);

        ck_assert_ptr_nonnull(data);
        data[0] = (uint8_t)round;
        for (int left = rand_r(&seed) % 6; left > 0 && len > 0; left--) {
            const size_t at = (size_t)rand_r(&seed) | (round % 3 ? 31 : 0);

            data[1 + at % len] = (uint8_t)rand_r(&seed);
        }
        ck_assert_int_eq(LLVMFuzzerTestOneInput(data, 1 + len), 0);
        free(data);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        each_fork_has_its_addresses,
        a_failed_allocation_is_a_fault_and_never_a_result,
        threads_share_the_precompiles,
        the_fuzz_target_finds_nothing_in_sparse_inputs};
    Suite *suite;

    if (!CRYPTO_set_mem_functions(allocate_for_openssl, NULL, NULL)) {
        return EXIT_FAILURE;
    }
    suite = suite_create("engine/evm");
    VT_SUITE_ADD(suite, "precompiles", tests);
    return vt_suite_run(suite);
}
