/* SPDX-License-Identifier: Apache-2.0
 *
 * client.c - the fuzz target for the C client library's formats and records.
 * The input is the name of a record, a space, and its fields in JSON.
 */
#include "client/c/internal.h"
#include "fuzz/targets.h"
#include "modules/notary/schema.h"

static void check_escaping(const char *text)
{
    vtc_error error = {0};
    VTC_AUTO(vtc_value) value = vtc_value_new(&error, "[\"%s\",1]", text);

    vt_fuzz_must(value == NULL
                     ? strstr(error.message, "decode byte") != NULL
                     : vtc_value_count(value) == 2 &&
                           !strcmp(vtc_value_text(value, "[0]"), text),
                 "between quotes, all UTF-8 stays text");
    vtc_value_free(value);
    error.kind = VTC_OK;
    value = vtc_value_new(&error, "[%s,1]", text);
    vt_fuzz_must(value == NULL ? error.kind == VTC_INPUT
                               : vtc_value_count(value) == 2,
                 "elsewhere, an argument is exactly one value");
}

static void check_record(const char *name, const char *fields)
{
    vtc_error error = {0};
    VTC_AUTO(vtc_value) bytes = vtc_record_encode(name, &error, "%s", fields);
    VTC_AUTO(vtc_value) decoded = NULL;
    VTC_AUTO(vtc_value) again = NULL;
    char *printed;

    if (bytes == NULL) {
        vt_fuzz_must(error.kind == VTC_INPUT && error.message[0] != '\0',
                     "a refused record has a reason");
        return;
    }
    decoded = vtc_record_decode(name, vtc_value_text(bytes, ""), &error);
    printed = vtc_value_json(decoded, &error);
    again = vtc_record_encode(name, &error, "%s", printed);
    vt_free(printed);
    vt_fuzz_must(again != NULL && strcmp(vtc_value_text(bytes, ""),
                                         vtc_value_text(again, "")) == 0,
                 "a decoded record encodes to the same bytes");
}

/* This entry is ordered, so its number is big-endian. */
static void check_entry_key(struct vt_view bytes)
{
    vtc_error error = {0};
    const struct vt_address sender = {{1}};
    struct vt_hash document, expected, found = {{0}};
    unsigned long long height;
    SDK_JSON key = NULL;

    vt_hash_plain(bytes.ptr, bytes.len, &document);
    height = vt_get_u64(document.b);
    vt_document_by_sender_key(&sender, height, &document, &expected);
    key = sdk_format(
        &error, "{\"sender\":\"%s\",\"height\":\"%llu\",\"hash\":\"%s\"}",
        sdk_address_text(&sender).text, height, sdk_hash_text(&document).text);
    sdk_entry_key(sdk_record_named("", "document_by_sender", &error), key,
                  &found, &error);
    vt_fuzz_must(vt_hash_eq(&found, &expected),
                 "an entry is where the node has it");
}

void vt_fuzz_client(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    char *text = vt_fuzz_text(bytes);
    char *space = strchr(text, ' ');

    (void)self;
    if (space != NULL) {
        *space = '\0';
        check_escaping(space + 1);
        check_record(text, space + 1);
    } else {
        check_entry_key(bytes);
    }
    vt_free(text);
}
