/* SPDX-License-Identifier: Apache-2.0
 *
 * till.c - the contract that the ledger simulation deploys. It is assembled
 * here, so that the simulator needs no compiler.
 */
#include "modules/contracts/sim/part.h"

static const char interface[] =
    "{\"name\":\"Till%u\","
    "\"storage\":[{\"name\":\"notes\",\"key\":[\"int\"],\"value\":\"int\"}],"
    "\"methods\":[{\"name\":\"run\",\"payable\":true,"
    "\"params\":[{\"name\":\"request\",\"type\":\"string\"}]}]}";

/* The input ["run","REQUEST"] is copied to address 16, so the letter of the
 * operation lies at 24. The locals are the input's length and an index. */
/* clang-format off */
static const uint8_t code[] = {
    0, 'a', 's', 'm', 1, 0, 0, 0,
    /* types: (i32 i32 i32) -> i32, (i32), () */
    1, 15, 3, 0x60, 3, 0x7f, 0x7f, 0x7f, 1, 0x7f, 0x60, 1, 0x7f, 0, 0x60, 0, 0,
    /* imports */
    2, 26, 2,
    2, 'v', 't', 7, 'r', 'e', 'q', 'u', 'e', 's', 't', 0, 0,
    2, 'v', 't', 6, 'a', 'n', 's', 'w', 'e', 'r', 0, 1,
    /* one function, one page of memory, and their exports */
    3, 2, 1, 2,
    5, 3, 1, 0, 1,
    7, 20, 2,
    6, 'm', 'e', 'm', 'o', 'r', 'y', 2, 0,
    7, 'v', 't', '_', 'c', 'a', 'l', 'l', 0, 2,
    /* the function */
    10, 104, 1, 102, 1, 2, 0x7f,
    /* length = request(input, "[]"); answer(16) */
    0x41, 0, 0x41, 0, 0x41, 2, 0x10, 0, 0x21, 0, 0x41, 16, 0x10, 1,
    /* if (length < 13) return */
    0x20, 0, 0x41, 13, 0x48, 0x0d, 0,
    /* do */
    0x03, 0x40,
    /* if (input[i] == '\'') input[i] = '"' */
    0x20, 1, 0x2d, 0, 16, 0x41, '\'', 0x46, 0x04, 0x40,
    0x20, 1, 0x41, '"', 0x3a, 0, 16, 0x0b,
    /* if (input[i] == '`') input[i] = '\'' */
    0x20, 1, 0x2d, 0, 16, 0x41, 0xe0, 0, 0x46, 0x04, 0x40,
    0x20, 1, 0x41, '\'', 0x3a, 0, 16, 0x0b,
    /* while (++i < length) */
    0x20, 1, 0x41, 1, 0x6a, 0x22, 1, 0x20, 0, 0x48, 0x0d, 0, 0x0b,
    /* if (request(memory[24] - 'a', 25, length - 11) < 0) trap */
    0x41, 24, 0x2d, 0, 0, 0x41, 0xe1, 0, 0x6b,
    0x41, 25, 0x20, 0, 0x41, 11, 0x6b, 0x10, 0,
    0x41, 0, 0x48, 0x04, 0x40, 0x00, 0x0b,
    0x0b,
    /* "[]" at address 0 */
    11, 8, 1, 0, 0x41, 0, 0x0b, 2, '[', ']'};
/* clang-format on */

struct vt_view vt_till_code(void)
{
    return vt_view_of(code, sizeof code);
}

void vt_till_runtime(struct vt_buf *out)
{
    /* The section of exports, with the mark of a large runtime. */
    static const char exports[] = "\x07\x13\x01\x0f"
                                  "vt_cpython_call\0\x02";
    const size_t from = 62, to = from + 22;

    (void)vt_buf_put(out, code, from);
    (void)vt_buf_put(out, exports, sizeof exports - 1);
    (void)vt_buf_put(out, code + to, sizeof code - to);
}

void vt_till_package(uint32_t version, struct vt_buf *out)
{
    struct vt_buf text = VT_BUF_INIT(VT_INTERFACE_MAX);

    (void)vt_buf_printf(&text, interface, version);
    (void)vt_package_encode(
        &(struct vt_package){.magic = VT_PACKAGE_MAGIC,
                             .bytecode = vt_view_str("wasm"),
                             .interface = vt_buf_view(&text),
                             .code = vt_till_code()},
        out);
    vt_buf_fini(&text);
}

struct vt_tx_invoke vt_till_call(struct vt_lsim_chain *c,
                                 struct vt_address till, const char *request)
{
    return (struct vt_tx_invoke){
        .act = VT_INVOKE_CALL,
        .contract = till,
        .input = vt_view_str(vt_lsim_text(c, "[\"run\",\"%s\"]", request))};
}

const char *vt_till_address_text(struct vt_lsim_chain *c,
                                 const struct vt_address *address)
{
    char text[91];

    (void)vt_address_format(c->parent == NULL ? "vt" : "vs", address, text);
    return vt_lsim_text(c, "%s", text);
}

const char *vt_till_asset_text(struct vt_lsim_chain *c,
                               const struct vt_hash *asset)
{
    char text[2 * VT_HASH_LEN + 1];

    vt_hex_encode(asset->b, VT_HASH_LEN, text);
    return vt_lsim_text(c, "%s", text);
}
