/* SPDX-License-Identifier: Apache-2.0
 *
 * multisig.c - the fuzz target for the C client library's multisig files. The
 * input is a JSON array of an account or a proposal, and up to two signatures.
 */
#include "client/c/internal.h"
#include "fuzz/targets.h"

#include <strings.h>

#define INPUT_MAX ((size_t)256 << 10)

static int is_accepted(const vtc_error *error)
{
    vt_fuzz_must(error->kind == VTC_OK ||
                     (error->kind == VTC_INPUT && error->message[0] != '\0'),
                 "a refused file has a reason");
    return error->kind == VTC_OK;
}

static void check_signatures(const struct vt_json *files,
                             const vtc_value *shown)
{
    const vtc_value *proposal = sdk_borrowed(vt_json_item(files, 0));
    const vtc_value *signatures[] = {sdk_borrowed(vt_json_item(files, 1)),
                                     sdk_borrowed(vt_json_item(files, 2))};
    const size_t count = vt_json_count(files) > 2 ? 2 : 1;
    vtc_error error = {0};
    VTC_AUTO(vtc_value)
    joined = vtc_multisig_combine(proposal, signatures, count, &error);

    if (is_accepted(&error)) {
        const char *id = vtc_value_text(shown, "id");

        vt_fuzz_must(strcmp(vtc_value_text(joined, "id"), id) == 0,
                     "the signed transaction is the one that was shown");
        for (size_t i = 0; i < count; i++) {
            vt_fuzz_must(strcasecmp(vtc_value_text(signatures[i], "id"), id) ==
                             0,
                         "a signature fits only its own proposal");
        }
    }
}

void vt_fuzz_multisig(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    vtc_error error = {0};
    SDK_JSON files = NULL;
    VTC_AUTO(vtc_value) shown = NULL;
    const vtc_value *first;
    vtc_text address;

    (void)self;
    if (vt_json_parse(bytes, INPUT_MAX, &files, NULL) != VT_OK) {
        return;
    }
    first = sdk_borrowed(vt_json_item(files, 0));
    address = vtc_multisig_address(first, &error);
    if (!is_accepted(&error)) {
        return;
    }
    shown = vtc_multisig_decode(first, &error);
    if (is_accepted(&error)) {
        vt_fuzz_must(strcmp(vtc_value_text(shown, "sender"), address.text) == 0,
                     "a proposal is from the account that it lists");
        check_signatures(files, shown);
    }
}
