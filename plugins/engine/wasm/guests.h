/* SPDX-License-Identifier: Apache-2.0
 *
 * guests.h - what the rest of the plugin needs to run any guest.
 */
#ifndef VT_WASM_GUESTS_H
#define VT_WASM_GUESTS_H

#include "guest.h"

#define GUEST_MESSAGE_BYTES (2 * GUEST_TEXT_MAX + 8)

extern const struct guest guest_plain, guest_raw;
/* All guests, and then NULL. */
extern const struct guest *const guests[];

extern const struct wasm_host_function wasi_imports[];
extern const size_t wasi_import_count;

/* The guest that a module belongs to, or NULL. */
const struct guest *guest_recognize(const struct wasm_module *module,
                                    bool is_runtime, bool is_large);

/* Like wasm_instance_new, with the imports that the guest may use. */
enum wasm_status guest_instantiate(const struct guest *guest,
                                   struct wasm_module *module,
                                   struct wasm_instance **instance,
                                   struct wasm_error *error);

/* These surround every use of the host, and hand the gas over and back. The
 * first traps while code is loaded. The second takes the host's status. */
enum wasm_status guest_enter_host(struct guest_run *run);
enum wasm_status guest_leave_host(struct guest_run *run, vt_status status);

/* Says why a step failed, in one line that is the same in both modes. */
void guest_explain(const struct guest_run *run, enum wasm_status status,
                   char message[static GUEST_MESSAGE_BYTES]);

#endif
