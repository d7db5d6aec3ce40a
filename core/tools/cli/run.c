/* SPDX-License-Identifier: Apache-2.0
 *
 * run.c - see run.h.
 */
#include "cli/run.h"

#include "base/alloc.h"
#include "cli/term.h"

#include <string.h>

#define FIELDS_MAX 16u
#define LINE_MAX_BYTES 1048576u

void vt_cli_put_run(struct vt_json_maker *m, const struct vt_json *run)
{
    static const char *const keys[] = {"contract", "result", "events"};

    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        if (vt_json_at(run, keys[i]) != NULL) {
            vt_json_put(m, keys[i], vt_json_at(run, keys[i]));
        }
    }
}

void vt_cli_failure_text(const struct vt_json *receipt,
                         const struct vt_json *run, struct vt_buf *out)
{
    const char *name = vt_json_text_or(run, "error.name",
                                       vt_json_text_or(receipt, "code", "?"));
    const char *message = vt_json_text_or(run, "error.message",
                                          vt_json_text_or(receipt, "text", ""));
    const char *location = vt_json_text_or(run, "error.location", "");

    (void)vt_buf_printf(out, "%s%s%s", name, message[0] == '\0' ? "" : ": ",
                        message);
    if (location[0] != '\0') {
        (void)vt_buf_printf(out, " (%s)", location);
    } else if (strcmp(message, "the output is longer than 16384 bytes") == 0) {
        (void)vt_buf_printf(out, " (return it in pages, as `items` and `next`; "
                                 "see contract-data.md in the manual)");
    } else if (strcmp(name, "UseFee") == 0) {
        (void)vt_buf_printf(out, " (`contract call --use-fee MAX` pays it, and "
                                 "`vtchain app list` has the price)");
    }
}

/* Unlike a table's cell, the text is not shortened. Empties `text`. */
static void print_line(int width, const char *title, struct vt_buf *text)
{
    char *clean = vt_alloc(text->len + 1);

    if (clean != NULL) {
        (void)printf("%-*s  %s\n", width, title,
                     vt_text_clean(vt_buf_text(text), clean, text->len + 1));
    }
    vt_free(clean);
    vt_buf_clear(text);
}

static void print_decoded(const struct vt_json *run, int width)
{
    const struct vt_json *result = vt_json_at(run, "result");
    SCOPED_BUF text = VT_BUF_INIT(LINE_MAX_BYTES);

    VT_JSON_FOR (event, vt_json_at(run, "events")) {
        if (vt_json_at(event, "fields") != NULL) {
            (void)vt_buf_printf(&text, "%s ",
                                vt_json_text_or(event, "name", ""));
            (void)vt_json_print(vt_json_at(event, "fields"), 0, &text);
            print_line(width, "event", &text);
        }
    }
    if (vt_json_at(run, "error") != NULL) {
        vt_cli_failure_text(NULL, run, &text);
        print_line(width, "error", &text);
    } else if (result != NULL) {
        (void)vt_json_print(result, 0, &text);
        print_line(width, "result", &text);
    }
}

void vt_cli_print_run(const struct vt_json *answer, const struct vt_json *run,
                      const struct vt_column *fields, size_t count)
{
    const int is_decoded =
        vt_json_at(run, "result") != NULL || vt_json_at(run, "error") != NULL;
    struct vt_column shown[FIELDS_MAX];
    size_t used = 0;
    size_t width = 0;

    for (size_t i = 0; i < count && used < FIELDS_MAX; i++) {
        const size_t len = strlen(fields[i].title);

        if (vt_json_at(answer, fields[i].path) != NULL &&
            (!is_decoded || strcmp(fields[i].title, "output") != 0)) {
            shown[used++] = fields[i];
            width = len > width ? len : width;
        }
    }
    (void)vt_table_fields(answer, shown, used, stdout);
    print_decoded(run, (int)width);
}
