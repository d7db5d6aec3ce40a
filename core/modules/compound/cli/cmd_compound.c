/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_compound.c - collects actions in a file, and sends them as one
 * transaction. Each line of the file is CHAIN KIND PAYLOAD.
 */
#include "base/bytes.h"
#include "base/file.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/run.h"
#include "modules/compound/cli/compound.h"
#include "modules/compound/compound.h"
#include "modules/contracts/cli/target.h"

#include <sys/stat.h>
#include <unistd.h>

#define FILE_MAX (1u << 20)

#define SENT_LINE "# These actions may have been sent."

struct actions {
    struct vt_buf list; /* encoded */
    uint32_t count;
    bool is_sent; /* Their file says so. */
};

static int add(struct vt_cli *cli, struct actions *a, uint16_t kind,
               struct vt_view payload)
{
    const struct vt_action action = {.kind = kind, .payload = payload};

    if (a->count++ == VT_ACTIONS_MAX ||
        vt_action_encode(&action, &a->list) != VT_OK) {
        return vt_cli_bad_input(
            cli, "a transaction has at most %u actions and %u bytes",
            VT_ACTIONS_MAX, VT_TX_MAX);
    }
    return 0;
}

static int add_sent(struct vt_cli *cli, struct actions *a,
                    const struct vt_cli_send *send)
{
    const struct vt_action *before = send->before;
    const int code =
        before == NULL ? 0 : add(cli, a, before->kind, before->payload);

    return code != 0 ? code : add(cli, a, send->kind, send->payload);
}

/* ---- the file ------------------------------------------------------------ */

static struct vt_view take_word(struct vt_view *line)
{
    const struct vt_view text = vt_text_trim(*line);
    size_t len = 0;

    while (len < text.len &&
           vt_text_space(vt_view_of(text.ptr + len, text.len - len)) == 0) {
        len++;
    }
    *line = len == 0 ? text : vt_view_of(text.ptr + len, text.len - len);
    return vt_view_of(text.ptr, len);
}

static int read_line(struct vt_cli *cli, const char *path, unsigned number,
                     struct vt_view line, struct actions *a)
{
    const struct vt_view chain = take_word(&line);
    uint8_t payload[VT_TX_MAX];
    struct vt_tx action = {.payload = {payload, 0}};

    if (chain.len == 0 || chain.ptr[0] == '#') {
        return 0;
    }
    action.kind = vt_tx_kind_find(take_word(&line));
    if (vt_typed_hex(line, payload, sizeof payload, &action.payload.len,
                     NULL) != VT_OK ||
        !vt_tx_is_action(NULL, &action)) {
        return vt_cli_bad_input(
            cli,
            "%s:%u: this is not an action; remove the line, "
            "and write it again with --add-to",
            path, number);
    }
    if (!vt_view_eq(chain, vt_view_str(vt_cli_chain(cli)))) {
        return vt_cli_bad_input(cli,
                                "%s:%u: this action is not for chain %s; give "
                                "the --chain that the line begins with",
                                path, number, vt_cli_chain(cli));
    }
    return add(cli, a, action.kind, action.payload);
}

static int read_file(struct vt_cli *cli, const char *path, struct vt_buf *text,
                     struct actions *a)
{
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_check(cli, vt_text_read(path, 0, text, &err), &err);
    struct vt_view rest = vt_buf_view(text);
    struct vt_view line;

    for (unsigned n = 1; code == 0 && vt_text_next_line(&rest, &line); n++) {
        a->is_sent |= vt_view_eq(vt_text_trim(line), vt_view_str(SENT_LINE));
        code = read_line(cli, path, n, line, a);
    }
    return code;
}

static int print_added(struct vt_cli *cli, const char *path, uint32_t count)
{
    vt_cli_note(cli, "added action %u; `vtchain tx compound %s` sends them all",
                count, path);
    if (!cli->json) {
        return VT_EXIT_OK;
    }
    return vt_cli_emit_object(cli, AS_TEXT("file", path),
                              AS_NUMBER("actions", count));
}

static void put_line(struct vt_buf *text, const char *chain, uint16_t kind,
                     struct vt_view payload)
{
    const int is_open = text->len > 0 && text->data[text->len - 1] != '\n';

    (void)vt_buf_printf(text, "%s%s %s ", is_open ? "\n" : "", chain,
                        vt_tx_kind_name(kind));
    for (size_t i = 0; i < payload.len; i++) {
        (void)vt_buf_printf(text, "%02x", payload.ptr[i]);
    }
    (void)vt_buf_printf(text, "\n");
}

/* The file is read first, so that nothing is appended to some other file. */
static int append(struct vt_cli *cli, const struct vt_cli_send *send)
{
    const char *path = vt_cli_text(cli, "add_to");
    struct actions a = {.list = VT_BUF_INIT(VT_TX_MAX)};
    SCOPED_BUF text = VT_BUF_INIT(FILE_MAX);
    struct vt_err err = VT_ERR_INIT;
    int code = access(path, F_OK) == 0 ? read_file(cli, path, &text, &a) : 0;

    if (code == 0 && a.is_sent) {
        code = vt_cli_bad_input(
            cli,
            "%s may have been sent already; delete it to begin anew, or remove "
            "its first line to keep its actions",
            path);
    }
    code = code != 0 ? code : add_sent(cli, &a, send);
    if (code == 0) {
        if (send->before != NULL) {
            put_line(&text, send->chain, send->before->kind,
                     send->before->payload);
        }
        put_line(&text, send->chain, send->kind, send->payload);
        code =
            vt_cli_check(cli, vt_file_replace(path, &text, 0644, &err), &err);
    }
    vt_buf_fini(&a.list);
    return code != 0 ? code : print_added(cli, path, a.count);
}

/* ---- sending ------------------------------------------------------------- */

/* Returns the part of `spare` that a block has beyond the node's estimate,
 * which never exceeds a block. Only chain.params has the limit of a chain
 * without a virtual machine. */
static uint64_t fit_spare(struct vt_cli *cli, const char *chain,
                          uint64_t estimate, uint64_t spare)
{
    SCOPED_JSON answer = NULL;
    uint64_t block = UINT64_MAX;

    if (spare > 0 && vt_cli_query(cli, "chain.params", &answer,
                                  AS_TEXT("chain", chain)) != 0) {
        vt_cli_forget_error(cli);
    }
    VT_JSON_FOR (row, vt_json_at(answer, "parameters")) {
        if (vt_json_text_is(row, "name", "contracts.block_gas")) {
            (void)vt_typed_u64(vt_json_text_or(row, "value", ""), &block, NULL);
        }
    }
    block = block > estimate ? block - estimate : 0;
    return spare < block ? spare : block;
}

static int estimate_gas(struct vt_cli *cli, struct vt_cli_send *send,
                        uint64_t spare)
{
    SCOPED_BUF why = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON outcome = NULL;
    struct vt_address caller;
    struct vt_json_maker m;
    int code;

    if (!vt_cli_signer_address(cli, vt_cli_text(cli, "key"), &caller)) {
        return 0; /* Signing says what is wrong with the key. */
    }
    if (vt_cli_request_id_is_used(cli, send->chain)) {
        send->gas = fit_spare(cli, send->chain, 0, spare);
        return 0;
    }
    vt_cli_params(send->chain, &m);
    vt_json_put_address(&m, "caller", &caller);
    vt_json_put_hex(&m, "payload", send->payload);
    code = vt_cli_call(cli, "tx.simulate", &m, VT_CLI_RUN_WAIT_MS, &outcome);
    send->gas = vt_cli_gas_estimate(cli, outcome);
    if (code == 0 && !vt_outcome_is_done(outcome)) {
        vt_cli_failure_text(outcome, vt_json_at(outcome, "run"), &why);
        code = vt_cli_fail(
            cli, VT_EXIT_FAILED, vt_json_text_or(outcome, "code", ""),
            "nothing was sent, because it would fail: %s (%.800s)",
            vt_json_text_or(outcome, "text", ""), vt_buf_text(&why));
    } else if (code == 0) {
        send->gas +=
            fit_spare(cli, send->chain,
                      vt_json_u64_or(outcome, "gas_estimate", 0), spare);
    }
    return code;
}

static int send_all(struct vt_cli *cli, struct vt_cli_send send,
                    const struct actions *a)
{
    struct vt_tx_compound p = {.actions = vt_buf_view(&a->list),
                               .count = a->count};
    SCOPED_BUF payload = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);
    int code = 0;

    if (vt_cli_given(cli, "sponsor")) {
        code = vt_cli_address(cli, vt_cli_text(cli, "sponsor"), &p.sponsor);
    }
    if (code == 0 && vt_tx_compound_encode(&p, &payload) != VT_OK) {
        code = vt_cli_no_memory(cli);
    }
    send.kind = VT_TX_COMPOUND;
    send.payload = vt_buf_view(&payload);
    if (code == 0 && send.gas == 0) {
        code = estimate_gas(cli, &send, 0);
    }
    return code != 0 ? code : vt_cli_tx_send_as(cli, &send);
}

int vt_cli_metered_send(struct vt_cli *cli, struct vt_cli_send send,
                        uint64_t spare_gas)
{
    struct actions a = {.list = VT_BUF_INIT(VT_TX_MAX)};
    SCOPED_BUF payload = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);
    struct vt_cli_send trial = send;
    int code = 0;

    if (send.gas == 0 && !vt_cli_makes_action(cli)) {
        code = add_sent(cli, &a, &send);
        (void)vt_tx_compound_encode(
            &(struct vt_tx_compound){.actions = vt_buf_view(&a.list),
                                     .count = 1},
            &payload);
        trial.payload = vt_buf_view(&payload);
        code = code != 0 ? code : estimate_gas(cli, &trial, spare_gas);
        send.gas = trial.gas;
    }
    vt_buf_fini(&a.list);
    return code != 0 ? code : vt_cli_tx_send_as(cli, &send);
}

int vt_cli_makes_action(const struct vt_cli *cli)
{
    return vt_options_index(cli->options, "add_to") >= 0 &&
           (vt_cli_given(cli, "add_to") || vt_cli_given(cli, "sponsor"));
}

int vt_cli_action_send(struct vt_cli *cli, const struct vt_cli_send *send)
{
    const struct vt_tx tx = {.kind = send->kind, .payload = send->payload};
    struct actions a = {.list = VT_BUF_INIT(VT_TX_MAX)};
    int code;

    if (!vt_tx_is_action(NULL, &tx)) {
        return vt_cli_usage(cli, "--sponsor and --add-to do not work with the "
                                 "contracts of a draft VM");
    }
    if (vt_cli_given(cli, "add_to")) {
        return vt_cli_given(cli, "sponsor")
                   ? vt_cli_usage(cli, "give --sponsor to `tx compound`, which "
                                       "sends the file of --add-to")
                   : append(cli, send);
    }
    code = add_sent(cli, &a, send);
    code = code != 0 ? code : send_all(cli, *send, &a);
    vt_buf_fini(&a.list);
    return code;
}

/* Says in the file that its actions are sent, so that --add-to does not put the
 * next order behind them. That comes first, because the command may be killed
 * while it waits. A file that cannot be replaced gets no more actions. */
static int send_file(struct vt_cli *cli, struct vt_cli_send send,
                     const struct actions *a, struct vt_buf *text)
{
    const char *path = vt_cli_arg(cli, 0);
    SCOPED_BUF marked = VT_BUF_INIT(SIZE_MAX);
    struct stat info;
    bool is_marked;
    int code;

    (void)vt_buf_printf(&marked, SENT_LINE "\n%s", vt_buf_text(text));
    is_marked =
        !a->is_sent && !vt_cli_flag(cli, "dry_run") &&
        lstat(path, &info) == 0 && S_ISREG(info.st_mode) &&
        vt_file_replace(path, &marked, info.st_mode & 0777, NULL) == VT_OK;
    code = send_all(cli, send, a);
    if (is_marked && code != VT_EXIT_OK && code < VT_EXIT_PENDING) {
        (void)vt_file_replace(path, text, info.st_mode & 0777, NULL);
    }
    return code;
}

static int cmd_tx_compound(struct vt_cli *cli)
{
    const struct vt_cli_send send = {.chain = vt_cli_chain(cli),
                                     .gas = vt_cli_u64(cli, "gas")};
    const char *path = vt_cli_arg(cli, 0);
    struct actions a = {.list = VT_BUF_INIT(VT_TX_MAX)};
    SCOPED_BUF text = VT_BUF_INIT(FILE_MAX);
    int code = read_file(cli, path, &text, &a);

    if (code == 0 && a.count == 0) {
        code = vt_cli_bad_input(
            cli, "%s has no actions; commands add them with --add-to", path);
    }
    code = code != 0 ? code : send_file(cli, send, &a, &text);
    vt_buf_fini(&a.list);
    return code;
}

const struct vt_cli_command vt_cli_compound_commands[] = {
    {.path = "tx compound",
     .summary = "send several actions in one transaction, all or none",
     .details =
         "`tx send`, `contract call` and other commands add their action "
         "to FILE with --add-to. The transaction is simulated first, and "
         "is not sent if it would fail, unless --gas is given.",
     .args = {FILE_ARG("FILE", "the actions, at most 64")},
     .options = {TX_OPTIONS, SPONSOR,
                 COUNT("gas", "0", NULL, "gas limit; estimated by default")},
     .example = "vtchain tx compound order.actions --key alice",
     .run = cmd_tx_compound,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
