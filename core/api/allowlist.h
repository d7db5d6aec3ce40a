/* SPDX-License-Identifier: Apache-2.0
 *
 * allowlist.h - the lists [api] hosts, origins and proxies. A NULL list is
 * empty. Private to core/api. Thread: any.
 */
#ifndef VT_API_ALLOWLIST_H
#define VT_API_ALLOWLIST_H

#include "../../plugins/common/http/head.h"

#include <netinet/in.h>

struct vt_node_config;

/* Returns VT_OK, or VT_E_INVALID for an entry that could never match. */
vt_status vt_allowlists_check(const struct vt_node_config *config,
                              struct vt_err *err);
/* The address that a client's calls are counted under: that of the peer, or
 * forwarded_for if the peer is one of proxies. An IPv6 client counts as its /64
 * network. */
struct in6_addr vt_allowlist_client_address(const char *proxies,
                                            struct in6_addr peer,
                                            const char *forwarded_for);

#endif
