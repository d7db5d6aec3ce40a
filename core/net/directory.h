/* SPDX-License-Identifier: Apache-2.0
 *
 * directory.h - who serves a chain, and where: notices that nodes sign with the
 * keys of their certificates. Each node says it of itself every few minutes and
 * passes on what it hears, of a chain only to those who may know of it. What is
 * not said again in time is forgotten. Private to core/net; loop.
 */
#ifndef VT_NET_DIRECTORY_H
#define VT_NET_DIRECTORY_H

#include "net/links_int.h"

/* address: of this node's API, "" for none. NULL: no memory. */
struct vt_directory *vt_directory_new(const char *address, uint32_t roles);
void vt_directory_free(struct vt_directory *directory); /* NULL is fine */
/* Once a second: our own notices, and the news for each link. */
void vt_directory_tick(struct vt_links *links);
/* The link of this slot carries other chains than before: it is told all. */
void vt_directory_anew(struct vt_links *links, uint32_t slot);
/* A frame of notices. Returns 0 when the connection was closed. */
int vt_directory_take(struct vt_conn *conn, struct vt_view payload);

#endif
