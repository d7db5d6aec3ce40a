/* SPDX-License-Identifier: Apache-2.0
 *
 * gas.c - see gas.h.
 */
#include "gas.h"

#include "answer.h"

#define SIGNATURE_GAS 10000u
#define PROBE_GAS 1000000u
/* A new storage slot costs 22,100 before EIP-8037, and over 100,000 with it. */
#define CHEAP_SLOT_MAX 44200u

struct figures {
    uint32_t
        transfer; /* Signatures cover it, so a rate's value never changes. */
    uint32_t pay; /* what `pay` needs besides, with some to spare */
};

/* The second rate has room for four new slots of a token, and three of the
 * vault. */
static struct figures figures_of(uint64_t rate)
{
    return rate <= 1 ? (struct figures){400000, 130000}
                     : (struct figures){800000, 430000};
}

/* Networks adopt new prices on their own dates, so it measures one. */
vt_status eth_ask_rate(struct vt_ad *ad, uint64_t *rate, struct vt_err *err)
{
    static const struct eth_bytes code = {
        16,
        {0x5a,                   /* GAS */
         0x60, 0x01, 0x80, 0x55, /* SSTORE 1 in the slot 1 */
         0x5a, 0x90, 0x03,       /* subtract GAS from the earlier one */
         0x60, 0x00, 0x52, 0x60, 0x20, 0x60, 0x00, 0xf3 /* and return that */}};
    uint8_t used_be[ETH_WORD];
    const vt_status status =
        eth_ask_words(ad, (struct eth_call){.data = &code, .gas = PROBE_GAS},
                      used_be, 1, err);

    *rate = status == VT_OK && eth_divide(used_be, 1) > CHEAP_SLOT_MAX ? 2 : 1;
    /* A node that runs no such code must not stop all payouts. */
    return status == VT_E_DENIED || status == VT_E_INVALID ? VT_OK : status;
}

uint32_t eth_transfer_gas(uint64_t rate)
{
    return figures_of(rate).transfer;
}

uint32_t eth_payout_gas(const struct vt_ad_payout *payout)
{
    const struct figures gas = figures_of(payout->rate);
    const uint32_t threshold = payout->vault->threshold;

    return gas.transfer + gas.pay +
           SIGNATURE_GAS *
               (threshold < VT_AD_KEYS_MAX ? threshold : VT_AD_KEYS_MAX);
}
