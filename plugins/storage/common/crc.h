/* SPDX-License-Identifier: Apache-2.0
 *
 * crc.h - CRC-32C (Castagnoli).
 */
#ifndef STORAGE_COMMON_CRC_H
#define STORAGE_COMMON_CRC_H

#include <stddef.h>
#include <stdint.h>

/* Once before the first crc32c. Thread: any. */
void crc32c_init(void);
/* Goes on from crc: crc32c(crc32c(0, a), b) is the sum of a and b in a row.
 * Returns the checksum. Thread: any. */
uint32_t crc32c(uint32_t crc, const void *bytes, size_t len);
/* The same without the processor's own instruction, for the self test. */
uint32_t crc32c_portable(uint32_t crc, const void *bytes, size_t len);

#endif
