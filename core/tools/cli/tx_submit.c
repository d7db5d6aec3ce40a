/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_submit.c - hand bytes to a node and tell what became of them.
 */
#include "base/bytes.h"
#include "cli/run.h"
#include "cli/tx.h"
#include "cli/tx_proof.h"
#include "cli/tx_warnings.h"
#include "modules/governance/cli/proposals.h"
#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

static void put_amount(struct vt_json_maker *m, const struct vt_cli_send *send,
                       const struct vt_json *answer)
{
    struct vt_amount amount;

    if (send->result_asset != NULL &&
        vt_json_get_amount(answer, "run.result", 0, &amount, NULL) == VT_OK) {
        vt_json_put_amount(m, send->result_name, amount,
                           send->result_asset->decimals);
        vt_cli_put_symbol(m, send->result_asset);
        if (send->put_more != NULL) {
            send->put_more(send->context, vt_json_at(answer, "run"), m);
        }
    }
}

/* The answer with the time it took and the bytes that were sent. */
static vt_status outcome(struct vt_cli *cli, const struct vt_json *answer,
                         struct vt_view raw, const struct vt_cli_send *send,
                         uint64_t took_ms, struct vt_json **out)
{
    const struct vt_json *plain = vt_json_at(answer, "run");
    SCOPED_JSON run = plain != NULL && send->explain_run != NULL
                          ? send->explain_run(cli, plain)
                          : vt_json_hold(plain);
    struct vt_json_maker m;
    const char *key = NULL;

    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", send->chain);
    for (size_t i = 0; i < vt_json_count(answer); i++) {
        const struct vt_json *value = vt_json_member(answer, i, &key);

        if (strcmp(key, "duplicate") != 0) {
            vt_json_put(&m, key, value == plain ? run : value);
        }
    }
    vt_cli_put_run(&m, run);
    put_amount(&m, send, answer);
    if (strcmp(vt_json_text_or(answer, "receipt.code", ""), "done") == 0) {
        vt_cli_put_decision(cli, send->chain, raw,
                            vt_json_u64_or(answer, "height", 0), &m);
        vt_cli_warn_of_remains(cli, send->chain, raw);
    }
    vt_json_put_u64(&m, "took_ms", took_ms);
    if (!vt_json_bool_or(answer, "repeated", 0)) { /* or `id` is not theirs */
        vt_json_put_hex(&m, "raw", raw);
    }
    return vt_json_end(&m, out);
}

static void print_outcome(const struct vt_json *result)
{
    static const struct vt_column fields[] = {
        {"transaction", "id", 0},        {"chain", "chain", 0},
        {"stage", "stage", 0},           {"height", "height", 0},
        {"index", "index", 0},           {"receipt", "receipt.code", 0},
        {"fee", "receipt.fee", 0},       {"burned", "receipt.burned", 0},
        {"contract", "run.contract", 0}, {"output", "run.output", 0},
        {"gas used", "run.gas_used", 0}, {"took (ms)", "took_ms", 0},
        {"decision", "decision", 0},     {"0x address", "run.evm", 0}};
    static const struct vt_column trade[] = {
        {"transaction", "id", 0},
        {"chain", "chain", 0},
        {"stage", "stage", 0},
        {"height", "height", 0},
        {"receipt", "receipt.code", 0},
        {"spent", "spent", 0},
        {"traded", "traded", 0},
        {"resting", "resting", 0},
        {"cancelled", "cancelled", 0},
        {"because", "explanation", 0},
        {"asset", "symbol", 0},
        {"own orders cancelled", "own_orders_cancelled", 0},
        {"fee", "receipt.fee", 0},
        {"burned", "receipt.burned", 0},
        {"gas used", "run.gas_used", 0},
        {"took (ms)", "took_ms", 0}};

    /* The result and the events of a trade are in smallest units. */
    if (vt_json_at(result, "symbol") != NULL) {
        vt_cli_print_run(result, NULL, VT_COLUMNS(trade));
    } else {
        vt_cli_print_run(result, vt_json_at(result, "run"), VT_COLUMNS(fields));
    }
}

int vt_cli_tx_failed(struct vt_cli *cli, struct vt_json *result)
{
    const char *code = vt_json_text_or(result, "receipt.code", "");
    const char *text = vt_json_text_or(result, "receipt.text", "");
    const char *output = vt_json_text_or(result, "run.output", "");
    const int is_free =
        strcmp(vt_json_text_or(result, "receipt.fee", ""), "0") == 0;
    struct vt_buf said = VT_BUF_INIT(65536);

    if (vt_json_at(result, "run.error") != NULL) {
        (void)vt_buf_printf(&said, " with ");
        vt_cli_failure_text(NULL, vt_json_at(result, "run"), &said);
    } else if (output[0] != '\0') {
        (void)vt_buf_printf(&said, ", output %.80s", output);
    }
    vt_json_free(cli->details);
    cli->details = result;
    (void)vt_cli_fail(
        cli, VT_EXIT_FAILED, code,
        "refused: %s (%s)%.600s; transaction %s is in block %" PRIu64
        " without effect%s",
        text, code, vt_buf_text(&said), vt_json_text_or(result, "id", "?"),
        vt_json_u64_or(result, "height", 0),
        is_free ? "" : ", and its fee was charged");
    vt_buf_fini(&said);
    return VT_EXIT_FAILED;
}

static void set_fate(const struct vt_cli_send *send, enum vt_cli_fate fate)
{
    if (send->fate != NULL) {
        *send->fate = fate;
    }
}

static int judge(struct vt_cli *cli, const struct vt_cli_send *send,
                 struct vt_json *result)
{
    const char *code = vt_json_text_or(result, "receipt.code", "done");

    if (strcmp(code, "done") != 0) {
        set_fate(send, VT_FATE_REFUSED);
        return vt_cli_tx_failed(cli, result);
    }
    if (send->outcome != NULL) {
        *send->outcome = vt_json_hold(result);
    }
    if (!send->is_step) {
        return vt_cli_show(cli, result, print_outcome);
    }
    vt_json_free(result);
    return VT_EXIT_OK;
}

/* What a failure of a submission says about the transaction. */
enum outcome { REFUSED, PENDING, ANSWER_LOST, CONTRADICTED };

static enum outcome classify(const struct vt_cli *cli, int was_received)
{
    /* Once a node has the transaction, only a refusal that rules out every
     * later block settles the matter. A proof from another chain takes effect
     * at most once, so a fresh one may replace a superseded one. */
    static const struct {
        const char *code;
        enum outcome if_received, otherwise;
    } codes[] = {{"time_over", PENDING, PENDING},
                 {"busy", PENDING, REFUSED},
                 {"not_found", PENDING, REFUSED},
                 {"unreachable", ANSWER_LOST, REFUSED},
                 {"replay", REFUSED, REFUSED},
                 {"expired", REFUSED, REFUSED},
                 {"request_expired", REFUSED, REFUSED},
                 {"request_conflict", REFUSED, REFUSED},
                 {"not_vouched", REFUSED, REFUSED},
                 {"move_over", REFUSED, REFUSED},
                 {"controls_outdated", REFUSED, REFUSED}};

    if (strcmp(cli->code, "unreachable") == 0 && cli->client != NULL &&
        vt_client_send_count(cli->client) > 0) {
        return ANSWER_LOST;
    }
    for (size_t i = 0; i < sizeof codes / sizeof *codes; i++) {
        if (strcmp(cli->code, codes[i].code) == 0) {
            return was_received ? codes[i].if_received : codes[i].otherwise;
        }
    }
    return was_received ? CONTRADICTED : REFUSED;
}

/* A node has turned it down at once, and not because it, or another with its
 * nonce or request id, was there before. */
static int is_turned_down(const struct vt_cli *cli, int was_received)
{
    return !was_received &&
           vt_json_at(cli->details, "node.data.text") != NULL &&
           strcmp(cli->code, "replay") != 0 &&
           strcmp(cli->code, "pool_known") != 0 &&
           strcmp(cli->code, "pool_underpriced") != 0 &&
           strncmp(cli->code, "request_", strlen("request_")) != 0;
}

static int explain_open_outcome(struct vt_cli *cli,
                                const struct vt_cli_send *send, const char *id,
                                const char *cause)
{
    char code[sizeof cli->code];

    memcpy(code, cli->code, sizeof code);
    return vt_cli_fail(
        cli, VT_EXIT_PENDING, code,
        "the node may have transaction %s, so its outcome is not known yet; "
        "before you send a new one, look it up with `vtchain tx wait --chain "
        "%s %s`. %s: %.512s",
        id, send->chain, id, cause, cli->message);
}

/* Neither a timeout nor a lost answer is a refusal: say how to go on. */
static int explain_failure(struct vt_cli *cli, const struct vt_cli_send *send,
                           struct vt_view raw, const char *stage,
                           int was_received, int code)
{
    const char *reached =
        vt_json_text_or(cli->details, "node.data.stage", "sent");
    const int is_held = strcmp(reached, "sent") != 0;
    const char *detail =
        is_held ? reached
                : vt_json_text_or(cli->details, "node.message", reached);
    struct vt_tx tx;
    struct vt_err err = VT_ERR_INIT;
    char id[65];

    if (vt_tx_decode(raw, &tx, &err) != VT_OK) {
        return code;
    }
    vt_hex_encode(tx.id.b, sizeof tx.id.b, id);
    switch (classify(cli, was_received)) {
    case REFUSED:
        if (is_turned_down(cli, was_received)) {
            set_fate(send, VT_FATE_REFUSED);
        }
        return code;
    case ANSWER_LOST:
        return explain_open_outcome(cli, send, id, "The answer was lost");
    case CONTRADICTED:
        return explain_open_outcome(cli, send, id, "It took it, but then said");
    case PENDING:
        break;
    }
    if (vt_cli_has_request_id(cli)) {
        return vt_cli_time_over(
            cli,
            "not %s after %" PRIu64
            " ms (%.512s), so the outcome is not known yet; run "
            "the same command again, which cannot pay twice",
            stage, vt_cli_u64(cli, "timeout") / 1000000, detail);
    }
    return vt_cli_time_over(
        cli,
        "not %s after %" PRIu64
        " ms, but the node %s the transaction (%.512s); keep waiting with "
        "`vtchain tx wait --chain %s %s`",
        stage, vt_cli_u64(cli, "timeout") / 1000000,
        is_held ? "has" : "may have", detail, send->chain, id);
}

static int is_early_stage(const char *stage)
{
    return strcmp(stage, "final") != 0 && strcmp(stage, "executed") != 0;
}

/* A command that neither prints nor takes the outcome of a step goes on from
 * its effect, which no earlier stage shows. */
static const char *stage_to_await(const struct vt_cli *cli,
                                  const struct vt_cli_send *send)
{
    const char *stage = vt_cli_text(cli, "wait");

    return send->is_step && send->outcome == NULL && is_early_stage(stage)
               ? "final"
               : stage;
}

/* Prints the proof in place of the outcome. The transaction has not failed, so
 * a missing proof must not look like a reason to send it again. */
static int prove(struct vt_cli *cli, const struct vt_cli_send *send,
                 struct vt_view raw, const struct vt_json *answer)
{
    const int is_early = is_early_stage(stage_to_await(cli, send));
    const struct vt_json *early = vt_json_at(answer, "proof");
    SCOPED_JSON decision = NULL;
    struct vt_json *proof = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    struct vt_hash id;

    if (strcmp(vt_json_text_or(answer, "stage", ""), "received") == 0) {
        return vt_cli_bad_input(cli, "a transaction that is only received has "
                                     "no proof: wait for a later stage");
    }
    if (vt_json_get_hash(answer, "id", &id, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    if ((early != NULL ? vt_cli_tx_proof_of(cli, send->chain, early, &proof)
                       : vt_cli_tx_proof(cli, send->chain, &id, !is_early,
                                         &proof)) != 0) {
        return vt_cli_fail(
            cli, VT_EXIT_PENDING, "no_proof",
            "transaction %s is %s, so do not send it again; get its proof with "
            "`vtchain tx show --proof --chain %s %s`. It is missing: %.512s",
            vt_json_text_or(answer, "id", ""),
            vt_json_text_or(answer, "stage", ""), send->chain,
            vt_json_text_or(answer, "id", ""), cli->message);
    }
    if (!is_early) { /* A vote that has not decided is pending. */
        vt_json_begin(&m);
        vt_cli_put_decision(cli, send->chain, raw,
                            vt_json_u64_or(answer, "height", 0), &m);
        (void)vt_json_end(&m, &decision);
    }
    return vt_cli_emit(cli, proof);
}

static int submit(struct vt_cli *cli, const struct vt_cli_send *send,
                  struct vt_view raw, const char *stage, int wants_proof,
                  struct vt_json **out)
{
    uint64_t timeout_ms = vt_cli_u64(cli, "timeout") / 1000000;
    struct vt_json_maker m;

    set_fate(send, VT_FATE_OPEN);
    vt_cli_params(send->chain, &m);
    vt_json_put_hex(&m, "raw", raw);
    vt_json_put_text(&m, "wait", stage);
    vt_json_put_u64(&m, "timeout_ms", timeout_ms);
    vt_json_put_bool(&m, "proof", wants_proof);
    return vt_cli_call(cli, "tx.submit", &m, (uint32_t)timeout_ms, out);
}

int vt_cli_tx_hand_in(struct vt_cli *cli, const struct vt_cli_send *send,
                      struct vt_view raw)
{
    SCOPED_JSON answer = NULL;
    const int code = submit(cli, send, raw, "received", 0, &answer);

    return code == 0 ? 0 : explain_failure(cli, send, raw, "final", 0, code);
}

int vt_cli_tx_await(struct vt_cli *cli, const struct vt_cli_send *send,
                    struct vt_view raw, int was_received,
                    struct vt_json **answer)
{
    const int code = submit(cli, send, raw, "final", 0, answer);

    return code == 0
               ? 0
               : explain_failure(cli, send, raw, "final", was_received, code);
}

/* The exit code is neither that of a new payment nor that of a refusal, after
 * which a script might sign another one. */
static int fail_as_duplicate(struct vt_cli *cli, const struct vt_cli_send *send,
                             struct vt_json *answer)
{
    const char *id = vt_json_text_or(answer, "id", "?");

    vt_json_free(cli->details);
    cli->details = vt_json_hold(answer);
    return vt_cli_fail(cli, VT_EXIT_DUPLICATE, "duplicate",
                       "transaction %s was submitted before and is %s, so this "
                       "command added nothing; see `vtchain tx show --chain %s "
                       "%s`",
                       id, vt_json_text_or(answer, "stage", "known"),
                       send->chain, id);
}

/* A node that has taken a transaction may still refuse to wait for it. Handing
 * it in first tells that from a rejection, which a key makes unnecessary. But a
 * proof of an early stage goes only to a client that waits from the start. */
static int hands_in_first(const struct vt_cli *cli, const char *stage)
{
    return !vt_cli_has_request_id(cli) && !is_early_stage(stage);
}

int vt_cli_tx_submit(struct vt_cli *cli, const struct vt_cli_send *send,
                     struct vt_view raw, int is_own)
{
    const uint64_t start_ns = vt_clock_mono_ns();
    const char *stage = stage_to_await(cli, send);
    SCOPED_JSON taken = NULL;
    SCOPED_JSON answer = NULL;
    struct vt_json *result = NULL;
    int has_failed;

    if ((hands_in_first(cli, stage) &&
         submit(cli, send, raw, "received", 0, &taken) != 0) ||
        submit(cli, send, raw, stage, vt_cli_flag(cli, "proof"), &answer) !=
            0) {
        return explain_failure(cli, send, raw, stage, taken != NULL,
                               cli->exit_code);
    }
    has_failed =
        strcmp(vt_json_text_or(answer, "receipt.code", "done"), "done") != 0;
    if (!is_own && !has_failed &&
        (vt_json_bool_or(taken != NULL ? taken : answer, "duplicate", 0) ||
         vt_json_bool_or(answer, "repeated", 0))) {
        return fail_as_duplicate(cli, send, answer);
    }
    vt_cli_note_repeat(cli, answer);
    if (vt_cli_flag(cli, "proof") && !has_failed) {
        cli->request.is_repeated = 0; /* A proof has no other members. */
        return prove(cli, send, raw, answer);
    }
    return outcome(cli, answer, raw, send,
                   (vt_clock_mono_ns() - start_ns) / 1000000, &result) == VT_OK
               ? judge(cli, send, result)
               : vt_cli_no_memory(cli);
}

int vt_cli_tx_fetch(struct vt_cli *cli, const struct vt_hash *id,
                    struct vt_buf *raw, struct vt_tx *out)
{
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON proof = NULL;

    if (vt_cli_query(cli, "tx.proof", &proof, AS_HASH("id", id)) != 0) {
        return cli->exit_code;
    }
    vt_buf_clear(raw);
    if (vt_json_get_hex(proof, "tx", raw, &err) != VT_OK ||
        vt_tx_decode(vt_buf_view(raw), out, &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "tx.proof", &err);
    }
    if (!vt_hash_eq(&out->id, id)) {
        (void)vt_err_set(&err, VT_E_CORRUPT, "it has another transaction");
        return vt_cli_bad_answer(cli, "tx.proof", &err);
    }
    return 0;
}

int vt_cli_step(struct vt_cli *cli, struct vt_cli_key *key, uint16_t kind,
                struct vt_buf *payload, int must_wait)
{
    const struct vt_cli_send send = {.chain = vt_cli_chain(cli),
                                     .kind = kind,
                                     .payload = vt_buf_view(payload),
                                     .key = key};
    struct vt_json *answer = NULL;
    int code = payload->failed != VT_OK
                   ? vt_cli_no_memory(cli)
                   : vt_cli_tx_step(cli, &send, must_wait ? &answer : NULL);
    const char *receipt = vt_json_text_or(answer, "receipt.code", "done");

    if (code == 0 && strcmp(receipt, "done") != 0) {
        code =
            vt_cli_fail(cli, VT_EXIT_FAILED, receipt, "refused: %s (%s)",
                        vt_json_text_or(answer, "receipt.text", ""), receipt);
    }
    vt_json_free(answer);
    vt_buf_fini(payload);
    return code;
}
