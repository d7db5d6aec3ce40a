/* SPDX-License-Identifier: Apache-2.0
 *
 * follow.c - from genesis parameters along the borders of epochs to a header.
 */
#include "chain/epoch/follow.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/epoch/epochs.h"
#include "chain/genesis.h"
#include "chain/params.h"
#include "modules/governance/governance.h"

#include <inttypes.h>
#include <string.h>

struct vt_follow {
    struct vt_epochs known;
    uint64_t pins_from; /* the first epoch whose pins count; 0 is none */
};

static vt_status begin(struct vt_follow *f, const struct vt_chain_args *args,
                       struct vt_err *err)
{
    struct vt_epoch_ground *g = &f->known.ground;
    struct vt_block *genesis = NULL;
    struct vt_state *state = NULL;
    struct vt_epoch *first = NULL;
    vt_status status;

    vt_epochs_ground(&f->known, args);
    vt_params_hash(args->canonical, &g->params);
    status = vt_genesis_make(args->config, args->rules, &g->params, &genesis,
                             &state, err);
    if (status != VT_OK) {
        return status;
    }
    g->chain_id = genesis->id;
    vt_block_unref(genesis);
    vt_state_unref(state);
    status = vt_epoch_first(g, &first, err);
    return status == VT_OK ? vt_epochs_push(&f->known, first, err) : status;
}

vt_status vt_follow_new(const struct vt_chain_args *args,
                        struct vt_follow **out, struct vt_err *err)
{
    struct vt_follow *f = vt_alloc(sizeof *f);
    vt_status status =
        f == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for a chain")
                  : begin(f, args, err);

    *out = NULL;
    if (status != VT_OK) {
        vt_follow_free(f);
        return status;
    }
    *out = f;
    return VT_OK;
}

vt_status vt_follow_check_genesis(const struct vt_chain_args *args,
                                  struct vt_err *err)
{
    struct vt_follow *f = nullptr;
    vt_status status = vt_follow_new(args, &f, err);

    if (status == VT_OK) {
        status = vt_epoch_try_as_proposal(f->known.current, err);
    }
    vt_follow_free(f);
    return status;
}

void vt_follow_free(struct vt_follow *f)
{
    if (f != NULL) {
        vt_epochs_fini(&f->known);
        vt_free(f);
    }
}

const struct vt_hash *vt_follow_chain_id(const struct vt_follow *f)
{
    return &f->known.ground.chain_id;
}

uint64_t vt_follow_epoch(const struct vt_follow *f)
{
    return f->known.count - 1;
}

const struct vt_rules *vt_follow_rules(const struct vt_follow *f)
{
    return f->known.current->rules;
}

uint32_t vt_follow_members(const struct vt_follow *f, uint64_t epoch)
{
    return epoch < f->known.count ? f->known.list[epoch]->cs.members.count : 0;
}

uint64_t vt_follow_start(const struct vt_follow *f, uint64_t epoch)
{
    return epoch < f->known.count ? f->known.list[epoch]->cs.start_height : 0;
}

const char *vt_follow_engine(const struct vt_follow *f, uint64_t epoch)
{
    return epoch < f->known.count ? f->known.list[epoch]->parts->module->desc.id
                                  : NULL;
}

int vt_follow_is_conclusive(const struct vt_follow *f, uint64_t epoch)
{
    return epoch + 1 == f->known.count &&
           vt_epoch_seals_resist(f->known.list[epoch]);
}

/* ---- headers ------------------------------------------------------------- */

/* Is it a header of this epoch, apart from its seal? A batch's height is its
 * engine's. */
static vt_status fits(const struct vt_epoch_ground *g, const struct vt_epoch *e,
                      const struct vt_header *h, struct vt_err *err)
{
    if (!vt_hash_eq(&h->chain_id, &g->chain_id)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the header is of another chain than these "
                          "parameters make: look for the INI that the chain "
                          "began with");
    }
    if (h->epoch != e->cs.epoch || !vt_hash_eq(&h->params, &e->params) ||
        (!vt_header_is_batch(h) &&
         (h->height < e->cs.start_height ||
          (e->cs.end_height != 0 && h->height > e->cs.end_height)))) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the header of height %" PRIu64
                          " does not fit epoch %" PRIu64,
                          h->height, e->cs.epoch);
    }
    return VT_OK;
}

/* A header of an epoch that is known, and its id. */
static vt_status read_header(const struct vt_follow *f, struct vt_view bytes,
                             struct vt_header *out, struct vt_hash *out_id,
                             struct vt_err *err)
{
    vt_status status = vt_header_decode(bytes, out, err);

    if (status != VT_OK) {
        return vt_err_wrap(err, "header");
    }
    if (out->epoch >= f->known.count) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the header is of epoch %" PRIu64
                          ", nothing leads there from epoch %zu",
                          out->epoch, f->known.count - 1);
    }
    vt_header_id(bytes, out_id);
    return fits(&f->known.ground, f->known.list[out->epoch], out, err);
}

vt_status vt_follow_header(const struct vt_follow *f, struct vt_view bytes,
                           struct vt_view seal, struct vt_header *out,
                           struct vt_hash *out_id, struct vt_err *err)
{
    struct vt_header header;
    struct vt_hash id;
    vt_status status;

    vt_header_id(bytes, &id);
    if (vt_hash_eq(&id,
                   &f->known.ground.chain_id)) { /* block 0 needs no seal */
        *out_id = id;
        return vt_header_decode(bytes, out, err);
    }
    status = read_header(f, bytes, &header, &id, err);
    if (status == VT_OK && vt_header_is_batch(&header)) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the header is of a batch, not of a block");
    }
    if (status == VT_OK) {
        status = vt_epoch_seal(f->known.list[header.epoch], 0, header.height,
                               &id, seal, VT_SEAL_FULL_OR_SHORT, err);
    }
    if (status == VT_OK) {
        *out = header;
        *out_id = id;
    }
    return status;
}

vt_status vt_follow_stage(const struct vt_follow *f, uint32_t stage,
                          struct vt_view bytes, struct vt_view proof,
                          struct vt_header *out, struct vt_hash *out_id,
                          struct vt_err *err)
{
    struct vt_header header;
    struct vt_hash id;
    vt_status status = read_header(f, bytes, &header, &id, err);

    if (status == VT_OK) {
        status = vt_epoch_stage(f->known.list[header.epoch], stage, &header,
                                &id, proof, err);
    }
    if (status == VT_OK) {
        *out = header;
        *out_id = id;
    }
    return status;
}

/* ---- the next epoch ------------------------------------------------------ */

/* The old members' seal covers the digest of what comes. */
static vt_status check_border(const struct vt_epoch *e,
                              const struct vt_header *last,
                              const struct vt_hash *last_id,
                              const struct vt_handoff *handoff,
                              struct vt_err *err)
{
    struct vt_tx_switch spec;
    struct vt_hash digest;

    if (vt_tx_switch_decode(handoff->spec, &spec) != VT_OK ||
        spec.at != last->height) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the handoff to epoch %" PRIu64 " is malformed",
                          e->cs.epoch + 1);
    }
    vt_tx_switch_digest(handoff->spec, &digest);
    if (vt_header_is_recovery(last)
            ? !vt_view_eq(last->payload, handoff->spec)
            : !vt_view_eq(last->handoff,
                          vt_view_of(digest.b, sizeof digest.b))) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "epoch %" PRIu64 " did not name this one as the next",
                          e->cs.epoch);
    }
    return vt_epoch_seal(e, last->height, last->height, last_id, handoff->proof,
                         VT_SEAL_FULL_OR_SHORT, err);
}

vt_status vt_follow_next(struct vt_follow *f, struct vt_view last,
                         struct vt_view handoff, struct vt_err *err)
{
    struct vt_epoch *e = f->known.current;
    struct vt_epoch *next = NULL;
    struct vt_epoch_entry entry = {0};
    struct vt_handoff parts;
    struct vt_header header;
    struct vt_hash id;
    vt_status status = read_header(f, last, &header, &id, err);

    if (status == VT_OK &&
        (header.epoch != e->cs.epoch || vt_header_is_batch(&header))) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the last header of epoch %" PRIu64 " is missing",
                            e->cs.epoch);
    }
    if (status == VT_OK && vt_handoff_decode(handoff, &parts) != VT_OK) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the handoff to epoch %" PRIu64 " is malformed",
                            e->cs.epoch + 1);
    }
    if (status == VT_OK) {
        status = check_border(e, &header, &id, &parts, err);
    }
    if (status != VT_OK) {
        return status;
    }
    entry.start_height = header.height + 1;
    entry.spec = parts.spec;
    memcpy(entry.random, parts.random, sizeof entry.random);
    status = vt_epoch_next(&f->known.ground, e, &entry, &id, &next, err);
    if (status == VT_OK && f->pins_from != 0 &&
        next->cs.epoch >= f->pins_from) {
        status = vt_epochs_enforce_pins(&f->known, next, err);
    }
    if (status != VT_OK) {
        vt_epoch_free(next);
        return status;
    }
    return vt_epochs_push(&f->known, next, err);
}

vt_status vt_follow_enforce_pins(struct vt_follow *f, struct vt_err *err)
{
    f->pins_from = 1;
    return vt_epochs_enforce_pins(&f->known, f->known.current, err);
}

void vt_follow_enforce_pins_after(struct vt_follow *f, uint64_t epoch)
{
    f->pins_from = epoch + 1;
}
