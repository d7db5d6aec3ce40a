/* SPDX-License-Identifier: Apache-2.0
 *
 * service.h - the chain events of a service: the base table of the interface
 * "vt.service/1" in extension.h.
 *
 *   create -> put ... put -> destroy
 *              |
 *              +-> taken(number), when what was put up to there is safe
 *
 * At least once: what was put and not taken when either side ends is put again,
 * with the same chain and id, by which the other system knows it: R46. The host
 * keeps how far a bridge has come. An instance has one name on its node, and
 * may hear of several chains.
 *
 * An index (VT_SV_INDEX, since ABI 1.1) keeps its own position instead, so that
 * it can store each block exactly once. It hears of one chain, and its `taken`
 * only asks for more. It gets these events, all with `chain` and `height`:
 *
 *   start        a subscription begins with the block of this height, and the
 *                previous one is over, perhaps in the middle of a block. Also
 *                chain_id, tip_height, and first_height, the lowest one to seek
 *   transaction  as in GET /events, with its receipt and its subjects: the
 *                addresses, assets and certificates that tx.list finds it by.
 *                It and a timer have their accounts, but not their postings
 *   timer        as in GET /events: a call that a contract had scheduled
 *   posting      as in GET /events; only with VT_SV_POSTINGS. The start then
 *                has postings_from, the lowest height that has them
 *   balances     some of what the block changed: balances[] of address, asset,
 *                amount and units, and assets[] as in asset.get
 *   block        ends the block; has its header, and tip_height
 *   evicted      the host ended the subscription for this reason; a start
 * follows
 *
 * The conformance tests also require:
 *  - create returns within 2 s, and so do 2,000 calls of put together. put
 *    returns VT_E_LIMIT before 512 MiB of events wait.
 *  - `taken` never names a lower number than before, or one that was not put.
 *    `report` never gets NULL, only an index calls `seek`, and the feed is not
 *    used after destroy.
 */
#ifndef VT_SERVICE_H
#define VT_SERVICE_H

#include <vt/host.h>

VT_BEGIN_DECLS

/* The flags of struct vt_service. The second needs the first, and ABI 1.2. */
#define VT_SV_INDEX 1u
#define VT_SV_POSTINGS 2u

struct vt_sv; /* the plugin's own */

/* As clients get it from GET /events. All is the host's and ends with the call.
 */
struct vt_sv_event {
    uint32_t size;
    uint32_t reserved;
    uint64_t number;     /* of this instance's life, from 1 without gaps */
    const char *chain;   /* its name on this node */
    const char *name;    /* "final", "transaction", "participant", "halted" */
    const char *id;      /* of its place in the chain, "12" or "12.3" */
    struct vt_view data; /* JSON in one line */
};

/*
 * What an instance says to the host; valid from create until destroy returns.
 *
 * taken  all events up to this number are safe and do not come again. Numbers
 *        grow; one may stand for many. Returns nothing. Thread: any.
 *
 * Since ABI 1.1; test for these with VT_HAS:
 *
 * report tells why the service is failing, for the node's status; "" ends that.
 *        The text is copied, up to 255 bytes. Returns nothing. Thread: any.
 * seek   (an index) replaces the subscription with one from this height. Events
 *        of the old one may arrive until "start". Returns nothing. Thread: any.
 * path   how the names of the instance's files begin, as "DATA/NAME"; "" if the
 *        node has no data folder.
 *
 * Since ABI 1.2:
 *
 * forked (an index) says that the failure which it has just reported is a fork:
 *        at this height the chain has one block, and the index another. The
 *        next report ends that. Returns nothing. Thread: any.
 * stored (an index) says that it has durably stored all blocks below this
 *        height, which may be lower than before. The node prunes none of the
 *        others. Until the first call it goes by what was taken. Returns
 *        nothing. Thread: any.
 */
struct vt_sv_feed {
    uint32_t size;
    uint32_t reserved;
    void (*taken)(const struct vt_sv_feed *feed, uint64_t number) VT_ANY;
    void (*report)(const struct vt_sv_feed *feed, const char *failure) VT_ANY;
    void (*seek)(const struct vt_sv_feed *feed, uint64_t height) VT_ANY;
    const char *path;
    void (*forked)(const struct vt_sv_feed *feed, uint64_t height,
                   const uint8_t chain_block[32],
                   const uint8_t index_block[32]) VT_ANY;
    void (*stored)(const struct vt_sv_feed *feed, uint64_t height) VT_ANY;
};

/*
 * create   must not wait for the other system: it may be away for hours. feed
 *          lives until destroy returns. Returns VT_OK and *out; VT_E_INVALID,
 *          VT_E_IO with the cure. Thread: init.
 * destroy  what is not safe yet is given up. Returns nothing. Thread: init.
 * put      copies what it needs. One call at a time. Returns VT_OK; VT_E_LIMIT
 *          when it has no room: the event comes again, with another number,
 *          after a while. Thread: chain.
 *
 * Since ABI 1.2, and optional:
 *
 * check    tells whether create would accept the options. It may read files,
 *          but changes and starts nothing. The node calls it before create, and
 *          `vtchain config check` in place of it. Returns VT_OK, or
 *          VT_E_INVALID with the cure. Thread: init.
 */
struct vt_service {
    uint32_t size;
    uint32_t flags; /* VT_SV_ */
    vt_status (*create)(const struct vt_host *host, const struct vt_cfg *cfg,
                        const struct vt_sv_feed *feed, struct vt_sv **out,
                        struct vt_err *err) VT_INIT;
    void (*destroy)(struct vt_sv *sv) VT_INIT;
    vt_status (*put)(struct vt_sv *sv,
                     const struct vt_sv_event *event) VT_CHAIN;
    vt_status (*check)(const struct vt_cfg *cfg, struct vt_err *err) VT_INIT;
};

VT_END_DECLS
#endif
