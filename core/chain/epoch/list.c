/* SPDX-License-Identifier: Apache-2.0
 *
 * list.c - the epochs so far, and what their engines and rules say about
 * seals, evidence and blocks.
 */
#include "chain/epoch/epochs.h"

#include "base/alloc.h"
#include "base/log.h"
#include "base/status.h"
#include "ledger/rules.h"
#include "modules/contracts/machines.h"
#include "modules/governance/amendment.h"

#include <inttypes.h>
#include <string.h>

vt_status vt_evidence_judge(const struct vt_epochs *epochs,
                            const struct vt_tx_evidence *evidence, int *is_good,
                            uint32_t *member, struct vt_err *err)
{
    const struct vt_consensus *table;
    const struct vt_epoch *epoch;
    uint32_t verdict = VT_BAD;
    uint32_t named = VT_PEER_NONE;
    vt_status status;

    *is_good = 0;
    if (evidence->epoch >= epochs->count) {
        return VT_E_NOTFOUND;
    }
    epoch = epochs->list[evidence->epoch];
    table = epoch->parts->consensus;
    if (table->check_evidence == NULL) {
        return VT_OK;
    }
    status =
        table->check_evidence(epoch->parts->host, &epoch->cs, evidence->kind,
                              evidence->a, evidence->b, &named, &verdict, err);
    if (status == VT_OK && verdict == VT_GOOD &&
        named < epoch->cs.members.count) {
        *is_good = 1;
        *member = named;
    }
    return status;
}

static vt_status judge(void *ctx, const struct vt_tx_evidence *evidence,
                       int *is_good, uint32_t *member,
                       struct vt_address *offender)
{
    struct vt_epochs *epochs = ctx;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    (void)pthread_rwlock_rdlock(&epochs->lock);
    status = vt_evidence_judge(epochs, evidence, is_good, member, &err);
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        VT_CTX_LOG(epochs->ctx, VT_LOG_WARN, "evidence cannot be checked: %s",
                   err.text);
    }
    if (*is_good) {
        *offender = epochs->list[evidence->epoch]->addresses[*member];
    }
    (void)pthread_rwlock_unlock(&epochs->lock);
    return status;
}

void vt_epochs_ground(struct vt_epochs *epochs,
                      const struct vt_chain_args *args)
{
    (void)pthread_rwlock_init(&epochs->lock, NULL);
    epochs->ground = (struct vt_epoch_ground){.config = args->config,
                                              .rules = args->rules,
                                              .recoveries = args->recoveries,
                                              .schemes = args->schemes,
                                              .parts = args->parts,
                                              .maker = args->maker,
                                              .signer = args->signer};
}

void vt_epochs_init(struct vt_epochs *epochs, struct vt_disk *disk)
{
    epochs->ctx = disk->ctx;
    epochs->disk = disk;
    epochs->judge = (struct vt_judge){.ctx = epochs, .judge = judge};
    vt_epochs_ground(epochs, &disk->ctx->args);
    epochs->ground.judge = &epochs->judge;
    epochs->ground.chain_id = disk->ctx->chain_id;
    epochs->ground.params = disk->ctx->params;
}

void vt_epochs_fini(struct vt_epochs *epochs)
{
    for (size_t i = 0; i < epochs->count; i++) {
        vt_epoch_free(epochs->list[i]);
    }
    vt_free(epochs->list);
    (void)pthread_rwlock_destroy(&epochs->lock);
}

/* Only a replay runs earlier machines again, and it loads what it needs. */
static void flush_earlier_machines(const struct vt_epochs *epochs,
                                   const struct vt_epoch *next)
{
    const struct vt_machines *last = next->rules->machines;

    if (epochs->current->rules->machines == last) {
        return;
    }
    for (size_t i = 0; i < epochs->count; i++) {
        if (epochs->list[i]->rules->machines != last) {
            last = epochs->list[i]->rules->machines;
            vt_machines_flush(epochs->list[i]->rules->machines);
        }
    }
}

static vt_status append(struct vt_epochs *epochs, struct vt_epoch *epoch,
                        struct vt_err *err)
{
    struct vt_epoch **list = epochs->count == VT_EPOCHS_MAX
                                 ? NULL
                                 : vt_grow(epochs->list, sizeof *list,
                                           epochs->count, &epochs->cap, 8);

    if (list == NULL) {
        epochs->pinned = NULL; /* it may be this one */
        vt_epoch_free(epoch);
        return vt_err_set(err, VT_E_NOMEM, "no memory for an epoch");
    }
    epochs->list = list;
    if (epochs->current != NULL) {
        epochs->current->cs.end_height = epoch->cs.start_height - 1;
        flush_earlier_machines(epochs, epoch);
    }
    epochs->list[epochs->count++] = epoch;
    epochs->current = epoch;
    return VT_OK;
}

vt_status vt_epochs_push(struct vt_epochs *epochs, struct vt_epoch *epoch,
                         struct vt_err *err)
{
    vt_status status;

    (void)pthread_rwlock_wrlock(&epochs->lock);
    status = append(epochs, epoch, err);
    (void)pthread_rwlock_unlock(&epochs->lock);
    return status;
}

vt_status vt_epochs_push_next(struct vt_epochs *epochs, struct vt_err *err)
{
    const struct vt_tip *tip = &epochs->ctx->tip;
    struct vt_hash parent = tip->id;
    struct vt_epoch *next = NULL;
    struct vt_epoch_entry entry;
    uint64_t number;
    vt_status status;

    if (epochs->current == NULL) {
        status = vt_epoch_first(&epochs->ground, &next, err);
        return status == VT_OK ? vt_epochs_push(epochs, next, err) : status;
    }
    number = epochs->current->cs.epoch + 1;
    status = vt_epoch_entry_get(tip->state, number, &entry);
    if (status != VT_OK) {
        return status;
    }
    if (entry.start_height - 1 != tip->height) {
        status =
            vt_border_parent(epochs, number, entry.start_height, &parent, err);
        status = status == VT_E_NOTFOUND ? VT_E_CORRUPT : status;
    }
    if (status == VT_OK) {
        status = vt_epoch_next(&epochs->ground, epochs->current, &entry,
                               &parent, &next, err);
        /* To the callers, VT_E_NOTFOUND means that no epoch follows. */
        if (status == VT_E_NOTFOUND) {
            status = err->code = VT_E_UNSUPPORTED;
        }
    }
    return status == VT_OK ? vt_epochs_push(epochs, next, err)
                           : vt_err_wrap(err, "epoch %" PRIu64, number);
}

vt_status vt_handover_load(struct vt_epochs *epochs, struct vt_err *err)
{
    const struct vt_parts_maker *maker = epochs->ground.maker;
    vt_status status;

    do {
        status = vt_epochs_push_next(epochs, err);
        if (status == VT_OK && maker != NULL && !maker->defers_pins) {
            status = vt_epochs_enforce_pins(epochs, epochs->current, err);
        }
    } while (status == VT_OK);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

static uint32_t proposal_flags(const struct vt_chain_config *config)
{
    return config->parent[0] != '\0' && config->anchor_every > 0
               ? VT_START_PROPOSED | VT_START_ANCHORED
               : VT_START_PROPOSED;
}

/* A change that keeps the options must pass, however unsafe they are. So must
 * any in the simulator, which has no registry here and its own hash rate. */
static uint32_t start_flags(const struct vt_epoch *next)
{
    if (next->own == nullptr || next->amended != nullptr ||
        next->ground->maker->registry == nullptr) {
        return 0;
    }
    return proposal_flags(next->config);
}

/* Only create() judges weights, the signature scheme and combined options. */
static vt_status try_engine(const struct vt_epoch *next, uint32_t flags,
                            struct vt_err *err)
{
    const struct vt_parts *parts = next->parts;
    struct vt_cs_start start = {.size = VT_UPTO(struct vt_cs_start, flags),
                                .flags = flags,
                                .self = next->self,
                                .epoch = &next->cs,
                                .slots.stride = sizeof(struct vt_slot),
                                .final_height = next->cs.start_height - 1};
    struct vt_cs *instance = NULL;
    vt_status status;

    memcpy(start.final_id, next->cs.parent, sizeof start.final_id);
    status = parts->consensus->create(parts->host, &parts->cfg, &start,
                                      &instance, err);
    if (status == VT_OK) {
        parts->consensus->destroy(instance);
    }
    return status;
}

vt_status vt_epoch_try_as_proposal(const struct vt_epoch *epoch,
                                   struct vt_err *err)
{
    return try_engine(epoch, proposal_flags(epoch->config), err);
}

vt_status vt_epochs_try_next(const struct vt_epochs *epochs, uint64_t at,
                             struct vt_view spec, struct vt_epoch **out,
                             struct vt_err *err)
{
    struct vt_epoch_entry entry = {.start_height = at + 1, .spec = spec};
    struct vt_epoch *next = NULL;
    vt_status status = vt_epoch_next(&epochs->ground, epochs->current, &entry,
                                     &epochs->ctx->tip.id, &next, err);

    /* publishers_epoch must not let through pins that nobody can meet. */
    if (status == VT_OK && (next->amended != NULL ||
                            next->cs.epoch >= next->config->publishers_epoch)) {
        status = vt_epochs_check_pins(epochs, next, err);
    }
    if (status == VT_OK) {
        status = try_engine(next, start_flags(next), err);
    }
    if (status == VT_OK && next->amended != NULL) {
        status = vt_amendment_check(
            &(struct vt_rules_change){.before = epochs->current->rules,
                                      .after = next->rules,
                                      .now = &next->electorate,
                                      .time_ms = epochs->ctx->tip.time_ms,
                                      .envelope = vt_epoch_envelope_max(next)},
            epochs->ctx->tip.state, err);
    }
    if (status != VT_OK) {
        vt_epoch_free(next);
        next = NULL;
    }
    *out = next;
    return status;
}

vt_status vt_seal_check(const struct vt_epochs *epochs, uint64_t end,
                        const struct vt_header *header,
                        const struct vt_hash *id, struct vt_view seal,
                        struct vt_err *err)
{
    if (header->epoch >= epochs->count) {
        return vt_err_set(err, VT_E_CORRUPT, "seal is of an epoch to come");
    }
    return vt_epoch_seal(epochs->list[header->epoch], end, header->height, id,
                         seal, VT_SEAL_FULL, err);
}

int vt_member_address(const struct vt_epochs *epochs, uint32_t index,
                      struct vt_address *out)
{
    if (index >= epochs->current->cs.members.count) {
        return 0;
    }
    *out = epochs->current->addresses[index];
    return 1;
}

int vt_head_is_used(const struct vt_epochs *epochs)
{
    return epochs->current->parts->consensus->finality != VT_FIN_INSTANT;
}

vt_status vt_epochs_exec(const struct vt_epochs *epochs,
                         const struct vt_header *header,
                         struct vt_state *parent, int64_t parent_time_ms,
                         struct vt_exec **out)
{
    return vt_epochs_exec_in(epochs, epochs->current, header, parent,
                             parent_time_ms, out);
}

vt_status vt_epochs_context(const struct vt_epochs *epochs,
                            const struct vt_epoch *epoch,
                            const struct vt_header *header,
                            int64_t parent_time_ms, struct vt_exec_block *out)
{
    *out = (struct vt_exec_block){.chain_id = epochs->ctx->chain_id,
                                  .parent = header->parent,
                                  .height = header->height,
                                  .time_ms = header->time_ms,
                                  .parent_time_ms = parent_time_ms,
                                  .proposer = header->proposer,
                                  .now = epoch->electorate,
                                  .seed = epochs->ctx->args.seed};
    if (vt_header_is_recovery(header)) {
        out->recovery = header->payload;
    }
    return header->height == 0
               ? VT_OK
               : vt_epoch_random(epoch, header, out->random, &out->has_random);
}

vt_status vt_epochs_exec_in(const struct vt_epochs *epochs,
                            const struct vt_epoch *epoch,
                            const struct vt_header *header,
                            struct vt_state *parent, int64_t parent_time_ms,
                            struct vt_exec **out)
{
    struct vt_exec_block args;
    const vt_status status =
        vt_epochs_context(epochs, epoch, header, parent_time_ms, &args);

    return status == VT_OK ? vt_exec_new(epoch->rules, parent, &args, out)
                           : status;
}
