/* SPDX-License-Identifier: Apache-2.0
 *
 * solidity.c - the fuzz target for Solidity's call data. The first line of the
 * input is an interface, and the rest is the arguments of its first method.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "fuzz/targets.h"
#include "modules/evm/abi.h"
#include "modules/evm/evm.h"

static const struct vt_rules rules = {
    .version = 3, .token_name = "BVC", .gas_name = "BVG"};

/* `json` is ["method",ARGUMENT]. */
static void encode_again(struct vt_abi *abi,
                         const struct vt_declaration *method,
                         struct vt_view json, struct vt_view bytes)
{
    const size_t start = method->name.len + sizeof "[\"\"," - 1;
    struct vt_buf again = VT_BUF_INIT(VT_ABI_BYTES_MAX);

    vt_fuzz_must(
        vt_abi_write_result(abi, method->members[0].type,
                            vt_view_of(json.ptr + start, json.len - start - 1),
                            &again) &&
            vt_view_eq(vt_buf_view(&again), bytes),
        "an accepted argument encodes to the same bytes");
    vt_buf_fini(&again);
}

static void check_call(struct vt_exec *x, const struct vt_interface *interface,
                       struct vt_view bytes)
{
    const struct vt_declaration *method = interface->methods.items;
    struct vt_abi abi = {.x = x, .gas_max = UINT32_MAX, .err = VT_ERR_INIT};
    struct vt_buf data = VT_BUF_INIT(VT_ABI_BYTES_MAX);
    struct vt_buf json = VT_BUF_INIT(VT_ABI_BYTES_MAX);
    uint8_t hash[VT_HASH_LEN];

    (void)vt_abi_signature(&abi, method, method->count, &data);
    vt_keccak256(vt_buf_view(&data), hash);
    vt_buf_clear(&data);
    (void)vt_buf_put(&data, hash, VT_ABI_SELECTOR_LEN);
    (void)vt_buf_put(&data, bytes.ptr, bytes.len);
    if (!vt_abi_read_call(&abi, interface, vt_buf_view(&data), &json)) {
        vt_fuzz_must(abi.error != NULL && abi.err.text[0] != '\0',
                     "a refusal has a reason");
    } else if (method->count == 1 && interface->methods.count == 1) {
        encode_again(&abi, method, vt_buf_view(&json), bytes);
    }
    vt_buf_fini(&data);
    vt_buf_fini(&json);
}

void vt_fuzz_solidity(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    static const uint8_t seed[16];
    const uint8_t *end =
        bytes.len == 0 ? NULL : memchr(bytes.ptr, '\n', bytes.len);
    const size_t len = end == NULL ? 0 : (size_t)(end - bytes.ptr);
    struct vt_interface *interface = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_view text;

    (void)self;
    (void)vt_abi_read_error(bytes, &text);
    if (vt_interface_parse(vt_view_of(bytes.ptr, len), &interface, &err) !=
        VT_OK) {
        return;
    }
    if (interface->methods.count > 0) {
        struct vt_state *state = vt_state_new();
        struct vt_ledger_store store;
        struct vt_exec x = {.rules = &rules, .store = &store};

        vt_store_init(&store, state, seed);
        check_call(&x, interface,
                   vt_view_of(bytes.ptr + len + 1, bytes.len - len - 1));
        vt_store_fini(&store);
        vt_state_unref(state);
    }
    vt_interface_free(interface);
}
