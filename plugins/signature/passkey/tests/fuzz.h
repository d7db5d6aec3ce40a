/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.h - the fuzz target for passkey signatures. It aborts on a finding.
 */
#ifndef VT_PASSKEY_TESTS_FUZZ_H
#define VT_PASSKEY_TESTS_FUZZ_H

#include <stddef.h>
#include <stdint.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#endif
