/* SPDX-License-Identifier: Apache-2.0
 *
 * uri.h - remote://HOST:PORT/KEY?server=NAME&ca=FILE&cert=FILE&key=FILE.
 * Thread: any.
 */
#ifndef REMOTE_URI_H
#define REMOTE_URI_H

#include <vt/signer.h>

#define REMOTE_NAME_SIZE 256u
#define REMOTE_PATH_SIZE 4096u

struct remote_uri {
    char host[REMOTE_NAME_SIZE]; /* an IPv6 address is in brackets */
    char port[8];
    char name[REMOTE_NAME_SIZE];   /* of the key */
    char server[REMOTE_NAME_SIZE]; /* the name in the signer's certificate */
    char ca[REMOTE_PATH_SIZE], cert[REMOTE_PATH_SIZE], key[REMOTE_PATH_SIZE];
};

/* Returns NULL, or a static text that says what is wrong. */
const char *remote_uri_parse(const struct vt_signer_args *args,
                             struct remote_uri *out);

#endif
