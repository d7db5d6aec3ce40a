/* SPDX-License-Identifier: Apache-2.0
 *
 * libpq gives up on a list of hosts if one of them accepts the connection and
 * then drops it, as a proxy before a dead server does. So it gets one host at a
 * time.
 */
#include "url.h"

#include <stdio.h>
#include <string.h>

#define ITEM_MAX 256

/* libpq's own messages quote the text that they reject. A password with a bare
 * @ or / is accepted, but a part of it then shows as a host or a database. */
const char *pg_url_problem(const char *url)
{
    const char *at = strrchr(url, '@');
    const char *authority = strstr(url, "://");
    PQconninfoOption *parsed = NULL;

    if (strstr(url, "postgresql://") == url ||
        strstr(url, "postgres://") == url) {
        parsed = PQconninfoParse(url, NULL);
    }
    if (parsed == NULL) {
        return "set it to postgresql://USER@HOST:PORT/DATABASE?KEY=VALUE, with "
               "libpq's keys";
    }
    PQconninfoFree(parsed);
    if (at != NULL && at != strpbrk(authority + strlen("://"), "@/?")) {
        return "write @ as %40, / as %2F and ? as %3F in the user name and "
               "the password";
    }
    return NULL;
}

static const char *option(const PQconninfoOption *options, const char *keyword)
{
    for (; options != NULL && options->keyword != NULL; options++) {
        if (options->val != NULL && strcmp(options->keyword, keyword) == 0) {
            return options->val;
        }
    }
    return "";
}

static size_t count_items(const char *list)
{
    size_t count = 1;

    for (; *list != '\0'; list++) {
        count += *list == ',';
    }
    return count;
}

/* A list of one item applies to every host. */
static void copy_item(const char *list, size_t index, char out[ITEM_MAX])
{
    for (index %= count_items(list); index > 0; index--) {
        list += strcspn(list, ",") + 1;
    }
    (void)snprintf(out, ITEM_MAX, "%.*s", (int)strcspn(list, ","), list);
}

/* The URL overrides the keys before it, and those after it override the URL
 * unless they are empty. */
static PGconn *try_host(const char *url, const PQconninfoOption *options,
                        size_t index)
{
    const char *ports = option(options, "port");
    char host[ITEM_MAX];
    char address[ITEM_MAX];
    char port[ITEM_MAX];
    const char *const pairs[][2] = {{"sslmode", "verify-full"},
                                    {"connect_timeout", "5"},
                                    {"keepalives_idle", "10"},
                                    {"keepalives_interval", "5"},
                                    {"options", "-c client_min_messages=error"},
                                    {"dbname", url},
                                    {"target_session_attrs", "read-write"},
                                    {"host", host},
                                    {"hostaddr", address},
                                    {"port", port},
                                    {NULL, NULL}};
    const char *keys[sizeof pairs / sizeof *pairs];
    const char *values[sizeof pairs / sizeof *pairs];

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        keys[i] = pairs[i][0];
        values[i] = pairs[i][1];
    }
    copy_item(option(options, "host"), index, host);
    copy_item(option(options, "hostaddr"), index, address);
    copy_item(ports, index, port);
    if (port[0] == '\0' && ports[0] != '\0') {
        (void)snprintf(port, sizeof port, "5432");
    }
    return PQconnectdbParams(keys, values, 1);
}

PGconn *pg_url_connect(const char *url, size_t *first, char *causes,
                       size_t size)
{
    PQconninfoOption *options = PQconninfoParse(url, NULL);
    const size_t names = count_items(option(options, "host"));
    const size_t addresses = count_items(option(options, "hostaddr"));
    const size_t count = names > addresses ? names : addresses;
    PGconn *handle = NULL;

    causes[0] = '\0';
    for (size_t i = 0; i < count && handle == NULL; i++) {
        const size_t index = (*first + i) % count;
        const size_t len = strlen(causes);

        handle = try_host(url, options, index);
        if (PQstatus(handle) == CONNECTION_OK) {
            *first = index;
        } else {
            const char *cause = PQerrorMessage(handle);

            /* The lines after the first are general hints. */
            (void)snprintf(causes + len, size - len, "%s%.*s",
                           i > 0 ? "; " : "", (int)strcspn(cause, "\n"), cause);
            PQfinish(handle);
            handle = NULL;
        }
    }
    PQconninfoFree(options);
    return handle;
}
