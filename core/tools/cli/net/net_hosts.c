/* SPDX-License-Identifier: Apache-2.0
 *
 * net_hosts.c - see net_hosts.h.
 */
#include "cli/net/net_hosts.h"

#include "base/bytes.h"
#include "base/hash.h"
#include "base/status.h"
#include "base/typed.h"
#include "cli/scoped.h"
#include "json/json.h"
#include "json/json_file.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DEFAULT_PORT 7101
#define API_PORT_OFFSET 100
#define FORMAT_VERSION 1u

static void copy(char *out, size_t size, const char *text)
{
    (void)snprintf(out, size, "%.*s", (int)size - 1, text);
}

/* ---- one host ------------------------------------------------------------ */

/* Peers verify the name as a DNS name, so it must not look like an address. */
static int is_usable_name(const char *name)
{
    return vt_node_name_ok(name) && vt_host_type_of(name) == VT_HOST_DNS &&
           strcasecmp(name, VT_NET_ADMIN) != 0 &&
           strcasecmp(name, "localhost") != 0;
}

/* Consumes ":PORT" if *text starts with it. Returns 0 for an invalid port. */
static uint16_t take_port(const char **text, long port)
{
    if (**text == ':') {
        const size_t digits = strspn(*text + 1, "0123456789");

        port = digits == 0 ? 0 : strtol(*text + 1, NULL, 10);
        *text += 1 + digits;
    }
    return port <= UINT16_MAX ? (uint16_t)port : 0;
}

/* Returns what follows the address, or NULL if no peer could dial it. */
static const char *take_address(const char *text, struct vt_net_host *host)
{
    const int has_brackets = text[0] == '[';
    struct in6_addr v6;
    size_t len;

    text += has_brackets;
    len = strcspn(text, has_brackets || vt_host_type_of(text) == VT_HOST_IPV6
                            ? "]"
                            : ":");
    if (len > VT_NET_ADDRESS_MAX || (has_brackets && text[len] != ']')) {
        return NULL;
    }
    memcpy(host->address, text, len);
    if (inet_pton(AF_INET6, host->address, &v6) == 1) {
        /* One spelling per address, so that duplicates show. */
        (void)inet_ntop(AF_INET6, &v6, host->address, sizeof host->address);
    }
    host->type = vt_host_type_of(host->address);
    if (host->type == VT_HOST_INVALID || strcmp(host->address, "::") == 0 ||
        strcmp(host->address, "0.0.0.0") == 0) {
        return NULL;
    }
    return text + len + has_brackets;
}

/* Returns NULL, or the rule that the text breaks. */
static const char *parse_host(char *text, struct vt_net_host *host)
{
    char *equals = strchr(text, '=');
    const char *ports = take_address(equals == NULL ? text : equals + 1, host);

    if (ports == NULL) {
        return "ADDRESS must be a DNS name of up to 100 characters or an IP "
               "address that peers can dial";
    }
    if (equals != NULL) {
        *equals = '\0';
        if (!is_usable_name(text)) {
            return "NAME must look like a DNS name of up to 63 characters, "
                   "other than admin and localhost";
        }
        copy(host->name, sizeof host->name, text);
    } else if (*ports == '\0' && is_usable_name(host->address)) {
        copy(host->name, sizeof host->name, host->address);
    }
    host->port = take_port(&ports, DEFAULT_PORT);
    host->api_port = take_port(&ports, host->port + API_PORT_OFFSET);
    if (*ports != '\0' || host->port == 0 || host->api_port == 0 ||
        host->port == host->api_port) {
        return "the ports must be two different numbers from 1 to 65535";
    }
    return NULL;
}

vt_status vt_net_host_parse(struct vt_view text, struct vt_net_host *out,
                            struct vt_err *err)
{
    struct vt_net_host host = {.name = ""};
    char typed[VT_NET_HOST_TEXT] = "";
    const char *rule = "it is empty or too long";

    if (text.len > 0 && text.len < sizeof typed) {
        memcpy(typed, text.ptr, text.len);
        rule = parse_host(typed, &host);
    }
    if (rule != NULL) {
        return vt_err_set(
            err, VT_E_INVALID,
            "host '%.*s' is not [NAME=]ADDRESS[:PORT[:API_PORT]]: %s",
            text.len < 70 ? (int)text.len : 70,
            text.len == 0 ? "" : (const char *)text.ptr, rule);
    }
    *out = host;
    return VT_OK;
}

const char *vt_net_host_endpoint(const struct vt_net_host *host, uint16_t port,
                                 char out[VT_NET_HOST_TEXT])
{
    (void)snprintf(out, VT_NET_HOST_TEXT,
                   host->type == VT_HOST_IPV6 ? "[%s]:%u" : "%s:%u",
                   host->address, port);
    return out;
}

const char *vt_net_host_format(const struct vt_net_host *host,
                               char out[VT_NET_HOST_TEXT])
{
    char endpoint[VT_NET_HOST_TEXT];

    (void)snprintf(out, VT_NET_HOST_TEXT, "%s%s%.110s:%u", host->name,
                   host->name[0] == '\0' ? "" : "=",
                   vt_net_host_endpoint(host, host->port, endpoint),
                   host->api_port);
    return out;
}

/* ---- JSON ---------------------------------------------------------------- */

static void put_host(struct vt_json_maker *m, const struct vt_net_host *host)
{
    char text[VT_NET_HOST_TEXT];

    vt_json_put_text(m, "host", vt_net_host_format(host, text));
    vt_json_put_text(m, "public_key", host->public_key);
}

static vt_status get_host(const struct vt_json *json, struct vt_net_host *out,
                          struct vt_err *err)
{
    const char *hex = vt_json_text_or(json, "public_key", "");
    uint8_t key[sizeof out->public_key / 2];
    const vt_status status = vt_net_host_parse(
        vt_view_str(vt_json_text_or(json, "host", "")), out, err);

    if (status != VT_OK) {
        return status;
    }
    if (vt_typed_hex(vt_view_str(hex), key, sizeof key, NULL, NULL) != VT_OK) {
        return vt_err_set(err, VT_E_INVALID,
                          "public_key must be 64 hexadecimal digits");
    }
    vt_hex_encode(key, sizeof key, out->public_key);
    return VT_OK;
}

/* The caller frees *out, also on failure. */
static vt_status parse_file(struct vt_view text, struct vt_json **out,
                            struct vt_err *err)
{
    const vt_status status =
        vt_json_load_bytes("its text", text, VT_NET_FILE_MAX, out, err);

    if (status == VT_OK &&
        vt_json_u64_or(*out, "version", 0) != FORMAT_VERSION) {
        return vt_err_set(err, VT_E_INVALID, "its version is not %u",
                          FORMAT_VERSION);
    }
    return status;
}

static vt_status save_file(const char *path, struct vt_json_maker *m,
                           struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_NET_FILE_MAX);
    SCOPED_JSON json = NULL;

    vt_json_put_u64(m, "version", FORMAT_VERSION);
    return vt_json_end(m, &json) == VT_OK &&
                   vt_json_print(json, 1, &text) == VT_OK &&
                   vt_buf_put_u8(&text, '\n') == VT_OK
               ? vt_pem_write_text(path, vt_buf_view(&text), err)
               : vt_err_set(err, VT_E_NOMEM, "no memory for %.160s", path);
}

/* ---- the inventory ------------------------------------------------------- */

static int has_name(const struct vt_net_inventory *inventory, const char *name)
{
    for (size_t i = 0; i < inventory->count; i++) {
        if (strcasecmp(inventory->hosts[i].name, name) == 0) {
            return 1;
        }
    }
    return 0;
}

bool vt_net_hosts_collide(const struct vt_net_host *a,
                          const struct vt_net_host *b)
{
    return strcasecmp(a->address, b->address) == 0 &&
           (a->port == b->port || a->port == b->api_port ||
            a->api_port == b->port || a->api_port == b->api_port);
}

/* What two hosts share although they must not, or NULL. */
static const char *conflict(const struct vt_net_host *a,
                            const struct vt_net_host *b)
{
    if (strcasecmp(a->name, b->name) == 0) {
        return "name";
    }
    if (a->public_key[0] != '\0' && strcmp(a->public_key, b->public_key) == 0) {
        return "key";
    }
    return vt_net_hosts_collide(a, b) ? "address and port" : NULL;
}

vt_status vt_net_inventory_add(struct vt_net_inventory *inventory,
                               const struct vt_net_host *host,
                               struct vt_err *err)
{
    struct vt_net_host *added = inventory->hosts + inventory->count;
    size_t number = inventory->count;

    if (inventory->count == VT_NET_HOSTS_MAX) {
        return vt_err_set(err, VT_E_LIMIT,
                          "`vtchain net` sets up at most %u hosts; use "
                          "`vtchain ca issue` for more",
                          VT_NET_HOSTS_MAX);
    }
    *added = *host;
    if (host->name[0] == '\0') {
        do {
            (void)snprintf(added->name, sizeof added->name, "node%zu",
                           ++number);
        } while (has_name(inventory, added->name));
    }
    for (size_t i = 0; i < inventory->count; i++) {
        const char *shared = conflict(&inventory->hosts[i], added);

        if (shared != NULL) {
            return vt_err_set(err, VT_E_INVALID,
                              "host %s has the same %s as %s, which is already "
                              "in the network: each needs its own",
                              added->name, shared, inventory->hosts[i].name);
        }
    }
    inventory->count++;
    return VT_OK;
}

vt_status vt_net_inventory_load(const char *path, struct vt_net_inventory *out,
                                struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_NET_FILE_MAX);
    SCOPED_JSON json = NULL;
    const struct vt_json *hosts = NULL;
    vt_status status = vt_pem_read_text(path, &text, err);

    if (status == VT_OK) {
        status = parse_file(vt_buf_view(&text), &json, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_bool(json, "listed", &out->is_listed, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_array(json, "hosts", &hosts, err);
    }
    for (size_t i = 0; status == VT_OK && i < vt_json_count(hosts); i++) {
        struct vt_net_host host = {.name = ""};

        status = get_host(vt_json_item(hosts, i), &host, err);
        if (status == VT_OK) {
            status = vt_net_inventory_add(out, &host, err);
        }
    }
    return status == VT_OK ? VT_OK
                           : vt_err_wrap(err, "correct or restore %.90s", path);
}

vt_status vt_net_inventory_save(const char *path,
                                const struct vt_net_inventory *inventory,
                                struct vt_err *err)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_bool(&m, "listed", inventory->is_listed);
    vt_json_open_array(&m, "hosts");
    for (size_t i = 0; i < inventory->count; i++) {
        vt_json_open_object(&m, NULL);
        put_host(&m, &inventory->hosts[i]);
        vt_json_close(&m);
    }
    vt_json_close(&m);
    return save_file(path, &m, err);
}

/* ---- requests ------------------------------------------------------------ */

static void set_fingerprint(struct vt_net_host *host)
{
    char text[VT_NET_HOST_TEXT];
    const struct vt_view parts[] = {vt_view_str(host->public_key),
                                    vt_view_str(vt_net_host_format(host, text)),
                                    vt_view_str("\n"), vt_view_str(host->csr)};
    struct vt_hash hash;

    vt_hash_tagged("VTC/join-request/1", parts, sizeof parts / sizeof parts[0],
                   &hash);
    vt_hex_encode(hash.b, sizeof host->fingerprint / 2, host->fingerprint);
}

vt_status vt_net_request_parse(struct vt_view text, struct vt_net_host *out,
                               struct vt_err *err)
{
    SCOPED_JSON json = NULL;
    struct vt_request asked;
    vt_status status = parse_file(text, &json, err);

    if (status == VT_OK) {
        status = get_host(json, out, err);
    }
    if (status == VT_OK) {
        copy(out->csr, sizeof out->csr, vt_json_text_or(json, "csr", ""));
        set_fingerprint(out);
        if (strcmp(out->fingerprint,
                   vt_json_text_or(json, "fingerprint", "")) != 0) {
            status = vt_err_set(err, VT_E_INVALID,
                                "it was edited or damaged; ask for it again");
        }
    }
    if (status != VT_OK) {
        return status;
    }
    status = vt_authority_identify(vt_view_str(out->csr), &asked, err);
    if (status == VT_OK) {
        copy(out->organisation, sizeof out->organisation, asked.organisation);
    }
    return status;
}

vt_status vt_net_request_load(const char *path, struct vt_net_host *out,
                              struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_NET_FILE_MAX);
    vt_status status = vt_pem_read_text(path, &text, err);

    if (status == VT_OK &&
        vt_net_request_parse(vt_buf_view(&text), out, err) != VT_OK) {
        status = vt_err_wrap(
            err, "%.90s is not what `vtchain net request` writes", path);
    }
    return status;
}

vt_status vt_net_request_save(const char *path, struct vt_net_host *host,
                              struct vt_err *err)
{
    struct vt_json_maker m;

    set_fingerprint(host);
    vt_json_begin(&m);
    put_host(&m, host);
    vt_json_put_text(&m, "csr", host->csr);
    vt_json_put_text(&m, "fingerprint", host->fingerprint);
    return save_file(path, &m, err);
}
