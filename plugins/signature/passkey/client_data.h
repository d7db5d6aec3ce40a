/* SPDX-License-Identifier: Apache-2.0
 *
 * client_data.h - checks the clientDataJSON of a WebAuthn assertion. These are
 * consensus rules, which README.md states in full. Thread: any.
 */
#ifndef VT_PASSKEY_CLIENT_DATA_H
#define VT_PASSKEY_CLIENT_DATA_H

#include <vt/types.h>

#define PASSKEY_CHALLENGE_LEN 43u

/* Writes the message in base64url without padding, and a NUL. */
void passkey_challenge(const uint8_t msg[32],
                       char out[PASSKEY_CHALLENGE_LEN + 1]);

/* Returns 1 if json is an object whose only `type` is "webauthn.get" and whose
 * only `challenge` is this message, and otherwise 0. */
int passkey_client_data_matches(struct vt_view json, const uint8_t msg[32]);

#endif
