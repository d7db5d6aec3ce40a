/* SPDX-License-Identifier: Apache-2.0
 *
 * book.c - deploys, converts and counts the rows of book.h.
 */
#include "modules/contracts/tests/book.h"

#include "ledger/index.h"
#include "ledger/timer.h"

#include <stdlib.h>

long bad_key = -1;
const char *bad_request;
uint32_t bad_operation, calls, owner;

const char *ask(const struct vt_vm_host *host, struct vt_vm_frame *frame,
                uint32_t operation, const char *request)
{
    struct vt_view answer = {NULL, 0};
    uint32_t verdict;

    (void)host->request(frame, operation, vt_view_str(expand(request)),
                        &verdict, &answer);
    vt_buf_clear(&h.answers);
    (void)vt_buf_put(&h.answers, answer.ptr, answer.len);
    return vt_buf_text(&h.answers);
}

void convert(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    const char *comma = memchr(frame->input.ptr, ',', frame->input.len);
    char text[200];
    char *rest;
    long key;

    calls++;
    if (comma == NULL) { /* migrate */
        return;
    }
    key = strtol(comma + 1, &rest, 10);
    if (key == bad_key) {
        (void)snprintf(text, sizeof text, "%s",
                       bad_request == NULL
                           ? "['Bad','','']"
                           : ask(host, frame, bad_operation, bad_request));
        (void)ask(host, frame, OP_FAIL, text);
        return;
    }
    (void)snprintf(text, sizeof text, "[%ld]", 10 * strtol(rest + 1, NULL, 10));
    (void)ask(host, frame, OP_RETURN, text);
}

uint32_t install(enum vt_invoke_act act, const char *interface)
{
    const struct vt_hash code = upload_package(interface, "code");

    h.scripts[0] = NULL; /* `migrate` would run it. */
    return invoke(owner, act, 0, &code, "");
}

uint32_t upgrade(const char *interface)
{
    return install(VT_INVOKE_UPGRADE, interface);
}

void begin(const char *interface, uint32_t rows)
{
    harness_begin();
    h.box.rules->version = 3;
    h.box.rules->block_gas = h.box.gas_limit;
    h.raw = convert;
    bad_key = -1;
    bad_request = NULL;
    OK(install(VT_INVOKE_DEPLOY, interface));
    for (uint32_t first = 0; first < rows; first += 100) {
        struct vt_buf script = VT_BUF_INIT(4000);

        for (uint32_t k = first; k < first + 100 && k < rows; k++) {
            (void)vt_buf_printf(&script, "put ['rows',%u,%u]\n", k, k + 1);
        }
        OK(run(vt_buf_text(&script)));
        vt_buf_fini(&script);
    }
    calls = 0;
}

const char *finish(void)
{
    static char text[400];
    struct vt_contract_migration m;

    while (vt_contract_migration_get(h.box.state, &h.contracts[0], &m) ==
               VT_OK &&
           m.error.len == 0) {
        ck_assert_int_ne(vt_timers_next(h.box.state), 0);
        idle();
    }
    (void)snprintf(text, sizeof text, "%.*s%.*s", (int)m.row.len,
                   m.row.len == 0 ? "" : (const char *)m.row.ptr,
                   (int)m.error.len,
                   m.error.len == 0 ? "" : (const char *)m.error.ptr);
    return text;
}

uint32_t count_entries(const char *start, long *sum)
{
    static const uint8_t seed[16];
    struct vt_ledger_store store;
    struct vt_view value;
    struct vt_scan scan;
    uint32_t count = 0;

    vt_store_init(&store, h.box.state, seed);
    vt_storage_seek(&h.contracts[0], vt_view_str(start),
                    VT_ADDRESS_LEN + strlen(start), &scan);
    for (; vt_storage_next(&store, &scan, &value); count++) {
        char text[24];

        (void)snprintf(text, sizeof text, "%.*s", (int)value.len, value.ptr);
        *sum += strtol(text, NULL, 10);
    }
    vt_store_fini(&store);
    return count;
}

void expect_rows(uint32_t rows, long factor, uint32_t indexed)
{
    long sum = 0;
    long ones = 0;

    ck_assert_uint_eq(count_entries("rows.", &ones), indexed);
    ck_assert_uint_eq(count_entries("rows", &sum), rows + indexed);
    ck_assert_int_eq(sum - ones, factor * rows * (rows + 1) / 2);
}
