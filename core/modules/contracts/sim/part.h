/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - the contracts of the ledger simulation, for other parts. The rules
 * of sim/ledger/part.h apply.
 *
 * A till keeps deposits, and passes any request of docs/contract-abi.md on to
 * the ledger. It checks nothing; the simulated users take only what is theirs.
 */
#ifndef VT_MODULES_CONTRACTS_SIM_PART_H
#define VT_MODULES_CONTRACTS_SIM_PART_H

#include "modules/contracts/contracts.h"
#include "sim/parts.h"

/* The VMs that every chain begins with. */
#define VT_LSIM_ENGINES "wasm, relay, checker"

/* An operation is the letter 'a' plus its number. */
#define VT_TILL_PUT "e"
#define VT_TILL_TRANSFER "j"
#define VT_TILL_CALL "k"
#define VT_TILL_SCHEDULE "m"
/* A timer prepays the loading of the code, too. */
#define VT_TILL_LOAD_GAS_MAX 3100000u

struct vt_view vt_till_code(void);
/* Appends the same code as a runtime that needs rule version 3. */
void vt_till_runtime(struct vt_buf *out);
/* Appends the package of a till. Each version is another file. */
void vt_till_package(uint32_t version, struct vt_buf *out);
/* A call for this operation and its arguments, in which an apostrophe stands
 * for a quotation mark, and a backquote for an apostrophe. The input is a text
 * of vt_lsim_text(). */
struct vt_tx_invoke vt_till_call(struct vt_lsim_chain *c,
                                 struct vt_address till, const char *request);
/* These return a text of vt_lsim_text(). */
const char *vt_till_address_text(struct vt_lsim_chain *c,
                                 const struct vt_address *address);
const char *vt_till_asset_text(struct vt_lsim_chain *c,
                               const struct vt_hash *asset);

/* The owner's newest till. If there is none, this waits and deploys one. */
struct vt_address vt_till_of(struct vt_lsim_chain *c, enum vt_lsim_actor owner);
/* Whether the model holds that this contract is paused or retired. */
int vt_till_is_stopped(struct vt_lsim_chain *c,
                       const struct vt_address *address);
/* Whether the model holds that its owner has given it up. */
int vt_till_is_immutable(struct vt_lsim_chain *c,
                         const struct vt_address *address);

/* award.c: the step's user `by` deposits `amount` in Bob's till, which pays the
 * deposit to this address. Returns all that is now undelivered there, or 0 if
 * the deposit has failed. It waits. */
extern const struct vt_address vt_till_nobody;
uint64_t vt_till_pay_nobody(struct vt_lsim_chain *c, const struct vt_hash *id);

/* probe.c: generators that check requests and upgrades. */
void vt_probe_requests(struct vt_lsim_chain *c);
void vt_probe_upgrade(struct vt_lsim_chain *c);
/* Whether a receipt's code blames the contract or its package. */
int vt_till_has_failed(uint32_t code);

/* book.c: a generator that checks a migration in steps. Grace owns its
 * contracts, which hold no funds and are no tills. */
void vt_book_migrate(struct vt_lsim_chain *c);
/* Waits, uploads a package, and returns its id. It turns the apostrophes in
 * `text`, the interface, into quotation marks. */
struct vt_hash vt_book_store(struct vt_lsim_chain *c, const char *bytecode,
                             struct vt_buf *text, struct vt_view code);
/* Returns 0 if the transaction is not about a book. */
int vt_book_predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o);

/* timers.c: a generator that checks the fairness of timers. */
void vt_till_flood_timers(struct vt_lsim_chain *c);

#endif
