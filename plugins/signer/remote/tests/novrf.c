/* SPDX-License-Identifier: Apache-2.0
 *
 * novrf.c - a careless signer for tests: it has no VRF, accepts any URI, claims
 * a guard that it lacks, and answers with zeros.
 */
#include <vt/plugin.h>
#include <vt/signer.h>

#include <string.h>

struct vt_signer_key {
    int unused;
};

static vt_status open_key(const struct vt_host *host,
                          const struct vt_signer_args *args,
                          struct vt_signer_key **out, struct vt_err *err)
{
    static struct vt_signer_key key;

    (void)host, (void)args, (void)err;
    *out = &key;
    return VT_OK;
}

static void close_key(struct vt_signer_key *key)
{
    (void)key;
}

static vt_status public_key(struct vt_signer_key *key, uint64_t timeout_ns,
                            struct vt_signer_info *out, struct vt_err *err)
{
    (void)key, (void)timeout_ns, (void)err;
    memcpy(out->scheme, "schnorr", sizeof "schnorr");
    out->flags = VT_SIGNER_HAS_GUARD;
    out->pk_len = 32;
    return VT_OK;
}

static vt_status sign(struct vt_signer_key *key,
                      const struct vt_sign_request *request, uint8_t *out,
                      uint32_t *out_len, struct vt_err *err)
{
    (void)key, (void)request, (void)err;
    *out_len = 64;
    memset(out, 0, *out_len);
    return VT_OK;
}

static const struct vt_signer_table table = {
    VT_UPTO(struct vt_signer_table, sign),
    VT_SIGNER_HAS_GUARD,
    open_key,
    close_key,
    public_key,
    sign};
static const struct vt_iface ifaces[] = {{VT_IF_SIGNER, &table}};

VT_PLUGIN_DEFINE(novrf) = {.magic = VT_PLUGIN_MAGIC,
                           .size = VT_UPTO(struct vt_plugin, self_test),
                           .abi_major = VT_ABI_MAJOR,
                           .abi_minor = 2,
                           .protocol = 1,
                           .id = "org.vtchain.test.novrf",
                           .name = "novrf",
                           .version = "1.0",
                           .vendor = "VTChain",
                           .license = "Apache-2.0",
                           .url = "",
                           .build = "",
                           .ifaces = VT_TAB(ifaces)};
