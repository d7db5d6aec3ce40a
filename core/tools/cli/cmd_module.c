/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_module.c - runs a module's queries and verifies their proofs.
 */
#include "cli/cmd_module.h"

#include "base/bech32.h"
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "cli/tx_proof.h"
#include "ledger/query.h"
#include "net/loop.h"

#include <errno.h>
#include <inttypes.h>

#define HEX_SIZE (2 * VT_HASH_LEN + 1)
#define FIELDS_MAX 64u /* that are shown without --json */

int vt_cli_module_parse(struct vt_cli *cli, const struct vt_field_type *field,
                        const char **text, char hex[HEX_SIZE],
                        struct vt_field_value *out)
{
    struct vt_err err = VT_ERR_INIT;

    /* The node parses the text of a query again, and strictly. */
    if (field->layout == VT_LAYOUT_INTEGER &&
        vt_typed_u64(*text, &out->number, NULL) == VT_OK) {
        (void)snprintf(hex, HEX_SIZE, "%" PRIu64, out->number);
        *text = hex;
    } else if (field->layout == VT_LAYOUT_FIXED && field->size == VT_HASH_LEN &&
               vt_read_id(*text, &out->hash)) {
        vt_hex_encode(out->hash.b, VT_HASH_LEN, hex);
        *text = hex;
    }
    if (vt_field_parse(field, *text, out, &err) == VT_OK) {
        return 0;
    }
    if (field->layout != VT_LAYOUT_FIXED || field->size != VT_HASH_LEN) {
        return vt_cli_fail_err(cli, &err);
    }
    if (vt_hash_file(*text, &out->hash) != VT_OK) {
        return vt_cli_bad_input(
            cli,
            "%s: %s; give a readable file or 64 hexadecimal "
            "digits",
            *text, strerror(errno));
    }
    vt_hex_encode(out->hash.b, VT_HASH_LEN, hex);
    vt_cli_note(cli, "the SHA-256 of %s is %s", *text, hex);
    *text = hex;
    return 0;
}

/* Gives the address of the key that `text` names, or else `text`. */
static const char *resolve_key_name(struct vt_cli *cli,
                                    const struct vt_field_type *field,
                                    const char *text,
                                    char out[VT_BECH32_TEXT_MAX])
{
    struct vt_address address;

    if (field->layout != VT_LAYOUT_FIXED || field->size != sizeof address ||
        vt_options_index(cli->options, "keys") < 0 ||
        !vt_cli_signer_address(cli, text, &address)) {
        return text;
    }
    (void)vt_address_format("vt", &address, out);
    return out;
}

/* Reads the arguments once, because a file may be large or a pipe. */
static int read_key(struct vt_cli *cli, const struct vt_query *query,
                    struct vt_json **out)
{
    struct vt_json_maker m;
    int code = 0;

    vt_json_begin(&m);
    for (size_t i = 0; query->parts[i].name != NULL && code == 0; i++) {
        char address[VT_BECH32_TEXT_MAX];
        const char *text = resolve_key_name(cli, &query->parts[i],
                                            vt_cli_arg(cli, i), address);
        struct vt_field_value value;
        char hex[HEX_SIZE];

        code = vt_cli_module_parse(cli, &query->parts[i], &text, hex, &value);
        vt_json_put_text(&m, query->parts[i].name, text);
    }
    return vt_json_end(&m, out) == VT_OK || code != 0
               ? code
               : vt_cli_bad_input(cli, "an argument is not UTF-8 text");
}

static int ask(struct vt_cli *cli, const struct vt_query *query,
               const struct vt_json *key, int wants_proof, struct vt_json **out)
{
    vt_json_free(*out);
    return query->is_scan
               ? vt_cli_query(cli, query->method, out, MEMBERS_OF(key),
                              PAGE_PARAMS(cli))
               : vt_cli_query(cli, query->method, out, MEMBERS_OF(key),
                              AS_BOOL("proof", wants_proof));
}

static int has_value(const struct vt_json *answer)
{
    return !vt_json_is_null(vt_json_at(answer, "value"));
}

/* Prints the `items` of a scan as rows, or a `value` one field on each line. */
static int print(struct vt_cli *cli, const struct vt_json *answer)
{
    const struct vt_json *items = vt_json_at(answer, "items");
    const struct vt_json *first =
        vt_json_at(answer, items ? "items[0]" : "value");
    const size_t most = items ? VT_TABLE_COLUMNS_MAX : FIELDS_MAX;
    struct vt_column columns[FIELDS_MAX] = {{0}};
    size_t count = 0;

    if (cli->json) {
        return vt_cli_emit(cli, vt_json_hold(answer));
    }
    for (; count < vt_json_count(first) && count < most; count++) {
        (void)vt_json_member(first, count, &columns[count].path);
        columns[count].title = columns[count].path;
    }
    (void)(items ? vt_table_array(items, columns, count, "no entries", stdout)
                 : vt_table_fields(first, columns, count, stdout));
    if (!items && vt_json_at(first, "time_ms") != NULL) {
        vt_json_show(first, "The time is {time_ms:date} UTC.\n");
    }
    if (!vt_json_is_null(vt_json_at(answer, "next"))) {
        vt_cli_note(cli, "there are more; continue with --after '%.512s'",
                    vt_json_text_or(answer, "next", ""));
    }
    return VT_EXIT_OK;
}

static int print_proof(struct vt_cli *cli, const struct vt_json *answer)
{
    struct vt_json *proof = NULL;
    const int code = vt_cli_state_proof(cli, answer, &proof);

    return code != 0 ? code : vt_cli_emit(cli, proof);
}

/* A state is proven by the next block, so a new entry has no proof at first. */
static int prove(struct vt_cli *cli, const struct vt_query *query,
                 const struct vt_json *key, struct vt_json **answer)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    int code;

    while ((code = ask(cli, query, key, 1, answer)) == 0 &&
           !has_value(*answer)) {
        if (vt_clock_mono_ns() >= end_ns) {
            return vt_cli_time_over(
                cli, "the entry exists, but no final block proves it "
                     "yet; try again after the next block");
        }
        vt_sleep_ms(100);
    }
    return code != 0 ? code : print_proof(cli, *answer);
}

int vt_cli_module_query(struct vt_cli *cli, const char *method)
{
    const struct vt_query *query = vt_query_find(method);
    SCOPED_JSON answer = NULL;
    SCOPED_JSON key = NULL;
    int code = read_key(cli, query, &key);

    if (code == 0) {
        code = ask(cli, query, key, 0, &answer);
    }
    if (code == 0 && !query->is_scan && !has_value(answer)) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                           "chain %s has no such %s", vt_cli_chain(cli),
                           query->entry->record->name);
    } else if (code == 0) {
        code = !query->is_scan && vt_cli_flag(cli, "proof")
                   ? prove(cli, query, key, &answer)
                   : print(cli, answer);
    }
    return code;
}

static int verify(struct vt_cli *cli, const struct vt_json *proof,
                  const struct vt_setup *setup, struct vt_follow *follow,
                  const void *context)
{
    const struct vt_query *query = context;
    struct vt_json_maker m;
    const struct vt_describe d = {.json = &m, .rules = setup->rules};
    SCOPED_JSON params = NULL;
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_entry_key key;
    struct vt_header header = {.exec_height = 0};
    int code = read_key(cli, query, &params);

    vt_json_begin(&m);
    if (code == 0 && (vt_query_key(query, params, &key, &err) != VT_OK ||
                      vt_state_proof_header(proof, setup->config->name, follow,
                                            &header, &err) != VT_OK ||
                      vt_query_verify(query, &key, proof, &header.state_root,
                                      &d, &err) != VT_OK)) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "bad_proof",
                           "the proof does not hold: %s", err.text);
    }
    vt_json_put_u64(&m, "height", header.exec_height);
    if (vt_json_end(&m, &answer) != VT_OK && code == 0) {
        code = vt_cli_no_memory(cli);
    } else if (code == 0 && !has_value(answer)) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "bad_proof",
                           "the proof does not hold: it shows no such %s",
                           query->entry->record->name);
    } else if (code == 0) {
        vt_cli_note(cli, "the proof holds for chain %s", setup->config->name);
        code = print(cli, answer);
    }
    return code;
}

int vt_cli_module_verify(struct vt_cli *cli, const char *method)
{
    return vt_cli_verify(cli, verify, vt_query_find(method));
}
