/* SPDX-License-Identifier: Apache-2.0
 *
 * calls_inside.h - what the files of calls.h share.
 */
#ifndef VT_CONFORM_CALLS_INSIDE_H
#define VT_CONFORM_CALLS_INSIDE_H

#include "conform/calls.h"

/* The one plugin of the process: its own tables, and where lines go. */
struct vt_watched {
    struct vt_calls *calls;
    const struct vt_consensus *consensus;
    const struct vt_storage *storage;
    const struct vt_signature *signature;
    const struct vt_vm_table *vm;
    const struct vt_settlement *settlement;
    const struct vt_service *service;
    const struct vt_extension *extension;
};
extern struct vt_watched vt_watched;

/* A line for a call that begins. */
void vt_call(uint32_t who, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* A line for what the plugin did in it. */
void vt_effect(uint32_t who, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* Tables whose functions write a line and go on to the given one's. */
const struct vt_storage *vt_watch_storage(const struct vt_storage *table);
const struct vt_signature *vt_watch_signature(const struct vt_signature *table);
const struct vt_vm_table *vt_watch_vm(const struct vt_vm_table *table);
const struct vt_settlement *vt_watch_settlement(
    const struct vt_settlement *table);
const struct vt_extension *vt_watch_extension(const struct vt_extension *table);
const struct vt_service *vt_watch_service(const struct vt_service *table);

#endif
