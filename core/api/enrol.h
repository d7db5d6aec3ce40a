/* SPDX-License-Identifier: Apache-2.0
 *
 * enrol.h - a registration authority over HTTPS, and asking one.
 *
 * POST /enrol {request, token}: request is a certificate request in PEM form,
 * token may be "". The answer is {state "issued", id, chain, ca, crl}, {state
 * "waiting", id}, or {error}. Who sends the same request again learns what
 * became of it.
 */
#ifndef VT_API_ENROL_H
#define VT_API_ENROL_H

#include "json/json.h"
#include "net/loop.h"

struct vt_enrol;

struct vt_enrol_args {
    struct vt_loop *loop;
    const char *listen;      /* address:port, any address */
    const char *dir;         /* of the authority, see identity/authority.h */
    struct vt_view password; /* of its keys, ptr NULL: none; borrowed */
    int64_t valid_ms;        /* of the certificates it issues */
};
/* vt_authority_server must have made the certificate it shows. Listens; answers
 * once the loop runs. Returns VT_OK, VT_E_INVALID for the address, VT_E_IO,
 * VT_E_DENIED for the files, VT_E_NOMEM. */
vt_status vt_enrol_new(const struct vt_enrol_args *args, struct vt_enrol **out,
                       struct vt_err *err);
void vt_enrol_free(struct vt_enrol *enrol); /* NULL is fine */
/* Tries the address, and the certificate if there is one yet. Uses listen, dir
 * and password, writes nothing, and returns as vt_enrol_new. */
vt_status vt_enrol_check(const struct vt_enrol_args *args, struct vt_err *err);

struct vt_enrol_order {
    const char *url;     /* https://host:port */
    const char *token;   /* "secret:pin"; ":pin" waits for approval */
    const char *request; /* PEM */
};
/* Asks once, blocking. The server is known by the pin alone. Returns VT_OK and
 * the answer (vt_json_free it); VT_E_INVALID for url or token; VT_E_IO; VT_E_
 * DENIED with the words of the authority. Thread: any. */
vt_status vt_enrol_ask(const struct vt_enrol_order *order, struct vt_json **out,
                       struct vt_err *err);

#endif
