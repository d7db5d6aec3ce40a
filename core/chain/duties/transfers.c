/* SPDX-License-Identifier: Apache-2.0
 *
 * transfers.c - completes or refunds the transfers that have left this chain.
 *
 * The source knows its transfers from its own state, so it drives the work.
 * While one is pending, it repeats an exchange of notes with the destination:
 *
 *   QUESTION  to the destination: which of its states the source has accepted
 *   ANSWER    to the source: that state, and the newest one
 *   REQUEST   to the destination: claims, or the need for a new attestation
 *
 * The source sends the refunds itself. All that it remembers follows from the
 * two states, so a restart or a lost note only causes a delay. Without pending
 * transfers there are no notes and no timers.
 */
#include "chain/duties/transfers.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/duties/duties.h"
#include "ledger/rules.h"

#include <string.h>

/* Validators act one after another, so usually only one sends a transaction.
 * The first leaves time for the attestation, and for a client's own claim. */
#define FIRST_TURN_MS 2000u
#define TURN_MS 1000u
#define TURNS 8u
#define NO_TURN UINT32_MAX /* This node is no validator of the subchain. */

/* Both intervals grow with the time for which a transfer has waited. */
#define RETRY_MIN_MS 500u
#define RETRY_MAX_MS 15000u
#define SHOW_MIN_MS 5000u
#define SHOW_MAX_MS 300000u

/* The work for one answer, and the pause before the rest. */
#define READS_MAX 1024u
#define PROOFS_MAX 64u
#define PAUSE_MS 100u

struct pending {
    uint64_t number;
    uint64_t since_ns, due_ns;
};

/* The transfers to one chain. */
struct vt_destination_watch {
    struct vt_hash chain;
    int is_started;
    int must_greet; /* The parent has not answered since either has started. */
    /* Among the numbers from `low` to before `high`, only those in `pending`
     * can be unfinished. The source never learns of an arrival, so it checks
     * all lower numbers once after a start. */
    uint64_t low, high;
    struct pending *pending;
    size_t count, cap;
    size_t next; /* where the next review begins, so that none starves */
    uint64_t due_ns;
    uint64_t silence_ms; /* the time that the last question was given */
};

/* The need for an attested state of a chain that is later than `after_ms`. */
struct state_need {
    uint64_t after_ms;
    uint64_t patience_ms; /* with an attestation under way; 0: no need */
};

enum note_type { QUESTION, ANSWER, REQUEST };

struct vt_transfer_note {
    enum note_type type;
    struct vt_hash source, destination;
    /* QUESTION */
    int is_greeting;
    struct vt_vouched accepted;
    /* ANSWER; a state is a reference, or NULL if the node lacks it */
    struct vt_state *newest, *accepted_state;
    int can_send;
    uint32_t turn;
    /* REQUEST */
    struct vt_buf claims; /* payloads, each with a u32 length */
    struct state_need need;
};

static uint64_t lesser(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t clamp(uint64_t value, uint64_t least, uint64_t most)
{
    return value < least ? least : lesser(value, most);
}

static uint64_t wall_ms(const struct vt_duties *duties)
{
    struct vt_world *world = duties->ctx->args.world;

    return (uint64_t)world->ops->wall_ms(world);
}

static int has_duty(const struct vt_duties *duties)
{
    return duties->ctx->args.signer != NULL &&
           vt_epochs_rules(duties->epochs)->version >= VT_RULES_RELAYS;
}

static int can_send(const struct vt_duties *duties)
{
    return has_duty(duties) && vt_ctx_works(duties->ctx) &&
           duties->moves.has_caught_up;
}

static uint32_t own_turn(const struct vt_duties *duties)
{
    const uint32_t self = duties->epochs->current->self;

    return self == VT_PEER_NONE ? NO_TURN : self % TURNS;
}

/* Returns a reference to this chain's state that another one has accepted, or
 * NULL if it is not kept or belongs to a history that was rolled back. */
static struct vt_state *find_accepted(const struct vt_duties *duties,
                                      const struct vt_vouched *accepted)
{
    struct vt_state *state =
        accepted->height == 0 ? NULL
                              : vt_checkpoints_find(duties, accepted->height);
    struct vt_hash root;

    if (state == NULL) {
        return NULL;
    }
    vt_state_root(state, &root);
    return vt_hash_eq(&root, &accepted->state) ? vt_state_reader(state) : NULL;
}

/* ---- notes --------------------------------------------------------------- */

const struct vt_hash *vt_transfer_note_addressee(
    const struct vt_transfer_note *note)
{
    return note->type == ANSWER ? &note->source : &note->destination;
}

void vt_transfer_note_free(struct vt_transfer_note *note)
{
    if (note != NULL) {
        vt_state_unref(note->newest);
        vt_state_unref(note->accepted_state);
        vt_buf_fini(&note->claims);
        vt_free(note);
    }
}

static struct vt_transfer_note *note_new(enum note_type type,
                                         const struct vt_hash *source,
                                         const struct vt_hash *destination)
{
    struct vt_transfer_note *note = vt_alloc(sizeof *note);

    if (note != NULL) {
        note->type = type;
        note->source = *source;
        note->destination = *destination;
        vt_buf_init(&note->claims, (size_t)PROOFS_MAX * (4 + VT_TX_MAX));
    }
    return note;
}

/* Takes the note over. Returns 0 if the node does not run its addressee. */
static int publish(const struct vt_duties *duties,
                   struct vt_transfer_note *note)
{
    struct vt_chain_event event = {.type = VT_CHAIN_NOTE, .note = &note};

    vt_ctx_publish(duties->ctx, &event);
    if (note == NULL) {
        return 1;
    }
    vt_transfer_note_free(note);
    return 0;
}

/* ---- transactions -------------------------------------------------------- */

/* All attempts at one step have one request id, so only one waits at a time. */
static void send_step(struct vt_duties *duties, const struct vt_tx_move *p,
                      uint64_t subject)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint8_t step[1 + 8] = {(uint8_t)p->act};
    const struct vt_view parts[] = {vt_view_of(p->chain.b, VT_HASH_LEN),
                                    vt_view_of(step, sizeof step)};
    struct vt_hash request_id;

    vt_put_u64(step + 1, subject);
    vt_hash_tagged("VTC/relay/1", parts, 2, &request_id);
    if (can_send(duties) && vt_tx_move_encode(p, &payload) == VT_OK) {
        vt_say_request(duties->intake, VT_TX_MOVE, vt_buf_view(&payload),
                       &request_id);
    }
    vt_buf_fini(&payload);
}

/* Every claim that a validator sends passes here. The source repeats one that
 * has had no effect. */
static void send_claim(struct vt_duties *duties, const struct vt_tx_move *claim)
{
    send_step(duties, claim, claim->number);
}

/* Makes the validators attest a new state of this chain on the other one,
 * unless a recent block has asked for one that would suffice. */
static void ask_for_attestation(struct vt_duties *duties,
                                const struct vt_hash *other,
                                struct state_need need)
{
    const struct vt_kept_state *last =
        vt_kept_states_newest(&duties->moves.kept, other);
    const struct vt_tx_move show = {.act = VT_MOVE_SHOW, .chain = *other};

    if (need.patience_ms != 0 &&
        (last == NULL || (uint64_t)last->time_ms <= need.after_ms ||
         (uint64_t)last->time_ms + need.patience_ms <= wall_ms(duties))) {
        send_step(duties, &show, duties->ctx->tip.height);
    }
}

/* ---- the watches --------------------------------------------------------- */

static struct vt_destination_watch *find_watch(const struct vt_transfers *all,
                                               const struct vt_hash *chain)
{
    for (size_t i = 0; i < all->count; i++) {
        if (vt_hash_eq(&all->watches[i].chain, chain)) {
            return &all->watches[i];
        }
    }
    return NULL;
}

static void schedule(struct vt_duties *duties, struct vt_destination_watch *w,
                     uint64_t at_ns)
{
    const uint64_t now_ns = vt_ctx_now(duties->ctx);

    w->due_ns = at_ns;
    if (at_ns != UINT64_MAX) {
        duties->transfers.due_ns = lesser(duties->transfers.due_ns, at_ns);
        vt_say_within(duties->intake, at_ns > now_ns ? at_ns - now_ns : 0);
    }
}

static void reset(struct vt_duties *duties, struct vt_destination_watch *w)
{
    vt_free(w->pending);
    *w = (struct vt_destination_watch){.chain = w->chain,
                                       .must_greet = w->must_greet};
    schedule(duties, w, 0);
}

/* Returns a watch that knows nothing yet, or NULL without room. */
static struct vt_destination_watch *watch_anew(struct vt_duties *duties,
                                               const struct vt_hash *chain)
{
    struct vt_transfers *all = &duties->transfers;
    struct vt_destination_watch *w = find_watch(all, chain);

    if (w == NULL) {
        w = all->count == VT_SUBCHAINS_MAX
                ? NULL
                : vt_grow(all->watches, sizeof *w, all->count, &all->cap, 1);
        if (w == NULL) {
            return NULL;
        }
        all->watches = w;
        w += all->count++;
        *w = (struct vt_destination_watch){.chain = *chain};
    }
    reset(duties, w);
    return w;
}

static void remove_watch(struct vt_transfers *all,
                         struct vt_destination_watch *w)
{
    vt_free(w->pending);
    *w = all->watches[--all->count];
}

/* Returns 0 without memory. */
static int add_pending(struct vt_destination_watch *w, uint64_t number,
                       uint64_t now_ns)
{
    struct pending *pending =
        vt_grow(w->pending, sizeof *pending, w->count, &w->cap, 4);

    if (pending == NULL) {
        return 0;
    }
    w->pending = pending;
    pending[w->count++] =
        (struct pending){number, now_ns, now_ns + FIRST_TURN_MS * VT_MS};
    return 1;
}

static uint64_t count_sent(const struct vt_duties *duties,
                           const struct vt_hash *chain)
{
    uint64_t count = 0;

    (void)vt_moved_count_get(duties->ctx->tip.state, chain, 0, &count);
    return count;
}

static void add_new_transfers(struct vt_duties *duties,
                              struct vt_destination_watch *w)
{
    const uint64_t now_ns = vt_ctx_now(duties->ctx);
    const uint64_t count = count_sent(duties, &w->chain);

    if (!w->is_started || w->high >= count) {
        return;
    }
    for (; w->high < count; w->high++) {
        if (!add_pending(w, w->high, now_ns)) {
            reset(duties, w);
            return;
        }
    }
    schedule(duties, w, lesser(w->due_ns, now_ns + FIRST_TURN_MS * VT_MS));
}

static void note_sends(struct vt_duties *duties, const struct vt_hash *chain)
{
    struct vt_destination_watch *w = find_watch(&duties->transfers, chain);

    if (w != NULL) {
        add_new_transfers(duties, w);
    } else if (count_sent(duties, chain) > 0) {
        (void)watch_anew(duties, chain);
    }
}

void vt_transfers_note_block(struct vt_duties *duties,
                             const struct vt_block *block)
{
    struct vt_hash previous = {{0}};
    struct vt_hash chains[2];

    if (!has_duty(duties)) {
        return;
    }
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];
        const size_t count =
            vt_tx_asks_vouch(tx, chains)
                ? 1
                : vt_tx_passes_on(duties->ctx->tip.state, tx, chains);

        for (size_t k = 0; k < count; k++) {
            if (!vt_hash_eq(&chains[k], &previous)) {
                previous = chains[k];
                note_sends(duties, &previous);
            }
        }
    }
}

void vt_transfers_note_epoch(struct vt_duties *duties)
{
    if (duties->transfers.count > 0) {
        vt_say_soon(duties->intake);
    }
}

void vt_transfers_note_jump(struct vt_duties *duties)
{
    for (size_t i = 0; i < duties->transfers.count; i++) {
        reset(duties, &duties->transfers.watches[i]);
    }
}

/* The greeting tells the parent of this subchain. It is repeated until it is
 * answered, which the owner's own call could not be. */
void vt_transfers_meet_parent(struct vt_duties *duties,
                              const struct vt_hash *parent)
{
    struct vt_destination_watch *w =
        duties->ctx->args.signer == NULL ? NULL : watch_anew(duties, parent);

    if (w != NULL) {
        w->must_greet = 1;
    }
}

void vt_transfers_fini(struct vt_transfers *transfers)
{
    for (size_t i = 0; i < transfers->count; i++) {
        vt_free(transfers->watches[i].pending);
    }
    vt_free(transfers->watches);
    *transfers = (struct vt_transfers){0};
}

/* ---- the question -------------------------------------------------------- */

/* Returns 0 if the node does not run the destination. */
static int ask(struct vt_duties *duties, struct vt_destination_watch *w)
{
    const struct vt_ctx *ctx = duties->ctx;
    struct vt_transfer_note *question;

    if (!w->is_started) {
        w->is_started = 1;
        w->low = w->high = count_sent(duties, &w->chain);
    }
    if (w->low == 0 && w->count == 0 && !w->must_greet) {
        w->due_ns = UINT64_MAX;
        return 1;
    }
    w->silence_ms = clamp(2 * w->silence_ms, RETRY_MIN_MS, RETRY_MAX_MS);
    w->due_ns = vt_ctx_now(ctx) + w->silence_ms * VT_MS;
    question = note_new(QUESTION, &ctx->chain_id, &w->chain);
    if (question == NULL) {
        return 1;
    }
    question->is_greeting = w->must_greet;
    question->accepted = vt_vouched_highest(ctx->tip.state, &w->chain);
    return publish(duties, question);
}

void vt_transfers_follow(struct vt_duties *duties)
{
    struct vt_transfers *all = &duties->transfers;
    uint64_t now_ns;

    if (all->count == 0 || all->due_ns == UINT64_MAX || !can_send(duties)) {
        return;
    }
    now_ns = vt_ctx_now(duties->ctx);
    if (now_ns < all->due_ns) {
        vt_say_within(duties->intake, all->due_ns - now_ns);
        return;
    }
    all->due_ns = UINT64_MAX;
    for (size_t i = all->count; i-- > 0;) {
        struct vt_destination_watch *w = &all->watches[i];

        if (w->due_ns > now_ns || ask(duties, w)) {
            schedule(duties, w, w->due_ns);
        } else {
            remove_watch(all, w);
        }
    }
}

/* ---- on the destination -------------------------------------------------- */

static void answer(struct vt_duties *duties,
                   const struct vt_transfer_note *question)
{
    struct vt_transfer_note *note;

    if (question->is_greeting && duties->ctx->args.signer != NULL &&
        watch_anew(duties, &question->source) == NULL) {
        return;
    }
    note = note_new(ANSWER, &question->source, &question->destination);
    if (note != NULL) {
        note->is_greeting = question->is_greeting;
        note->accepted = question->accepted;
        note->accepted_state = find_accepted(duties, &question->accepted);
        note->newest = vt_state_reader(duties->ctx->tip.state);
        note->can_send = can_send(duties);
        note->turn = own_turn(duties);
        (void)publish(duties, note);
    }
}

static void serve(struct vt_duties *duties,
                  const struct vt_transfer_note *request)
{
    struct vt_tx_move claim;
    struct vt_rd rd;

    vt_rd_init(&rd, vt_buf_view(&request->claims));
    while (rd.left > 0 &&
           vt_tx_move_decode(vt_rd_var(&rd, VT_TX_MAX), &claim) == VT_OK) {
        send_claim(duties, &claim);
    }
    ask_for_attestation(duties, &request->source, request->need);
}

/* ---- the review of an answer --------------------------------------------- */

struct review {
    struct vt_duties *duties;
    const struct vt_transfer_note *answer;
    struct vt_transfer_note *request;
    struct vt_state *own; /* the newest state of this chain */
    /* Its state that the destination has accepted; NULL if it is not kept. */
    struct vt_state *shown;
    uint64_t shown_height;
    struct state_need need; /* of a state of this chain */
    uint64_t now_ns, now_ms;
    uint32_t turn;
    int takes_claims;
    uint32_t proof_count;
};

/* A failed read leaves a transfer pending. */
static int is_pending(const struct review *r, uint64_t number,
                      uint64_t *until_ms)
{
    const struct vt_transfer_note *a = r->answer;
    struct vt_moved moved;

    *until_ms = INT64_MAX;
    if (vt_moved_arrived(a->newest, &a->source, number, NULL)) {
        return 0;
    }
    if (vt_moved_get(r->own, &a->destination, number, &moved) != VT_OK) {
        return 1;
    }
    *until_ms = moved.until_ms;
    return (moved.flags & VT_MOVED_RETURNED) == 0;
}

static void add_need(const struct review *r, struct state_need *need,
                     uint64_t after_ms, uint64_t waited_ms)
{
    const uint64_t patience_ms =
        clamp(waited_ms / 2, SHOW_MIN_MS, SHOW_MAX_MS) +
        (uint64_t)r->turn * TURN_MS;

    need->after_ms = after_ms > need->after_ms ? after_ms : need->after_ms;
    need->patience_ms = need->patience_ms == 0
                            ? patience_ms
                            : lesser(need->patience_ms, patience_ms);
}

static void try_claim(struct review *r, uint64_t number, uint64_t waited_ms)
{
    const struct vt_transfer_note *a = r->answer;
    struct vt_tx_move p = {.act = VT_MOVE_CLAIM,
                           .chain = a->source,
                           .height = r->shown_height,
                           .number = number};
    struct vt_buf proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_moved moved;
    struct vt_hash key;

    if (r->shown == NULL ||
        vt_moved_get(r->shown, &a->destination, number, &moved) != VT_OK) {
        add_need(r, &r->need, 0, waited_ms);
        return;
    }
    r->proof_count++;
    vt_moved_claim_key(r->shown, &a->destination, number, &key);
    if (vt_state_prove(r->shown, VT_LEDGER_LOG, &key, &proof) == VT_OK) {
        p.proof = vt_buf_view(&proof);
        if (vt_tx_move_encode(&p, &payload) == VT_OK) {
            (void)vt_buf_put_var(&r->request->claims, vt_buf_view(&payload));
        }
    }
    vt_buf_fini(&payload);
    vt_buf_fini(&proof);
}

static void try_refund(struct review *r, uint64_t number, uint64_t until_ms,
                       uint64_t waited_ms)
{
    const struct vt_transfer_note *a = r->answer;
    struct vt_tx_move p = {.act = VT_MOVE_RETURN,
                           .chain = a->destination,
                           .height = a->accepted.height,
                           .number = number};
    struct vt_buf proof = VT_BUF_INIT(VT_MOVE_PROOF_MAX);
    struct vt_hash key;

    if (a->accepted_state == NULL || a->accepted.time_ms <= until_ms) {
        add_need(r, &r->request->need, until_ms, waited_ms);
        return;
    }
    r->proof_count++;
    vt_moved_arrived_key(&a->source, number, &key);
    if (vt_state_prove(a->accepted_state, VT_LEDGER_LOG, &key, &proof) ==
        VT_OK) {
        p.proof = vt_buf_view(&proof);
        send_step(r->duties, &p, number);
    }
    vt_buf_fini(&proof);
}

/* Returns the time until the next attempt. A refund has its own turns, which
 * begin at the deadline. */
static uint64_t attempt(struct review *r, const struct pending *p,
                        uint64_t until_ms)
{
    const int is_late = r->now_ms > until_ms;
    const uint64_t age_ms = (r->now_ns - p->since_ns) / VT_MS;
    const uint64_t waited_ms =
        is_late ? lesser(age_ms, r->now_ms - until_ms) : age_ms;
    const uint64_t turn_ms = FIRST_TURN_MS + (uint64_t)r->turn * TURN_MS;
    const uint64_t retry_ms = clamp(waited_ms / 8, RETRY_MIN_MS, RETRY_MAX_MS);

    if (r->turn == NO_TURN) {
        return RETRY_MAX_MS;
    }
    if (waited_ms < turn_ms) {
        return turn_ms - waited_ms;
    }
    if (is_late) {
        try_refund(r, p->number, until_ms, waited_ms);
        return retry_ms;
    }
    if (r->takes_claims) {
        try_claim(r, p->number, waited_ms);
    }
    return lesser(retry_ms, until_ms - r->now_ms + turn_ms);
}

static void find_older(const struct review *r, struct vt_destination_watch *w)
{
    uint64_t until_ms;

    for (uint32_t i = 0; i < READS_MAX && w->low > 0; i++) {
        if (is_pending(r, w->low - 1, &until_ms) &&
            !add_pending(w, w->low - 1, r->now_ns)) {
            return;
        }
        w->low--;
    }
}

static void review_pending(struct review *r, struct vt_destination_watch *w)
{
    uint32_t reads = 0;

    for (size_t left = w->count;
         left > 0 && reads < READS_MAX && r->proof_count < PROOFS_MAX; left--) {
        struct pending *p = &w->pending[w->next %= w->count];
        uint64_t until_ms;

        if (p->due_ns > r->now_ns) {
            w->next++;
            continue;
        }
        reads++;
        if (is_pending(r, p->number, &until_ms)) {
            p->due_ns = r->now_ns + attempt(r, p, until_ms) * VT_MS;
            w->next++;
        } else {
            *p = w->pending[--w->count];
        }
    }
}

static uint64_t next_due(const struct vt_destination_watch *w, uint64_t now_ns)
{
    uint64_t at_ns = w->low > 0 || w->must_greet ? 0 : UINT64_MAX;

    for (size_t i = 0; i < w->count; i++) {
        at_ns = lesser(at_ns, w->pending[i].due_ns);
    }
    return clamp(at_ns, now_ns + PAUSE_MS * VT_MS, UINT64_MAX);
}

/* Exits settle the transfers of a closed subchain. Only one that keeps running
 * still refunds its own senders. Returns 0 if nothing is left to do. */
static int check_exit(struct review *r, int is_subchain)
{
    const struct vt_transfer_note *a = r->answer;
    struct vt_exit_status status;

    r->takes_claims =
        vt_exit_status_get(is_subchain ? a->newest : r->own,
                           is_subchain ? &a->source : &a->destination,
                           &status) != VT_OK ||
        status.phase != VT_EXIT_CLOSED;
    return r->takes_claims || (is_subchain && status.keeps_running);
}

static void review(struct vt_duties *duties, struct vt_destination_watch *w,
                   const struct vt_transfer_note *a)
{
    const int is_subchain = vt_epochs_rules(duties->epochs)->is_subchain;
    const struct vt_vouched shown = vt_vouched_highest(a->newest, &a->source);
    struct review r = {.duties = duties,
                       .answer = a,
                       .request =
                           note_new(REQUEST, &a->source, &a->destination),
                       .now_ns = vt_ctx_now(duties->ctx),
                       .now_ms = wall_ms(duties),
                       .shown_height = shown.height,
                       .turn = is_subchain ? own_turn(duties) : a->turn};

    if (r.request == NULL) {
        return;
    }
    r.own = vt_state_reader(duties->ctx->tip.state);
    r.shown = find_accepted(duties, &shown);
    r.turn = a->can_send ? r.turn : NO_TURN;
    w->must_greet = w->must_greet && !a->is_greeting;
    w->silence_ms = 0;
    if (check_exit(&r, is_subchain)) {
        find_older(&r, w);
        review_pending(&r, w);
        schedule(duties, w, next_due(w, r.now_ns));
    } else {
        remove_watch(&duties->transfers, w);
    }
    ask_for_attestation(duties, &a->destination, r.need);
    if (r.request->claims.len > 0 || r.request->need.patience_ms != 0) {
        (void)publish(duties, r.request);
    } else {
        vt_transfer_note_free(r.request);
    }
    vt_state_unref(r.shown);
    vt_state_unref(r.own);
}

void vt_transfers_receive(struct vt_duties *duties,
                          struct vt_transfer_note *note)
{
    struct vt_destination_watch *w;

    if (!vt_ctx_works(duties->ctx)) {
        vt_transfer_note_free(note);
        return;
    }
    switch (note->type) {
    case QUESTION:
        answer(duties, note);
        break;
    case ANSWER:
        w = find_watch(&duties->transfers, &note->destination);
        if (w != NULL && w->is_started) {
            review(duties, w, note);
        }
        break;
    case REQUEST:
        serve(duties, note);
        break;
    }
    vt_transfer_note_free(note);
    vt_ctx_leave(duties->ctx);
}
