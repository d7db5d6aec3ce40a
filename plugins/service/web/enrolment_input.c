/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment_input.c - see enrolment_input.h.
 */
#include "enrolment_input.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#define BODY_MAX 4096u
#define WORD "abcdefghijklmnopqrstuvwxyz0123456789_-"

enum {
    APPLICATION = 1,
    FORM = 2,
    ID = 4,
    REASON = 8,
    FILTER = 16,
};

static const struct web_verb verbs[] = {
    {"get", WEB_FOR_CUSTOMERS, APPLICATION, web_store_get},
    {"apply", WEB_FOR_CUSTOMERS, APPLICATION | FORM, web_store_apply},
    {"withdraw", WEB_FOR_CUSTOMERS, APPLICATION, web_store_withdraw},
    {"list", WEB_FOR_READERS, FILTER, web_store_list},
    {"decline", WEB_FOR_REGISTRARS, ID | REASON, web_store_decline},
    {"file", WEB_FOR_REGISTRARS, ID, web_store_file},
    {"erase", WEB_FOR_REGISTRARS, ID, web_store_erase},
    {"erase-similar", WEB_FOR_REGISTRARS, ID, web_store_erase_similar}};

const struct web_verb *web_verb_find(const char *name)
{
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++) {
        if (strcmp(name, verbs[i].name) == 0) {
            return &verbs[i];
        }
    }
    return NULL;
}

/* The parser has checked the UTF-8. An absent member counts as "". */
static int take_line(const json_t *body, const char *key, size_t characters_max,
                     const char **out)
{
    const json_t *value = json_object_get(body, key);
    size_t characters = 0;

    *out = json_is_string(value) ? json_string_value(value) : "";
    for (const char *c = *out; *c != '\0'; c++) {
        if ((uint8_t)*c < ' ' || *c == '\x7f') {
            return 0;
        }
        characters += ((uint8_t)*c & 0xc0) != 0x80;
    }
    return (value == NULL || json_is_string(value)) &&
           characters <= characters_max;
}

static int take_text(const json_t *body, const char *key, size_t characters_max,
                     const char **out)
{
    return take_line(body, key, characters_max, out) &&
           (*out)[strspn(*out, " ")] != '\0';
}

static int take_word(const json_t *body, const char *key, const char **out)
{
    return take_text(body, key, 64, out) && (*out)[strspn(*out, WORD)] == '\0';
}

static int take_roles(const json_t *body, const char **out)
{
    return take_text(body, "roles", 512, out) &&
           (*out)[strspn(*out, WORD ",")] == '\0' && (*out)[0] != ',' &&
           strstr(*out, ",,") == NULL && (*out)[strlen(*out) - 1] != ',';
}

static int take_number(const json_t *body, const char *key, int is_required,
                       char out[WEB_NUMBER_SIZE])
{
    const json_t *value = json_object_get(body, key);

    (void)snprintf(out, WEB_NUMBER_SIZE, "%" JSON_INTEGER_FORMAT,
                   json_integer_value(value));
    return json_is_integer(value) || (value == NULL && !is_required);
}

static const char *take_form(const json_t *body, struct web_store_args *a)
{
    if (!take_text(body, "name", 100, &a->name)) {
        return "name must be one line of 1 to 100 characters";
    }
    if (!take_text(body, "contact", 200, &a->contact)) {
        return "contact must be one line of 1 to 200 characters";
    }
    return take_roles(body, &a->roles)
               ? NULL
               : "roles must be names in a-z, 0-9, _ and -, separated by "
                 "commas, of at most 512 characters in all";
}

static const char *take_filter(struct web_order *o)
{
    struct web_store_args *a = &o->args;

    if (!take_word(o->body, "stage", &a->stage) ||
        (strcmp(a->stage, "open") != 0 && strcmp(a->stage, "filed") != 0 &&
         strcmp(a->stage, "declined") != 0)) {
        return "stage must be open, filed or declined";
    }
    if (!take_line(o->body, "search", 200, &a->search)) {
        return "search must be one line of at most 200 characters";
    }
    return take_number(o->body, "from", 0, o->from)
               ? NULL
               : "from must be the number that the last page gave as next";
}

const char *web_order_parse(const struct web_verb *verb, struct vt_view body,
                            struct web_order *out)
{
    struct web_store_args *a = &out->args;

    *out = (struct web_order){
        .verb = verb,
        .args = {"", "", "", "", "", "", "", out->id, "", "", "", out->from}};
    if (body.len > 0 && body.len <= BODY_MAX) {
        out->body = json_loadb((const char *)body.ptr, body.len,
                               JSON_REJECT_DUPLICATES, NULL);
    }
    if (!json_is_object(out->body)) {
        return "the body must be a JSON object of at most 4096 bytes";
    }
    if (!take_word(out->body, "chain", &out->chain)) {
        return "chain must be the name of a chain";
    }
    if ((verb->members & APPLICATION) != 0 &&
        !take_word(out->body, "application", &a->application)) {
        return "application must be the name of an application";
    }
    if ((verb->members & ID) != 0 &&
        !take_number(out->body, "id", 1, out->id)) {
        return "id must be the number of a request";
    }
    if ((verb->members & REASON) != 0 &&
        !take_text(out->body, "reason", 500, &a->reason)) {
        return "reason must be one line of 1 to 500 characters";
    }
    if ((verb->members & FILTER) != 0) {
        return take_filter(out);
    }
    return (verb->members & FORM) != 0 ? take_form(out->body, a) : NULL;
}

/* ---- the client's network ------------------------------------------------ */

static uint64_t network_of(const struct in6_addr *address)
{
    uint64_t network = 0;

    if (IN6_IS_ADDR_V4MAPPED(address)) {
        memcpy(&network, address->s6_addr + 12, sizeof(struct in_addr));
    } else {
        memcpy(&network, address->s6_addr, sizeof network);
    }
    return network;
}

static int read_forwarded(const char *text, uint64_t *out)
{
    struct in6_addr address;

    if (inet_pton(AF_INET6, text, &address) == 1) {
        *out = network_of(&address);
        return 1;
    }
    return inet_pton(AF_INET, text, out) == 1;
}

uint32_t web_source_of(const struct vt_http_call *request, uint64_t seed)
{
    const struct vt_gate_client *client = vt_http_client(request);
    uint64_t x = 0;

    /* Browsers reach a port without TLS through a proxy. On one with TLS, the
     * client itself has written the header. */
    if (client->tls != NULL || !read_forwarded(client->forwarded_for, &x)) {
        x = network_of(&client->peer);
    }
    for (int round = 0; round < 3; round++) {
        x = (x ^ seed) * UINT64_C(0x9e3779b97f4a7c15);
        x ^= x >> 32;
    }
    return (uint32_t)(x >> 40);
}
