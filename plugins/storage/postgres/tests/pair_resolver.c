/* SPDX-License-Identifier: Apache-2.0
 *
 * A preloaded resolver that gives the name pair.test two loopback addresses.
 */
#include <dlfcn.h>
#include <netdb.h>
#include <string.h>

int getaddrinfo(const char *name, const char *service,
                const struct addrinfo *hints, struct addrinfo **found)
{
    int (*resolve)(const char *, const char *, const struct addrinfo *,
                   struct addrinfo **);
    void *symbol = dlsym(RTLD_NEXT, "getaddrinfo");
    int error;

    memcpy(&resolve, &symbol, sizeof resolve);
    if (name == NULL || strcmp(name, "pair.test") != 0) {
        return resolve(name, service, hints, found);
    }
    error = resolve("127.0.0.1", service, hints, found);
    return error != 0
               ? error
               : resolve("127.0.0.2", service, hints, &(*found)->ai_next);
}
