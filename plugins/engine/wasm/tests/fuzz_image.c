/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz_image.c - the fuzz target for images. The input serves as a module's
 * outline, as data to compress, as a compressed stream and as a difference.
 */
#include "image.h"

#include "lz.h"
#include "outline.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Its export calls the table's first entry. Only function 0 is referenced, and
 * only the first global is mutable. */
/* clang-format off */
static const uint8_t runtime[] = {
    0, 'a', 's', 'm', 1, 0, 0, 0,
    1, 4, 1, 0x60, 0, 0,
    3, 3, 2, 0, 0,
    4, 5, 1, 0x70, 1, 1, 4,
    5, 4, 1, 1, 1, 2,
    6, 11, 2, 0x7f, 1, 0x41, 0, 0x0b, 0x7f, 0, 0x41, 0, 0x0b,
    7, 5, 1, 1, 'f', 0, 0,
    10, 18, 2, 13, 0, 0x23, 0, 0x28, 0, 0, 0x1a, 0x41, 0, 0x11, 0, 0, 0x0b,
        2, 0, 0x0b,
    11, 4, 1, 1, 1, 'x'};
/* clang-format on */

static void require(bool condition)
{
    if (!condition) {
        abort();
    }
}

static void try_compression(struct vt_view input)
{
    size_t size = 0;
    uint8_t *stream = lz_compress(input, &size);
    uint8_t *output = malloc(input.len + 1);

    require(stream != NULL && output != NULL);
    require(lz_decompress((struct vt_view){stream, size}, output, input.len));
    require(memcmp(output, input.ptr, input.len) == 0);
    (void)lz_decompress(input, output, input.len + 1);
    free(output);
    free(stream);
}

/* What is accepted can run, and can be written again. */
static void try_snapshot(struct wasm_thread *thread,
                         struct wasm_instance *instance,
                         struct wasm_snapshot *base,
                         struct wasm_snapshot *patched)
{
    struct wasm_snapshot *again;
    struct wasm_error error;
    size_t size;
    uint8_t *delta = wasm_snapshot_diff(base, patched, &size);

    require(wasm_instance_reset(instance, patched) == WASM_OK);
    (void)wasm_call(
        thread, wasm_instance_function(instance, wasm_name_of("f"), ":"), NULL);
    require(delta != NULL);
    require(wasm_snapshot_patch(base, delta, size, &again, &error) == WASM_OK);
    wasm_snapshot_free(again);
    wasm_snapshot_free(patched);
    free(delta);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wasm_thread *thread;
    static struct wasm_instance *instance;
    static struct wasm_snapshot *base;
    const struct vt_view input = {data, size};
    struct wasm_snapshot *patched;
    struct wasm_error error;
    struct outline outline;

    if (thread == NULL) {
        struct wasm_module *module;

        thread = wasm_thread_new(&wasm_default_limits, NULL);
        require(thread != NULL);
        require(wasm_module_load(runtime, sizeof runtime, &wasm_default_limits,
                                 &module, &error) == WASM_OK);
        require(wasm_instance_new(module, NULL, &instance, &error) == WASM_OK);
        require(wasm_snapshot_take(instance, &base) == WASM_OK);
        wasm_instance_make_lazy(instance);
        wasm_module_free(module);
    }
    require(!outline_is_large(input, &outline) || outline.data_bytes < size);
    try_compression(input);
    wasm_gas_set(thread, 100000);
    if (image_load(thread, input, base, &patched, &error) == WASM_OK ||
        wasm_snapshot_patch(base, data, size, &patched, &error) == WASM_OK) {
        try_snapshot(thread, instance, base, patched);
    }
    return 0;
}
