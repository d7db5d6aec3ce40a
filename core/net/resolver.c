/* SPDX-License-Identifier: Apache-2.0
 *
 * resolver.c - the asynchronous DNS resolver of the links.
 *
 * libevent reads the hosts file and the name servers only once, so they are
 * read again here whenever one of the two files has changed.
 */
#include "net/links_int.h"

#include "net/resources.h"

#include <event2/dns.h>

#include <sys/stat.h>

#define HOSTS "/etc/hosts"
#define RESOLV_CONF "/etc/resolv.conf"
#define DESCRIPTORS_NEEDED 4u /* a file and three name servers */

static uint64_t file_version(const char *path)
{
    struct stat st;

    if (stat(path, &st) != 0) {
        return 1;
    }
    return (uint64_t)st.st_ctim.tv_sec * 1000000000u +
           (uint64_t)st.st_ctim.tv_nsec + st.st_ino + (uint64_t)st.st_size;
}

struct evdns_base *vt_links_resolver(struct vt_links *links)
{
    const uint64_t version = file_version(HOSTS) + file_version(RESOLV_CONF);

    if (version == links->dns_version ||
        vt_probe_descriptors(DESCRIPTORS_NEEDED) != 0) {
        return links->dns;
    }
    if (links->dns == NULL) {
        links->dns = evdns_base_new(vt_loop_base(links->loop), 0);
    }
    if (links->dns != NULL) {
        (void)evdns_base_clear_nameservers_and_suspend(links->dns);
        evdns_base_clear_host_addresses(links->dns);
        evdns_base_search_clear(links->dns);
        /* Without name servers the hosts file still serves. */
        (void)evdns_base_resolv_conf_parse(links->dns, DNS_OPTIONS_ALL,
                                           RESOLV_CONF);
        (void)evdns_base_resume(links->dns);
        links->dns_version = version;
    }
    return links->dns;
}
