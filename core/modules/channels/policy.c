/* SPDX-License-Identifier: Apache-2.0
 *
 * policy.c - reads a policy from text, and says which peers it admits.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "modules/channels/channels.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- from text ----------------------------------------------------------- */

static const char *const list_names[VT_CHANNEL_LISTS] = {
    "organisations", "roles", "certificates"};

/* The next name of a list, without the blanks around it; 0 at its end. */
static int take_name(const char **text, struct vt_view *name)
{
    const char *at = *text + strspn(*text, ", ");
    size_t len = strcspn(at, ",");

    *text = at + len;
    while (len > 0 && at[len - 1] == ' ') {
        len--;
    }
    *name = vt_view_of(at, len);
    return len > 0;
}

/* One list while it is sorted. */
struct names {
    uint32_t count;
    char name[VT_CHANNEL_NAMES_MAX + 1][VT_CHANNEL_ORGANISATION_MAX + 1];
};

static int order(const void *a, const void *b)
{
    return strcmp(a, b);
}

/* Copies the next name. Returns VT_OK, VT_E_NOTFOUND at the end of the list, or
 * VT_E_INVALID for a name of more than max bytes. */
static vt_status copy_name(const char **list, int is_literal, size_t max,
                           char *out)
{
    struct vt_view name;

    if (!is_literal) {
        return vt_typed_name(list, out, max + 1, NULL);
    }
    if (!take_name(list, &name)) {
        return VT_E_NOTFOUND;
    }
    (void)snprintf(out, max + 1, "%.*s", (int)name.len, (const char *)name.ptr);
    return name.len > max ? VT_E_INVALID : VT_OK;
}

static vt_status put_list(const struct vt_channel_text *text, int which,
                          struct names *names, struct vt_buf *out,
                          struct vt_err *err)
{
    const size_t max = which == VT_CHANNEL_ORGANISATIONS
                           ? VT_CHANNEL_ORGANISATION_MAX
                           : VT_CHANNEL_NAME_MAX;
    const char *what = list_names[which];
    const char *list = text->names[which];
    vt_status status;

    for (names->count = 0;
         (status = copy_name(&list, text->is_literal, max,
                             names->name[names->count])) == VT_OK;
         names->count++) {
        if (names->count == VT_CHANNEL_NAMES_MAX) {
            return vt_err_set(err, VT_E_INVALID, "%s: more than %u names", what,
                              VT_CHANNEL_NAMES_MAX);
        }
    }
    if (status == VT_E_INVALID) {
        char shown[VT_CHANNEL_NAME_MAX + 1];

        vt_utf8_clean(vt_view_of(names->name[names->count], max), shown,
                      sizeof shown);
        return vt_err_set(err, status, "%s: '%s' is longer than %zu bytes",
                          what, shown, max);
    }
    qsort(names->name, names->count, sizeof names->name[0], order);
    (void)vt_buf_put_u32(out, names->count);
    for (uint32_t i = 0; i < names->count; i++) {
        if (i > 0 && strcmp(names->name[i - 1], names->name[i]) == 0) {
            return vt_err_set(err, VT_E_INVALID, "%s: '%s' is there twice",
                              what, names->name[i]);
        }
        (void)vt_buf_put_var(out, vt_view_str(names->name[i]));
    }
    return out->failed;
}

vt_status vt_channel_from_text(const struct vt_channel_text *text,
                               struct vt_buf *out, struct vt_err *err)
{
    const size_t start = out->len;
    struct names *names = vt_alloc(sizeof *names);
    struct vt_tx_channel policy;
    vt_status status = vt_buf_put_u8(out, text->is_listed != 0);

    if (names == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for names");
    }
    for (int i = 0; i < VT_CHANNEL_LISTS && status == VT_OK; i++) {
        status = put_list(text, i, names, out, err);
    }
    vt_free(names);
    if (status == VT_OK &&
        vt_tx_channel_decode(vt_view_of(out->data + start, out->len - start),
                             &policy) != VT_OK) {
        status =
            vt_err_set(err, VT_E_INVALID,
                       text->is_listed
                           ? "roles and certificate names are of printable "
                             "ASCII characters without commas; an organisation "
                             "is UTF-8 text without control characters"
                           : "an open channel has no lists: say access = "
                             "listed, or leave them out");
    }
    return status;
}

/* ---- whom it admits ------------------------------------------------------ */

static int has(struct vt_view names, struct vt_view name)
{
    struct vt_view listed;

    /* Every valid name is also a valid organisation. */
    while (vt_channel_organisation_take(&names, &listed)) {
        if (vt_view_eq(listed, name)) {
            return 1;
        }
    }
    return 0;
}

static int has_organisation(const struct vt_tx_channel *policy,
                            struct vt_view name)
{
    char escaped[VT_CHANNEL_NAME_MAX + 1];

    return has(policy->organisations, name) ||
           (vt_organisation_escape(name, escaped) &&
            has(policy->organisations, vt_view_str(escaped)));
}

static int has_role(const struct vt_tx_channel *policy, const char *roles)
{
    struct vt_view role;

    while (take_name(&roles, &role)) {
        if (has(policy->roles, role)) {
            return 1;
        }
    }
    return 0;
}

int vt_channel_admits(const struct vt_tx_channel *policy,
                      const struct vt_channel_subject *who)
{
    const uint32_t organisations = policy->organisations_count;
    const uint32_t roles = policy->roles_count;

    if (!policy->is_listed ||
        has(policy->certificates, vt_view_str(who->name))) {
        return 1;
    }
    return organisations + roles > 0 &&
           (organisations == 0 ||
            has_organisation(policy, vt_view_str(who->organisation))) &&
           (roles == 0 || has_role(policy, who->roles));
}
