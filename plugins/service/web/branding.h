/* SPDX-License-Identifier: Apache-2.0
 *
 * branding.h - the operator's name, logo and choice of the wallet's sections.
 *
 * Thread: init to read and free, and the server's in between.
 */
#ifndef WEB_BRANDING_H
#define WEB_BRANDING_H

#include "../common/reply.h"
#include "../common/worker.h"

#include <jansson.h>

#define WEB_LOGO_PATH "/logo"

struct web_branding {
    json_t *members; /* what /config.json says of it */
    uint8_t *logo;   /* NULL without one */
    size_t logo_len;
    const char *logo_type;
};

/* The values of the options; "" leaves the default. */
struct web_branding_args {
    const char *name, *logo, *wallet_sections;
};

/* Reads the logo's file. Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. Call
 * web_branding_fini in any case; a zeroed structure is fine too. */
vt_status web_branding_read(const struct web_branding_args *args,
                            struct web_branding *out, struct vt_err *err);
void web_branding_fini(struct web_branding *branding);
/* Ends the request. */
void web_branding_serve_logo(const struct web_branding *branding,
                             struct vt_http_call *request);

#endif
