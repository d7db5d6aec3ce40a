/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_roll.c - rolls the staged chains forward in turns. A chain stops
 * before a block that attests a state which another chain has not reached,
 * because every arrival, refund and exit is proven against such a state. So the
 * chains are a consistent cut whenever a turn ends.
 */
#include "cli/backup/restore.h"

#include "base/bytes.h"
#include "chain/import.h"
#include "cli/progress.h"
#include "cli/scoped.h"
#include "modules/moves/moves.h"
#include "modules/subchains/subchains.h"

#include <inttypes.h>

/* One chain on its way. */
struct roller {
    struct vt_restore *restore;
    struct vt_restore_chain *chain;
    struct vt_block_source *source;   /* that gave the last block */
    struct vt_restore_chain *awaited; /* by its next block; or NULL */
    uint64_t awaited_height;
    int is_at_end;
    vt_status failed; /* in the gate */
    struct vt_err *err;
};

/* ---- the gate ------------------------------------------------------------ */

/* An archive may lack the newest block of a chain. If that block changed
 * nothing, the state below it will do. */
int vt_restore_has_attested(struct vt_restore *r, struct vt_restore_chain *c,
                            const struct vt_state *state, uint64_t height)
{
    struct vt_err unused = VT_ERR_INIT;
    struct vt_chain_status now;
    struct vt_vouched vouched;

    if (c->height >= height) {
        return 1;
    }
    if (c->height + 1 != height || c->role != VT_RESTORE_STAGED ||
        vt_restore_open_chain(r, c, &unused) != VT_OK) {
        return 0;
    }
    vt_chain_get_status(c->chain, &now);
    return vt_vouched_get(state, &c->id, height % VT_VOUCHED_MAX, &vouched) ==
               VT_OK &&
           vouched.height == height &&
           vt_hash_eq(&vouched.state, &now.state_root);
}

static struct vt_restore_chain *find_attested(struct roller *roller,
                                              const struct vt_state *state,
                                              const struct vt_tx_move *p)
{
    const struct vt_hash *id = &p->chain;
    struct vt_subchain registered;
    struct vt_view name;

    if (vt_restore_find(roller->restore, id) == NULL &&
        vt_subchain_by_id_get(state, id, &name) == VT_OK &&
        vt_subchain_get(state, name, &registered) == VT_OK) {
        roller->failed =
            vt_restore_add_subchain(roller->restore, roller->chain, &registered,
                                    p->height, roller->err);
    }
    return vt_restore_find(roller->restore, id);
}

/* Only the attestation that completes a quorum counts, so that no single
 * validator can hold up a restore. */
static int admit(void *ctx, const struct vt_block *block,
                 const struct vt_state *after)
{
    struct roller *roller = ctx;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        struct vt_restore_chain *other;
        struct vt_vouched vouched;
        struct vt_tx_move p;

        if (block->txs[i].kind != VT_TX_MOVE ||
            vt_tx_move_decode(block->txs[i].payload, &p) != VT_OK ||
            p.act != VT_MOVE_VOUCH ||
            vt_vouched_get(after, &p.chain, p.height % VT_VOUCHED_MAX,
                           &vouched) != VT_OK ||
            vouched.height != p.height) {
            continue;
        }
        other = find_attested(roller, after, &p);
        if (roller->failed != VT_OK) {
            return 0;
        }
        if (other != NULL && other != roller->chain &&
            other->role != VT_RESTORE_IGNORED &&
            !vt_restore_has_attested(roller->restore, other, after, p.height)) {
            roller->awaited = other;
            roller->awaited_height = p.height;
            return 0;
        }
    }
    return 1;
}

/* ---- one block ----------------------------------------------------------- */

/* Returns VT_OK; VT_E_NOTFOUND if another source should be tried; VT_E_STATE if
 * the block has to wait; or a failure. */
static vt_status take_from(struct roller *roller,
                           struct vt_block_source *source)
{
    struct vt_restore_chain *c = roller->chain;
    SCOPED_BUF seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_err why = VT_ERR_INIT;
    struct vt_block *block = NULL;
    int is_fatal;
    vt_status status =
        source->last <= c->height
            ? VT_E_NOTFOUND
            : source->read(source, c->height + 1, &block, &seal, &why);

    is_fatal = status == VT_E_NOMEM || (status == VT_E_IO && source->is_remote);
    if (status == VT_OK) {
        status = vt_chain_import_block(c->chain, block, vt_buf_view(&seal),
                                       admit, roller, &why);
        vt_block_unref(block);
        if (status == VT_OK || status == VT_E_STATE) {
            return status;
        }
        is_fatal = status != VT_E_INVALID;
    }
    if (is_fatal) {
        return vt_err_set(roller->err, VT_E_IO,
                          "chain %s: block %" PRIu64 " of %.60s: %.140s",
                          c->name, c->height + 1, source->label, why.text);
    }
    if (status != VT_E_NOTFOUND && !source->has_failed) {
        source->has_failed = 1;
        (void)vt_err_set(&c->loss.obstacle, status,
                         "block %" PRIu64 " of %.60s is not used: %.140s",
                         c->height + 1, source->label, why.text);
        vt_cli_note(roller->restore->cli, "chain %s: %s", c->name,
                    c->loss.obstacle.text);
    }
    return VT_E_NOTFOUND;
}

/* It stays with a source, because looking into another may take a request. A
 * survivor is always asked first, because the others may have another history.
 */
static vt_status take_block(struct roller *roller)
{
    struct vt_block_source *const first = roller->chain->sources;
    struct vt_block_source *const last =
        first != NULL && first->is_survivor && !first->has_failed
            ? NULL
            : roller->source;
    vt_status status = last == NULL ? VT_E_NOTFOUND : take_from(roller, last);

    for (struct vt_block_source *s = roller->chain->sources;
         s != NULL && status == VT_E_NOTFOUND; s = s->next) {
        if (s != last) {
            roller->source = s;
            status = take_from(roller, s);
        }
    }
    return status;
}

/* ---- turns --------------------------------------------------------------- */

static uint64_t newest_height(const struct vt_restore_chain *c)
{
    uint64_t newest = c->height;

    for (const struct vt_block_source *s = c->sources; s != NULL; s = s->next) {
        newest = s->last > newest ? s->last : newest;
    }
    return newest;
}

/* An archive or a node may have subchains that the backup lacks, and the backup
 * may lack some of this node if it is of another one or was made with --chain,
 * which version 1 does not tell. */
static int may_have_news(const struct vt_restore *r,
                         const struct vt_restore_chain *c)
{
    const struct vt_backup_index *index = &r->series.files[0]->index;
    const struct vt_block_source *remote = c->sources;

    while (remote != NULL && !remote->is_remote) {
        remote = remote->next;
    }
    return !vt_restore_is_own_backup(r) || index->omitted[0] != '\0' ||
           index->version < 2 ||
           (!vt_cli_flag(r->cli, "no_roll_forward") &&
            (remote != NULL || newest_height(c) > c->backup_height));
}

static vt_status add_subchains(const struct roller *roller)
{
    uint64_t height;
    struct vt_state *state = vt_chain_state(roller->chain->chain, &height);
    vt_status status = VT_OK;
    uint64_t count = 0;

    (void)vt_subchain_count_get(state, &count);
    for (uint64_t i = 0; i < count && status == VT_OK; i++) {
        struct vt_subchain registered;
        struct vt_view name;

        if (vt_subchain_name_get(state, i, &name) == VT_OK &&
            vt_subchain_get(state, name, &registered) == VT_OK) {
            status = vt_restore_add_subchain(roller->restore, roller->chain,
                                             &registered, 0, roller->err);
        }
    }
    vt_state_unref(state);
    return status;
}

static vt_status take_turn(struct roller *roller, struct vt_progress *progress)
{
    const int may_roll = !vt_cli_flag(roller->restore->cli, "no_roll_forward");
    struct vt_restore_chain *c = roller->chain;
    vt_status status;

    if (c->role != VT_RESTORE_STAGED || roller->is_at_end ||
        !may_have_news(roller->restore, c) ||
        (roller->awaited != NULL &&
         roller->awaited->height + 1 < roller->awaited_height)) {
        return VT_OK;
    }
    roller->awaited = NULL;
    status = vt_restore_open_chain(roller->restore, c, roller->err);
    if (status != VT_OK) {
        return status;
    }
    status = VT_E_NOTFOUND;
    while (may_roll && (status = take_block(roller)) == VT_OK) {
        c->height++;
        vt_progress_update(progress, progress->done + 1);
    }
    if (status == VT_E_NOTFOUND) {
        roller->is_at_end = 1;
        return add_subchains(roller);
    }
    return status == VT_E_STATE ? roller->failed : status;
}

static vt_status end_rolling(const struct roller *roller)
{
    struct vt_restore_chain *c = roller->chain;
    char from[VT_SOURCE_LABEL_SIZE];
    vt_status status = VT_OK;

    if (roller->awaited != NULL) {
        (void)snprintf(from, sizeof from, "an attestation on chain %s",
                       c->name);
        vt_restore_know(roller->awaited, roller->awaited_height, from);
        (void)vt_err_set(&c->loss.obstacle, VT_E_STATE,
                         "block %" PRIu64 " attests block %" PRIu64
                         " of chain %s, which ends at %" PRIu64,
                         c->height + 1, roller->awaited_height,
                         roller->awaited->name, roller->awaited->height);
        vt_cli_note(roller->restore->cli, "chain %s stops early: %s", c->name,
                    c->loss.obstacle.text);
    }
    if (c->role == VT_RESTORE_STAGED && c->chain != NULL) {
        status = vt_chain_import_sync(c->chain, roller->err);
    }
    return status;
}

/* Returns the number of chains plus that of their blocks. */
static uint64_t extent(const struct vt_restore *r, uint64_t *missing)
{
    uint64_t sum = r->count;

    *missing = 0;
    for (size_t i = 0; i < r->count; i++) {
        sum += r->chains[i]->height;
        *missing += newest_height(r->chains[i]) - r->chains[i]->height;
    }
    return sum;
}

/* A chain that waits for good may have registered subchains meanwhile. */
static vt_status take_turns(struct vt_restore *r, struct roller *rollers,
                            struct vt_progress *progress, struct vt_err *err)
{
    vt_status status = VT_OK;
    uint64_t missing = 0;
    const uint64_t before = extent(r, &missing);

    progress->total = progress->done + missing;
    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        rollers[i].restore = r;
        rollers[i].chain = r->chains[i];
        rollers[i].err = err;
        status = take_turn(&rollers[i], progress);
    }
    for (size_t i = 0;
         i < r->count && status == VT_OK && extent(r, &missing) == before;
         i++) {
        status =
            rollers[i].awaited == NULL ? VT_OK : add_subchains(&rollers[i]);
    }
    return status;
}

vt_status vt_restore_roll_forward(struct vt_restore *r, struct vt_err *err)
{
    struct roller rollers[VT_CHAINS_MAX] = {{0}};
    struct vt_progress progress;
    vt_status status = VT_OK;
    uint64_t missing = 0;
    uint64_t before = 0;

    vt_progress_begin_logged(&progress, r->cli, "rolling forward", 0, "blocks");
    while (status == VT_OK && extent(r, &missing) != before) {
        before = extent(r, &missing);
        status = take_turns(r, rollers, &progress, err);
    }
    vt_progress_end(&progress);
    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        rollers[i].chain = r->chains[i];
        status = end_rolling(&rollers[i]);
    }
    return status;
}
