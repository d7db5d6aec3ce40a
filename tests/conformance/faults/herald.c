/* SPDX-License-Identifier: Apache-2.0
 *
 * herald.c - a service that keeps the contract, and faults to break it with,
 * one at a time. It has heard what it was put, and that is all it wants.
 */
#include <vt/service.h>
#include <vt/vt.h>

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct vt_sv {
    const struct vt_sv_feed *feed;
};

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        const struct vt_sv_feed *feed, struct vt_sv **out,
                        struct vt_err *err)
{
#ifdef FAULT_PATIENT
    sleep(3);
#endif
    *out = calloc(1, sizeof **out);
    if (*out == NULL) {
        return VT_E_NOMEM;
    }
    (*out)->feed = feed;
    return VT_OK;
}

static void destroy(struct vt_sv *sv)
{
#ifndef FAULT_LEAK
    free(sv);
#endif
}

static vt_status put(struct vt_sv *sv, const struct vt_sv_event *event)
{
    uint64_t number = event->number;

#ifdef FAULT_HOARD
    return malloc(event->data.len) == NULL ? VT_E_LIMIT : VT_OK;
#endif
#ifdef FAULT_HASTY
    number++;
#endif
    sv->feed->taken(sv->feed, number);
    return VT_OK;
}

static const struct vt_service base = {
    VT_UPTO(struct vt_service, put), 0, create, destroy, put, NULL};
static const struct vt_extension table = {
    .size = VT_UPTO(struct vt_extension, cancel), .base = &base};
static const struct vt_iface ifaces[] = {{VT_IF_EXTENSION, &table}};

VT_PLUGIN_DEFINE(herald) = {.magic = VT_PLUGIN_MAGIC,
                            .size = VT_UPTO(struct vt_plugin, self_test),
                            .abi_major = VT_ABI_MAJOR,
                            .protocol = 1,
                            .id = "org.vtchain.test.herald",
                            .name = "herald",
                            .version = "1.0",
                            .vendor = "VTChain",
                            .license = "Apache-2.0",
                            .url = "",
                            .build = "",
                            .ifaces = VT_TAB(ifaces)};
