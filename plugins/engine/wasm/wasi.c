/* SPDX-License-Identifier: Apache-2.0
 *
 * wasi.c - as much of WASI preview 1 as the standard libraries of C, Rust and
 * Go need to start. It shows a machine without files, arguments, environment or
 * entropy, whose clock stands at the time of the block.
 */
#include "guests.h"

#include "prices.h"

#include <inttypes.h>

enum wasi_errno { SUCCESS = 0, BADF = 8, NOSYS = 52 };
enum { STANDARD_ERROR = 2, CLOCK_REAL_TIME = 0 };

static enum wasm_status write_number(struct guest_run *run, uint64_t address,
                                     uint64_t number, size_t size)
{
    uint8_t bytes[8];

    for (size_t i = 0; i < size; i++) {
        bytes[i] = (uint8_t)(number >> 8 * i);
    }
    return guest_write(run, address, bytes, size);
}

static uint32_t read_u32(const uint8_t *bytes)
{
    return bytes[0] | (uint32_t)bytes[1] << 8 | (uint32_t)bytes[2] << 16 |
           (uint32_t)bytes[3] << 24;
}

static enum wasm_status reply(const struct wasm_host_call *call,
                              enum wasm_status status, enum wasi_errno number)
{
    call->values[0] = number;
    return status == WASM_OK ? wasm_gas_charge(call->thread, PRICE_HOST_CALL)
                             : status;
}

static enum wasm_status succeed(const struct wasm_host_call *call)
{
    return reply(call, WASM_OK, SUCCESS);
}

static enum wasm_status no_file(const struct wasm_host_call *call)
{
    return reply(call, WASM_OK, BADF);
}

static enum wasm_status unsupported(const struct wasm_host_call *call)
{
    return reply(call, WASM_OK, NOSYS);
}

static enum wasm_status no_strings(const struct wasm_host_call *call)
{
    enum wasm_status status =
        write_number(call->context, call->values[0], 0, 4);

    if (status == WASM_OK) {
        status = write_number(call->context, call->values[1], 0, 4);
    }
    return reply(call, status, SUCCESS);
}

static enum wasm_status clock_res_get(const struct wasm_host_call *call)
{
    return reply(call, write_number(call->context, call->values[1], 1000000, 8),
                 SUCCESS);
}

/* The other clocks show 1 ns, because Go refuses to start at 0. */
static enum wasm_status clock_time_get(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    uint64_t now = 1;

    if (call->values[0] == CLOCK_REAL_TIME && run->frame != NULL) {
        now = (uint64_t)run->frame->time_ms * 1000000;
    }
    return reply(call, write_number(run, call->values[2], now, 8), SUCCESS);
}

/* The bytes are always the same. They are not zeros, which Go distrusts. */
static enum wasm_status random_get(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    struct vt_view target;
    enum wasm_status status =
        guest_read(run, call->values[0], call->values[1], &target);

    if (status == WASM_OK) {
        status = wasm_gas_charge(run->thread,
                                 (uint64_t)target.len * PRICE_RANDOM_PER_BYTE);
    }
    if (status == WASM_OK) {
        uint8_t *bytes =
            wasm_memory_write(run->instance, call->values[0], target.len);

        for (size_t i = 0; i < target.len; i++) {
            bytes[i] = (uint8_t)(i * 157 + 59);
        }
    }
    return reply(call, status, SUCCESS);
}

/* The three standard streams are character devices with all rights. */
static enum wasm_status fd_fdstat_get(const struct wasm_host_call *call)
{
    static const uint8_t device[24] = {2, [8] = 0xff, 0xff, 0xff, 0x1f};

    if (call->values[0] > STANDARD_ERROR) {
        return no_file(call);
    }
    return reply(
        call,
        guest_write(call->context, call->values[1], device, sizeof device),
        SUCCESS);
}

/* A panic goes to standard error, so that displaces all standard output. */
static enum wasm_status print(struct guest_run *run, bool is_error,
                              const uint8_t vector[8], uint64_t *total)
{
    struct vt_view text;
    enum wasm_status status =
        guest_read(run, read_u32(vector), read_u32(vector + 4), &text);

    if (status == WASM_OK) {
        status = wasm_gas_charge(run->thread,
                                 (uint64_t)text.len * PRICE_PRINT_PER_BYTE);
    }
    if (status != WASM_OK) {
        return status;
    }
    if (is_error && !run->printed_an_error) {
        run->printed_an_error = true;
        run->printed_size = 0;
    }
    if (is_error == run->printed_an_error) {
        guest_print(run, text);
    }
    *total += text.len;
    return WASM_OK;
}

static enum wasm_status fd_write(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    uint64_t file = call->values[0];
    uint64_t total = 0;
    struct vt_view vectors;
    enum wasm_status status;

    if (file == 0 || file > STANDARD_ERROR) {
        return no_file(call);
    }
    status = guest_read(run, call->values[1], call->values[2] * 8, &vectors);
    for (size_t i = 0; status == WASM_OK && i < vectors.len; i += 8) {
        status = print(run, file == STANDARD_ERROR, vectors.ptr + i, &total);
    }
    if (status == WASM_OK) {
        status = write_number(run, call->values[3], total, 4);
    }
    return reply(call, status, SUCCESS);
}

/* Go polls whenever its scheduler has time, and accepts only success. */
static enum wasm_status poll_oneoff(const struct wasm_host_call *call)
{
    return reply(call, write_number(call->context, call->values[3], 0, 4),
                 SUCCESS);
}

static enum wasm_status proc_exit(const struct wasm_host_call *call)
{
    return guest_trap(call->context, "exited with status %" PRIu64,
                      call->values[0]);
}

#define WASI(name, signature, function)                                        \
    {                                                                          \
        "wasi_snapshot_preview1", name, signature, function, NULL              \
    }

const struct wasm_host_function wasi_imports[] = {
    WASI("args_get", "ii:i", succeed),
    WASI("args_sizes_get", "ii:i", no_strings),
    WASI("clock_res_get", "ii:i", clock_res_get),
    WASI("clock_time_get", "iIi:i", clock_time_get),
    WASI("environ_get", "ii:i", succeed),
    WASI("environ_sizes_get", "ii:i", no_strings),
    WASI("fd_close", "i:i", no_file),
    WASI("fd_fdstat_get", "ii:i", fd_fdstat_get),
    WASI("fd_fdstat_set_flags", "ii:i", unsupported),
    WASI("fd_filestat_get", "ii:i", no_file),
    WASI("fd_pread", "iiiIi:i", no_file),
    WASI("fd_prestat_dir_name", "iii:i", no_file),
    WASI("fd_prestat_get", "ii:i", no_file),
    WASI("fd_read", "iiii:i", no_file),
    WASI("fd_readdir", "iiiIi:i", no_file),
    WASI("fd_seek", "iIii:i", no_file),
    WASI("fd_sync", "i:i", no_file),
    WASI("fd_write", "iiii:i", fd_write),
    WASI("path_filestat_get", "iiiii:i", no_file),
    WASI("path_open", "iiiiiIIii:i", no_file),
    WASI("path_readlink", "iiiiii:i", no_file),
    WASI("poll_oneoff", "iiii:i", poll_oneoff),
    WASI("proc_exit", "i:", proc_exit),
    WASI("random_get", "ii:i", random_get),
    WASI("sched_yield", ":i", succeed),
};

const size_t wasi_import_count = sizeof wasi_imports / sizeof wasi_imports[0];
