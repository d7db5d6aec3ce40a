/* SPDX-License-Identifier: Apache-2.0
 *
 * interface.c - the fuzz target for contract interfaces and their values. The
 * first line of the input is an interface, and the rest is JSON or a
 * wording.ini.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "fuzz/targets.h"
#include "ledger/rules.h"
#include "modules/contracts/cli/wording.h"

static const struct vt_rules rules = {.token_name = "BVC", .gas_name = "BVG"};

static void check_input(const struct vt_interface *interface,
                        struct vt_view json)
{
    struct vt_buf once = VT_BUF_INIT(65536);
    struct vt_buf twice = VT_BUF_INIT(65536);
    struct vt_err err = VT_ERR_INIT;
    const struct vt_declaration *method;

    if (vt_input_check(&rules, interface, json, &method, &once, &err) ==
        VT_OK) {
        vt_fuzz_must(vt_input_check(&rules, interface, vt_buf_view(&once),
                                    &method, &twice, &err) == VT_OK &&
                         vt_view_eq(vt_buf_view(&once), vt_buf_view(&twice)),
                     "the canonical form is its own canonical form");
    }
    vt_buf_fini(&once);
    vt_buf_fini(&twice);
}

static void check_key(const struct vt_declaration *storage, struct vt_view json)
{
    struct vt_buf key = VT_BUF_INIT(65536);
    struct vt_buf parts = VT_BUF_INIT(65536);
    struct vt_buf again = VT_BUF_INIT(65536);
    struct vt_err err = VT_ERR_INIT;

    (void)vt_storage_key_decode(storage, json, &again);
    vt_buf_clear(&again);
    (void)vt_buf_put_u8(&parts, '[');
    if (storage->count > 0 &&
        vt_storage_key_encode(&rules, storage, json, &key, &err) == VT_OK &&
        vt_storage_key_decode(storage, vt_buf_view(&key), &parts) &&
        parts.failed == VT_OK) {
        parts.data[parts.len - 1] = ']';
        vt_fuzz_must(vt_storage_key_encode(&rules, storage, vt_buf_view(&parts),
                                           &again, &err) == VT_OK &&
                         vt_view_eq(vt_buf_view(&key), vt_buf_view(&again)),
                     "a decoded key encodes to the same bytes");
    }
    vt_buf_fini(&key);
    vt_buf_fini(&parts);
    vt_buf_fini(&again);
}

static void check_wording(const struct vt_interface *plain,
                          struct vt_view settings, struct vt_view wording)
{
    struct vt_buf text = VT_BUF_INIT(1u << 20);
    struct vt_json *json = NULL;
    struct vt_json *out = NULL;
    struct vt_interface *worded = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_json_parse(plain->text, plain->text.len, &json, NULL) != VT_OK) {
        return;
    }
    if (vt_wording_apply(settings, wording, json, &out, &err) == VT_OK) {
        vt_fuzz_must(
            vt_json_print(out, 0, &text) == VT_OK &&
                vt_interface_parse(vt_buf_view(&text), &worded, &err) ==
                    VT_OK &&
                vt_interface_check_upgrade(plain, worded, &err) == VT_OK,
            "wording gives a valid and compatible interface");
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refusal has a reason");
    }
    vt_interface_free(worded);
    vt_json_free(json);
    vt_json_free(out);
    vt_buf_fini(&text);
}

void vt_fuzz_interface(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    const uint8_t *end =
        bytes.len == 0 ? NULL : memchr(bytes.ptr, '\n', bytes.len);
    const size_t len = end == NULL ? 0 : (size_t)(end - bytes.ptr);
    struct vt_interface *interface;
    struct vt_err err = VT_ERR_INIT;

    (void)self;
    if (vt_interface_parse(vt_view_of(bytes.ptr, len), &interface, &err) !=
        VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "a refusal has a reason");
        return;
    }
    bytes = vt_view_of(end, bytes.len - len);
    vt_fuzz_must(vt_interface_check_upgrade(interface, interface, &err) ==
                     VT_OK,
                 "an interface is compatible with itself");
    check_input(interface, bytes);
    check_wording(interface, vt_view_str(""), bytes);
    check_wording(interface, bytes, vt_view_str(""));
    for (uint32_t i = 0; i < interface->storage.count; i++) {
        check_key(&interface->storage.items[i], bytes);
    }
    vt_interface_free(interface);
}
