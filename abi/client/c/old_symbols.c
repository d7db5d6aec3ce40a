/* SPDX-License-Identifier: Apache-2.0
 *
 * old_symbols.c - the sending functions for programs linked against 0.2.0.
 *
 * That library ignores the option `request_id`, so a newer program could pay
 * twice with it. These functions therefore have a newer symbol version, without
 * which the loader refuses to start such a program.
 */
#include "vtchain-client.h"

#if __has_attribute(symver)
#define OLD_SYMBOL(name, function)                                             \
    __attribute__((symver(#name "@VTCHAIN_CLIENT_1"),                          \
                   visibility("default"))) __typeof__(name) function
#else
#define OLD_SYMBOL(name, function)                                             \
    __asm__(".symver " #function ", " #name "@VTCHAIN_CLIENT_1");              \
    __attribute__((visibility("default"))) __typeof__(name) function
#endif

OLD_SYMBOL(vtc_tx_send, old_tx_send);
OLD_SYMBOL(vtc_pay, old_pay);

void old_tx_send(vtc_tx *tx, const vtc_key *key,
                 const vtc_send_options *options, vtc_error *error)
{
    vtc_tx_send(tx, key, options, error);
}

vtc_tx *old_pay(vtc_client *client, const vtc_key *key, const char *to,
                const char *amount, const vtc_send_options *options,
                vtc_error *error)
{
    return vtc_pay(client, key, to, amount, options, error);
}
