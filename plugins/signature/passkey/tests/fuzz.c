/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.c - see fuzz.h. The input is tried as a signature, as client data, and
 * as the members that follow a valid type and challenge.
 */
#include "fuzz.h"

#include <vt/plugin.h>
#include <vt/signature.h>

#include "../client_data.h"

#include <stdlib.h>
#include <string.h>

extern const struct vt_plugin passkey_LTX_vt_plugin_v1;

static const uint8_t zero[32];
static const uint8_t other[32] = {1};

/* No client data may stand for two messages. */
static void try_client_data(struct vt_view json)
{
    if (passkey_client_data_matches(json, zero) &&
        passkey_client_data_matches(json, other)) {
        abort();
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char head[] =
        "{\"type\":\"webauthn.get\",\"challenge\":"
        "\"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\"";
    static const uint8_t key[33] = {2, [32] = 5};
    const struct vt_signature *scheme =
        VT_AT(struct vt_iface, passkey_LTX_vt_plugin_v1.ifaces, 0)->table;
    const struct vt_view input = {data, size};
    uint8_t *joined = malloc(sizeof head - 1 + size);
    uint32_t verdict = VT_GOOD;

    if (joined == NULL ||
        scheme->verify((struct vt_view){key, sizeof key}, zero, input,
                       &verdict) != VT_OK ||
        verdict != VT_BAD) {
        abort();
    }
    try_client_data(input);
    memcpy(joined, head, sizeof head - 1);
    if (size > 0) {
        memcpy(joined + sizeof head - 1, data, size);
    }
    try_client_data((struct vt_view){joined, sizeof head - 1 + size});
    free(joined);
    return 0;
}
