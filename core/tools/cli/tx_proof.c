/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_proof.c - the document of a proof, made of a node's answers.
 */
#include "cli/tx_proof.h"

#include "cli/node.h"
#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

#define POLL_MS 50u

/* Borders up to this epoch, in as many answers as it takes. */
static int put_borders(struct vt_cli *cli, const char *chain, uint64_t epoch,
                       struct vt_json_maker *m)
{
    uint64_t next = 1;
    int code = 0;

    vt_json_open_array(m, "borders");
    while (next <= epoch && code == 0) {
        struct vt_json_maker params;
        struct vt_json *answer = NULL;
        size_t count;

        vt_cli_params(chain, &params);
        vt_json_put_u64(&params, "first", next);
        vt_json_put_u64(&params, "count", epoch - next + 1);
        code = vt_cli_call(cli, "chain.borders", &params, 0, &answer);
        count = vt_json_count(answer);
        for (size_t i = 0; i < count; i++) {
            vt_json_put(m, NULL, vt_json_item(answer, i));
        }
        if (code == 0 && count == 0) {
            code = vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                               "the node has no first block of epoch %" PRIu64,
                               next);
        }
        next += count;
        vt_json_free(answer);
    }
    vt_json_close(m);
    return code;
}

static int put_members(struct vt_cli *cli, const char *chain,
                       const struct vt_json *answer, struct vt_json_maker *m)
{
    const char *key = NULL;

    for (size_t i = 0; i < vt_json_count(answer); i++) {
        const struct vt_json *value = vt_json_member(answer, i, &key);

        vt_json_put(m, key, value);
        if (strcmp(key, "epoch") == 0) {
            int code =
                put_borders(cli, chain, vt_json_u64_or(answer, key, 0), m);

            if (code != 0) {
                return code;
            }
        }
    }
    return 0;
}

int vt_cli_tx_proof_of(struct vt_cli *cli, const char *chain,
                       const struct vt_json *answer, struct vt_json **out)
{
    struct vt_json *status = NULL;
    struct vt_json *made = NULL;
    struct vt_json_maker m;
    int code = vt_cli_chain_status(cli, chain, &status);

    if (code != 0) {
        return code;
    }
    vt_json_begin(&m);
    vt_json_put_u64(&m, "vtchain_proof", VT_TX_PROOF_FORM);
    vt_json_put_text(&m, "chain", chain);
    vt_json_put(&m, "chain_id", vt_json_at(status, "chain_id"));
    code = put_members(cli, chain, answer, &m);
    if (vt_json_end(&m, &made) != VT_OK && code == 0) {
        code = vt_cli_no_memory(cli);
    }
    vt_json_free(status);
    if (code != 0) {
        vt_json_free(made);
        return code;
    }
    *out = made;
    return 0;
}

/* The block after a transaction's own proves its receipt. */
int vt_cli_tx_proof(struct vt_cli *cli, const char *chain,
                    const struct vt_hash *id, int needs_receipt,
                    struct vt_json **out)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");

    do {
        SCOPED_JSON answer = NULL;

        if (vt_cli_query(cli, "tx.proof", &answer, AS_TEXT("chain", chain),
                         AS_HASH("id", id)) != 0) {
            return cli->exit_code;
        }
        if (!needs_receipt || vt_json_at(answer, "executed") != NULL) {
            return vt_cli_tx_proof_of(cli, chain, answer, out);
        }
        vt_sleep_ms(POLL_MS);
    } while (vt_clock_mono_ns() < end_ns);
    return vt_cli_time_over(cli, "no final block proves the receipt yet; try "
                                 "again after the next block");
}

/* Adds the header that follows the proven state, and what makes it final. */
int vt_cli_state_proof(struct vt_cli *cli, const struct vt_json *answer,
                       struct vt_json **out)
{
    struct vt_json *block = NULL;
    struct vt_json *parts = NULL;
    struct vt_json_maker m;
    int code;

    vt_cli_chain_params(cli, &m);
    vt_json_put_u64(&m, "height", vt_json_u64_or(answer, "height", 0) + 1);
    vt_json_put_u64(&m, "count", 0);
    code = vt_cli_call(cli, "block.get", &m, 0, &block);
    if (code != 0) {
        return code;
    }
    vt_json_begin(&m);
    vt_json_put(&m, "epoch", vt_json_at(block, "epoch"));
    vt_json_put(&m, "header", vt_json_at(block, "header"));
    vt_json_put(&m, "seal", vt_json_at(block, "proof"));
    vt_json_put(&m, "key", vt_json_at(answer, "key"));
    vt_json_put(&m, "proof", vt_json_at(answer, "proof"));
    code = vt_json_end(&m, &parts) != VT_OK
               ? vt_cli_failed(cli, "the node sent an incomplete proof")
               : vt_cli_tx_proof_of(cli, vt_cli_chain(cli), parts, out);
    vt_json_free(parts);
    vt_json_free(block);
    return code;
}
