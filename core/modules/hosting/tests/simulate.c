/* SPDX-License-Identifier: Apache-2.0
 *
 * simulate.c - runs the hosting transactions and the periods' timers in the
 * simulator. Each client is a registrar, a data node and the owner of files.
 * A file has one piece, so its challenge is known without the state.
 *
 * Usage: simulate CONSENSUS OPTIONS SEEDS
 */
#include "base/bytes.h"
#include "config/roles.h"
#include "modules/certificates/certificates.h"
#include "modules/hosting/hosting.h"
#include "support/module_sim.h"

/* What each client sends, over and over. */
static const uint16_t cycle[] = {
    VT_TX_CERTIFICATE, VT_TX_PARTICIPANT, VT_TX_DATA_NODE,  VT_TX_FILE_STORE,
    VT_TX_FILE_PROOF,  VT_TX_FILE_RENT,   VT_TX_READER_KEY, VT_TX_READ_GRANT,
    VT_TX_FILE_ERASE,  VT_TX_DATA_NODE};
#define CYCLE (sizeof cycle / sizeof cycle[0])

static void configure_client(uint32_t index, const char *address,
                             struct vt_buf *ini)
{
    if (index == 0) {
        (void)vt_buf_printf(ini, "[chain]\nrules = 2\n[fees]\nperiod = 5s\n"
                                 "rent = 1000000\ndata_reward = 40\n");
    }
    (void)vt_buf_printf(
        ini, "[registrars]\nclient%u = %s\n[genesis]\n%s = 1000 BVG\n", index,
        address, address);
}

static vt_status make_tx(struct vt_tx *tx, struct vt_buf *out)
{
    const uint64_t round = tx->nonce / CYCLE;
    const struct vt_amount rent = vt_amount_u64(5000000);
    uint8_t bytes[VT_ADDRESS_LEN + 8];
    const struct vt_view piece = {bytes, sizeof bytes};
    struct vt_hash root; /* also the certificate's id and the reader's key */
    struct vt_hash id;

    memcpy(bytes, tx->sender.b, VT_ADDRESS_LEN);
    vt_put_u64(bytes + VT_ADDRESS_LEN, round);
    vt_piece_leaf(piece, &root);
    id = vt_file_id(&tx->sender, &root, piece.len);
    tx->kind = cycle[tx->nonce % CYCLE];
    switch (tx->kind) {
    case VT_TX_CERTIFICATE:
        return vt_tx_certificate_encode(
            &(struct vt_tx_certificate){.state = VT_CERTIFICATE_GOOD,
                                        .id = root,
                                        .not_after_ms = INT64_MAX,
                                        .roles = VT_ROLE_DATA,
                                        .name = vt_view_str("node")},
            out);
    case VT_TX_PARTICIPANT:
        return vt_tx_participant_encode(
            &(struct vt_tx_participant){tx->sender, root, vt_view_str("data")},
            out);
    case VT_TX_DATA_NODE:
        return vt_tx_data_node_encode(
            vt_view_str(tx->nonce % CYCLE == CYCLE - 1 ? "" : "http://node:1"),
            out);
    case VT_TX_FILE_STORE:
        return vt_tx_file_store_encode(
            &(struct vt_tx_file_store){root, piece.len, 2, rent, 0, {{0}}},
            out);
    case VT_TX_FILE_PROOF:
        return vt_tx_file_proof_encode(
            &(struct vt_tx_file_proof){.file = id, .piece = piece}, out);
    case VT_TX_FILE_RENT:
        return vt_tx_file_rent_encode(&(struct vt_tx_file_rent){id, rent}, out);
    case VT_TX_READER_KEY:
        return vt_tx_reader_key_encode(&root, out);
    case VT_TX_READ_GRANT:
        return vt_tx_read_grant_encode(
            &(struct vt_tx_read_grant){id, tx->sender, piece}, out);
    default:
        return vt_tx_file_erase_encode(&id, out);
    }
}

int main(int argc, char **argv)
{
    const struct vt_sim_args workload = {.txs = 4 * CYCLE,
                                         .make_tx = make_tx,
                                         .configure_client = configure_client};

    return vt_module_sim_main(argc, argv, &workload);
}
