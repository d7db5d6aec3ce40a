/* SPDX-License-Identifier: Apache-2.0
 *
 * nodes.c - data nodes register, take copies and prove that they keep them.
 */
#include "base/bytes.h"
#include "config/roles.h"
#include "modules/certificates/certificates.h"
#include "modules/hosting/private.h"
#include "modules/permissions/permissions.h"

int vt_data_node_url_is_good(struct vt_view url)
{
    for (size_t i = 0; i < url.len; i++) {
        if (url.ptr[i] <= ' ' || url.ptr[i] > '~' ||
            strchr("@?#\\\"<>", url.ptr[i]) != NULL) {
            return 0;
        }
    }
    return ((url.len > 7 && memcmp(url.ptr, "http://", 7) == 0) ||
            (url.len > 8 && memcmp(url.ptr, "https://", 8) == 0));
}

int vt_data_node_is_certified(const struct vt_rules *rules,
                              struct vt_ledger_store *store,
                              const struct vt_address *account, int64_t time_ms)
{
    const struct vt_address form = vt_participant_form(rules, store, account);
    struct vt_hash certificate;

    return vt_participant_certificate(store, &form, time_ms, VT_ROLE_DATA,
                                      &certificate);
}

bool vt_data_node_keeps_role(const struct vt_state *state,
                             const struct vt_address *account)
{
    struct vt_ledger_store store;
    struct vt_hash certificate;
    bool has_role;

    vt_store_init(&store, state, account->b);
    has_role = vt_participant_certificate(&store, account, -1, VT_ROLE_DATA,
                                          &certificate);
    vt_store_fini(&store);
    return has_role;
}

static int is_certified(struct vt_exec *x, const struct vt_address *account)
{
    return vt_data_node_is_certified(x->rules, x->store, account,
                                     x->block.time_ms);
}

int vt_data_node_find(struct vt_exec *x, const struct vt_address *account,
                      struct vt_data_node *out)
{
    return vt_data_node_load(x->store, account, out) &&
           is_certified(x, account);
}

uint32_t vt_data_node_admit(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_view *p)
{
    struct vt_data_node node;

    return (p->len == 0 ? vt_data_node_load(x->store, &tx->sender, &node)
                        : is_certified(x, &tx->sender))
               ? VT_TX_DONE
               : VT_TX_NOT_DATA_NODE;
}

/* A data node's own certificate is its permission. */
uint32_t vt_data_node_needs(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_view *p)
{
    return vt_data_node_admit(x, tx, p) == VT_TX_DONE ? 0 : VT_MAY_TRANSACT;
}

uint32_t vt_data_node_execute(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_view *p)
{
    const uint32_t code = vt_data_node_admit(x, tx, p);
    struct vt_hosting_period period;
    struct vt_data_node node;
    const int is_new = !vt_data_node_load(x->store, &tx->sender, &node);

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_hosting_period_load(x->store, &period);
    if (p->len == 0) {
        period.node_count--;
        period.proven_bytes -= node.proven_bytes;
        vt_data_node_delete(x->store, &tx->sender);
    } else if (is_new && period.node_count++ == VT_DATA_NODES_MAX) {
        return VT_TX_DATA_NODES_FULL;
    } else {
        node.account = tx->sender;
        node.url = *p;
        vt_data_node_save(x->store, &tx->sender, &node);
    }
    if (period.end_ms == 0) {
        vt_period_begin(x, &period);
    } else {
        vt_hosting_period_save(x->store, &period);
    }
    return VT_TX_DONE;
}

/* ---- challenges ---------------------------------------------------------- */

void vt_piece_leaf(struct vt_view piece, struct vt_hash *out)
{
    vt_hash_bytes("VTC/fileleaf/1", piece.ptr, piece.len, out);
}

uint64_t vt_challenge_piece(const struct vt_hosting_period *period,
                            const struct vt_hosted_file *file,
                            const struct vt_address *node)
{
    const struct vt_view parts[] = {{period->seed.b, sizeof period->seed.b},
                                    {file->id.b, sizeof file->id.b},
                                    {node->b, sizeof node->b}};
    struct vt_hash hash;

    vt_hash_tagged("VTC/challenge/1", parts, 3, &hash);
    return vt_get_u64(hash.b) % vt_piece_count(file->size);
}

struct proof {
    struct vt_hosting_period period;
    struct vt_hosted_file file;
    struct vt_data_node node;
    uint32_t place; /* in file.holders */
};

/* The node's own place comes first, then a lapsed holder's, then a new one. */
static uint32_t find_place(struct vt_exec *x, struct proof *proof)
{
    const struct vt_hosted_file *file = &proof->file;
    struct vt_data_node other;

    proof->place = file->holder_count;
    for (uint32_t i = file->holder_count; i-- > 0;) {
        const struct vt_file_holder *holder = &file->holders[i];

        if (vt_address_eq(&holder->node, &proof->node.account)) {
            proof->place = i;
            return holder->period == proof->period.number ? VT_TX_ALREADY_PROVEN
                                                          : VT_TX_DONE;
        }
        if (vt_holder_has_lapsed(holder, &proof->period) ||
            !vt_data_node_find(x, &holder->node, &other)) {
            proof->place = i;
        }
    }
    return proof->place < file->copies ? VT_TX_DONE : VT_TX_COPIES_TAKEN;
}

/* A piece's length is checked, or an owner could claim a size that is not
 * there. Of a private file only the hash is shown: blocks are kept forever, so
 * a piece in one would outlast the file's erasure and a reader's revocation. */
static int answers(const struct proof *proof, const struct vt_tx_file_proof *p)
{
    const struct vt_hosted_file *file = &proof->file;
    const uint64_t index =
        vt_challenge_piece(&proof->period, file, &proof->node.account);
    const uint64_t rest = file->size - index * VT_PIECE_BYTES;
    struct vt_hash leaf;

    if (file->is_private && p->piece.len == sizeof leaf.b) {
        memcpy(leaf.b, p->piece.ptr, sizeof leaf.b);
    } else if (!file->is_private &&
               p->piece.len ==
                   (rest < VT_PIECE_BYTES ? rest : VT_PIECE_BYTES)) {
        vt_piece_leaf(p->piece, &leaf);
    } else {
        return 0;
    }
    return vt_merkle_check(&leaf, index, vt_piece_count(file->size), p->path,
                           p->path_count, &file->root);
}

static uint32_t check(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_tx_file_proof *p, struct proof *proof)
{
    uint32_t code;

    if (!vt_data_node_find(x, &tx->sender, &proof->node)) {
        return VT_TX_NOT_DATA_NODE;
    }
    if (!vt_hosted_file_load(x->store, &p->file, &proof->file) ||
        proof->file.copies == 0) {
        return VT_TX_NO_HOSTED_FILE;
    }
    if (vt_rent_state(x->rules, &proof->file, x->block.time_ms) ==
        VT_RENT_SUSPENDED) {
        return VT_TX_RENT_UNPAID;
    }
    vt_hosting_period_load(x->store, &proof->period);
    code = find_place(x, proof);
    return code != VT_TX_DONE || answers(proof, p) ? code
                                                   : VT_TX_BAD_PIECE_PROOF;
}

uint32_t vt_file_proof_admit(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_file_proof *p)
{
    struct proof proof;

    return check(x, tx, p, &proof);
}

uint32_t vt_file_proof_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_file_proof *p)
{
    return vt_file_proof_admit(x, tx, p);
}

uint32_t vt_file_proof_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_file_proof *p)
{
    struct proof proof;
    struct vt_hosted_file *file = &proof.file;
    const uint32_t code = check(x, tx, p, &proof);

    if (code != VT_TX_DONE) {
        return code;
    }
    file->holders[proof.place] =
        (struct vt_file_holder){tx->sender, proof.period.number};
    file->holder_count += proof.place == file->holder_count;
    vt_rent_collect(x, file);
    vt_hosted_file_save(x->store, &file->id, file);
    /* 2^28 proofs in a period would be needed for an overflow. */
    proof.node.proven_bytes += file->size;
    proof.period.proven_bytes += file->size;
    vt_data_node_save(x->store, &tx->sender, &proof.node);
    vt_hosting_period_save(x->store, &proof.period);
    return VT_TX_DONE;
}
