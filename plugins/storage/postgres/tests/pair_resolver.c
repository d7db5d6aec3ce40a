/* SPDX-License-Identifier: Apache-2.0
 *
 * A preloaded resolver that gives the name pair.test two loopback addresses.
 */
#include <dlfcn.h>
#include <netdb.h>
#include <string.h>

/* The parameters are named as in the declaration in netdb.h. */
int getaddrinfo(const char *name, const char *service,
                const struct addrinfo *req, struct addrinfo **pai)
{
    int (*resolve)(const char *, const char *, const struct addrinfo *,
                   struct addrinfo **);
    void *symbol = dlsym(RTLD_NEXT, "getaddrinfo");
    int error;

    memcpy(&resolve, &symbol, sizeof resolve);
    if (name == NULL || strcmp(name, "pair.test") != 0) {
        return resolve(name, service, req, pai);
    }
    error = resolve("127.0.0.1", service, req, pai);
    return error != 0 ? error
                      : resolve("127.0.0.2", service, req, &(*pai)->ai_next);
}
