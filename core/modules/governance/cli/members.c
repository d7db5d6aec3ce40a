/* SPDX-License-Identifier: Apache-2.0
 *
 * members.c - see members.h.
 */
#include "modules/governance/cli/members.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "config/value.h"

#include <inttypes.h>
#include <string.h>

/* ---- of a running chain -------------------------------------------------- */

static vt_status read_member(const struct vt_json *epoch, uint32_t i,
                             struct vt_cli_member *out, struct vt_err *err)
{
    const char *name = NULL;
    const char *key = NULL;
    vt_status status = vt_json_get_text(
        vt_json_item(vt_json_at(epoch, "members"), i), "", &name, err);

    if (status == VT_OK) {
        status = vt_json_get_text(vt_json_item(vt_json_at(epoch, "keys"), i),
                                  "", &key, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_u64(vt_json_item(vt_json_at(epoch, "weights"), i),
                                 "", &out->weight, err);
    }
    if (status == VT_OK) {
        (void)snprintf(out->name, sizeof out->name, "%s", name);
        (void)snprintf(out->key, sizeof out->key, "%s", key);
    }
    return status;
}

int vt_cli_members_of(struct vt_cli *cli, const char *chain,
                      struct vt_cli_members *out)
{
    struct vt_json_maker m;
    SCOPED_JSON epochs = NULL;
    const struct vt_json *last;
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_OK;
    int code;

    vt_cli_params(chain, &m);
    code = vt_cli_call(cli, "chain.epochs", &m, 0, &epochs);
    if (code != 0) {
        return code;
    }
    last = vt_json_item(epochs, vt_json_count(epochs) - 1);
    out->count = (uint32_t)vt_json_count(vt_json_at(last, "members"));
    out->count =
        out->count > VT_SWITCH_MEMBERS_MAX ? VT_SWITCH_MEMBERS_MAX : out->count;
    for (uint32_t i = 0; i < out->count && status == VT_OK; i++) {
        status = read_member(last, i, &out->list[i], &err);
    }
    if (status != VT_OK) {
        code = vt_cli_bad_answer(cli, "chain.epochs", &err);
    }
    return code;
}

uint32_t vt_cli_members_find(const struct vt_cli_members *members,
                             const char *name)
{
    for (uint32_t i = 0; i < members->count; i++) {
        if (strcmp(members->list[i].name, name) == 0) {
            return i;
        }
    }
    return UINT32_MAX;
}

/* ---- typed --------------------------------------------------------------- */

/* "name = key, weight" into its parts; what is not there stays as it is. */
static int split(const char *text, size_t len, struct vt_cli_member *out)
{
    const char *end = text + len;
    const char *eq = memchr(text, '=', len);
    const char *comma = memchr(text, ',', len);
    const char *key_end = comma == NULL ? end : comma;
    char part[VT_VALUE_SIZE];
    char key[VT_VALUE_SIZE];

    if (!vt_trim_copy(text, eq == NULL ? end : eq, out->name,
                      sizeof out->name) ||
        !vt_member_name_is_good(vt_view_str(out->name))) {
        return 0;
    }
    if (eq == NULL) {
        return comma == NULL;
    }
    if (key_end < eq || !vt_trim_copy(eq + 1, key_end, part, sizeof part) ||
        vt_value_clean(VT_T_HEX, NULL, part, key, NULL) != VT_OK ||
        !vt_trim_copy(key, key + strlen(key), out->key, sizeof out->key)) {
        return 0;
    }
    if (comma != NULL && (!vt_trim_copy(comma + 1, end, part, sizeof part) ||
                          vt_typed_u64(part, &out->weight, NULL) != VT_OK)) {
        return 0;
    }
    return out->weight > 0;
}

int vt_cli_members_add(struct vt_cli *cli, const char *text, size_t len,
                       const struct vt_cli_members *known,
                       struct vt_cli_members *out)
{
    struct vt_cli_member m = {.weight = 1};
    char folded[VT_VALUE_SIZE];
    uint32_t at;

    if (!vt_text_fold(vt_view_of(text, len), folded, sizeof folded) ||
        !split(folded, strlen(folded), &m) ||
        out->count == VT_SWITCH_MEMBERS_MAX) {
        return vt_cli_bad_input(
            cli,
            "'%.*s' is not `name = public key in hexadecimal[, weight]`, or "
            "there are too many validators",
            (int)(len < 60 ? len : 60), text);
    }
    if (vt_cli_members_find(out, m.name) != UINT32_MAX) {
        return vt_cli_bad_input(cli, "%s is already a validator", m.name);
    }
    at = vt_cli_members_find(known, m.name);
    if (m.key[0] == '\0' && at == UINT32_MAX) {
        return vt_cli_bad_input(
            cli, "the public key of %s is unknown: give `%s = KEY`", m.name,
            m.name);
    }
    if (m.key[0] == '\0') {
        memcpy(m.key, known->list[at].key, sizeof m.key);
    }
    out->list[out->count++] = m;
    return 0;
}

int vt_cli_members_read(struct vt_cli *cli, const char *typed,
                        const struct vt_cli_members *known,
                        struct vt_cli_members *out)
{
    int code = 0;

    for (typed += strspn(typed, ";\n "); *typed != '\0' && code == 0;
         typed += strspn(typed, ";\n ")) {
        size_t len = strcspn(typed, ";\n");

        code = vt_cli_members_add(cli, typed, len, known, out);
        typed += len;
    }
    return code;
}

int vt_cli_switch_encode(struct vt_tx_switch p,
                         const struct vt_cli_members *members,
                         struct vt_buf *payload)
{
    SCOPED_BUF list = VT_BUF_INIT(VT_TX_MAX);
    vt_status status;

    for (uint32_t i = 0; i < members->count; i++) {
        const struct vt_cli_member *from = &members->list[i];
        uint8_t pk[VT_TX_PK_MAX];
        size_t len = strlen(from->key) / 2;
        const struct vt_switch_member m = {.name = vt_view_str(from->name),
                                           .pk = vt_view_of(pk, len),
                                           .weight = from->weight};

        (void)vt_hex_decode(from->key, 2 * len, pk, len);
        (void)vt_switch_member_encode(&m, &list);
    }
    p.member_count = members->count;
    p.members = vt_buf_view(&list);
    status = vt_tx_switch_encode(&p, payload);
    return status == VT_OK &&
           vt_tx_switch_decode(vt_buf_view(payload), &p) == VT_OK;
}

int vt_cli_members_ini(struct vt_cli *cli, const char *typed,
                       struct vt_buf *out)
{
    struct vt_cli_members *known = vt_alloc(sizeof *known);
    struct vt_cli_members *list = vt_alloc(sizeof *list);
    int code = known == NULL || list == NULL
                   ? vt_cli_no_memory(cli)
                   : vt_cli_members_of(cli, vt_cli_chain(cli), known);

    if (code == 0) {
        code = vt_cli_members_read(cli, typed, known, list);
    }
    (void)vt_buf_printf(out, "[validators]\n");
    for (uint32_t i = 0; code == 0 && i < list->count; i++) {
        const struct vt_cli_member *m = &list->list[i];

        (void)vt_buf_printf(out, "%s = %s, %" PRIu64 "\n", m->name, m->key,
                            m->weight);
    }
    vt_free(known);
    vt_free(list);
    return code;
}
