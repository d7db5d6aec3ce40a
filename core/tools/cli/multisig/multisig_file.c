/* SPDX-License-Identifier: Apache-2.0
 *
 * multisig_file.c - the files that the signers of an account pass on: the
 * account, a transaction that waits for signatures, and what each adds to it.
 */
#include "cli/multisig/multisig.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/text.h"
#include "json/json_file.h"

#include <errno.h>
#include <string.h>

#define FILE_MAX (4u * VT_TX_MAX) /* a transaction in hexadecimal, and room */

void vt_cli_file_begin(struct vt_json_maker *m, const char *what)
{
    vt_json_begin(m);
    vt_json_put_text(m, "format", VT_MULTISIG_FORMAT);
    vt_json_put_text(m, "what", what);
}

static int check_io(struct vt_cli *cli, const char *path, int error)
{
    return error == 0 ? 0
                      : vt_cli_bad_input(cli, "%s: %s", path,
                                         error == EFBIG ? "is too long"
                                                        : strerror(error));
}

int vt_cli_file_write(struct vt_cli *cli, const char *path,
                      struct vt_json_maker *m)
{
    struct vt_buf text = VT_BUF_INIT(FILE_MAX);
    struct vt_json *json = NULL;
    int code;

    if (vt_json_end(m, &json) != VT_OK ||
        vt_json_print(json, 1, &text) != VT_OK ||
        vt_buf_put_u8(&text, '\n') != VT_OK) {
        code = vt_cli_no_memory(cli);
    } else {
        code =
            check_io(cli, path, vt_file_create(path, vt_buf_view(&text), 0644));
    }
    vt_json_free(json);
    vt_buf_fini(&text);
    return code;
}

int vt_cli_file_text(struct vt_cli *cli, const char *path, struct vt_buf *text)
{
    struct vt_err err = VT_ERR_INIT;

    /* The INI reader judges the bytes, and allows any in a comment. */
    return vt_text_read(path, VT_TEXT_ANY_BYTES, text, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "%s", err.text);
}

int vt_cli_file_read(struct vt_cli *cli, const char *path, struct vt_json **out)
{
    struct vt_json *json = NULL;
    struct vt_err err = VT_ERR_INIT;
    int code = vt_json_load(path, FILE_MAX, &json, &err) == VT_OK
                   ? 0
                   : vt_cli_bad_input(cli, "%s", err.text);

    if (code == 0 &&
        strcmp(vt_json_text_or(json, "format", ""), VT_MULTISIG_FORMAT) != 0) {
        code = vt_cli_bad_input(cli, "%s: its format is not '%s'", path,
                                VT_MULTISIG_FORMAT);
    }
    if (code != 0) {
        vt_json_free(json);
        return code;
    }
    *out = json;
    return 0;
}

static int file_bytes(struct vt_cli *cli, const char *path,
                      const struct vt_json *json, const char *member,
                      uint8_t *out, size_t max, size_t *len)
{
    const char *hex = vt_json_text_or(json, member, "");
    size_t digits = strlen(hex);

    if (digits == 0 || digits / 2 > max ||
        vt_hex_decode(hex, digits, out, digits / 2) != 0) {
        return vt_cli_bad_input(cli, "%s: '%s' is missing or not hexadecimal",
                                path, member);
    }
    *len = digits / 2;
    return 0;
}

/* ---- a transaction that waits -------------------------------------------- */

int vt_cli_request_write(struct vt_cli *cli, const char *path,
                         const struct vt_cli_account *account,
                         struct vt_view tx_bytes)
{
    struct vt_json_maker m;

    vt_cli_file_begin(&m, "transaction");
    vt_cli_account_put(&m, account);
    vt_json_put_hex(&m, "unsigned", tx_bytes);
    return vt_cli_file_write(cli, path, &m);
}

/* The bytes are the sender's word: they must be of the account beside them. */
static int take_bytes(struct vt_cli *cli, const char *path,
                      const struct vt_json *json, struct vt_cli_request *out)
{
    struct vt_view none = vt_view_of(NULL, 0);
    struct vt_err err = VT_ERR_INIT;

    if (vt_json_get_hex(json, "unsigned", &out->bytes, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "%s: %s", path, err.text);
    }
    if (vt_buf_put(&out->with_sig, out->bytes.data, out->bytes.len) != VT_OK ||
        vt_tx_append_sig(&out->with_sig, none) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    if (vt_tx_decode(vt_buf_view(&out->with_sig), &out->tx, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "%s: %s", path, err.text);
    }
    return vt_address_eq(&out->tx.signer, &out->account.address)
               ? 0
               : vt_cli_bad_input(
                     cli, "%s: the transaction's sender is not this account",
                     path);
}

int vt_cli_request_read(struct vt_cli *cli, const char *path,
                        struct vt_cli_request *out)
{
    struct vt_json *json = NULL;
    int code;

    memset(out, 0, sizeof *out);
    out->bytes = (struct vt_buf)VT_BUF_INIT(VT_TX_MAX);
    out->with_sig = (struct vt_buf)VT_BUF_INIT(VT_TX_MAX + 4u);
    code = vt_cli_file_read(cli, path, &json);
    if (code == 0 &&
        strcmp(vt_json_text_or(json, "what", ""), "transaction") != 0) {
        code = vt_cli_bad_input(cli,
                                "%s: is not an unsigned transaction as "
                                "`vtchain tx send --unsigned` writes it",
                                path);
    }
    if (code == 0) {
        code = vt_cli_account_get(cli, path, json, &out->account);
    }
    if (code == 0) {
        code = take_bytes(cli, path, json, out);
    }
    vt_json_free(json);
    return code;
}

void vt_cli_request_free(struct vt_cli_request *request)
{
    vt_buf_fini(&request->bytes);
    vt_buf_fini(&request->with_sig);
}

/* ---- what signers wrote -------------------------------------------------- */

static int check_owner(struct vt_cli *cli, const struct vt_cli_request *request,
                       const char *path, const struct vt_json *json,
                       struct vt_cli_part *out)
{
    struct vt_err err = VT_ERR_INIT;
    uint8_t pk[VT_TX_PK_MAX];
    struct vt_hash id;
    size_t len = 0;
    int code;

    if (vt_json_get_hash(json, "id", &id, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "%s: %s", path, err.text);
    }
    if (!vt_hash_eq(&id, &request->tx.id)) {
        return vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "other_transaction",
                           "%s: belongs to another transaction, or the "
                           "transaction was changed",
                           path);
    }
    code = file_bytes(cli, path, json, "key", pk, sizeof pk, &len);
    if (code != 0) {
        return code;
    }
    out->index = vt_cli_account_find(&request->account, vt_view_of(pk, len));
    return out->index != UINT32_MAX
               ? 0
               : vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "foreign_key",
                             "%s: its key does not belong to the account",
                             path);
}

static int read_part(struct vt_cli *cli, const struct vt_cli_request *request,
                     const char *what, const char *path,
                     struct vt_cli_part *out)
{
    struct vt_json *json = NULL;
    int code = vt_cli_file_read(cli, path, &json);

    if (code == 0 && strcmp(vt_json_text_or(json, "what", ""), what) != 0) {
        code = vt_cli_bad_input(cli, "%s: holds a %.20s, but a %s is needed",
                                path, vt_json_text_or(json, "what", "?"), what);
    }
    if (code == 0) {
        code = check_owner(cli, request, path, json, out);
    }
    if (code == 0) {
        code = file_bytes(cli, path, json, what, out->bytes, sizeof out->bytes,
                          &out->len);
    }
    if (code == 0 && strcmp(what, "part") == 0) {
        code = file_bytes(cli, path, json, "nonce", out->nonce,
                          sizeof out->nonce, &out->nonce_len);
    }
    if (code == 0 && strcmp(what, "part") == 0) {
        code = file_bytes(cli, path, json, "nonces", out->all, sizeof out->all,
                          &out->all_len);
    }
    vt_json_free(json);
    return code;
}

int vt_cli_parts_read(struct vt_cli *cli, const struct vt_cli_request *request,
                      const char *what, const char *const *paths,
                      struct vt_cli_part *parts, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        int code = read_part(cli, request, what, paths[i], &parts[i]);

        if (code != 0) {
            return code;
        }
        for (size_t k = 0; k < i; k++) {
            if (parts[k].index == parts[i].index) {
                return vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "same_key",
                                   "%s and %s come from the same key", paths[k],
                                   paths[i]);
            }
        }
    }
    return 0;
}
