/* SPDX-License-Identifier: Apache-2.0
 *
 * token.h - keys in the scenario's PKCS#11 token.
 */
#ifndef VT_ABI_CLIENT_C_TESTS_TOKEN_H
#define VT_ABI_CLIENT_C_TESTS_TOKEN_H

#include <vtchain-client.h>

/* The caller frees the key. Any thread may call this. A failure of the token
 * ends the program. */
vtc_key *token_key(const char *label, vtc_error *error);

#endif
