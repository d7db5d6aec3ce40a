/* SPDX-License-Identifier: Apache-2.0
 *
 * show.h - things of a chain as JSON, the same in all methods. Thread: any.
 */
#ifndef VT_API_SHOW_H
#define VT_API_SHOW_H

#include "api/chains.h"
#include "api/stage.h"
#include "modules/bank/bank.h"

/* A number; as text above 2^53, where readers would lose digits. */
void vt_show_u64(struct vt_json_maker *m, const char *key, uint64_t v);
void vt_show_address(struct vt_json_maker *m, const char *key,
                     const struct vt_rules *rules,
                     const struct vt_address *address);
/* Under key when it may be shown to people, else in hexadecimal under hex_key.
 */
void vt_show_words(struct vt_json_maker *m, const char *key,
                   const char *hex_key, struct vt_view text);
/* "receipt": {tx code text fee burned} */
void vt_show_receipt(struct vt_json_maker *m, const struct vt_rules *rules,
                     const struct vt_receipt *receipt);
/* key: {contract outcome text gas_used output events[]}, of the bytes that
 * vt_chain_run_result gives; nothing when there are none. With an interface,
 * the output and the events also appear decoded. */
void vt_show_run(struct vt_json_maker *m, const char *key,
                 const struct vt_rules *rules, struct vt_view result);
/* The same, into the object that is open. */
void vt_show_run_members(struct vt_json_maker *m, const struct vt_rules *rules,
                         struct vt_view result);
struct vt_run_event;
/* One of those events, into the array that is open. */
void vt_show_run_event(struct vt_json_maker *m, const struct vt_rules *rules,
                       const struct vt_run_event *event);
/* "result" or "error", from the output of a contract with an interface. */
void vt_show_output(struct vt_json_maker *m, uint32_t outcome,
                    struct vt_view output);
/* A contract's JSON value. Returns 0 and adds nothing if it is not JSON, or if
 * clients could not parse it inside a response. */
int vt_show_value(struct vt_json_maker *m, const char *key,
                  struct vt_view json);
/* "contracts": null, or what code the chain runs at what price */
void vt_show_machines(struct vt_json_maker *m, const struct vt_rules *rules);
/* A decoded transaction, an object under key. state gives the decimals of
 * assets. */
void vt_show_tx(struct vt_json_maker *m, const char *key,
                const struct vt_rules *rules, const struct vt_state *state,
                const struct vt_tx *tx);
/* `symbol`, and `label` and `origin_chain` where they apply. `state` may be
 * NULL here and in the next function. */
void vt_show_symbol(struct vt_json_maker *m, const struct vt_rules *rules,
                    const struct vt_state *state, const struct vt_hash *id,
                    const struct vt_asset *asset);
struct vt_asset_controls;
/* Members of asset.get's result. `controls` is NULL if the asset has no such
 * entry. */
void vt_show_controlled_asset(const struct vt_describe *d,
                              const struct vt_hash *id,
                              const struct vt_asset *asset,
                              const struct vt_asset_controls *controls);
/* Members of a block's header. */
void vt_show_header(struct vt_json_maker *m, const struct vt_rules *rules,
                    const struct vt_header *header, const struct vt_hash *id);

/* A transaction in a block or batch, with what proves something of that. */
struct vt_placed {
    const struct vt_block *block;
    struct vt_view seal;
    uint32_t index; /* below header.tx_count */
};
/* Members of a proof: stage (enum vt_api_stage), id, tx. */
void vt_show_proof_head(struct vt_json_maker *m, int stage,
                        const struct vt_placed *placed);
/* key: {header seal index path[]} */
void vt_show_placed(struct vt_json_maker *m, const char *key,
                    const struct vt_placed *placed);

#define VT_SHOW_EVENT_MAX 131072u /* bytes of one event */
/* Of a transaction, perhaps with its proof, and with the most logs of the EVM.
 */
#define VT_SHOW_TX_MAX 8388000u
/* m's value, ended, in one line. */
void vt_show_line(struct vt_json_maker *m, struct vt_buf *out);
/* Data of an event, appended to out; check out->failed. */
void vt_show_final(const struct vt_api_chain *chain,
                   const struct vt_block *block, struct vt_buf *out);
void vt_show_halted(const struct vt_api_chain *chain, uint64_t height,
                    const char *why, struct vt_buf *out);

#endif
