/* SPDX-License-Identifier: Apache-2.0
 *
 * hash_count.h - the amount of hashing done. Unlike processor time, it is the
 * same on every machine, so the simulator uses it as a measure of work.
 */
#ifndef VT_BASE_HASH_COUNT_H
#define VT_BASE_HASH_COUNT_H

#include <stdint.h>

/* Returns the number of SHA-256 blocks in all tagged hashes that the calling
 * thread has computed, not counting the tags. Any thread; it cannot fail. */
uint64_t vt_hash_block_count(void);

#endif
