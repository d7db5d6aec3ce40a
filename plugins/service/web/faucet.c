/* SPDX-License-Identifier: Apache-2.0
 *
 * faucet.c - see faucet.h.
 */
#include "faucet.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#define WISH_MAX 128u
#define HTTP_ACCEPTED_FOR_LATER 202
#define HTTP_TOO_MANY_REQUESTS 429

static int is_wish(const char *wish)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789_-";
    const size_t chain = strspn(wish, letters);
    const size_t address =
        wish[chain] == '/' ? strspn(wish + chain + 1, letters) : 0;

    return chain > 0 && address > 0 && wish[chain + 1 + address] == '\0' &&
           strlen(wish) <= WISH_MAX;
}

/* A symbolic link appears together with its text or not at all, and only if no
 * other request waits. Nobody follows it. */
void web_faucet_ask(struct vt_http_call *request, const char *path,
                    const char *wish)
{
    if (!is_wish(wish)) {
        web_refuse(request, WEB_BAD_REQUEST,
                   "the path is /faucet/CHAIN/ADDRESS");
    } else if (symlink(wish, path) == 0) {
        web_reply(request, HTTP_ACCEPTED_FOR_LATER, WEB_JSON, NULL);
    } else if (errno == EEXIST) {
        web_refuse(request, HTTP_TOO_MANY_REQUESTS,
                   "another request waits for vtchain dev; try again");
    } else {
        web_refuse(request, WEB_INTERNAL,
                   "the path of the option faucet cannot be created");
    }
}
