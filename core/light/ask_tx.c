/* SPDX-License-Identifier: Apache-2.0
 *
 * ask_tx.c - tx.get, tx.proof, tx.submit: a transaction is where its proof says
 * it is. That a transaction is not there, or still waits, nothing proves: all
 * data nodes are asked before that is said.
 */
#include "light/inside.h"

#include "api/outcome/outcome.h"
#include "base/bytes.h"
#include "base/status.h"
#include "light/tx_proof.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#define SETTLE_MS 2000u

static void sleep_ms(uint64_t ms)
{
    struct timespec t = {(time_t)(ms / 1000), (long)(ms % 1000) * 1000000};

    (void)nanosleep(&t, NULL);
}

/* ---- proofs -------------------------------------------------------------- */

struct proof {
    struct vt_hash id;
    struct vt_json *answer; /* of tx.proof, or what tx.submit gives as proof */
    struct vt_tx_proven proven;
    int is_proven;
};

static void proof_fini(struct proof *p)
{
    if (p->is_proven) {
        vt_tx_proven_fini(&p->proven);
    }
    vt_json_free(p->answer);
    p->answer = NULL;
    p->is_proven = 0;
}

/* The answer as a document of its own; we know the way to its epoch. */
static vt_status make_document(struct vt_light *light,
                               const struct vt_json *answer,
                               struct vt_json **out)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_u64(&m, "vtchain_proof", VT_TX_PROOF_FORM);
    vt_json_put_text(&m, "chain", light->setup->config->name);
    vt_json_put_hash(&m, "chain_id", &light->ground.chain_id);
    vt_json_put_u64(&m, "epoch", vt_follow_epoch(light->follow));
    vt_json_open_array(&m, "borders");
    vt_json_close(&m);
    for (size_t i = 0; i < vt_json_count(answer); i++) {
        const char *key = NULL;
        const struct vt_json *value = vt_json_member(answer, i, &key);

        if (strcmp(key, "epoch") != 0) {
            vt_json_put(&m, key, value);
        }
    }
    return vt_json_end(&m, out);
}

/* p->answer: does it show what it says of this transaction? */
static vt_status check(struct vt_ask *ask, struct proof *p)
{
    struct vt_light *light = ask->light;
    struct vt_json *document = NULL;
    uint64_t epoch = 0;
    vt_status status = vt_json_get_u64(p->answer, "epoch", &epoch, &ask->err);

    if (status == VT_OK) {
        status = vt_trail_reach(ask, epoch);
    }
    if (status != VT_OK) {
        return status;
    }
    (void)pthread_mutex_lock(&light->follow_lock);
    status = make_document(light, p->answer, &document);
    if (status == VT_OK) {
        status = vt_tx_proof_check(document, light->setup->config->name,
                                   light->follow, &p->proven, &ask->err);
        p->is_proven = 1;
    } else {
        (void)vt_err_set(&ask->err, status, "the proof cannot be read");
    }
    (void)pthread_mutex_unlock(&light->follow_lock);
    vt_json_free(document);
    return status == VT_OK && !vt_hash_eq(&p->proven.tx.id, &p->id)
               ? vt_err_set(&ask->err, VT_E_CORRUPT,
                            "the proof is of another transaction")
               : status;
}

static vt_status ask_proof(struct vt_ask *ask, void *what)
{
    struct proof *p = what;
    struct vt_json_maker m;
    vt_status status;

    proof_fini(p);
    vt_ask_params(ask, &m);
    vt_json_put_hash(&m, "id", &p->id);
    status = vt_ask_call(ask, "tx.proof", &m, 0, &p->answer);
    if (status == VT_OK && check(ask, p) != VT_OK) {
        status = vt_err_wrap(&ask->err, "tx.proof");
    }
    return status;
}

vt_status vt_light_prove_tx(struct vt_ask *ask, const struct vt_json *row,
                            struct vt_tx_proven *out)
{
    struct proof p = {.answer = NULL};
    vt_status status = vt_json_get_hash(row, "tx.id", &p.id, &ask->err);

    if (status == VT_OK) {
        status = ask_proof(ask, &p);
    }
    if (status == VT_OK) {
        *out = p.proven; /* its bytes, too */
        p.is_proven = 0;
    }
    proof_fini(&p);
    return status;
}

/* Until its receipt is proven, too, or time is over. Returns 1 when there is
 * some proof; out has the last refusal else. */
static int wait_for_proof(struct vt_light *light, struct proof *p,
                          uint64_t until_ns, struct vt_far_answer *out)
{
    uint64_t pause_ms = 20;

    for (;;) {
        vt_status status = vt_sources_ask(light, ask_proof, p, out);

        if ((status == VT_OK && p->proven.is_executed) || light->is_stopping ||
            vt_clock_mono_ns() >= until_ns) {
            return status == VT_OK;
        }
        vt_far_forget(out);
        sleep_ms(pause_ms);
        pause_ms = pause_ms < 200 ? pause_ms * 2 : 200;
    }
}

static void put_place(struct vt_json_maker *m, struct vt_light *light,
                      const struct vt_tx_proven *proven)
{
    vt_json_put_u64(m, "height", proven->height);
    vt_json_put_u64(m, "index", proven->index);
    if (proven->is_executed) {
        vt_show_receipt(m, light->setup->rules, &proven->receipt);
    } else {
        vt_json_put_null(m, "receipt");
    }
}

/* ---- tx.get, tx.proof ---------------------------------------------------- */

/* The word of the one that knows most. */
struct word {
    struct vt_hash id;
    int is_waiting;
    char stage[16];
};

static vt_status ask_word(struct vt_ask *ask, void *what)
{
    struct word *w = what;
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    vt_status status;

    vt_ask_params(ask, &m);
    vt_json_put_hash(&m, "id", &w->id);
    status = vt_ask_call(ask, "tx.get", &m, 0, &answer);
    if (status == VT_OK &&
        strcmp(vt_json_text_or(answer, "where", "unknown"), "unknown") != 0) {
        w->is_waiting = 1; /* final without a proof is not final */
        (void)snprintf(w->stage, sizeof w->stage, "%s",
                       vt_json_text_or(answer, "stage", "received"));
    }
    vt_json_free(answer);
    return status;
}

static void tell_word(struct vt_light *light, const struct vt_hash *id,
                      struct vt_far_answer *out)
{
    struct word w = {.id = *id};
    struct vt_json_maker m;
    const size_t answers = vt_sources_each(light, ask_word, &w);

    if (!w.is_waiting && out->code == VT_RPC_PRUNED) {
        return; /* That refusal says where to ask. */
    }
    if (answers == 0) {
        vt_sources_tell(light, out);
        return;
    }
    vt_far_forget(out);
    vt_json_begin(&m);
    vt_json_put_text(&m, "where", w.is_waiting ? "waiting" : "unknown");
    if (w.is_waiting) {
        vt_json_put_text(&m, "stage", w.stage);
    }
    vt_far_finish(out, &m);
}

void vt_light_tx_get(struct vt_light *light, const struct vt_json *params,
                     struct vt_far_answer *out)
{
    struct proof p = {.answer = NULL};
    struct vt_json_maker m;
    int has_proof;

    (void)vt_json_get_hash(params, "id", &p.id, NULL);
    has_proof = vt_sources_ask(light, ask_proof, &p, out) == VT_OK;
    if (has_proof && p.proven.stage == 0 && !p.proven.is_executed) {
        has_proof = wait_for_proof(
            light, &p, vt_clock_mono_ns() + SETTLE_MS * UINT64_C(1000000), out);
    }
    if (!has_proof) {
        tell_word(light, &p.id, out);
    } else {
        vt_json_begin(&m);
        vt_json_put_text(&m, "where", p.proven.stage > 0 ? "waiting" : "final");
        if (p.proven.stage > 0) {
            vt_json_put_text(&m, "stage", p.proven.stage_name);
        } else {
            put_place(&m, light, &p.proven);
            vt_show_tx(&m, "tx", light->setup->rules, NULL, &p.proven.tx);
            vt_show_outcome(
                &(struct vt_describe){.json = &m, .rules = light->setup->rules},
                "outcome",
                &(struct vt_tx_outcome){
                    .tx = &p.proven.tx,
                    .receipt = p.proven.is_executed ? &p.proven.receipt : NULL,
                    .gap = VT_GAP_LIGHT_NODE});
        }
        vt_far_finish(out, &m);
    }
    proof_fini(&p);
}

void vt_light_tx_proof(struct vt_light *light, const struct vt_json *params,
                       struct vt_far_answer *out)
{
    struct proof p = {.answer = NULL};

    (void)vt_json_get_hash(params, "id", &p.id, NULL);
    if (vt_sources_ask(light, ask_proof, &p, out) == VT_OK) {
        out->result = vt_json_hold(p.answer);
    }
    proof_fini(&p);
}

/* ---- tx.submit ----------------------------------------------------------- */

struct submit {
    struct proof proof; /* of a stage before final */
    const struct vt_json *params;
    const char *wait; /* for what the data node is to wait */
    uint64_t until_ns;
    char stage[16]; /* as far as the node says */
    /* Under a request id, proof.id may become that of an earlier attempt. */
    struct vt_hash own_id, intent;
    struct vt_address queue;
    int is_request;
    int may_be_held; /* by a node that gave no usable answer */
};

static uint64_t left_ms(const struct submit *s)
{
    uint64_t now = vt_clock_mono_ns();

    return now + 1000000 >= s->until_ns ? 1 : (s->until_ns - now) / 1000000;
}

/* It has the transaction, but not as far as we want: no refusal. */
static int is_taken(const struct vt_ask *ask, struct submit *s)
{
    const struct vt_json *error = vt_client_error(ask->client);
    const char *stage = vt_json_text_or(error, "data.stage", "");

    if (stage[0] == '\0' || strcmp(stage, "sent") == 0) {
        s->may_be_held |= stage[0] != '\0'; /* It has yet to look at it. */
        return 0;
    }
    (void)snprintf(s->stage, sizeof s->stage, "%s", stage);
    return 1;
}

static int is_repeat(const struct submit *s)
{
    return !vt_hash_eq(&s->proof.id, &s->own_id);
}

/* Whether the proven transaction is the submitted one, or does the same under
 * the same request id. */
static int is_attempt(const struct submit *s)
{
    const struct vt_tx *tx = &s->proof.proven.tx;
    struct vt_hash intent;

    vt_tx_intent(tx, &intent);
    return vt_address_eq(vt_tx_queue(tx), &s->queue) &&
           vt_hash_eq(&intent, &s->intent);
}

static vt_status ask_submit(struct vt_ask *ask, void *what)
{
    struct submit *s = what;
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    uint64_t wait_ms = left_ms(s);
    vt_status status;

    proof_fini(&s->proof);
    s->proof.id = s->own_id;
    vt_ask_params(ask, &m);
    vt_json_put(&m, "raw", vt_json_at(s->params, "raw"));
    vt_json_put_text(&m, "wait", s->wait);
    vt_json_put_u64(&m, "timeout_ms", wait_ms);
    vt_json_put_bool(&m, "proof", 1);
    status = vt_ask_call(ask, "tx.submit", &m, (uint32_t)wait_ms, &answer);
    if (status == VT_E_DENIED && is_taken(ask, s)) {
        return VT_OK;
    }
    if (status == VT_OK) {
        (void)snprintf(s->stage, sizeof s->stage, "%s",
                       vt_json_text_or(answer, "stage", ""));
    }
    if (status == VT_OK && s->is_request) {
        status = vt_json_get_hash(answer, "id", &s->proof.id, &ask->err);
    }
    if (status == VT_OK && vt_json_at(answer, "proof") != NULL) {
        s->proof.answer = vt_json_hold(vt_json_at(answer, "proof"));
        if (check(ask, &s->proof) != VT_OK) {
            status = vt_err_wrap(&ask->err, "tx.submit");
        }
    }
    vt_json_free(answer);
    /* A refusal speaks only for the last copy that was sent. */
    s->may_be_held |=
        vt_client_send_count(ask->client) > (status == VT_E_DENIED ? 1 : 0);
    return status;
}

/* Turns an error into an unknown outcome, because any other error would invite
 * a second payment. The message still says what went wrong. */
static void leave_open(struct vt_far_answer *out, const char *stage)
{
    struct vt_json_maker m;

    vt_far_forget(out);
    out->code = VT_RPC_TIME_OVER;
    vt_json_begin(&m);
    vt_json_put_text(&m, "stage", stage);
    (void)vt_json_end(&m, &out->data);
}

/* An answer of tx.submit by what was proven; received is the node's word. */
static void tell_submit(struct vt_light *light, const struct submit *s,
                        const char *stage, struct vt_far_answer *out)
{
    const struct proof *p = &s->proof;
    struct vt_json_maker m;

    if (is_repeat(s) && p->is_proven && !is_attempt(s)) {
        vt_far_fail(out, VT_RPC_ELSEWHERE,
                    "a node named an unrelated transaction for this request "
                    "id; ask a full node");
        leave_open(out, "sent");
        return;
    }
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &p->id);
    vt_json_put_text(&m, "stage", stage);
    if (is_repeat(s)) {
        vt_json_put_bool(&m, "repeated", 1);
    }
    if (p->is_proven && p->proven.stage == 0) {
        put_place(&m, light, &p->proven);
    } else if (p->is_proven) {
        vt_json_put(&m, "proof", p->answer);
    }
    vt_far_finish(out, &m);
}

static void tell_time_over(const struct submit *s, struct vt_far_answer *out)
{
    const struct proof *p = &s->proof;
    const char *stage = p->is_proven ? p->proven.stage_name : s->stage;

    vt_far_fail(out, VT_RPC_TIME_OVER, "%s",
                strcmp(stage, "final") == 0
                    ? "final, but nothing proves yet what it did"
                    : "not final in time");
    leave_open(out, stage);
}

static int read_tx(const struct vt_json *params, struct submit *s)
{
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx;
    int good = vt_json_get_hex(params, "raw", &raw, NULL) == VT_OK &&
               vt_tx_decode(vt_buf_view(&raw), &tx, NULL) == VT_OK;

    if (good) {
        s->proof.id = s->own_id = tx.id;
        s->is_request = vt_tx_has_request_id(&tx);
        s->queue = *vt_tx_queue(&tx);
        vt_tx_intent(&tx, &s->intent);
    }
    vt_buf_fini(&raw);
    return good;
}

/* Refused by all, perhaps because it is final already: one took it and could
 * not say so any more. */
static int is_there_anyway(struct vt_light *light, struct submit *s)
{
    struct vt_far_answer none = {.code = 0};
    int there = vt_sources_ask(light, ask_proof, &s->proof, &none) == VT_OK;

    vt_far_forget(&none);
    return there;
}

void vt_light_tx_submit(struct vt_light *light, const struct vt_json *params,
                        struct vt_far_answer *out)
{
    const char *wanted = vt_json_text_or(params, "wait", "received");
    int is_final =
        strcmp(wanted, "final") == 0 || strcmp(wanted, "executed") == 0;
    struct submit s = {.params = params,
                       .wait = is_final ? "executed" : wanted,
                       .until_ns = vt_clock_mono_ns() +
                                   vt_json_u64_or(params, "timeout_ms", 10000) *
                                       1000000};

    if (!read_tx(params, &s)) {
        vt_far_fail(out, VT_RPC_REFUSED, "%s",
                    vt_tx_code_text(VT_TX_BAD_ENCODING));
        return;
    }
    if (vt_sources_ask(light, ask_submit, &s, out) != VT_OK &&
        !is_there_anyway(light, &s)) {
        if (s.may_be_held) {
            leave_open(out, "sent");
        }
        return;
    }
    vt_far_forget(out);
    if (strcmp(wanted, "received") == 0) {
        tell_submit(light, &s, "received", out);
    } else if (s.proof.is_proven && s.proof.proven.stage > 0 && !is_final) {
        tell_submit(light, &s, s.proof.proven.stage_name, out);
    } else if (wait_for_proof(light, &s.proof, s.until_ns, out) &&
               s.proof.proven.is_executed) {
        vt_far_forget(out);
        tell_submit(light, &s, is_final ? wanted : "final", out);
    } else {
        tell_time_over(&s, out);
    }
    proof_fini(&s.proof);
}
