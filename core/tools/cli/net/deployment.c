/* SPDX-License-Identifier: Apache-2.0
 *
 * deployment.c - see deployment.h.
 */
#include "cli/net/deployment.h"

#include "api/grants.h"
#include "base/bytes.h"
#include "base/typed.h"
#include "config/ini.h"
#include "identity/cert_make.h"
#include "wire/names.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DAY_MS INT64_C(86400000)
#define PAGES_PORT 7217u /* behind a proxy */

struct parser {
    struct vt_cli *cli;
    struct vt_deployment *d;
};

/* Keeps the first error, so that a section can be read without a check after
 * each key. */
__attribute__((format(printf, 3, 4))) static void refuse(struct parser *p,
                                                         const char *where,
                                                         const char *format,
                                                         ...)
{
    char text[768];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (p->cli->exit_code == 0) {
        (void)vt_cli_bad_input(p->cli, "%s: %s", where, text);
    }
}

/* ---- rows ---------------------------------------------------------------- */

static const struct vt_doc_row *take(struct parser *p, const char *section,
                                     const char *key)
{
    struct vt_doc_row *row = vt_doc_find(&p->d->source, section, key);

    if (row != NULL) {
        row->is_taken = 1;
    }
    return row;
}

static const struct vt_doc_row *first_of(const struct parser *p,
                                         const char *section)
{
    const struct vt_doc_row *row = p->d->source.first;

    while (row != NULL && strcmp(row->section, section) != 0) {
        row = row->next;
    }
    return row;
}

/* The NAME of a section [PREFIX.NAME] whose first row this is, or NULL. */
static const char *opens(const struct parser *p, const struct vt_doc_row *row,
                         const char *prefix)
{
    return strncmp(row->section, prefix, strlen(prefix)) == 0 &&
                   first_of(p, row->section) == row
               ? row->section + strlen(prefix)
               : NULL;
}

static int take_flag(struct parser *p, const char *section, const char *key,
                     int fallback)
{
    const struct vt_doc_row *row = take(p, section, key);
    struct vt_err err = VT_ERR_INIT;

    if (row != NULL && vt_typed_bool(row->value, &fallback, &err) != VT_OK) {
        refuse(p, row->where, "%s: %s", key, err.text);
    }
    return fallback;
}

/* Returns the position of the value among the choices; the first by default. */
static unsigned take_choice(struct parser *p, const char *section,
                            const char *key, const char *choices)
{
    const struct vt_doc_row *row = take(p, section, key);
    const char *list = choices;
    char word[16];

    for (unsigned i = 0;
         row != NULL && vt_item_copy(&list, word, sizeof word) > 0; i++) {
        if (strcasecmp(word, row->value) == 0) {
            return i;
        }
    }
    if (row != NULL) {
        refuse(p, row->where, "%s cannot be '%.40s'; choose one of %s", key,
               row->value, choices);
    }
    return 0;
}

static uint64_t host_named(const struct parser *p, const char *name)
{
    for (size_t i = 0; i < p->d->inventory.count; i++) {
        if (strcasecmp(p->d->inventory.hosts[i].name, name) == 0) {
            return VT_HOST_BIT(i);
        }
    }
    return 0;
}

/* `all` and `none` are words too, unless a host has that name. */
static uint64_t take_hosts(struct parser *p, const char *section,
                           const char *key, uint64_t fallback)
{
    const struct vt_doc_row *row = take(p, section, key);
    const char *list;
    char name[VT_NET_HOST_TEXT];
    uint64_t set = 0;

    if (row == NULL) {
        return fallback;
    }
    list = row->value;
    while (vt_item_copy(&list, name, sizeof name) > 0) {
        if (host_named(p, name) != 0) {
            set |= host_named(p, name);
        } else if (strcasecmp(name, "all") == 0) {
            set |= p->d->all_hosts;
        } else if (strcasecmp(name, "none") != 0) {
            refuse(p, row->where,
                   "there is no host '%s'; name hosts of [hosts], or write "
                   "all or none",
                   name);
        }
    }
    return set;
}

/* For services that need the network's tokens or the operator's files. */
static uint64_t take_own_hosts(struct parser *p, const char *section,
                               uint64_t fallback)
{
    const uint64_t set = take_hosts(p, section, "hosts", fallback);
    const struct vt_doc_row *row = take(p, section, "hosts");

    if (row != NULL && (set & ~p->d->own_hosts) != 0 &&
        strcasecmp(row->value, "all") != 0) {
        refuse(p, row->where,
               "a host that sent a request sets up [%s] itself; leave it out",
               section);
    }
    return set & p->d->own_hosts;
}

const char *vt_deployment_file(const struct vt_deployment *d,
                               const struct vt_doc_row *row, char out[PATH_MAX])
{
    const int is_absolute = row->value[0] == '/';

    (void)snprintf(out, PATH_MAX, "%.3000s%s%.1000s", is_absolute ? "" : d->dir,
                   is_absolute ? "" : "/", row->value);
    return out;
}

bool vt_deployment_sets(const struct vt_deployment *d, size_t host,
                        const char *key)
{
    char own[128];

    (void)snprintf(own, sizeof own, "host.%s", d->inventory.hosts[host].name);
    return vt_doc_find(&d->source, "nodes", key) != NULL ||
           vt_doc_find(&d->source, own, key) != NULL;
}

uint64_t vt_deployment_hosts_at(const struct vt_deployment *d,
                                const struct vt_net_host *other)
{
    uint64_t hosts = 0;

    for (size_t i = 0; i < d->inventory.count; i++) {
        if (vt_net_hosts_collide(&d->inventory.hosts[i], other)) {
            hosts |= VT_HOST_BIT(i);
        }
    }
    return hosts;
}

void vt_deployment_pass_on(const struct vt_deployment *d, const char *section,
                           const char *home, struct vt_doc *target)
{
    VT_DOC_FOR (row, &d->source) {
        const char *dot = strrchr(row->key, '.');
        struct vt_doc_row passed = *row;
        char named[128];
        char key[128];

        if (row->is_taken || strcmp(row->section, section) != 0) {
            continue;
        }
        (void)snprintf(named, sizeof named, "%.*s",
                       dot == NULL ? 0 : (int)(dot - row->key), row->key);
        (void)snprintf(key, sizeof key, "%s", dot == NULL ? row->key : dot + 1);
        vt_row_lower(named, '.');
        if (strcmp(named, "governors") != 0 &&
            strcmp(named, "registrars") != 0 && strcmp(named, "peers") != 0 &&
            strcmp(named, "services") != 0) {
            vt_row_lower(key, '\0');
        }
        passed.section = dot == NULL ? home : named;
        passed.key = key;
        vt_doc_put(target, &passed);
    }
}

/* ---- sections ------------------------------------------------------------ */

static int is_known_section(const char *section)
{
    static const char *const prefixes[] = {"host.", "chain.", "funds.",
                                           "asset.", "application."};

    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++) {
        if (strncmp(section, prefixes[i], strlen(prefixes[i])) == 0) {
            return 1;
        }
    }
    return vt_list_has("deployment hosts nodes pages index data_nodes archive "
                       "oidc groups kubernetes",
                       section);
}

static void check_rows(struct parser *p)
{
    VT_DOC_FOR (row, &p->d->source) {
        const struct vt_doc_row *first =
            vt_doc_find(&p->d->source, row->section, row->key);

        if (!is_known_section(row->section)) {
            refuse(p, row->where,
                   "a deployment has no section [%.60s]; it has [deployment], "
                   "[hosts], [host.NAME], [nodes], [chain.NAME], "
                   "[funds.CHAIN], [asset.SYMBOL], [application.NAME], "
                   "[pages], [index], [data_nodes], [archive], [oidc], "
                   "[groups] and [kubernetes]",
                   row->section);
        } else if (first != row && strncmp(row->section, "funds.", 6) != 0) {
            refuse(p, row->where,
                   "'%.60s' is set already at %s; remove one of them", row->key,
                   first->where);
        }
    }
}

static void read_general(struct parser *p)
{
    const struct vt_doc_row *name = take(p, "deployment", "name");
    const struct vt_doc_row *valid = take(p, "deployment", "valid");
    struct vt_err err = VT_ERR_INIT;
    int64_t ns = 365 * DAY_MS * 1000000;

    p->d->name = name == NULL ? "network" : name->value;
    if (name != NULL && !vt_chain_name_is_good(vt_view_str(name->value))) {
        refuse(
            p, name->where,
            "give a name of up to 32 lower-case letters, digits and hyphens");
    }
    if (valid != NULL && vt_typed_duration(valid->value, &ns, &err) != VT_OK) {
        refuse(p, valid->where, "valid: %s", err.text);
    } else if (valid != NULL && ns < DAY_MS * 1000000) {
        refuse(p, valid->where, "valid: give at least 1d");
    }
    p->d->valid_ms = ns / 1000000;
    (void)take(p, "deployment", "organisation");
    VT_DOC_FOR (row, &p->d->source) {
        if (!row->is_taken && strcmp(row->section, "deployment") == 0) {
            refuse(p, row->where,
                   "[deployment] has no key '%.60s'; it has name, "
                   "organisation and valid",
                   row->key);
        }
    }
}

/* ---- hosts --------------------------------------------------------------- */

static void read_own_host(struct parser *p, const struct vt_doc_row *row,
                          struct vt_net_host *host)
{
    const struct vt_doc_row *owner;
    struct vt_err err = VT_ERR_INIT;
    char text[2 * VT_NET_HOST_TEXT];

    (void)snprintf(text, sizeof text, "host.%s", row->key);
    owner = take(p, text, "organisation");
    owner = owner != NULL ? owner : take(p, "deployment", "organisation");
    (void)snprintf(text, sizeof text, "%s=%s", row->key, row->value);
    if (vt_net_host_parse(vt_view_str(text), host, &err) != VT_OK) {
        refuse(p, row->where, "%s", err.text);
    } else if (owner != NULL) {
        const struct vt_subject subject = {host->name, owner->value, 0};

        if (vt_cert_check_subject(&subject, &err) != VT_OK) {
            refuse(p, owner->where, "%s", err.text);
        }
        (void)snprintf(host->organisation, sizeof host->organisation, "%s",
                       owner->value);
    }
}

static void read_request(struct parser *p, const struct vt_doc_row *row,
                         struct vt_net_host *host)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    if (vt_net_request_load(vt_deployment_file(p->d, row, path), host, &err) !=
        VT_OK) {
        refuse(p, row->where, "%s", err.text);
    } else if (strcmp(host->name, row->key) != 0) {
        refuse(p, row->where, "that request is for the host %s; use this name",
               host->name);
    }
}

static void read_host(struct parser *p, const struct vt_doc_row *row)
{
    const size_t len = strlen(row->value);
    const int is_request =
        len > 5 && strcmp(row->value + len - 5, ".json") == 0;
    struct vt_net_host host = {.name = ""};
    struct vt_err err = VT_ERR_INIT;
    uint64_t bit;

    (is_request ? read_request : read_own_host)(p, row, &host);
    if (p->cli->exit_code != 0) {
        return;
    }
    if (vt_net_inventory_add(&p->d->inventory, &host, &err) != VT_OK) {
        refuse(p, row->where, "%s", err.text);
        return;
    }
    bit = VT_HOST_BIT(p->d->inventory.count - 1);
    p->d->all_hosts |= bit;
    p->d->own_hosts |= is_request ? 0 : bit;
}

static void read_hosts(struct parser *p)
{
    VT_DOC_FOR (row, &p->d->source) {
        if (strcmp(row->section, "hosts") == 0) {
            read_host(p, row);
        }
    }
    if (p->d->own_hosts == 0) {
        refuse(p, p->d->path,
               "name at least one host of your own in [hosts], such as "
               "`a = a.example`");
    }
    VT_DOC_FOR (row, &p->d->source) {
        const char *name = opens(p, row, "host.");
        const struct vt_doc_row *host =
            name == NULL ? NULL : vt_doc_find(&p->d->source, "hosts", name);

        if (name != NULL && (host == NULL || strcmp(host->key, name) != 0)) {
            refuse(p, row->where, "there is no host '%.64s'; add it to [hosts]",
                   name);
        }
    }
}

/* ---- services ------------------------------------------------------------ */

static int is_loopback(const char *host)
{
    return strcmp(host, "localhost") == 0 || strcmp(host, "127.0.0.1") == 0;
}

/* Gives the origin as a browser spells it. Returns 0 if the text is none. */
static int parse_site(const char *text, struct vt_deployment_site *out)
{
    const int is_tls = strncasecmp(text, "https://", 8) == 0;
    const unsigned long usual = is_tls ? 443 : 80;
    unsigned long port = usual;
    size_t len;

    if (!is_tls && strncasecmp(text, "http://", 7) != 0) {
        return 0;
    }
    text += is_tls ? 8 : 7;
    len = strcspn(text, ":/");
    (void)snprintf(out->host, sizeof out->host, "%.*s", (int)len, text);
    vt_row_lower(out->host, '\0');
    text += len;
    if (text[0] == ':') {
        port = strtoul(text + 1, NULL, 10);
        text += 1 + strspn(text + 1, "0123456789");
    }
    out->port = (uint16_t)port;
    len = (size_t)snprintf(out->origin, sizeof out->origin, "%s://%.180s",
                           is_tls ? "https" : "http", out->host);
    if (port != usual) {
        (void)snprintf(out->origin + len, sizeof out->origin - len, ":%u",
                       out->port);
    }
    return port > 0 && port <= UINT16_MAX && strlen(out->host) <= 180 &&
           (text[0] == '\0' || strcmp(text, "/") == 0) &&
           vt_host_type_of(out->host) != VT_HOST_INVALID &&
           (is_tls || is_loopback(out->host));
}

static void read_site(struct parser *p, const char *key,
                      struct vt_deployment_site *out)
{
    const struct vt_doc_row *row = take(p, "pages", key);
    const struct vt_net_inventory *hosts = &p->d->inventory;

    if (row == NULL || !parse_site(row->value, out)) {
        refuse(p, (row == NULL ? first_of(p, "pages") : row)->where,
               "[pages] needs `%s = https://NAME[:PORT]`, without a path; "
               "http:// works only for localhost",
               key);
        return;
    }
    out->port = p->d->pages.is_behind_proxy ? PAGES_PORT : out->port;
    for (size_t i = 0; i < hosts->count; i++) {
        if ((p->d->pages.hosts & VT_HOST_BIT(i)) != 0 &&
            (hosts->hosts[i].port == out->port ||
             hosts->hosts[i].api_port == out->port)) {
            refuse(p, row->where,
                   "the node %s uses port %u itself; choose another",
                   hosts->hosts[i].name, out->port);
        }
    }
}

static void read_outside_sites(struct parser *p)
{
    const struct vt_doc_row *row = take(p, "pages", "outside_sites");
    const char *list = row == NULL ? "" : row->value;
    char *out = p->d->pages.outside_sites;
    size_t room = sizeof p->d->pages.outside_sites;
    struct vt_deployment_site site;
    char text[2 * VT_DEPLOYMENT_ORIGIN];

    while (row != NULL && vt_item_copy(&list, text, sizeof text) > 0) {
        size_t len;

        if (!parse_site(text, &site)) {
            refuse(p, row->where,
                   "outside_sites: write '%.200s' as https://NAME[:PORT], "
                   "without a path; http:// works only for localhost",
                   text);
            return;
        }
        len = (size_t)snprintf(out, room, "%s,", site.origin);
        if (len >= room) {
            refuse(p, row->where, "outside_sites is too long; list fewer");
            return;
        }
        out += len;
        room -= len;
    }
}

static void read_pages(struct parser *p)
{
    struct vt_deployment_pages *pages = &p->d->pages;
    const uint64_t own = p->d->own_hosts;
    const struct vt_doc_row *first = first_of(p, "pages");
    const struct vt_doc_row *certificate =
        vt_doc_find(&p->d->source, "pages", "certificate");
    const struct vt_doc_row *key =
        vt_doc_find(&p->d->source, "pages", "certificate_key");

    if (first == NULL) {
        return;
    }
    pages->hosts = take_own_hosts(p, "pages", own & (~own + 1));
    pages->is_behind_proxy = take_flag(p, "pages", "proxy", 0);
    pages->has_enrolment = take_flag(p, "pages", "enrolment", 1);
    read_site(p, "origin", &pages->site);
    read_site(p, "wallet_origin", &pages->wallet);
    read_outside_sites(p);
    if (p->cli->exit_code != 0) {
        return;
    }
    pages->serves_tls = !pages->is_behind_proxy && pages->site.origin[4] == 's';
    if (strcmp(pages->site.origin, pages->wallet.origin) == 0 ||
        pages->site.origin[4] != pages->wallet.origin[4]) {
        refuse(p, take(p, "pages", "wallet_origin")->where,
               "the wallet needs the scheme of `origin`, but a name or port of "
               "its own, so that no other page can read its keys");
    }
    if ((certificate == NULL) != (key == NULL) ||
        (key != NULL && !pages->serves_tls)) {
        refuse(p, (key == NULL ? certificate : key)->where,
               "give both certificate and certificate_key, or neither; with "
               "`proxy = on` or http:// the pages use none");
    }
}

static void read_services(struct parser *p)
{
    struct vt_deployment *d = p->d;
    const struct vt_doc_row *index = first_of(p, "index");

    read_pages(p);
    d->data_hosts = take_own_hosts(p, "data_nodes", d->own_hosts);
    d->index_hosts = take_own_hosts(p, "index", 0) | d->pages.hosts;
    if (first_of(p, "kubernetes") != NULL) {
        d->kubernetes_hosts = take_own_hosts(p, "kubernetes", d->own_hosts);
    }
    d->archive_hosts = take_own_hosts(p, "archive", 0);
    if (index != NULL && d->index_hosts == 0 &&
        take(p, "index", "hosts") == NULL) {
        refuse(p, index->where, "say which hosts keep the index: `hosts = a`");
    }
    for (size_t i = 0; i < d->inventory.count; i++) {
        d->inventory.hosts[i].is_coordinator =
            (d->index_hosts & VT_HOST_BIT(i)) != 0;
    }
    if (first_of(p, "groups") != NULL && first_of(p, "oidc") == NULL) {
        refuse(p, first_of(p, "groups")->where,
               "[groups] are those of an identity provider; add [oidc]");
    }
}

/* ---- chains -------------------------------------------------------------- */

static void read_sign_in(struct parser *p, struct vt_deployment_chain *chain)
{
    const struct vt_doc_row *row = take(p, chain->section, "sign_in");
    const uint64_t pages = p->d->pages.hosts;
    struct vt_err err = VT_ERR_INIT;
    uint32_t rights = 0;

    if (row == NULL) {
        return;
    }
    if (vt_rights_parse(vt_view_str(row->value), &rights, &err) != VT_OK) {
        refuse(p, row->where, "sign_in: %s", err.text);
    } else if (rights != 0 && (pages == 0 || (pages & ~chain->hosts) != 0)) {
        refuse(p, row->where,
               "customers sign in on the pages; add [pages], on hosts that run "
               "this chain");
    } else if (strpbrk(row->value, ", ") != NULL) {
        refuse(p, row->where, "join several rights with +, as in read+submit");
    }
    chain->sign_in = rights == 0 ? NULL : row->value;
}

/* A node prunes only what enough archives hold. */
static void check_retention(struct parser *p,
                            const struct vt_deployment_chain *chain)
{
    const struct vt_doc *source = &p->d->source;
    const struct vt_doc_row *row =
        vt_doc_find(source, chain->section, "retain");
    uint64_t needed = 1;

    (void)vt_typed_u64(
        vt_doc_value(source, chain->section, "retain_archives", "1"), &needed,
        NULL);
    if (row != NULL && strcasecmp(row->value, "all") != 0 &&
        (uint64_t)__builtin_popcountll(p->d->archive_hosts & chain->hosts) <
            needed) {
        refuse(p, row->where,
               "nothing would be pruned, because too few of the chain's hosts "
               "archive it; name them in [archive], or set `retain_archives = "
               "0` to lose old blocks for good");
    }
}

/* By default the first own hosts of each chain archive. */
static void choose_archives(struct parser *p,
                            const struct vt_deployment_chain *chain)
{
    uint64_t left = chain->hosts & p->d->own_hosts;

    if (take(p, "archive", "hosts") != NULL) {
        return;
    }
    for (unsigned i = 0; i < VT_NET_ARCHIVES; i++, left &= left - 1) {
        p->d->archive_hosts |= left & (~left + 1);
    }
}

static void read_chain(struct parser *p, struct vt_deployment_chain *chain)
{
    const int is_main = chain == p->d->chains;

    chain->hosts = take_hosts(p, chain->section, "hosts", p->d->all_hosts);
    chain->validators =
        take_hosts(p, chain->section, "validators", chain->hosts);
    chain->economy = (enum vt_economy)take_choice(p, chain->section, "economy",
                                                  "standard, paper, free");
    if (is_main ? chain->hosts != p->d->all_hosts
                : (chain->hosts & p->d->own_hosts) == 0) {
        refuse(p, chain->where, "%s",
               is_main ? "every host runs the main chain; remove `hosts`, and "
                         "name those that vote in `validators`"
                       : "`hosts` needs at least one host of your own");
    }
    if (chain->validators == 0 || (chain->validators & ~chain->hosts) != 0) {
        refuse(p, chain->where,
               "`validators` of %s must name one or more of the hosts that run "
               "it",
               chain->name);
    }
    read_sign_in(p, chain);
    chain->is_listed =
        take_choice(p, chain->section, "access", "listed, open") == 0;
    choose_archives(p, chain);
    check_retention(p, chain);
}

const struct vt_deployment_chain *vt_deployment_chain(
    const struct vt_deployment *d, const char *name)
{
    for (size_t i = 0; i < d->chain_count; i++) {
        if (strcmp(d->chains[i].name, name) == 0) {
            return &d->chains[i];
        }
    }
    return NULL;
}

static const struct vt_deployment_chain *chain_named(struct parser *p,
                                                     const char *name,
                                                     const char *where)
{
    const struct vt_deployment_chain *chain = vt_deployment_chain(p->d, name);

    if (chain != NULL) {
        return chain;
    }
    refuse(p, where,
           "there is no chain '%.40s'; add [chain.%.40s] with at least one key",
           name, name);
    return p->d->chains;
}

static void read_chains(struct parser *p)
{
    struct vt_deployment *d = p->d;

    d->chains[d->chain_count++] = (struct vt_deployment_chain){
        .name = "main", .section = "chain.main", .where = d->path};
    VT_DOC_FOR (row, &d->source) {
        const char *name = opens(p, row, "chain.");

        if (name == NULL) {
            continue;
        }
        if (strcmp(name, "main") == 0) {
            d->chains[0].where = row->where;
        } else if (!vt_chain_name_is_good(vt_view_str(name)) ||
                   strcmp(name, "node") == 0 ||
                   d->chain_count == VT_DEPLOYMENT_LIST_MAX) {
            refuse(p, row->where,
                   "each of up to %u chains needs a name of up to 32 "
                   "lower-case letters, digits and hyphens, other than `node`",
                   VT_DEPLOYMENT_LIST_MAX);
        } else {
            d->chains[d->chain_count++] = (struct vt_deployment_chain){
                .name = name, .section = row->section, .where = row->where};
        }
    }
    for (size_t i = 0; i < d->chain_count; i++) {
        read_chain(p, &d->chains[i]);
    }
    VT_DOC_FOR (row, &d->source) {
        if (opens(p, row, "funds.") != NULL) {
            (void)chain_named(p, opens(p, row, "funds."), row->where);
        }
    }
}

/* ---- assets and applications --------------------------------------------- */

static void read_asset(struct parser *p, struct vt_deployment_item *asset)
{
    asset->supply = take(p, asset->section, "supply");
}

static void read_application(struct parser *p, struct vt_deployment_item *app)
{
    app->template = take(p, app->section, "template");
    app->folder = take(p, app->section, "folder");
    if (!vt_chain_name_is_good(vt_view_str(app->name))) {
        refuse(p, app->where,
               "an application needs a name of up to 32 lower-case letters, "
               "digits and hyphens");
    }
    if ((app->template == NULL) == (app->folder == NULL)) {
        refuse(p, app->where, "[%s] needs either `template` or `folder`",
               app->section);
    }
    if ((app->chain->hosts & p->d->data_hosts) == 0) {
        refuse(p, app->where,
               "no data node would keep this application; name a host of the "
               "chain %s in [data_nodes]",
               app->chain->name);
    }
    VT_DOC_FOR (row, &p->d->source) {
        static const char letters[] = "abcdefghijklmnopqrstuvwxyz"
                                      "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
        char key[64];

        (void)snprintf(key, sizeof key, "%s", row->key);
        vt_row_lower(key, '\0');
        if (!row->is_taken && strcmp(row->section, app->section) == 0 &&
            (strspn(key, letters) != strlen(row->key) ||
             vt_list_has("source operator keys", key))) {
            refuse(p, row->where,
                   "'%s' cannot become a variable of setup.sh; use letters, "
                   "digits and _, and none of source, operator and keys",
                   key);
        }
    }
}

static size_t read_items(struct parser *p, const char *prefix,
                         struct vt_deployment_item *items,
                         void (*read)(struct parser *p,
                                      struct vt_deployment_item *item))
{
    size_t count = 0;

    VT_DOC_FOR (row, &p->d->source) {
        const char *name = opens(p, row, prefix);

        if (name != NULL && count == VT_DEPLOYMENT_LIST_MAX) {
            refuse(p, row->where, "a file has at most %u sections [%sNAME]",
                   VT_DEPLOYMENT_LIST_MAX, prefix);
        } else if (name != NULL) {
            const struct vt_doc_row *chain = take(p, row->section, "chain");

            items[count] = (struct vt_deployment_item){
                .name = name,
                .section = row->section,
                .where = row->where,
                .chain = chain == NULL
                             ? p->d->chains
                             : chain_named(p, chain->value, chain->where)};
            read(p, &items[count++]);
        }
    }
    return count;
}

int vt_deployment_read(struct vt_cli *cli, const char *path,
                       struct vt_deployment *out)
{
    struct parser p = {cli, out};
    struct vt_err err = VT_ERR_INIT;
    char real[PATH_MAX];

    out->path = path;
    if (vt_ini_locate(path, real, out->dir, &err) != VT_OK ||
        vt_doc_read(&out->source, path, vt_view_of(NULL, 0), &err) != VT_OK) {
        return vt_cli_bad_input(cli, "%s", err.text);
    }
    check_rows(&p);
    read_general(&p);
    read_hosts(&p);
    read_services(&p);
    read_chains(&p);
    out->asset_count = read_items(&p, "asset.", out->assets, read_asset);
    out->application_count =
        read_items(&p, "application.", out->applications, read_application);
    return cli->exit_code;
}
