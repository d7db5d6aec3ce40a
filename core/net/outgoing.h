/* SPDX-License-Identifier: Apache-2.0
 *
 * outgoing.h - TLS to a stranger: a server whose certificate the machine's
 * authorities must vouch for (SSL_CERT_FILE and SSL_CERT_DIR name others).
 */
#ifndef VT_NET_OUTGOING_H
#define VT_NET_OUTGOING_H

#include <vt/types.h>

struct event_base;
struct bufferevent;

/* Not connected yet; freeing it ends the connection. Returns NULL when there is
 * no memory for it, or ca_file (more CAs to trust; may be NULL) is unreadable.
 * Thread: the base's. */
struct bufferevent *vt_outgoing_new(struct event_base *base, const char *host,
                                    const char *ca_file);
/* What is wrong with the server's certificate, for people; NULL when nothing
 * is, or it was not seen. */
const char *vt_outgoing_trouble(struct bufferevent *connection);

#endif
