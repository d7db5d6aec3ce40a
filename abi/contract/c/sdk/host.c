/* SPDX-License-Identifier: Apache-2.0
 *
 * host.c - the operations of the node, and the memory for their answers.
 */
#include "vtchain.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ALIGNMENT = 16, ARENA_SIZE = 16384, SCAN_PAGE = 32 };

__attribute__((import_module("vt"), import_name("request"))) int32_t
vt_host_request(int32_t operation, const uint8_t *text, size_t length);
__attribute__((import_module("vt"), import_name("answer"))) void vt_host_answer(
    char *out);

const char *vt_where = "";
const struct vt_entries *vt_entries;
static uint32_t changes;

/* ---- Memory ---- */

/* Most calls fit here, which is much cheaper than malloc. As an array it would
 * push other variables apart, and a call pays for each 4 KiB that it touches.
 */
static char *arena;
static size_t arena_used;

__attribute__((constructor(101))) static void create_arena(void)
{
    arena = malloc(ARENA_SIZE);
}

void *vt_allocate(size_t size)
{
    void *block = arena + arena_used;

    if (size <= ARENA_SIZE - arena_used) {
        arena_used += (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
        return block;
    }
    block = malloc(size);
    if (block == NULL) {
        vt_fail_at(vt_where, "TooLarge", "out of memory");
    }
    return block;
}

void *vt_reserve(void *items, size_t count, size_t *capacity, size_t size)
{
    if (count < *capacity) {
        return items;
    }
    *capacity = 2 * count + 4;
    void *larger = vt_allocate(*capacity * size);
    return count == 0 ? larger : memcpy(larger, items, count * size);
}

vt_string vt_format(const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    int length = vsnprintf(NULL, 0, format, arguments);
    va_end(arguments);
    if (length < 0) {
        return format;
    }
    char *text = vt_allocate((size_t)length + 1);
    va_start(arguments, format);
    (void)vsnprintf(text, (size_t)length + 1, format, arguments);
    va_end(arguments);
    return text;
}

/* ---- Requests ---- */

void vt_begin(const char *where)
{
    vt_where = where;
    vt_write_start();
}

bool vt_send(enum vt_operation operation, struct vt_error *error)
{
    vt_write_close(']');
    vt_bytes request = vt_written();
    int32_t length = vt_host_request(operation, request.data, request.length);

    changes += operation == VT_OP_PUT || operation == VT_OP_CALL;
    if (length >= 0 && (operation == VT_OP_PUT || operation == VT_OP_EMIT)) {
        return true;
    }
    size_t size = (size_t)abs(length);
    vt_input = vt_allocate(size + 1);
    vt_host_answer(vt_input);
    vt_input[size] = '\0';
    if (length >= 0) {
        return true;
    }
    struct vt_error caught;
    vt_read_open('[');
    caught.name = vt_string_read();
    caught.message = vt_string_read();
    if (error == NULL) {
        vt_fail_at(vt_where, caught.name, caught.message);
    }
    *error = caught;
    return false;
}

static bool try_request(enum vt_operation operation, struct vt_error *error)
{
    return vt_entries != NULL ? vt_entries->request(operation, error)
                              : vt_send(operation, error);
}

void vt_request(enum vt_operation operation)
{
    try_request(operation, NULL);
}

void vt_fail_at(const char *where, const char *error, vt_string message)
{
    vt_write_start();
    vt_string_write(error);
    vt_string_write(message == NULL ? "" : message);
    vt_string_write(where);
    vt_write_close(']');
    vt_bytes request = vt_written();
    vt_host_request(VT_OP_FAIL, request.data, request.length);
    __builtin_trap();
}

/* A loop that writes would read ahead in vain, again and again. */
bool vt_finish_scan(enum vt_operation operation, vt_int limit,
                    struct vt_page *page)
{
    const vt_int most = page->was_outdated ? 1 : SCAN_PAGE;

    vt_int_write(limit < most ? limit : most);
    vt_request(operation);
    vt_read_open('[');
    page->next = vt_input;
    page->changes = changes;
    return vt_resume_page(page);
}

bool vt_resume_page(struct vt_page *page)
{
    if (page->next == NULL) {
        return false;
    }
    page->was_outdated |= page->changes != changes;
    if (page->changes != changes || *page->next == ']') {
        return false;
    }
    vt_input = page->next;
    vt_read_open('[');
    return true;
}

void vt_count_part(int part, int *count)
{
    if (part != (*count)++) {
        vt_fail_at(vt_where, "TypeError",
                   "`match` must have the first parts of a key, and `from` and "
                   "`to` those that follow, without a gap");
    }
}

void vt_begin_call(const char *where, const struct vt_call *call,
                   const char *method)
{
    vt_begin(where);
    vt_address_write(call->to);
    vt_write_raw("[");
    vt_write_name(method);
}

bool vt_finish_call(const struct vt_call *call)
{
    vt_write_close(']');
    vt_amount_write(call->amount);
    vt_asset_write(call->asset);
    vt_int_optional_write((vt_int_optional){call->gas != 0, call->gas});
    if (call->error != NULL) {
        *call->error = (struct vt_error){NULL, NULL};
    }
    return try_request(VT_OP_CALL, call->error);
}

/* ---- Operations ---- */

vt_address vt_caller(void)
{
    vt_write_start();
    vt_request(VT_OP_CALLER);
    return vt_address_read();
}

struct vt_context vt_context(void)
{
    struct vt_context context;

    vt_write_start();
    vt_request(VT_OP_CONTEXT);
    vt_read_open('[');
    context.self = vt_address_read();
    context.owner = vt_address_optional_read();
    context.height = vt_int_read();
    context.time_ms = vt_int_read();
    context.chain = vt_string_read();
    context.asset = vt_asset_optional_read().value;
    context.amount = vt_amount_read();
    return context;
}

void vt_resolve_assets(void)
{
    if (vt_token_name == NULL) {
        vt_write_start();
        vt_request(VT_OP_ASSETS);
        vt_read_open('[');
        vt_token_name = vt_asset_read();
        vt_gas_name = vt_asset_read();
    }
}

vt_asset vt_token(void)
{
    vt_resolve_assets();
    return vt_token_name;
}

vt_asset vt_gas_asset(void)
{
    vt_resolve_assets();
    return vt_gas_name;
}

vt_amount vt_balance_at(const char *where, vt_address account, vt_asset asset)
{
    vt_begin(where);
    vt_address_write(account);
    vt_asset_write(asset);
    vt_request(VT_OP_BALANCE);
    return vt_amount_read();
}

void vt_transfer_at(const char *where, vt_address to, vt_amount amount,
                    vt_asset asset)
{
    vt_begin(where);
    vt_address_write(to);
    vt_amount_write(amount);
    vt_asset_write(asset);
    vt_request(VT_OP_TRANSFER);
}

void vt_cancel_at(const char *where, vt_int timer)
{
    vt_begin(where);
    vt_int_write(timer);
    vt_request(VT_OP_CANCEL);
}

vt_bytes vt_hash_at(const char *where, const char *algorithm, vt_bytes data)
{
    vt_begin(where);
    vt_string_write(algorithm);
    vt_bytes_write(data);
    vt_request(VT_OP_HASH);
    return vt_bytes_read();
}

vt_address_optional vt_verify_at(const char *where, vt_string scheme,
                                 vt_bytes public_key, vt_bytes message,
                                 vt_bytes signature)
{
    vt_begin(where);
    vt_string_write(scheme);
    vt_bytes_write(public_key);
    vt_bytes_write(message);
    vt_bytes_write(signature);
    vt_request(VT_OP_VERIFY);
    return vt_address_optional_read();
}

vt_string_list vt_roles_at(const char *where, vt_address account)
{
    vt_begin(where);
    vt_address_write(account);
    vt_request(VT_OP_ROLES);
    return vt_string_list_read();
}

void vt_log_at(const char *where, vt_string text)
{
    vt_begin(where);
    vt_string_write(text);
    vt_request(VT_OP_LOG);
}

/* ---- Addresses ---- */

bool vt_same_address(vt_address a, vt_address b)
{
    return a.length == b.length && memcmp(a.text, b.text, a.length) == 0;
}

/* Addresses are compared as text, so only the canonical form may pass. */
vt_address vt_parse_address_at(const char *where, vt_string text)
{
    vt_address self = vt_context().self;
    size_t length = strspn(text, "0123456789abcdefghijklmnopqrstuvwxyz");

    if (text[length] != '\0' || length != self.length ||
        memcmp(text, self.text, strcspn(self.text, "1") + 1) != 0) {
        vt_fail_at(where, "TypeError",
                   "expected a lower-case address of this chain");
    }
    return (vt_address){memcpy(vt_allocate(length + 1), text, length + 1),
                        length};
}
