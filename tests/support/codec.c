/* SPDX-License-Identifier: Apache-2.0
 *
 * codec.c - decode, then encode what was understood.
 */
#include "support/codec.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/anchors/schema.h"
#include "modules/bank/bank.h"
#include "modules/certificates/certificates.h"
#include "modules/channels/channels.h"
#include "modules/contracts/contracts.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"
#include "modules/staking/staking.h"
#include "modules/subchains/subchains.h"
#include "wire/compact.h"
#include "wire/frame.h"
#include "wire/notice.h"

static vt_status again_tx(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_tx tx;
    vt_status status = vt_tx_decode(bytes, &tx, NULL);

    if (status == VT_OK) {
        (void)vt_tx_encode_unsigned(&tx, out);
        (void)vt_tx_append_sig(out, tx.sig);
    }
    return status;
}

/* Members one by one: what a reader of them sees is what was encoded. */
static vt_status again_switch(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p;
    vt_status status = vt_tx_switch_decode(bytes, &p);

    for (uint32_t i = 0; status == VT_OK && i < p.member_count; i++) {
        struct vt_switch_member m;

        vt_tx_switch_member(&p, i, &m);
        status = vt_switch_member_encode(&m, &members);
    }
    if (status == VT_OK) {
        p.members = vt_buf_view(&members);
        status = vt_tx_switch_encode(&p, out);
    }
    vt_buf_fini(&members);
    return status;
}

static vt_status again_run_result(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_run_result r;
    struct vt_run_event event;
    vt_status status = vt_run_result_decode(bytes, &r);

    if (status != VT_OK) {
        return status;
    }
    (void)vt_buf_put_u32(out, r.outcome);
    (void)vt_buf_put_u64(out, r.gas_used);
    (void)vt_buf_put(out, r.contract.b, VT_ADDRESS_LEN);
    (void)vt_buf_put_var(out, r.output);
    (void)vt_buf_put_u32(out, r.event_count);
    while (vt_run_event_take(&r.events, &event)) {
        (void)vt_buf_put(out, event.contract.b, VT_ADDRESS_LEN);
        (void)vt_buf_put_u8(out, (uint8_t)event.topic_count);
        (void)vt_buf_put(out, event.topic, 32u * (size_t)event.topic_count);
        (void)vt_buf_put_var(out, event.data);
    }
    return out->failed;
}

static vt_status again_handoff(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_handoff p;
    vt_status status = vt_handoff_decode(bytes, &p);

    return status == VT_OK ? vt_handoff_encode(&p, out) : status;
}

static vt_status again_header(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_header header;
    vt_status status = vt_header_decode(bytes, &header, NULL);

    return status == VT_OK ? vt_header_encode(&header, out) : status;
}

/* Made anew from its parts: body root and count must come out the same. */
static vt_status again_block(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_block *block;
    struct vt_block *made = NULL;
    struct vt_view *raw;
    struct vt_header header;
    vt_status status = vt_block_decode(bytes, &block, NULL);

    if (status != VT_OK) {
        return status;
    }
    raw = vt_alloc_array(block->header.tx_count, sizeof *raw);
    header = block->header;
    for (uint32_t i = 0; raw != NULL && i < header.tx_count; i++) {
        raw[i] = block->txs[i].raw;
    }
    status = raw == NULL
                 ? VT_E_NOMEM
                 : vt_block_make(&header, raw, header.tx_count, &made, NULL);
    if (status == VT_OK && vt_hash_eq(&made->id, &block->id)) {
        (void)vt_buf_put(out, made->raw.ptr, made->raw.len);
    }
    vt_free(raw);
    vt_block_unref(made);
    vt_block_unref(block);
    return VT_OK;
}

static vt_status again_frame(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_frame frame;
    vt_status status = vt_frame_decode(bytes, &frame, NULL);

    return status == VT_OK ? vt_frame_encode(&frame, out) : status;
}

static vt_status again_hello(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_hello *hello = vt_alloc(sizeof *hello);
    vt_status status =
        hello == NULL ? VT_E_NOMEM : vt_hello_decode(bytes, hello, NULL);

    if (status == VT_OK) {
        (void)vt_hello_encode(hello, out);
    }
    vt_free(hello);
    return status;
}

static vt_status again_compact(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_buf header = VT_BUF_INIT(VT_HEADER_MAX);
    struct vt_compact compact;
    struct vt_rd rd;
    const vt_status status = vt_compact_decode(bytes, &compact, NULL);

    if (status != VT_OK) {
        return status;
    }
    (void)vt_header_encode(&compact.header, &header);
    (void)vt_buf_put_var(out, vt_buf_view(&header));
    (void)vt_buf_put(out, compact.included.ptr, compact.included.len);
    vt_rd_init(&rd, compact.items);
    for (uint32_t i = 0; i < compact.header.tx_count; i++) {
        const struct vt_view item = vt_compact_next(&compact, &rd, i);

        (void)(vt_compact_includes(compact.included, i)
                   ? vt_buf_put_var(out, item)
                   : vt_buf_put(out, item.ptr, item.len));
    }
    vt_buf_fini(&header);
    return out->failed;
}

static vt_status again_consensus_msg(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_consensus_msg m;
    vt_status status = vt_consensus_msg_decode(bytes, &m, NULL);

    return status == VT_OK ? vt_consensus_msg_encode(&m, out) : status;
}

static vt_status again_notice(struct vt_view bytes, struct vt_buf *out)
{
    struct vt_notice notice;
    vt_status status = vt_notice_decode(bytes, &notice);

    return status == VT_OK ? vt_notice_encode(&notice, out) : status;
}

const struct vt_codec vt_codecs[] = {
    {"tx", again_tx, NULL},
    {"transfer", NULL, &vt_tx_transfer_record},
    {"asset_register", NULL, &vt_tx_asset_register_record},
    {"asset_issue", NULL, &vt_tx_asset_issue_record},
    {"switch", again_switch, NULL},
    {"ready", NULL, &vt_tx_ready_record},
    {"stake", NULL, &vt_tx_stake_record},
    {"vote", NULL, &vt_tx_vote_record},
    {"candidate", NULL, &vt_tx_candidate_record},
    {"evidence", NULL, &vt_tx_evidence_record},
    {"anchor", NULL, &vt_tx_anchor_record},
    {"certificate", NULL, &vt_tx_certificate_record},
    {"certificate_entry", NULL, &vt_certificate_record},
    {"move", NULL, &vt_tx_move_record},
    {"contract", NULL, &vt_tx_contract_record},
    {"contract_entry", NULL, &vt_contract_record},
    {"slot_entry", NULL, &vt_slot_record},
    {"run_result", again_run_result, NULL},
    {"subchain", NULL, &vt_tx_subchain_record},
    {"channel", NULL, &vt_tx_channel_record},
    {"handoff", again_handoff, NULL},
    {"header", again_header, NULL},
    {"block", again_block, NULL},
    {"compact", again_compact, NULL},
    {"frame", again_frame, NULL},
    {"hello", again_hello, NULL},
    {"consensus_msg", again_consensus_msg, NULL},
    {"notice", again_notice, NULL},
    {"registrars", NULL, &vt_tx_registrars_record},
    {"account_entry", NULL, &vt_account_record},
    {"balance_entry", NULL, &vt_holding_record},
    {"asset_entry", NULL, &vt_asset_record},
    {"stake_entry", NULL, &vt_stake_record},
    {"nominee_entry", NULL, &vt_nominee_record},
};
const size_t vt_codec_count = sizeof vt_codecs / sizeof vt_codecs[0];

const struct vt_codec *vt_codec_find(const char *name)
{
    for (size_t i = 0; i < vt_codec_count; i++) {
        if (strcmp(vt_codecs[i].name, name) == 0) {
            return &vt_codecs[i];
        }
    }
    return NULL;
}

vt_status vt_codec_again(const struct vt_codec *codec, struct vt_view bytes,
                         struct vt_buf *out)
{
    union vt_any_record value;
    vt_status status;

    if (codec->record == NULL) {
        return codec->again(bytes, out);
    }
    status = vt_record_decode(codec->record, bytes, &value);
    return status == VT_OK ? vt_record_encode(codec->record, &value, out)
                           : status;
}
