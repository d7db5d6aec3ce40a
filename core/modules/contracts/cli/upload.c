/* SPDX-License-Identifier: Apache-2.0
 *
 * upload.c - stores a package and its runtime on a node's chain. The pieces of
 * a file are sent without waiting, and only the last one is awaited. The chain
 * remembers how far an upload came, so an interrupted one continues there.
 */
#include "base/bytes.h"
#include "cli/progress.h"
#include "config/value.h"
#include "modules/contracts/cli/remote.h"

/* Room for the envelope, with the largest key and signature of one signer. */
#define ENVELOPE_BYTES 256u
#define PIECE_MAX 49152u
/* Another command with the same key can disturb an upload. */
#define ATTEMPTS 3

struct upload {
    struct vt_target *target;
    const char *sender, *label;
    struct vt_view bytes;
    struct vt_hash id;
};

int vt_remote_has_file(struct vt_target *t, const struct vt_hash *id, int *out)
{
    SCOPED_JSON file = NULL;
    const int code =
        vt_cli_look_up(t->cli, "contracts.file", &file, AS_HASH("id", id));

    *out = file != NULL;
    return code;
}

static int ask_offset(const struct upload *u, uint32_t *out)
{
    struct vt_cli *cli = u->target->cli;
    SCOPED_JSON begun = NULL;
    struct vt_address sender;
    uint64_t received;

    if (vt_remote_address(u->target, u->sender, &sender) != 0 ||
        vt_cli_look_up(cli, "contracts.upload", &begun,
                       AS_ADDRESS("sender", &sender),
                       AS_HASH("id", &u->id)) != 0) {
        return cli->exit_code;
    }
    received = vt_json_u64_or(begun, "received", 0);
    *out = received < u->bytes.len &&
                   vt_json_u64_or(begun, "size", 0) == u->bytes.len
               ? (uint32_t)received
               : 0;
    return 0;
}

/* A piece has to fit the chain's transactions, and well into its blocks. */
static int ask_piece_size(struct vt_cli *cli, size_t *out)
{
    static const struct {
        const char *name;
        uint64_t share;
    } limits[] = {{"chain.tx_max", 1}, {"chain.block_max", 4}};
    struct vt_json *answer = vt_cli_ask_chain(cli, "chain.params");

    *out = PIECE_MAX;
    for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
        const struct vt_json *row =
            vt_json_named(vt_json_at(answer, "parameters"), limits[i].name);
        struct vt_err err = VT_ERR_INIT;
        int64_t bytes = 0;

        if (vt_value_number(VT_T_BYTES, NULL, vt_json_text_or(row, "value", ""),
                            &bytes, &err) == VT_OK) {
            const uint64_t room = (uint64_t)bytes / limits[i].share;

            if (room >= ENVELOPE_BYTES + VT_CODE_PIECE_MIN &&
                room - ENVELOPE_BYTES < *out) {
                *out = (size_t)room - ENVELOPE_BYTES;
            }
        }
    }
    vt_json_free(answer);
    return answer == NULL ? cli->exit_code : 0;
}

int vt_remote_upload_fees(struct vt_target *t, const struct vt_hash *id,
                          size_t size, uint64_t *out)
{
    size_t most = PIECE_MAX;
    int is_stored = 0;

    if (vt_remote_has_file(t, id, &is_stored) != 0 ||
        ask_piece_size(t->cli, &most) != 0) {
        return t->cli->exit_code;
    }
    /* A piece pays once, and once for each KiB of its data and its header. */
    *out = is_stored ? 0 : 2 * (size / most + 1) + size / 1024;
    return 0;
}

/* *outcome is that of the last piece. */
static int send_pieces(const struct upload *u, struct vt_json **outcome)
{
    struct vt_cli *cli = u->target->cli;
    struct vt_tx_upload piece = {.file = u->id, .size = (uint32_t)u->bytes.len};
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_progress progress;
    size_t most = 0;
    int code = 0;

    if (ask_offset(u, &piece.offset) != 0 || ask_piece_size(cli, &most) != 0) {
        return cli->exit_code;
    }
    vt_cli_note(cli, "uploading the %s, %u of %u bytes", u->label,
                piece.size - piece.offset, piece.size);
    vt_progress_begin(&progress, cli, "upload", piece.size, "bytes");
    while (code == 0 && piece.offset < piece.size) {
        const size_t left = piece.size - piece.offset;
        struct vt_cli_send tx = {.kind = VT_TX_UPLOAD};

        piece.data =
            vt_view_of(u->bytes.ptr + piece.offset, left < most ? left : most);
        vt_buf_clear(&payload);
        (void)vt_tx_upload_encode(&piece, &payload);
        tx.payload = vt_buf_view(&payload);
        code = payload.failed != VT_OK
                   ? vt_cli_no_memory(cli)
                   : vt_remote_submit(u->target, u->sender, &tx,
                                      left <= most ? outcome : NULL);
        piece.offset += (uint32_t)piece.data.len;
        vt_progress_update(&progress, piece.offset);
    }
    vt_progress_end(&progress);
    return code;
}

static int upload_file(const struct upload *u)
{
    struct vt_cli *cli = u->target->cli;
    struct vt_json *outcome = NULL;
    int is_stored = 0;
    int code = vt_remote_has_file(u->target, &u->id, &is_stored);

    if (code == 0 && !is_stored && u->bytes.len == 0) {
        return vt_cli_bad_input(cli,
                                "the chain lacks the package's runtime; put "
                                "the file `runtime` of its build beside it");
    }
    for (int i = 1; code == 0 && !is_stored; i++) {
        code = send_pieces(u, &outcome);
        is_stored = vt_outcome_is_done(outcome);
        if (code == 0 && !is_stored &&
            (i == ATTEMPTS ||
             !vt_json_text_is(outcome, "code",
                              vt_tx_code_name(VT_TX_BAD_PIECE)))) {
            code = vt_cli_fail(cli, VT_EXIT_FAILED,
                               vt_json_text_or(outcome, "code", "failed"),
                               "the upload of the %s failed: %s; running the "
                               "command again continues it",
                               u->label, vt_json_text_or(outcome, "text", ""));
        }
        vt_json_free(outcome);
        outcome = NULL;
    }
    return code;
}

int vt_remote_upload(struct vt_target *t, const char *sender,
                     const struct vt_cli_package *package)
{
    const struct upload runtime = {t, sender, "runtime",
                                   vt_buf_view(&package->runtime),
                                   package->parts.runtime};
    const struct upload code = {t, sender, "package",
                                vt_buf_view(&package->bytes), package->id};

    return !vt_hash_is_zero(&runtime.id) && upload_file(&runtime) != 0
               ? t->cli->exit_code
               : upload_file(&code);
}
