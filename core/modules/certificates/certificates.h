/* SPDX-License-Identifier: Apache-2.0
 *
 * certificates.h - registrars and revocation reasons. Thread: any.
 */
#ifndef VT_MODULES_CERTIFICATES_CERTIFICATES_H
#define VT_MODULES_CERTIFICATES_CERTIFICATES_H

#include "ledger/ledger.h"
#include "modules/certificates/schema.h"

#define VT_RULES_ENROLLMENTS 3u
#define VT_REGISTRARS_BYTES (1u + VT_REGISTRARS_MAX * VT_ADDRESS_LEN)

/* The current registrars, borrowed from the rules or the state. Returns VT_OK
 * or a read error. */
vt_status vt_registrars_get(const struct vt_rules *rules,
                            const struct vt_state *state,
                            struct vt_tx_registrars *out);
int vt_is_registrar(struct vt_ledger_store *store, const struct vt_rules *rules,
                    const struct vt_address *address);
/* Returns 0 for an unknown name. */
int vt_revocation_number(const char *name, uint8_t *out);

/* An account that had not signed yet may be bound or revoked under this. */
struct vt_address vt_ethereum_form(const struct vt_address *account);
/* The address under which a signer's certificate is bound. One that was given
 * to its Ethereum form moves only when its next transaction is executed, so
 * whatever admits that transaction must ask here. */
struct vt_address vt_participant_form(const struct vt_rules *rules,
                                      struct vt_ledger_store *store,
                                      const struct vt_address *signer);
/* The roles of an account at a block time, separated by commas. They are empty
 * without a valid certificate. The view is as in ledger/store.h. */
struct vt_view vt_participant_roles(struct vt_ledger_store *store,
                                    const struct vt_address *account,
                                    int64_t time_ms);
/* The same under the address that vt_participant_form gives. */
struct vt_view vt_signer_roles(const struct vt_rules *rules,
                               struct vt_ledger_store *store,
                               const struct vt_address *signer,
                               int64_t time_ms);
int vt_certificate_is_valid(struct vt_ledger_store *store,
                            const struct vt_hash *id, int64_t time_ms);
/* Returns 1, with its id, if the account is bound to a valid certificate that
 * has this bit of config/roles.h. */
int vt_participant_certificate(struct vt_ledger_store *store,
                               const struct vt_address *account,
                               int64_t time_ms, uint32_t role,
                               struct vt_hash *out);
int vt_roles_are_good(struct vt_view roles);
/* Whether the roles of an account include one from the list of an option. */
int vt_roles_have_any(struct vt_view held, const char *list);

#define VT_RULES_REVOKED_ACCOUNTS 4u
/* The bits of the entry `revoked_account`. */
enum vt_revoked_by { VT_REVOKED_HERE = 1, VT_REVOKED_ON_MAIN = 2 };
/* Whether no other registrar in office has revoked a form of the account. */
bool vt_registrar_may_reinstate(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_address *account);
/* Lifting covers the account's other forms. Returns 1 if a bit changes. */
int vt_account_set_revoked(struct vt_exec *x, const struct vt_address *account,
                           enum vt_revoked_by chain, int is_revoked);

#endif
