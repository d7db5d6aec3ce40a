/* SPDX-License-Identifier: Apache-2.0
 *
 * certificate.h - the service's own certificate, which it reloads when the
 * files are replaced. Thread: the server's.
 */
#ifndef VT_COMMON_CERTIFICATE_H
#define VT_COMMON_CERTIFICATE_H

#include "../../common/http/http.h"
#include "worker.h"

struct web_certificate;

/* The gate's `https` is a struct web_certificate. */
extern const struct vt_gate_tls web_tls;

/* Copies the paths. Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. */
vt_status web_certificate_new(const char *chain, const char *key,
                              struct web_certificate **out, struct vt_err *err);
/* Open connections may outlive it. NULL is fine. */
void web_certificate_free(struct web_certificate *certificate);
/* Loads changed files. Returns NULL, or what the operator must mend: unusable
 * files leave the previous certificate in use. The text lasts until the next
 * call. */
const char *web_certificate_refresh(struct web_certificate *certificate,
                                    const struct sv_worker *worker);

#endif
