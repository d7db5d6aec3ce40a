/* SPDX-License-Identifier: Apache-2.0
 *
 * image.c - the frame around a compressed difference.
 */
#include "image.h"

#include "leb.h"
#include "lz.h"
#include "prices.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const uint8_t magic[] = {'V', 'T', 'I', '1'};

bool image_is(struct vt_view code)
{
    return code.len >= sizeof magic &&
           memcmp(code.ptr, magic, sizeof magic) == 0;
}

static bool take_u32(struct vt_view *from, uint32_t *number)
{
    struct vt_view bytes;

    *number = 0;
    if (!take_bytes(from, 4, &bytes)) {
        return false;
    }
    for (size_t i = 0; i < bytes.len; i++) {
        *number |= (uint32_t)bytes.ptr[i] << 8 * i;
    }
    return true;
}

static enum wasm_status invalid(struct wasm_error *error, const char *problem)
{
    (void)snprintf(error->text, sizeof error->text, "%s", problem);
    return WASM_INVALID;
}

enum wasm_status image_load(struct wasm_thread *thread, struct vt_view code,
                            struct wasm_snapshot *runtime,
                            struct wasm_snapshot **snapshot,
                            struct wasm_error *error)
{
    struct vt_view skipped;
    enum wasm_status status;
    uint8_t *delta;
    uint32_t size;

    *snapshot = NULL;
    if (!take_bytes(&code, sizeof magic, &skipped) || !take_u32(&code, &size) ||
        !take_bytes(&code, size, &skipped) || !take_u32(&code, &size) ||
        size == 0 || size > IMAGE_DELTA_MAX) {
        return invalid(error, "its header states an impossible size");
    }
    status = wasm_gas_charge(thread, (uint64_t)code.len *
                                             PRICE_IMAGE_PER_COMPRESSED_BYTE +
                                         (uint64_t)size * PRICE_IMAGE_PER_BYTE);
    if (status != WASM_OK) {
        return status;
    }
    delta = malloc(size);
    if (delta == NULL) {
        return WASM_NO_MEMORY;
    }
    status = lz_decompress(code, delta, size)
                 ? wasm_snapshot_patch(runtime, delta, size, snapshot, error)
                 : invalid(error, "it cannot be decompressed");
    free(delta);
    return status;
}

static vt_status write_part(struct vt_sink *out, size_t number,
                            struct vt_view bytes)
{
    const uint8_t head[] = {(uint8_t)number, (uint8_t)(number >> 8),
                            (uint8_t)(number >> 16), (uint8_t)(number >> 24)};
    vt_status status = out->write(out, head, sizeof head);

    return status == VT_OK ? out->write(out, bytes.ptr, bytes.len) : status;
}

vt_status image_write(struct vt_view source,
                      const struct wasm_snapshot *runtime,
                      const struct wasm_snapshot *contract, struct vt_sink *out)
{
    size_t size = 0, compressed = 0;
    uint8_t *delta = wasm_snapshot_diff(runtime, contract, &size);
    uint8_t *stream =
        delta != NULL ? lz_compress((struct vt_view){delta, size}, &compressed)
                      : NULL;
    vt_status status =
        stream != NULL ? out->write(out, magic, sizeof magic) : VT_E_NOMEM;

    _Static_assert(IMAGE_DELTA_MAX <= LZ_INPUT_MAX, "a count would overflow");
    if (status == VT_OK) {
        status = write_part(out, source.len, source);
    }
    if (status == VT_OK) {
        status = write_part(out, size, (struct vt_view){stream, compressed});
    }
    free(stream);
    free(delta);
    return status;
}
