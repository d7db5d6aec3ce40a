/* SPDX-License-Identifier: Apache-2.0
 *
 * sections_set.c - gives a row's value to its option, in the reading that the
 * option's type and flags call for.
 */
#include "config/sections.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/typed.h"
#include "config/value.h"

#include <string.h>

void vt_sections_warn_of_id(struct vt_sections *s, struct vt_config_row *row,
                            const char *literal, const char *ordinary)
{
    row->warning = vt_sections_text(
        s,
        "`%.200s` is read as it stands, with %s, because it is part of the "
        "chain's id. Leave it if the chain exists; for a new chain write "
        "`%.200s`, and begin a comment with ';'",
        literal, vt_row_surplus(literal), ordinary);
}

void vt_sections_choose_path(struct vt_sections *s, struct vt_config_row *row)
{
    char *path = vt_row_path(row, s->dir);

    if (path != row->value) {
        row->warning = vt_sections_text(
            s,
            "the path is read as it stands, with %s, because `%.200s` exists. "
            "To use `%.200s`, stop the node and move it there",
            vt_row_surplus(path), path, row->value);
        row->value = path;
    }
}

void vt_sections_clean_words(struct vt_sections *s, struct vt_config_row *row,
                             const char *separator)
{
    struct vt_buf words = VT_BUF_INIT(4 * (size_t)VT_INI_LINE_MAX);
    const char *list = row->value;
    char folded[VT_VALUE_SIZE];
    const char *word;
    size_t len;

    /* Folding also turns full-width letters and commas into ASCII. */
    row->value = vt_sections_text(
        s, "%s",
        vt_text_fold(vt_view_str(list), folded, sizeof folded) ? folded : list);
    vt_row_lower(row->value, '\0');
    /* A list that was valid stays as it is: it may be part of a chain's id. */
    if (row->value[strspn(row->value, "abcdefghijklmnopqrstuvwxyz"
                                      "0123456789_/=.,- ")] == '\0' &&
        (separator[1] == ' ' || strchr(row->value, ' ') == NULL)) {
        return;
    }
    for (list = row->value; (len = vt_typed_word(&list, &word)) > 0;) {
        (void)vt_buf_printf(&words, "%s%.*s", words.len == 0 ? "" : separator,
                            (int)len, word);
    }
    s->is_out_of_memory |= words.failed != VT_OK;
    row->value = vt_sections_text(s, "%s", vt_buf_text(&words));
    vt_buf_fini(&words);
}

static int literal_differs(const struct vt_config_row *row,
                           const struct vt_key *key)
{
    const char *text = row->literal_value;

    return strcmp(text, row->value) != 0 &&
           vt_value_check_range(VT_T_UINT, key->range, (int64_t)strlen(text),
                                text, NULL) == VT_OK;
}

/* The value must read back the same in both readings, or a dump of it could
 * make another chain. */
static vt_status choose_parameter(struct vt_sections *s,
                                  struct vt_config_row *row,
                                  const struct vt_key *key, struct vt_err *err)
{
    if (s->is_literal && literal_differs(row, key)) {
        vt_sections_warn_of_id(s, row, row->literal_value, row->value);
        row->value = row->literal_value;
        return VT_OK;
    }
    if (vt_row_is_plain(row->value) ||
        (s->is_literal && strcmp(row->value, row->literal_value) == 0)) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_INVALID,
                      "`%.60s` would be part of the chain's id: write it "
                      "without '#', ';', inner quotes and spaces at its ends",
                      row->value);
}

/* Nothing shows whether " #" is part of a password, unless it is quoted. */
static void choose_secret(struct vt_config_row *row, const struct vt_key *key)
{
    if (strcmp(row->quoted, row->value) == 0 && literal_differs(row, key)) {
        row->warning = "the secret is read up to the end of the line or a ';', "
                       "with any '#' and no-break space. Put it in quotes to "
                       "show where it ends";
        row->value = row->literal_value;
    }
}

static vt_status choose_number(struct vt_sections *s, struct vt_config_row *row,
                               const struct vt_key *key, struct vt_err *err)
{
    /* Here a comment needs no space before it. An enum's word may have '#'. */
    const char *text =
        key->type == VT_T_ENUM && strpbrk(key->range, "#;") != NULL
            ? row->value
            : vt_sections_text(s, "%.*s", (int)strcspn(row->value, "#;"),
                               row->value);
    char clean[VT_VALUE_SIZE];
    const vt_status status =
        vt_value_clean(key->type, key->range, text, clean, err);

    if (status == VT_OK) {
        row->value = vt_sections_text(s, "%s", clean);
    }
    return status;
}

static int needs_value(const struct vt_sections *s,
                       const struct vt_config_row *row,
                       const struct vt_key *key)
{
    if (key->type == VT_T_PATH) {
        return (key->flags & VT_KF_REQUIRED) != 0 &&
               vt_sections_find(s, row->section) != NULL &&
               vt_row_path(row, s->dir) == row->value;
    }
    return key->type == VT_T_STRING && row->literal_value[0] == '\0' &&
           vt_value_check_range(VT_T_UINT, key->range, 0, "", NULL) != VT_OK;
}

static vt_status choose(struct vt_sections *s, struct vt_config_row *row,
                        const struct vt_key *key, struct vt_err *err)
{
    const int is_text = key->type == VT_T_STRING || key->type == VT_T_PATH;

    if (row->value[0] == '\0' && needs_value(s, row, key)) {
        return vt_err_set(err, VT_E_INVALID, "it needs a value: %s", key->doc);
    }
    if (!is_text) {
        return choose_number(s, row, key, err);
    }
    if ((key->flags & VT_KF_CONSENSUS) != 0) {
        return choose_parameter(s, row, key, err);
    }
    if (key->type == VT_T_PATH) {
        vt_sections_choose_path(s, row);
    } else if ((key->flags & VT_KF_SECRET) != 0) {
        choose_secret(row, key);
    }
    return VT_OK;
}

vt_status vt_sections_set(struct vt_sections *s, struct vt_options *options,
                          struct vt_config_row *row, struct vt_err *err)
{
    const struct vt_key *key = vt_options_key(options, row->key);

    if (key != NULL && !row->is_final) {
        if (choose(s, row, key, err) != VT_OK) {
            (void)vt_err_wrap(err, "%s: option '%s'", row->where, row->key);
            return VT_E_INVALID;
        }
        row->is_final = 1;
    }
    return s->is_out_of_memory
               ? vt_err_set(err, VT_E_NOMEM, "%s: out of memory", row->where)
               : vt_options_set(options, row->key, row->value, row->where, err);
}
