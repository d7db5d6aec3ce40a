/* SPDX-License-Identifier: Apache-2.0
 *
 * applications.h - the state of an application. Ownership, threads and errors
 * are as in ledger/store.h.
 */
#ifndef VT_MODULES_APPLICATIONS_APPLICATIONS_H
#define VT_MODULES_APPLICATIONS_APPLICATIONS_H

#include "ledger/ledger.h"
#include "modules/applications/schema.h"

enum vt_app_state {
    VT_APP_ACTIVE,
    VT_APP_RENT_WARNING,
    VT_APP_RENT_GRACE,
    /* In these three it is suspended. */
    VT_APP_RENT_UNPAID,
    VT_APP_ERASED, /* its bundle */
    VT_APP_NO_CERTIFICATE,
    VT_APP_RETIRED /* or unknown */
};

struct vt_app {
    struct vt_application entry;
    struct vt_tx_app_publish version; /* the current one */
    struct vt_hosted_file bundle;     /* of that version */
};

/* Loads an application into *out, and returns its state at a block time. */
enum vt_app_state vt_app_find(struct vt_ledger_store *store,
                              const struct vt_rules *rules, struct vt_view name,
                              int64_t time_ms, struct vt_app *out);

/* Saves the application with this current version, or with 0 as retired, and
 * updates the index by bundle. The caller authorises that. */
void vt_app_set_current(struct vt_exec *x, struct vt_application *app,
                        uint32_t number);

/* The id of the hold with what an account has prepaid for itself: the name of
 * the application, padded with zeros. `name` has at most VT_APP_NAME_MAX bytes.
 */
struct vt_hash vt_prepaid_own_id(struct vt_view name);
/* The id of the hold with what `payer` has prepaid for `account`. */
struct vt_hash vt_prepaid_id(const struct vt_address *payer,
                             const struct vt_address *account,
                             struct vt_view name);

#endif
