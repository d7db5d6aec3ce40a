/* SPDX-License-Identifier: Apache-2.0
 *
 * input.c - fuzz targets of the reader of text files and of typed values.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "config/value.h"
#include "fuzz/targets.h"
#include "json/json_file.h"

static void check_json(struct vt_view bytes)
{
    struct vt_json *values[2] = {NULL, NULL};
    struct vt_buf printed[2] = {VT_BUF_INIT(1u << 24), VT_BUF_INIT(1u << 24)};

    (void)vt_json_load_bytes("f", bytes, bytes.len, &values[0], NULL);
    if (vt_json_parse(bytes, bytes.len, &values[1], NULL) == VT_OK) {
        vt_fuzz_must(
            values[0] != NULL &&
                vt_json_print(values[0], 0, &printed[0]) ==
                    vt_json_print(values[1], 0, &printed[1]) &&
                vt_view_eq(vt_buf_view(&printed[0]), vt_buf_view(&printed[1])),
            "strict JSON keeps its value");
    }
    for (size_t i = 0; i < 2; i++) {
        vt_json_free(values[i]);
        vt_buf_fini(&printed[i]);
    }
}

void vt_fuzz_text_file(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf text = VT_BUF_INIT(2 * bytes.len);
    struct vt_err err = VT_ERR_INIT;
    const vt_status status = vt_text_decode(self->name, bytes, 0, &text, &err);
    const struct vt_view trimmed = vt_text_trim(vt_buf_view(&text));

    vt_fuzz_must(status == VT_OK || (status == VT_E_INVALID && text.len == 0 &&
                                     err.text[0] != '\0'),
                 "a refusal says why and leaves no text");
    for (size_t at = 0, len = 0; at < text.len; at += len) {
        const uint32_t c =
            vt_utf8_next(vt_view_of(text.data + at, text.len - at), &len);

        vt_fuzz_must(c != UINT32_MAX && c != 0 && c != '\r',
                     "the text is UTF-8 without NUL and CR");
    }
    vt_fuzz_must(vt_view_eq(trimmed, vt_text_trim(trimmed)),
                 "trimming once is enough");
    vt_buf_fini(&text);
    check_json(bytes);
}

static void check_option(uint32_t type, const char *text)
{
    const char *range = type == VT_T_ENUM ? "raft|pbft" : NULL;
    struct vt_err err = VT_ERR_INIT;
    char clean[VT_VALUE_SIZE];
    char again[VT_VALUE_SIZE];
    int64_t number;
    const int is_strict =
        strlen(text) < VT_VALUE_SIZE &&
        vt_value_number(type, range, text, &number, NULL) == VT_OK;

    if (vt_value_clean(type, range, text, clean, &err) != VT_OK) {
        vt_fuzz_must(!is_strict && err.text[0] != '\0',
                     "only other than strict text is refused, with a reason");
        return;
    }
    vt_fuzz_must(!is_strict || strcmp(clean, text) == 0, "strict text stays");
    vt_fuzz_must(vt_value_clean(type, range, clean, again, NULL) == VT_OK &&
                     strcmp(clean, again) == 0,
                 "cleaning once is enough");
}

static void check_amount(uint32_t decimals, const char *text)
{
    struct vt_amount strict;
    struct vt_amount typed;
    const vt_status status = vt_typed_amount(text, decimals, &typed, NULL);

    vt_fuzz_must(vt_amount_parse(text, decimals, &strict, NULL) != VT_OK ||
                     (status == VT_OK && vt_amount_cmp(strict, typed) == 0),
                 "a strict amount keeps its value");
}

void vt_fuzz_typed(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    char *text = vt_fuzz_text(bytes);
    struct vt_err err = VT_ERR_INIT;
    const char *list = text;
    char name[32];
    int64_t ms = 0;

    (void)self;
    for (uint32_t type = VT_T_BOOL; type <= VT_T_HEX; type++) {
        check_option(type, text);
        check_amount(type - VT_T_BOOL, text);
    }
    vt_fuzz_must(vt_typed_time(text, &ms, &err) == VT_OK ? ms >= 0
                                                         : err.text[0] != '\0',
                 "a time is not before 1970, and a refusal says why");
    (void)vt_typed_names_doubt(text, &err);
    while (vt_typed_name(&list, name, sizeof name, NULL) == VT_OK) {
        vt_fuzz_must(name[0] != '\0', "a name is not empty");
    }
    vt_free(text);
}
