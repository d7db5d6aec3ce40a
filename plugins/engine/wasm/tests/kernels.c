/* SPDX-License-Identifier: Apache-2.0
 *
 * kernels.c - the benchmark's workloads. The same file is compiled natively and
 * to WebAssembly. Each kernel takes a size and returns a checksum.
 */
#include "kernels.h"

static uint32_t fib(uint32_t n)
{
    return n < 2 ? n : fib(n - 1) + fib(n - 2);
}

uint32_t kernel_fib(uint32_t size)
{
    return fib(size);
}

static uint32_t next_random(uint32_t *state)
{
    *state = *state * 1664525u + 1013904223u;
    return *state >> 8;
}

static uint32_t rotr32(uint32_t x, unsigned n)
{
    return x >> n | x << (32 - n);
}

static void sha_compress(uint32_t h[8], const uint32_t k[64], uint32_t w[64])
{
    uint32_t a = h[0], b = h[1], c = h[2], d = h[3];
    uint32_t e = h[4], f = h[5], g = h[6], last = h[7];

    for (int i = 16; i < 64; i++) {
        uint32_t x = w[i - 15];
        uint32_t y = w[i - 2];

        w[i] = w[i - 16] + (rotr32(x, 7) ^ rotr32(x, 18) ^ x >> 3) + w[i - 7] +
               (rotr32(y, 17) ^ rotr32(y, 19) ^ y >> 10);
    }
    for (int i = 0; i < 64; i++) {
        uint32_t t1 = last + (rotr32(e, 6) ^ rotr32(e, 11) ^ rotr32(e, 25)) +
                      ((e & f) ^ (~e & g)) + k[i] + w[i];
        uint32_t t2 = (rotr32(a, 2) ^ rotr32(a, 13) ^ rotr32(a, 22)) +
                      ((a & b) ^ (a & c) ^ (b & c));

        last = g;
        g = f;
        f = e;
        e = d + t1;
        d = c;
        c = b;
        b = a;
        a = t1 + t2;
    }
    h[0] += a;
    h[1] += b;
    h[2] += c;
    h[3] += d;
    h[4] += e;
    h[5] += f;
    h[6] += g;
    h[7] += last;
}

/* The compression function of SHA-256, with arbitrary round constants. */
uint32_t kernel_sha(uint32_t size)
{
    static uint32_t h[8], k[64], w[64];
    uint32_t seed = 1;

    for (int i = 0; i < 64; i++) {
        h[i % 8] = k[i] = next_random(&seed);
    }
    for (uint32_t block = 0; block < size; block++) {
        for (uint32_t i = 0; i < 16; i++) {
            w[i] = h[i % 8] + block;
        }
        sha_compress(h, k, w);
    }
    return h[0];
}

uint32_t kernel_sieve(uint32_t size)
{
    enum { LIMIT = 1 << 20 };
    static uint8_t crossed_in[LIMIT]; /* the last round that crossed it out */
    static uint8_t round;
    uint32_t primes = 0;

    while (size-- > 0) {
        round++;
        for (uint32_t i = 2; i < LIMIT; i++) {
            if (crossed_in[i] != round) {
                primes++;
                for (uint32_t j = 2 * i; j < LIMIT; j += i) {
                    crossed_in[j] = round;
                }
            }
        }
    }
    return primes;
}

uint32_t kernel_matmul(uint32_t size)
{
    enum { N = 64 };
    static uint64_t a[N][N], b[N][N], c[N][N];
    uint32_t seed = 1;

    for (int i = 0; i < N * N; i++) {
        a[i / N][i % N] = next_random(&seed);
        b[i / N][i % N] = next_random(&seed);
    }
    while (size-- > 0) {
        for (int i = 0; i < N; i++) {
            for (int j = 0; j < N; j++) {
                uint64_t sum = 0;

                for (int k = 0; k < N; k++) {
                    sum += a[i][k] * b[k][j];
                }
                c[i][j] = sum;
            }
        }
        a[0][size % N] ^= c[size % N][7];
    }
    return (uint32_t)(c[0][N - 1] >> 16);
}

static uint64_t rotl64(uint64_t x, unsigned n)
{
    return x << n | x >> (64 - n);
}

static void keccak_round(uint64_t s[25], uint64_t constant)
{
    static const uint8_t turn[24] = {1,  3,  6,  10, 15, 21, 28, 36,
                                     45, 55, 2,  14, 27, 41, 56, 8,
                                     25, 43, 62, 18, 39, 61, 20, 44};
    static const uint8_t lane[24] = {10, 7,  11, 17, 18, 3,  5,  16,
                                     8,  21, 24, 4,  15, 23, 19, 13,
                                     12, 2,  20, 14, 22, 9,  6,  1};
    uint64_t row[5];
    uint64_t carried;

    for (int i = 0; i < 5; i++) {
        row[i] = s[i] ^ s[i + 5] ^ s[i + 10] ^ s[i + 15] ^ s[i + 20];
    }
    for (int i = 0; i < 5; i++) {
        uint64_t mix = row[(i + 4) % 5] ^ rotl64(row[(i + 1) % 5], 1);

        for (int j = 0; j < 25; j += 5) {
            s[j + i] ^= mix;
        }
    }
    carried = s[1];
    for (int i = 0; i < 24; i++) {
        uint64_t replaced = s[lane[i]];

        s[lane[i]] = rotl64(carried, turn[i]);
        carried = replaced;
    }
    for (int j = 0; j < 25; j += 5) {
        for (int i = 0; i < 5; i++) {
            row[i] = s[j + i];
        }
        for (int i = 0; i < 5; i++) {
            s[j + i] ^= ~row[(i + 1) % 5] & row[(i + 2) % 5];
        }
    }
    s[0] ^= constant;
}

/* The permutation Keccak-f[1600], with arbitrary round constants. */
uint32_t kernel_keccak(uint32_t size)
{
    static uint64_t s[25];

    for (uint64_t i = 0; i < 25; i++) {
        s[i] = i;
    }
    for (uint32_t round = 0; round < 24 * size; round++) {
        keccak_round(s, round);
    }
    return (uint32_t)s[0];
}

struct account {
    struct account *next;
    uint32_t key;
    uint64_t balance;
};

enum { BUCKETS = 256, ACCOUNTS = 1024 };

struct ledger {
    struct account *buckets[BUCKETS];
    struct account accounts[ACCOUNTS];
    uint32_t used;
};

static struct account *find_account(struct ledger *ledger, uint32_t key)
{
    struct account **bucket = &ledger->buckets[key * 2654435761u >> 24];
    struct account *account = *bucket;

    while (account != 0 && account->key != key) {
        account = account->next;
    }
    if (account == 0) {
        account = &ledger->accounts[ledger->used++];
        *account = (struct account){*bucket, key, 1000000};
        *bucket = account;
    }
    return account;
}

static char *format_number(char *end, uint32_t number)
{
    do {
        *--end = (char)('0' + number % 10);
        number /= 10;
    } while (number != 0);
    return end;
}

/* Branchy business code: formats and parses transfers, and applies them. */
uint32_t kernel_ledger(uint32_t size)
{
    static struct ledger ledger;
    uint32_t seed = 1;
    uint32_t refused = 0;

    ledger.used = 0;
    for (int i = 0; i < BUCKETS; i++) {
        ledger.buckets[i] = 0;
    }
    while (size-- > 0) {
        char text[40];
        char *at = text + sizeof text;
        uint32_t fields[3] = {0, 0, 0};
        struct account *from;

        for (int i = 0; i < 3; i++) {
            *--at = ',';
            at =
                format_number(at, next_random(&seed) % (i ? ACCOUNTS : 500000));
        }
        for (int field = 0; field < 3; at++) {
            if (*at == ',') {
                field++;
            } else {
                fields[field] = fields[field] * 10 + (uint32_t)(*at - '0');
            }
        }
        from = find_account(&ledger, fields[0]);
        if (from->balance < fields[2]) {
            refused++;
        } else {
            from->balance -= fields[2];
            find_account(&ledger, fields[1])->balance += fields[2];
        }
    }
    return refused;
}
