/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_proof.c - makes and verifies proofs of what a contract stores.
 *
 * The file is the proof of a state entry (light/tx_proof.h) with one more
 * member: `storage_key`, the entry's encoded key in hexadecimal.
 */
#include "api/show.h"
#include "base/bytes.h"
#include "base/status.h"
#include "cli/table.h"
#include "cli/tx_proof.h"
#include "ledger/query.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/remote.h"
#include "net/loop.h"

#define STORAGE_KEY "storage_key"
#define LOOK_UP "contracts.entry"
#define POLL_MS 100u
#define TEXT_MAX (8 * (size_t)VT_STORAGE_VALUE_MAX)

/* ---- proving ------------------------------------------------------------- */

static int encode_key(struct vt_target *chain,
                      const struct vt_interface *interface, struct vt_buf *out)
{
    struct vt_cli *cli = chain->cli;
    const struct vt_declaration *storage = vt_declaration_find(
        &interface->storage, vt_view_str(vt_cli_arg(cli, 1)));
    SCOPED_BUF text = VT_BUF_INIT(TEXT_MAX);
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON parts = NULL;

    if (vt_cli_storage_key(chain, interface, &parts) != 0) {
        return cli->exit_code;
    }
    if (vt_json_count(parts) != storage->count) {
        return vt_cli_bad_input(cli, "a key of %s has %u parts; give them all",
                                vt_cli_arg(cli, 1), storage->count);
    }
    (void)vt_json_print(parts, 0, &text);
    return vt_cli_check(cli,
                        vt_storage_key_encode(chain->rules, storage,
                                              vt_buf_view(&text), out, &err),
                        &err);
}

static struct vt_json *look_up(struct vt_cli *cli, struct vt_view key,
                               int wants_proof)
{
    struct vt_json *answer;

    (void)vt_cli_query(cli, LOOK_UP, &answer,
                       AS_TEXT("address", vt_cli_arg(cli, 0)),
                       AS_HEX("key", key), AS_BOOL("proof", wants_proof));
    return answer;
}

/* A state is proven by the next block, so a fresh value has no proof at first.
 * Returns NULL with the command's error set. */
static struct vt_json *await_proof(struct vt_cli *cli, struct vt_view key,
                                   const struct vt_json *present)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    const char *value = vt_json_text_or(present, "value.value", "");
    struct vt_json *answer;

    while (
        (answer = look_up(cli, key, 1)) != NULL &&
        vt_json_u64_or(answer, "height", 0) <
            vt_json_u64_or(present, "height", 0) &&
        (value[0] == '\0' || !vt_json_text_is(answer, "value.value", value))) {
        vt_json_free(answer);
        if (vt_clock_mono_ns() >= end_ns) {
            (void)vt_cli_time_over(
                cli, "no final block proves the value yet; try again "
                     "after the next block");
            return NULL;
        }
        vt_sleep_ms(POLL_MS);
    }
    return answer;
}

static int print_proof(struct vt_cli *cli, struct vt_view key)
{
    SCOPED_JSON present = look_up(cli, key, 0);
    SCOPED_JSON answer = NULL;
    SCOPED_JSON proof = NULL;

    if (present != NULL && vt_json_is_null(vt_json_at(present, "value"))) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                           "the storage %s has no value under this key",
                           vt_cli_arg(cli, 1));
    }
    answer = present == NULL ? NULL : await_proof(cli, key, present);
    if (answer == NULL || vt_cli_state_proof(cli, answer, &proof) != 0) {
        return cli->exit_code;
    }
    return vt_cli_emit(
        cli, vt_cli_object(cli, MEMBERS_OF(proof), AS_HEX(STORAGE_KEY, key)));
}

int vt_cli_whole_key(struct vt_cli *cli, const struct vt_json *contract,
                     struct vt_buf *out)
{
    struct vt_interface *interface = NULL;
    struct vt_target *chain = NULL;
    int code = vt_remote_interface(cli, contract, &interface);

    if (code == 0 && interface == NULL) {
        return vt_cli_no_named_storage(cli);
    }
    code = code != 0 ? code : vt_remote_open(cli, &chain);
    code = code != 0 ? code : encode_key(chain, interface, out);
    vt_target_close(chain);
    vt_interface_free(interface);
    return code;
}

int vt_cmd_package_prove(struct vt_cli *cli, const struct vt_json *contract)
{
    SCOPED_BUF key = VT_BUF_INIT(VT_STORAGE_KEY_MAX);
    const int code = vt_cli_whole_key(cli, contract, &key);

    return code != 0 ? code : print_proof(cli, vt_buf_view(&key));
}

/* ---- verifying ----------------------------------------------------------- */

struct proven {
    struct vt_address contract;
    struct vt_buf key, path;
    struct vt_view value; /* borrows from `path` */
    struct vt_header header;
};

static vt_status check_header(const struct vt_json *file, const char *chain,
                              struct vt_follow *follow, struct vt_header *out,
                              struct vt_err *err)
{
    SCOPED_JSON rest = NULL;
    struct vt_json_maker m;
    vt_status status;

    vt_json_begin(&m);
    for (size_t i = 0; i < vt_json_count(file); i++) {
        const char *name = NULL;
        const struct vt_json *member = vt_json_member(file, i, &name);

        if (name != NULL && strcmp(name, STORAGE_KEY) != 0) {
            vt_json_put(&m, name, member);
        }
    }
    status = vt_json_end(&m, &rest);
    return status == VT_OK
               ? vt_state_proof_header(rest, chain, follow, out, err)
               : status;
}

static vt_status check_entry(const struct vt_json *file, struct proven *out,
                             struct vt_err *err)
{
    const struct vt_entry_type *type = vt_query_find(LOOK_UP)->entry;
    struct vt_hash place;
    struct vt_hash named;
    struct vt_view bytes;
    int exists = 0;

    if (vt_json_get_hex(file, STORAGE_KEY, &out->key, err) != VT_OK ||
        vt_json_get_hex(file, "proof", &out->path, err) != VT_OK ||
        vt_json_get_hash(file, "key", &named, err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    vt_storage_key(&out->contract, vt_buf_view(&out->key), &place);
    if (!vt_hash_eq(&named, &place)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "it is for another contract or another key");
    }
    if (vt_state_check_proof(&out->header.state_root, type->ledger, &place,
                             vt_buf_view(&out->path), &exists,
                             &bytes) != VT_OK ||
        !exists ||
        vt_record_decode(type->record, bytes, &out->value) != VT_OK) {
        return vt_err_set(err, VT_E_CORRUPT, "it shows no value in this state");
    }
    return VT_OK;
}

/* The proof has no interface, so a part that reads as an integer is one. */
static void put_part(struct vt_view part, struct vt_buf *out)
{
    static const struct vt_type types[] = {{.kind = VT_TYPE_INT},
                                           {.kind = VT_TYPE_STRING}};
    const size_t start = out->len;

    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        struct vt_typed_name member = {.type = &types[i]};
        const struct vt_declaration nameless = {.members = &member, .count = 1};

        out->len = start;
        if (vt_storage_key_decode(&nameless, part, out)) {
            return;
        }
    }
}

/* A key is the storage's name and its parts, each followed by a zero byte. */
static void put_key(struct vt_view key, struct vt_json_maker *m)
{
    SCOPED_BUF text = VT_BUF_INIT(TEXT_MAX);
    const uint8_t *end = key.ptr + key.len;
    const uint8_t *zero = key.len == 0 ? NULL : memchr(key.ptr, 0, key.len);
    const uint8_t *next;

    if (zero == NULL) {
        return;
    }
    vt_json_put_view(m, "storage",
                     vt_view_of(key.ptr, (size_t)(zero - key.ptr)));
    (void)vt_buf_put_u8(&text, '[');
    while ((next = memchr(zero + 1, 0, (size_t)(end - zero - 1))) != NULL) {
        put_part(vt_view_of(zero, (size_t)(next + 1 - zero)), &text);
        zero = next;
    }
    text.len -= text.len > 1;
    (void)vt_buf_put_u8(&text, ']');
    (void)vt_show_value(m, "key", vt_buf_view(&text));
}

static void print_proven(const struct vt_json *answer)
{
    static const struct vt_column fields[] = {{"chain", "chain", 0},
                                              {"contract", "contract", 0},
                                              {"storage", "storage", 0},
                                              {"after block", "height", 0},
                                              {"time (UTC)", "time", 0}};
    SCOPED_JSON page = NULL;
    struct vt_json_maker m;

    (void)vt_table_fields(answer, VT_COLUMNS(fields), stdout);
    (void)putchar('\n');
    vt_json_begin(&m);
    vt_json_open_array(&m, "items");
    vt_json_put(&m, NULL, answer);
    if (vt_json_end(&m, &page) == VT_OK) {
        vt_cli_print_storage(page);
    }
}

static int show(struct vt_cli *cli, const struct vt_setup *setup,
                const struct proven *proven)
{
    struct vt_json_maker m;
    char date[32];

    vt_cli_date(proven->header.time_ms, date);
    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", setup->config->name);
    vt_show_address(&m, "contract", setup->rules, &proven->contract);
    put_key(vt_buf_view(&proven->key), &m);
    vt_json_put_hex(&m, "key_hex", vt_buf_view(&proven->key));
    if (!vt_show_value(&m, "value", proven->value)) {
        vt_json_put_hex(&m, "value_hex", proven->value);
    }
    vt_json_put_u64(&m, "height", proven->header.exec_height);
    vt_json_put_i64(&m, "time_ms", proven->header.time_ms);
    vt_json_put_text(&m, "time", date);
    vt_cli_note(cli, "the proof holds for chain %s", setup->config->name);
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_proven);
}

static int verify(struct vt_cli *cli, const struct vt_json *file,
                  const struct vt_setup *setup, struct vt_follow *follow,
                  const void *contract)
{
    struct proven proven = {.contract = *(const struct vt_address *)contract,
                            .key = VT_BUF_INIT(VT_STORAGE_KEY_MAX),
                            .path = VT_BUF_INIT(VT_PROOF_MAX)};
    struct vt_err err = VT_ERR_INIT;
    const int code = check_header(file, setup->config->name, follow,
                                  &proven.header, &err) == VT_OK &&
                             check_entry(file, &proven, &err) == VT_OK
                         ? show(cli, setup, &proven)
                         : vt_cli_fail(cli, VT_EXIT_FAILED, "bad_proof",
                                       "the proof does not hold: %s", err.text);

    vt_buf_fini(&proven.key);
    vt_buf_fini(&proven.path);
    return code;
}

int vt_cmd_contract_verify_proof(struct vt_cli *cli)
{
    struct vt_address contract;

    return vt_cli_address(cli, vt_cli_arg(cli, 0), &contract) != 0
               ? cli->exit_code
               : vt_cli_verify(cli, verify, &contract);
}
