/* SPDX-License-Identifier: Apache-2.0
 *
 * puppet.c - see puppet.h.
 */
#include "modules/evm/sim/puppet.h"

#include "base/bytes.h"
#include "modules/contracts/contracts.h"

enum { HEAD = sizeof(struct vt_puppet_order), CREATION_LEN = 9, LEN = 107 };
enum { JUDGE = 56, DONE = 78, DESTROY = 82, CREATE = 84, STATIC = 96 };

/* clang-format off */
static const uint8_t creation[] = {
    /* Return the code that follows. */
    0x60, LEN, 0x80, 0x60, CREATION_LEN, 0x5f, 0x39, 0x5f, 0xf3,
    /* The stack gets the act, the length of the payload and the target. */
    0x5f, 0x35, 0x60, 248, 0x1c, 0x80, 0x15, 0x60, DONE, 0x57,
    0x60, HEAD, 0x36, 0x03, 0x80, 0x60, HEAD, 0x5f, 0x37,
    0x60, 1, 0x35, 0x60, 96, 0x1c,
    0x82, 0x60, VT_PUPPET_DESTROY, 0x14, 0x60, DESTROY, 0x57,
    0x82, 0x60, VT_PUPPET_CREATE, 0x14, 0x60, CREATE, 0x57,
    0x82, 0x60, VT_PUPPET_STATIC, 0x14, 0x60, STATIC, 0x57,
    /* CALL */
    0x5f, 0x5f, 0x83, 0x5f, 0x60, 21, 0x35, 0x85, 0x5a, 0xf1,
    /* JUDGE: revert unless (success || act == TRY) && act != REVERT. */
    0x5b, 0x83, 0x60, VT_PUPPET_TRY, 0x14, 0x17,
    0x83, 0x60, VT_PUPPET_REVERT, 0x14, 0x15, 0x16,
    0x3d, 0x5f, 0x5f, 0x3e, 0x60, DONE, 0x57, 0x3d, 0x5f, 0xfd,
    /* DONE */
    0x5b, 0x3d, 0x5f, 0xf3,
    /* DESTROY */
    0x5b, 0xff,
    /* CREATE */
    0x5b, 0x81, 0x5f, 0x60, 21, 0x35, 0xf0, 0x15, 0x15, 0x60, JUDGE, 0x56,
    /* STATIC */
    0x5b, 0x5f, 0x5f, 0x83, 0x5f, 0x84, 0x5a, 0xfa, 0x60, JUDGE, 0x56};
/* clang-format on */

_Static_assert(sizeof creation == CREATION_LEN + LEN, "LEN is the code's");

struct vt_view vt_puppet_creation(void)
{
    return vt_view_of(creation, sizeof creation);
}

void vt_puppet_put_order(enum vt_puppet_act act, const uint8_t target[20],
                         struct vt_amount wei, struct vt_buf *out)
{
    struct vt_puppet_order order = {.act = (uint8_t)act};

    memcpy(order.target, target, sizeof order.target);
    vt_run_amount(wei, order.value);
    (void)vt_buf_put(out, &order, sizeof order);
}

void vt_puppet_put_selector(const char *signature, struct vt_buf *out)
{
    uint8_t hash[32];

    vt_keccak256(vt_view_str(signature), hash);
    (void)vt_buf_put(out, hash, 4);
}

void vt_puppet_put_address(const uint8_t address[20], struct vt_buf *out)
{
    uint8_t word[32] = {0};

    memcpy(word + sizeof word - VT_ETH_ADDRESS_LEN, address,
           VT_ETH_ADDRESS_LEN);
    (void)vt_buf_put(out, word, sizeof word);
}

void vt_puppet_put_number(uint64_t number, struct vt_buf *out)
{
    uint8_t word[32];

    vt_run_amount(vt_amount_u64(number), word);
    (void)vt_buf_put(out, word, sizeof word);
}

void vt_puppet_put_text_call(const char *signature, const char *text,
                             struct vt_buf *out)
{
    static const uint8_t zeros[32];
    const size_t len = strlen(text);

    vt_puppet_put_selector(signature, out);
    vt_puppet_put_number(sizeof zeros, out);
    vt_puppet_put_number(len, out);
    (void)vt_buf_put(out, text, len);
    (void)vt_buf_put(out, zeros, -len % sizeof zeros);
}
