/* SPDX-License-Identifier: Apache-2.0
 *
 * code.h - bytecode that is ready to run, and a cache of it by its hash. The
 * cache drops what was least recently used. Thread: any.
 */
#ifndef VT_EVM_CODE_H
#define VT_EVM_CODE_H

#include <vt/types.h>

/* EIP-7702: this prefix and an address stand for that account's code. */
#define EVM_DELEGATION_PREFIX "\xef\x01\x00"
#define EVM_DELEGATION_PREFIX_LEN 3u
#define EVM_DELEGATION_LEN 23u

struct evm_code {
    size_t len;
    /* Zeros follow, so that a PUSH may read past the end and then finds STOP.
     */
    const uint8_t *bytes;
    const uint64_t *targets; /* a bit for each byte: it is a JUMPDEST */
};

struct evm_cache;

static inline int evm_code_is_target(const struct evm_code *code, uint64_t at)
{
    return at < code->len && (code->targets[at / 64] >> at % 64 & 1) != 0;
}

/* The address to which the code delegates, or NULL. */
const uint8_t *evm_code_delegate(const struct evm_code *code);

/* Returns NULL without memory. All code is released before the cache is freed.
 */
struct evm_cache *evm_cache_new(uint64_t bytes_max);
void evm_cache_free(struct evm_cache *cache);

/* Returns a reference to cached code, or NULL. */
struct evm_code *evm_cache_find(struct evm_cache *cache,
                                const uint8_t hash[32]);
/* Copies and analyses the bytes, and caches them unless `hash` is NULL. Returns
 * a reference, or NULL without memory. */
struct evm_code *evm_code_new(struct evm_cache *cache, const uint8_t *hash,
                              struct vt_view bytes);
/* Gives a reference back. It accepts NULL. */
void evm_code_release(struct evm_cache *cache, struct evm_code *code);

#endif
