/* SPDX-License-Identifier: Apache-2.0
 *
 * error.c - fills a vtc_error. Messages quote nodes and contracts, so control
 * characters are replaced.
 */
#include "internal.h"

#include "base/utf8.h"

#include <stdio.h>

#define DRAFT_MAX 1024u

void sdk_fail(vtc_error *error, vtc_error_kind kind, const char *format, ...)
{
    char draft[DRAFT_MAX];
    va_list args;

    if (error->kind != VTC_OK) {
        return;
    }
    va_start(args, format);
    (void)vsnprintf(draft, sizeof draft, format, args);
    va_end(args);
    *error = (vtc_error){.kind = kind};
    vt_utf8_clean(vt_view_str(draft), error->message, sizeof error->message);
}

void sdk_wrap(vtc_error *error, vtc_error_kind kind, const char *format, ...)
{
    const vtc_error cause = *error;
    char words[DRAFT_MAX];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(words, sizeof words, format, args);
    va_end(args);
    error->kind = VTC_OK;
    sdk_fail(error, kind, "%s: %s", words, cause.message);
}

void sdk_fail_status(vtc_error *error, vtc_error_kind kind, vt_status status,
                     const struct vt_err *why)
{
    sdk_fail(error, status == VT_E_NOMEM ? VTC_SYSTEM : kind, "%s",
             why != NULL && why->text[0] != '\0' ? why->text
                                                 : vt_status_text(status));
}

void sdk_fail_run(vtc_error *error, const struct vt_json *run, const char *code,
                  const char *text)
{
    const char *reason = vt_json_text_or(run, "error.name", NULL);
    const char *location = vt_json_text_or(run, "error.location", "");

    if (reason == NULL) {
        sdk_fail(error, VTC_EXECUTION, "%s", text);
    } else {
        /* An action's error has only its number, and `text` has the cause. */
        const int is_action = strcmp(reason, "ActionFailed") == 0 &&
                              strcmp(code, "run_reverted") != 0;

        sdk_fail(error, VTC_CONTRACT, "%s%s%s: %s%s%s", location,
                 location[0] == '\0' ? "" : ": ", reason,
                 vt_json_text_or(run, "error.message", ""),
                 is_action ? ": " : "", is_action ? text : "");
        vt_utf8_clean(vt_view_str(reason), error->reason, sizeof error->reason);
    }
    vt_utf8_clean(vt_view_str(code), error->code, sizeof error->code);
}

void *sdk_alloc(size_t size, vtc_error *error)
{
    void *memory = sdk_ok(error) ? vt_alloc(size) : NULL;

    if (memory == NULL) {
        sdk_fail_status(error, VTC_SYSTEM, VT_E_NOMEM, NULL);
    }
    return memory;
}
