/* SPDX-License-Identifier: Apache-2.0
 *
 * scheme.h - what the plugins p256, passkey, sm2 and mldsa have in common.
 */
#ifndef VT_SIGNATURE_COMMON_SCHEME_H
#define VT_SIGNATURE_COMMON_SCHEME_H

#include <vt/plugin.h>
#include <vt/signature.h>

#include <stdio.h>

typedef vt_status (*scheme_verify_fn)(struct vt_view pk, const uint8_t msg[32],
                                      struct vt_view sig, uint32_t *verdict);

/* verify_many for a scheme that gains nothing from batches. */
static inline vt_status scheme_verify_each(scheme_verify_fn verify,
                                           struct vt_tab items,
                                           uint8_t *verdicts)
{
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < items.count && status == VT_OK; i++) {
        const struct vt_sig_item *item = VT_AT(struct vt_sig_item, items, i);
        uint32_t verdict = VT_BAD;

        status = verify(item->pk, item->msg, item->sig, &verdict);
        verdicts[i] = (uint8_t)verdict;
    }
    return status;
}

/* Some builds and configurations of OpenSSL leave algorithms out. This makes
 * such a node refuse the plugin when it loads it. Returns VT_OK, or
 * VT_E_INTERNAL with err. Thread: any. */
static inline vt_status scheme_self_test(const struct vt_signature *scheme,
                                         struct vt_err *err)
{
    const uint8_t seed[32] = {1};
    uint8_t msg[32] = {2};
    uint8_t sk[32];
    uint8_t pk[2048];
    uint8_t sig[4096];
    uint32_t len = 0;
    uint32_t intact = VT_BAD;
    uint32_t altered = VT_GOOD;

    if (scheme->keypair(seed, sk, pk) == VT_OK &&
        scheme->sign(sk, msg, sig, &len) == VT_OK) {
        const struct vt_view key = {pk, scheme->pk_len};
        const struct vt_view signature = {sig, len};

        (void)scheme->verify(key, msg, signature, &intact);
        msg[0] ^= 1;
        (void)scheme->verify(key, msg, signature, &altered);
    }
    if (intact == VT_GOOD && altered == VT_BAD) {
        return VT_OK;
    }
    err->code = VT_E_INTERNAL;
    (void)snprintf(err->text, sizeof err->text,
                   "OpenSSL cannot sign and verify for the scheme %s; install "
                   "or enable a provider that has its algorithms",
                   scheme->scheme);
    return VT_E_INTERNAL;
}

/* Defines the plugin `stem`, which offers the struct vt_signature `table`.
 * Hosts take keys and signatures of more than 64 and 256 bytes from the `minor`
 * version 2 of the ABI on. */
#define SCHEME_PLUGIN_DEFINE(stem, table, minor)                               \
    SCHEME_PLUGIN_OFFER(stem, table, minor, {VT_IF_SIGNATURE, &(table)})
/* The same with a list of interfaces, which includes that table. */
#define SCHEME_PLUGIN_OFFER(stem, table, minor, ...)                           \
    static vt_status self_test(const struct vt_host *host, struct vt_err *err) \
    {                                                                          \
        (void)host;                                                            \
        return scheme_self_test(&(table), err);                                \
    }                                                                          \
    static const struct vt_iface ifaces[] = {__VA_ARGS__};                     \
    VT_PLUGIN_DEFINE(stem) = {.magic = VT_PLUGIN_MAGIC,                        \
                              .size = VT_UPTO(struct vt_plugin, self_test),    \
                              .abi_major = VT_ABI_MAJOR,                       \
                              .abi_minor = (minor),                            \
                              .flags = VT_PF_DETERMINISTIC,                    \
                              .protocol = 1,                                   \
                              .id = "org.vtchain." #stem,                      \
                              .name = #stem,                                   \
                              .version = "0.4.0",                              \
                              .vendor = "VTChain",                             \
                              .license = "Apache-2.0",                         \
                              .url = "https://vtchain.org",                    \
                              .build = "",                                     \
                              .ifaces = VT_TAB(ifaces),                        \
                              .needs = VT_TAB_NONE,                            \
                              .keys = VT_TAB_NONE,                             \
                              .self_test = self_test}

#endif
