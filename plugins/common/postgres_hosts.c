/* SPDX-License-Identifier: Apache-2.0
 *
 * From a URL to a session on a suitable host; see postgres.h.
 *
 * libpq ignores connect_timeout unless it may block. It also gives up on a list
 * of hosts if one of them accepts the connection and then drops it, as a proxy
 * before a dead server does. So it gets one address at a time.
 */
#include "postgres.h"

#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

#define ITEM_MAX 256
#define CONNECT_TIMEOUT_MAX_S 3600
#define SHARING_ROUNDS 4

struct attempt {
    const struct pg_target *target;
    PQconninfoOption *options;
    const char *role; /* libpq's target_session_attrs */
    int needs_preferred, has_fallback;
    int may_miss_preferred; /* one may exist, but cannot be used now */
    int is_standby; /* the last server is read-only, and a primary is needed */
    char host[ITEM_MAX], address[ITEM_MAX], port[ITEM_MAX];
    char causes[sizeof((struct pg_connection *)NULL)->cause];
};

/* ---- the URL ------------------------------------------------------------- */

/* libpq takes all before the first @ for the user and the password, unless a /
 * comes first. */
static int has_stray_at_sign(const char *authority)
{
    const char *end = strpbrk(authority, "@/");
    const char *key = strstr(authority, "password=");

    return end != NULL && (strchr(end + 1, '@') != NULL ||
                           (*end == '@' && key != NULL && key < end));
}

/* libpq's own messages quote the text that they reject. A password with a bare
 * @ or / is accepted, but a part of it then shows as a host or a database. */
const char *pg_url_problem(const char *url)
{
    PQconninfoOption *options;

    if (strstr(url, "postgresql://") != url &&
        strstr(url, "postgres://") != url) {
        return "it must start with postgresql://";
    }
    if (has_stray_at_sign(strstr(url, "//") + 2)) {
        return "write @ as %40 and / as %2F in the user name and password";
    }
    options = PQconninfoParse(url, NULL);
    if (options == NULL) {
        return "it must have the form postgresql://USER:PASSWORD@HOST:PORT/"
               "DATABASE?KEY=VALUE, with libpq's keys and % written as %25";
    }
    PQconninfoFree(options);
    return NULL;
}

/* Includes what a service file and the environment add to the URL. libpq shows
 * that only for a connection, so this makes one that an invalid value ends
 * before it has a socket. */
static PQconninfoOption *read_options(const char *url)
{
    const char *const keys[] = {"dbname", "gssencmode", NULL};
    const char *const values[] = {url, "invalid", NULL};
    PGconn *unused = PQconnectStartParams(keys, values, 1);
    PQconninfoOption *options = PQconninfo(unused);

    PQfinish(unused);
    return options;
}

static const char *option(const struct attempt *a, const char *keyword)
{
    for (const PQconninfoOption *o = a->options;
         o != NULL && o->keyword != NULL; o++) {
        if (o->val != NULL && strcmp(o->keyword, keyword) == 0) {
            return o->val;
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

static int connect_timeout_ms(const struct attempt *a)
{
    const long seconds = strtol(option(a, "connect_timeout"), NULL, 10);

    if (seconds <= 0) {
        return a->target->connect_timeout_ms;
    }
    return 1000 * (int)(seconds < CONNECT_TIMEOUT_MAX_S
                            ? seconds
                            : CONNECT_TIMEOUT_MAX_S);
}

/* ---- one address --------------------------------------------------------- */

/* If its wait for a synchronous standby is cancelled, a commit reports success
 * with only a warning, although a failover could still lose it. The function's
 * name identifies that warning in every language. */
static void on_notice(void *ctx, const PGresult *notice)
{
    struct pg_connection *c = ctx;
    const char *source = PQresultErrorField(notice, PG_DIAG_SOURCE_FUNCTION);

    c->was_warned |= source != NULL && strstr(source, "SyncRep") != NULL;
}

/* The URL overrides the keys before it, and those after it override the URL
 * unless they are empty. PgBouncer refuses the key "options". */
static PGconn *start(const struct attempt *a)
{
    const char *const pairs[][2] = {{"sslmode", a->target->sslmode},
                                    {"fallback_application_name", "vtchain"},
                                    {"keepalives_idle", "10"},
                                    {"keepalives_interval", "5"},
                                    {"dbname", a->target->url},
                                    {"client_encoding", "UTF8"},
                                    {"target_session_attrs", a->role},
                                    {"host", a->host},
                                    {"hostaddr", a->address},
                                    {"port", a->port},
                                    {NULL, NULL}};
    const char *keys[sizeof pairs / sizeof *pairs];
    const char *values[sizeof pairs / sizeof *pairs];

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        keys[i] = pairs[i][0];
        values[i] = pairs[i][1];
    }
    return PQconnectStartParams(keys, values, 1);
}

/* libpq's message names the server, and its later lines are general hints. */
static int drop_refused(struct pg_connection *c)
{
    const char *message = PQerrorMessage(c->handle);
    const char *failed = strstr(message, " failed: ");
    char line[sizeof c->cause];

    message = failed == NULL ? message : failed + strlen(" failed: ");
    (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(message, "\n"),
                   message);
    return pg_drop(c, line);
}

static int log_in(struct pg_connection *c, const struct attempt *a)
{
    PostgresPollingStatusType status = PGRES_POLLING_WRITING;

    c->prepared = 0;
    c->was_warned = 0;
    c->handle = start(a);
    if (c->handle == NULL) {
        return pg_drop(c, "out of memory");
    }
    (void)PQsetNoticeReceiver(c->handle, on_notice, c);
    while (status != PGRES_POLLING_OK) {
        if (status == PGRES_POLLING_FAILED ||
            PQstatus(c->handle) == CONNECTION_BAD) {
            return drop_refused(c);
        }
        if (!pg_wait(c, status == PGRES_POLLING_READING ? POLLIN : POLLOUT)) {
            return 0;
        }
        status = PQconnectPoll(c->handle);
    }
    return (PQsetnonblocking(c->handle, 1) == 0 &&
            PQenterPipelineMode(c->handle)) ||
           pg_drop_failed(c);
}

/* Returns the id of the server's process, or 0. The second column of c->rows
 * then says whether the session is read-only. */
static uint64_t ask_server(struct pg_connection *c)
{
    if (!PQsendQueryParams(c->handle,
                           "SELECT pg_backend_pid(), "
                           "current_setting('transaction_read_only') = 'on'",
                           0, NULL, NULL, NULL, NULL, 1)) {
        (void)pg_drop_failed(c);
    }
    return pg_finish(c) ? pg_number(c->rows, 0) : 0;
}

/* A pooler does not tell its mode. Unless it keeps sessions, it either hands
 * this one's to the next client, or gives this client another. A second client
 * that gets no session at all shows that this one's is still taken. The test
 * leaves nothing behind that other clients could see. Returns 0 after dropping
 * the connection. */
static int check_own_session(struct pg_connection *c, const struct attempt *a,
                             uint64_t process)
{
    struct pg_connection other = {.timeout_ms = c->timeout_ms,
                                  .is_stopping = c->is_stopping,
                                  .owner = c->owner};
    int is_shared = 0;

    if (!log_in(&other, a)) {
        char cause[sizeof other.cause + 64];

        (void)snprintf(cause, sizeof cause,
                       "the pooler refused a second connection: %s",
                       other.cause);
        return pg_drop(c, cause);
    }
    for (int i = 0; i < SHARING_ROUNDS && !is_shared; i++) {
        is_shared = ask_server(c) != process || ask_server(&other) == process;
    }
    pg_disconnect(&other);
    return c->handle != NULL &&
           (!is_shared ||
            pg_drop(c, "the pooler shares its sessions between clients"));
}

/* A pooler accepts a login from its memory of the server, which may since have
 * died or become a standby. So only a query shows whether a host is suitable.
 */
static int open_session(struct pg_connection *c, struct attempt *a)
{
    uint64_t process;

    if (!log_in(c, a)) {
        return 0;
    }
    process = ask_server(c);
    if (process == 0) {
        return strstr(c->cause, "within the timeout") != NULL &&
               pg_drop(c, "no answer after the login");
    }
    a->is_standby = a->target->needs_primary && pg_number(c->rows, 1) != 0;
    c->is_pooled = process != (uint64_t)PQbackendPID(c->handle);
    return a->is_standby || !c->is_pooled || !a->target->needs_session ||
           check_own_session(c, a, process);
}

/* ---- the list of hosts --------------------------------------------------- */

/* Returns 0. */
static int note_cause(struct attempt *a, const char *cause)
{
    const size_t len = strlen(a->causes);
    const char *name = a->host[0] != '\0' ? a->host : a->address;

    if (snprintf(a->causes + len, sizeof a->causes - len, "%s%s port %s: %s",
                 len > 0 ? "; " : "", name[0] != '\0' ? name : "local", a->port,
                 cause) < 0) {
        a->causes[len] = '\0';
    }
    return 0;
}

static int note_failure(struct attempt *a, const char *cause)
{
    a->may_miss_preferred = 1;
    return note_cause(a, cause);
}

/* A missing or forbidden table (42, 3F) and damage (XX) last. Any other error
 * may pass, and says nothing about the server's data. */
static int is_passing_failure(const struct pg_connection *c)
{
    return strncmp(c->sqlstate, "42", 2) != 0 &&
           strncmp(c->sqlstate, "3F", 2) != 0 &&
           strncmp(c->sqlstate, "XX", 2) != 0;
}

/* A standby is asked too, because it may be about to be promoted. */
static int try_address(struct pg_connection *c, struct attempt *a)
{
    int is_preferred;

    if (!open_session(c, a)) {
        return note_failure(a, c->cause);
    }
    is_preferred =
        !a->needs_preferred || a->target->is_preferred(c, a->target->ctx);
    if (c->handle == NULL && is_passing_failure(c)) {
        return note_failure(a, c->cause);
    }
    if (is_preferred && !a->is_standby) {
        return 1;
    }
    pg_disconnect(c);
    if (a->is_standby) {
        a->may_miss_preferred |= is_preferred;
        return note_cause(a, "the session is read-only");
    }
    a->has_fallback = 1;
    return note_cause(a, "its data is out of date");
}

/* One server often has an address of each family, as localhost does. */
static void note_several_servers(struct pg_connection *c,
                                 const struct addrinfo *list)
{
    for (; list != NULL; list = list->ai_next) {
        for (const struct addrinfo *at = list; at != NULL; at = at->ai_next) {
            if (at->ai_family == list->ai_family &&
                memcmp(at->ai_addr, list->ai_addr, at->ai_addrlen) != 0) {
                char first[INET6_ADDRSTRLEN] = "";
                char second[INET6_ADDRSTRLEN] = "";

                (void)getnameinfo(list->ai_addr, list->ai_addrlen, first,
                                  sizeof first, NULL, 0, NI_NUMERICHOST);
                (void)getnameinfo(at->ai_addr, at->ai_addrlen, second,
                                  sizeof second, NULL, 0, NI_NUMERICHOST);
                (void)snprintf(c->addresses, sizeof c->addresses, "%s, %s",
                               first, second);
                c->has_several_hosts = 1;
                return;
            }
        }
    }
}

static int try_name(struct pg_connection *c, struct attempt *a)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *found = NULL;
    const int error = getaddrinfo(a->host, NULL, &hints, &found);
    int is_open = 0;

    if (error != 0) {
        return note_failure(a, gai_strerror(error));
    }
    note_several_servers(c, found);
    for (const struct addrinfo *at = found; at != NULL && !is_open;
         at = at->ai_next) {
        is_open =
            getnameinfo(at->ai_addr, at->ai_addrlen, a->address,
                        sizeof a->address, NULL, 0, NI_NUMERICHOST) == 0 &&
            try_address(c, a);
    }
    freeaddrinfo(found);
    return is_open;
}

static int try_host(struct pg_connection *c, struct attempt *a, size_t index)
{
    copy_item(option(a, "host"), index, a->host);
    copy_item(option(a, "hostaddr"), index, a->address);
    copy_item(option(a, "port"), index, a->port);
    if (a->port[0] == '\0') {
        (void)snprintf(a->port, sizeof a->port, "5432");
    }
    /* A Unix socket is a path, an abstract name or the default. */
    return a->address[0] != '\0' || strchr("/@", a->host[0]) != NULL
               ? try_address(c, a)
               : try_name(c, a);
}

static int try_hosts(struct pg_connection *c, struct attempt *a)
{
    const size_t names = count_items(option(a, "host"));
    const size_t addresses = count_items(option(a, "hostaddr"));
    const size_t count = names > addresses ? names : addresses;
    const size_t first = c->host;

    a->causes[0] = '\0';
    c->has_several_hosts |= count > 1;
    for (size_t i = 0; i < count; i++) {
        c->host = (first + i) % count;
        if (try_host(c, a, c->host)) {
            return 1;
        }
    }
    c->host = first;
    return 0;
}

static int try_role(struct pg_connection *c, struct attempt *a,
                    const char *role)
{
    a->role = role;
    a->needs_preferred = a->target->is_preferred != NULL;
    if (try_hosts(c, a)) {
        return 1;
    }
    a->needs_preferred = 0;
    return a->has_fallback && !a->may_miss_preferred && try_hosts(c, a);
}

int pg_connect(struct pg_connection *c, const struct pg_target *target)
{
    struct attempt a = {.target = target, .options = read_options(target->url)};
    const char *role =
        target->needs_primary ? "any" : option(&a, "target_session_attrs");
    const int timeout_ms = c->timeout_ms;
    struct timespec now;
    int is_open;

    pg_disconnect(c);
    /* A caller that needs the primary chooses the first host itself. */
    if (!target->needs_primary &&
        strcmp(option(&a, "load_balance_hosts"), "random") == 0 &&
        clock_gettime(CLOCK_MONOTONIC, &now) == 0) {
        c->host = (size_t)now.tv_nsec / 1000;
    }
    c->timeout_ms = connect_timeout_ms(&a);
    is_open = strcmp(role, "prefer-standby") == 0
                  ? try_role(c, &a, "standby") || try_role(c, &a, "any")
                  : try_role(c, &a, role);
    c->timeout_ms = timeout_ms;
    PQconninfoFree(a.options);
    return is_open || pg_drop(c, a.causes);
}
