/* SPDX-License-Identifier: Apache-2.0
 *
 * retire.c - lets a chain do without a vendor's plugin that it has left.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/epoch/epochs.h"
#include "plugin/retired.h"
#include "plugin/search.h"

#include <inttypes.h>
#include <string.h>

/* As many epochs back as the ledger accepts evidence. */
#define EVIDENCE_EPOCHS 2u

static const char *plugin_id(const struct vt_epoch *e)
{
    return e->parts->module->desc.id;
}

static bool is_retired(const struct vt_epoch *e)
{
    return vt_retired_of(e->parts->consensus) != nullptr;
}

bool vt_epochs_is_retired(const struct vt_epochs *epochs, uint64_t epoch)
{
    return epoch < epochs->count && is_retired(epochs->list[epoch]);
}

bool vt_epoch_retires(const struct vt_epoch *e, const struct vt_epoch *next)
{
    return vt_plugin_may_retire(plugin_id(e)) &&
           strcmp(plugin_id(e), plugin_id(next)) != 0;
}

static const struct vt_retired_end *recorded_end(const struct vt_epoch *e)
{
    const struct vt_retired *retired = vt_retired_of(e->parts->consensus);

    return retired != nullptr &&
                   vt_hash_eq(&retired->chain_id, &e->ground->chain_id)
               ? vt_retired_end(retired, e->cs.epoch)
               : nullptr;
}

vt_status vt_epoch_check_record(const struct vt_epoch *e, struct vt_err *err)
{
    return !is_retired(e) || recorded_end(e) != nullptr
               ? VT_OK
               : vt_err_set(err, VT_E_UNSUPPORTED,
                            "its record does not cover epoch %" PRIu64
                            " of this chain: %s",
                            e->cs.epoch, e->parts->module->origin.why);
}

bool vt_epoch_ends_by_record(const struct vt_epoch *e, uint64_t height,
                             const struct vt_hash *id)
{
    const struct vt_retired_end *end = recorded_end(e);

    return end != nullptr && end->height == height && vt_hash_eq(&end->id, id);
}

static struct vt_registry *registry_of(const struct vt_epochs *epochs)
{
    return epochs->ground.maker == nullptr ? nullptr
                                           : epochs->ground.maker->registry;
}

/* A new node looks ahead, because it may no longer skip once it has blocks. */
bool vt_epochs_need_snapshot(const struct vt_epochs *epochs,
                             uint64_t decided_height)
{
    if (registry_of(epochs) == nullptr) {
        return false;
    }
    return decided_height == 0
               ? vt_retired_last_height(registry_of(epochs),
                                        epochs->current->config->name,
                                        &epochs->ground.chain_id) > 0
               : is_retired(epochs->current);
}

vt_status vt_epochs_check_judges(const struct vt_epochs *epochs,
                                 struct vt_err *err)
{
    if (vt_rules_version(vt_epochs_rules(epochs)) >= VT_RULES_RETIRED_PLUGINS ||
        is_retired(epochs->current)) {
        return VT_OK;
    }
    for (size_t back = 1; back <= EVIDENCE_EPOCHS && back < epochs->count;
         back++) {
        const struct vt_epoch *e = epochs->list[epochs->count - 1 - back];

        if (is_retired(e) && e->parts->consensus->check_evidence != nullptr) {
            return vt_err_set(err, VT_E_UNSUPPORTED,
                              "before rule version %u, blocks may still hold "
                              "evidence that only "
                              "%s can judge; install it until `vtchain chain "
                              "upgrade` is done",
                              VT_RULES_RETIRED_PLUGINS, e->parts->module->stem);
        }
    }
    return VT_OK;
}

/* Records the plugin of epoch `last`, with all its epochs up to that one. */
static vt_status record(const struct vt_epochs *epochs, size_t last,
                        struct vt_err *err)
{
    const struct vt_epoch *of = epochs->list[last];
    struct vt_retired_end *ends = vt_alloc_array(last + 1, sizeof *ends);
    struct vt_retired retired = {.chain_id = epochs->ground.chain_id,
                                 .ends = ends};
    vt_status status;

    if (ends == nullptr) {
        return vt_err_set(err, VT_E_NOMEM, "out of memory");
    }
    for (size_t i = 0; i <= last; i++) {
        const struct vt_cs_epoch *next = &epochs->list[i + 1]->cs;

        if (strcmp(plugin_id(epochs->list[i]), plugin_id(of)) == 0) {
            ends[retired.count] = (struct vt_retired_end){
                .epoch = i, .height = next->start_height - 1};
            memcpy(ends[retired.count++].id.b, next->parent,
                   sizeof next->parent);
        }
    }
    status = vt_retired_save(registry_of(epochs), of->parts->module,
                             of->config->name, &retired, err);
    vt_free(ends);
    return status;
}

/* Whether the chain leaves the plugin of epoch i there, and never again. */
static bool is_last_exit(const struct vt_epochs *epochs, size_t i)
{
    struct vt_epoch *const *list = epochs->list;

    if (!vt_epoch_retires(list[i], list[i + 1])) {
        return false;
    }
    for (size_t k = i + 1; k + 1 < epochs->count; k++) {
        if (strcmp(list[k]->parts->module->stem,
                   list[i]->parts->module->stem) == 0 &&
            vt_epoch_retires(list[k], list[k + 1])) {
            return false;
        }
    }
    return true;
}

void vt_epochs_record_retired(const struct vt_epochs *epochs)
{
    if (registry_of(epochs) == nullptr ||
        vt_registry_folder(registry_of(epochs), 0)[0] == '\0') {
        return;
    }
    for (size_t i = 0; i + 1 < epochs->count; i++) {
        struct vt_err err = VT_ERR_INIT;

        /* Only the plugin can check the proof in the next epoch's first block.
         */
        if (epochs->list[i + 1]->cs.start_height <= epochs->ctx->tip.height &&
            !is_retired(epochs->list[i]) && is_last_exit(epochs, i) &&
            record(epochs, i, &err) != VT_OK) {
            VT_CTX_LOG(
                epochs->ctx, VT_LOG_WARN,
                "keep the plugin %s, because its record cannot be saved: %s",
                epochs->list[i]->parts->module->stem, err.text);
        }
    }
}
