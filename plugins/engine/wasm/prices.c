/* SPDX-License-Identifier: Apache-2.0
 *
 * prices.c - the gas table, whose hash is a parameter of the chain.
 */
#include "prices.h"

#include "guests.h"
#include "opcodes.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct row {
    const char *name;
    uint32_t value;
};

#define OPCODE(code, name, gas, ...) {#name, gas},
#define PRICE(name, gas) {#name, gas},
#define ENGINE(name) {#name, WASM_##name},
#define LIMIT(name) {#name, wasm_default_limits.name},

/* clang-format off */
static const struct row opcodes[] = {
    WASM_SPECIAL_OPS(OPCODE) WASM_SERVICE_OPS(OPCODE) WASM_LOAD_OPS(OPCODE)
    WASM_STORE_OPS(OPCODE) WASM_COMPARE_OPS(OPCODE) WASM_INTEGER_OPS(OPCODE)
    WASM_DIVIDE_OPS(OPCODE) WASM_FLOAT_OPS(OPCODE) WASM_UNARY_OPS(OPCODE)
    WASM_TRUNCATE_OPS(OPCODE)};

static const struct row prices[] = {
    ENGINE(LOCALS_PER_GAS) ENGINE(BYTES_PER_GAS) ENGINE(GAS_PER_ENTRY)
    ENGINE(GAS_PER_PAGE) ENGINE(HOT_BLOCKS) ENGINE(GAS_PER_MISS)
    ENGINE(GAS_PER_BLOCK) ENGINE(GAS_PER_STEP) ENGINE(FREE_STEP_GAS)
    PRICES(PRICE)};
/* clang-format on */

struct writer {
    struct vt_sink *out;
    vt_status status;
};

static void write_text(struct writer *w, const char *text)
{
    if (w->status == VT_OK) {
        w->status = w->out->write(w->out, text, strlen(text));
    }
}

static void write_rows(struct writer *w, const char *kind,
                       const struct row *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        char line[96];

        (void)snprintf(line, sizeof line, "%s %s %" PRIu32 "\n", kind,
                       rows[i].name, rows[i].value);
        write_text(w, line);
    }
}

vt_status prices_write(struct vt_sink *out)
{
    /* clang-format off */
    const struct row limits[] = {
        LIMIT(module_bytes) LIMIT(function_bytes) LIMIT(types) LIMIT(imports)
        LIMIT(exports) LIMIT(functions) LIMIT(globals) LIMIT(segments)
        LIMIT(tables) LIMIT(table_entries) LIMIT(pages) LIMIT(locals)
        LIMIT(operands) LIMIT(nesting) LIMIT(branch_targets) LIMIT(call_depth)
        LIMIT(stack_slots) LIMIT(reentries)};
    /* clang-format on */
    struct writer w = {out, VT_OK};

    _Static_assert(sizeof limits / sizeof limits[0] ==
                       sizeof(struct wasm_limits) / sizeof(uint32_t),
                   "the gas table must list every limit");
    write_rows(&w, "opcode", opcodes, sizeof opcodes / sizeof opcodes[0]);
    write_rows(&w, "price", prices, sizeof prices / sizeof prices[0]);
    write_rows(&w, "limit", limits, sizeof limits / sizeof limits[0]);
    for (const struct guest *const *guest = guests; *guest != NULL; guest++) {
        if ((*guest)->is_large) {
            continue; /* See LATER_PRICES. */
        }
        write_text(&w, "guest ");
        write_text(&w, (*guest)->name);
        write_text(&w, "\n");
        if ((*guest)->prices != NULL) {
            write_text(&w, (*guest)->prices);
        }
    }
    return w.status;
}
