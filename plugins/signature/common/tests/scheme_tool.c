/* SPDX-License-Identifier: Apache-2.0
 *
 * scheme_tool.c - calls a signature plugin for test scripts. Bytes are in
 * hexadecimal, and the plugin is loaded from $VT_TEST_PLUGIN_DIR.
 *
 *   scheme_tool STEM SEED MESSAGE            prints the key and a signature
 *   scheme_tool STEM KEY MESSAGE SIGNATURE   prints good or bad
 */
#include "base/bytes.h"
#include "base/status.h"
#include "plugin/registry.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BYTES_MAX 8192u

static void require(int condition, const char *text)
{
    if (!condition) {
        (void)fprintf(stderr, "scheme_tool: %s\n", text);
        exit(EXIT_FAILURE);
    }
}

static const struct vt_signature *load(const char *stem)
{
    const struct vt_registry_policy policy = {
        .path = getenv("VT_TEST_PLUGIN_DIR"), .trust_any_owner = 1};
    struct vt_registry *registry = NULL;
    const struct vt_module *module = NULL;
    struct vt_err err = VT_ERR_INIT;

    require(vt_registry_new(&policy, &registry, &err) == VT_OK &&
                vt_registry_load(registry, stem, VT_KIND_SIGNATURE, &module,
                                 &err) == VT_OK,
            err.text);
    vt_registry_free(registry);
    return module->signature;
}

static struct vt_view decode(const char *hex, uint8_t out[BYTES_MAX])
{
    const size_t len = strlen(hex) / 2;

    require(len <= BYTES_MAX && vt_hex_decode(hex, 2 * len, out, len) == 0,
            "an argument is too long or not hexadecimal");
    return vt_view_of(out, len);
}

static void print_hex(const uint8_t *bytes, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        (void)printf("%02x", bytes[i]);
    }
    (void)printf("\n");
}

static void sign(const struct vt_signature *scheme, const uint8_t *seed,
                 const uint8_t *msg)
{
    static uint8_t sk[BYTES_MAX];
    static uint8_t pk[BYTES_MAX];
    static uint8_t sig[BYTES_MAX];
    uint32_t len = 0;

    if (scheme->keypair(seed, sk, pk) == VT_E_INVALID) {
        (void)puts("invalid");
        return;
    }
    require(scheme->sign(sk, msg, sig, &len) == VT_OK, "signing failed");
    print_hex(pk, scheme->pk_len);
    print_hex(sig, len);
}

int main(int argc, char **argv)
{
    static uint8_t key[BYTES_MAX];
    static uint8_t msg[BYTES_MAX];
    static uint8_t sig[BYTES_MAX];
    const struct vt_signature *scheme;
    struct vt_view key_view;
    uint32_t verdict = VT_BAD;

    require(argc == 4 || argc == 5, "expected three or four arguments");
    scheme = load(argv[1]);
    key_view = decode(argv[2], key);
    require(decode(argv[3], msg).len == 32, "a message has 32 bytes");
    if (argc == 4) {
        sign(scheme, key, msg);
        return 0;
    }
    require(scheme->verify(key_view, msg, decode(argv[4], sig), &verdict) ==
                VT_OK,
            "verification gave no verdict");
    (void)puts(verdict == VT_GOOD ? "good" : "bad");
    return 0;
}
