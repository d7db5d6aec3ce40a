/* SPDX-License-Identifier: Apache-2.0
 *
 * hosting.h - files on data nodes. For the functions with a context, ownership,
 * threads and errors are as in ledger/module.h. The others borrow their
 * arguments, cannot fail, and run on any thread.
 */
#ifndef VT_MODULES_HOSTING_HOSTING_H
#define VT_MODULES_HOSTING_HOSTING_H

#include "ledger/ledger.h"
#include "modules/hosting/schema.h"

#define VT_DAY_MS UINT64_C(86400000)

struct vt_hash vt_file_id(const struct vt_address *owner,
                          const struct vt_hash *root, uint64_t size);
static inline uint64_t vt_piece_count(uint64_t size)
{
    return (size + VT_PIECE_BYTES - 1) / VT_PIECE_BYTES;
}
void vt_piece_leaf(struct vt_view piece, struct vt_hash *out);
/* The number of the piece that this node must show in this period. */
uint64_t vt_challenge_piece(const struct vt_hosting_period *period,
                            const struct vt_hosted_file *file,
                            const struct vt_address *node);
/* A holder that has missed a whole period can be replaced. */
static inline int vt_holder_has_lapsed(const struct vt_file_holder *holder,
                                       const struct vt_hosting_period *period)
{
    return holder->period + 1 < period->number;
}

enum vt_rent_state {
    VT_RENT_PAID,
    VT_RENT_WARNING, /* the deposit ends within [fees] warning */
    VT_RENT_GRACE,   /* it has ended, within [fees] grace */
    VT_RENT_SUSPENDED,
    VT_RENT_ERASED
};
/* The time at which the deposit ends; INT64_MAX if it never does. */
int64_t vt_rent_due_ms(const struct vt_hosted_file *file);
enum vt_rent_state vt_rent_state(const struct vt_rules *rules,
                                 const struct vt_hosted_file *file,
                                 int64_t time_ms);
/* The rent of a day at the current price, in smallest units. */
uint64_t vt_rent_daily(const struct vt_rules *rules, uint64_t size,
                       uint32_t copies);

/* Credits equal parts of `amount` of the gas asset to the file's current
 * holders. Returns what is left, which the caller must credit to somebody. */
struct vt_amount vt_hosting_share(struct vt_exec *x, const struct vt_hash *id,
                                  struct vt_amount amount);

/* The account that may erase or change the file: its owner, unless it was
 * handed over. */
struct vt_address vt_file_keeper(struct vt_ledger_store *store,
                                 const struct vt_hosted_file *file);
/* Hands over a public file that `from` keeps, and leaves any other alone. The
 * caller authorises that. The field `owner` stays, because clients check the
 * id against it, and so the deposit stays that account's. */
void vt_file_hand_over(struct vt_exec *x, const struct vt_hash *id,
                       const struct vt_address *from,
                       const struct vt_address *to);

/* The address of zeros stands for no subject. */
int vt_subject_is_set(const struct vt_address *subject);
static inline int vt_file_has_subject(const struct vt_hosted_file *file)
{
    return vt_subject_is_set(&file->subject);
}
/* Whether the account is the file's owner or subject. Both may erase it. */
int vt_file_is_party(const struct vt_hosted_file *file,
                     const struct vt_address *account);
/* Who chooses the other readers. The result points into the file. */
const struct vt_address *vt_file_grantor(const struct vt_hosted_file *file);
/* A grant ends with its reader's key. Unless the reader is a party, it also
 * ends with the key of the grantor. */
enum vt_grant_state {
    VT_GRANT_VALID,
    VT_GRANT_ENDED_BY_READER,
    VT_GRANT_ENDED_BY_GRANTOR
};
/* For JSON: "reader" or "grantor" if the grant is a stored one that has ended,
 * and otherwise NULL. */
const char *vt_grant_ended_by(const struct vt_describe *d,
                              const struct vt_tx_read_grant *grant);
/* Data nodes serve a private file only to its parties, to readers with a valid
 * grant, and to one another. */
int vt_file_is_for(const struct vt_state *state,
                   const struct vt_hosted_file *file,
                   const struct vt_address *account);

int vt_data_node_url_is_good(struct vt_view url);
/* The certificate may still be bound to the account's Ethereum form. */
int vt_data_node_is_certified(const struct vt_rules *rules,
                              struct vt_ledger_store *store,
                              const struct vt_address *account,
                              int64_t time_ms);
/* The same for a registered node, outside a transaction. It disregards the
 * expiry, after which the node's copies lapse. */
bool vt_data_node_keeps_role(const struct vt_state *state,
                             const struct vt_address *account);

#endif
