/* SPDX-License-Identifier: Apache-2.0
 *
 * channels.c - policies of channels: from text, in the log ledger, and whom
 * they admit.
 */
#include "modules/channels/channels.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/channels/internal.h"
#include "modules/governance/governance.h"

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

static int order(const void *a, const void *b)
{
    return vt_view_cmp(*(const struct vt_view *)a, *(const struct vt_view *)b);
}

static vt_status put_list(const char *text, const char *what,
                          struct vt_view *names, struct vt_buf *out,
                          struct vt_err *err)
{
    uint32_t count = 0;

    while (count < VT_CHANNEL_NAMES_MAX && take_name(&text, &names[count])) {
        if (names[count].len > VT_CHANNEL_NAME_MAX) {
            return vt_err_set(
                err, VT_E_INVALID, "%s: '%.*s' is longer than %u characters",
                what, (int)VT_CHANNEL_NAME_MAX, (const char *)names[count].ptr,
                VT_CHANNEL_NAME_MAX);
        }
        count++;
    }
    if (text[strspn(text, ", ")] != '\0') {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u names", what,
                          VT_CHANNEL_NAMES_MAX);
    }
    qsort(names, count, sizeof *names, order);
    (void)vt_buf_put_u32(out, count);
    for (uint32_t i = 0; i < count; i++) {
        if (i > 0 && vt_view_eq(names[i - 1], names[i])) {
            return vt_err_set(err, VT_E_INVALID, "%s: '%.*s' is there twice",
                              what, (int)names[i].len,
                              (const char *)names[i].ptr);
        }
        (void)vt_buf_put_var(out, names[i]);
    }
    return out->failed;
}

vt_status vt_channel_from_text(const struct vt_channel_text *text,
                               struct vt_buf *out, struct vt_err *err)
{
    const size_t start = out->len;
    struct vt_view *names = vt_alloc_array(VT_CHANNEL_NAMES_MAX, sizeof *names);
    struct vt_tx_channel policy;
    vt_status status = vt_buf_put_u8(out, text->is_listed != 0);

    if (names == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for names");
    }
    for (int i = 0; i < VT_CHANNEL_LISTS && status == VT_OK; i++) {
        status = put_list(text->names[i], list_names[i], names, out, err);
    }
    vt_free(names);
    if (status == VT_OK &&
        vt_tx_channel_decode(vt_view_of(out->data + start, out->len - start),
                             &policy) != VT_OK) {
        status = vt_err_set(err, VT_E_INVALID,
                            text->is_listed
                                ? "names are of printable ASCII characters"
                                : "an open channel has no lists: say access = "
                                  "listed, or leave them out");
    }
    return status;
}

/* ---- whom it admits ------------------------------------------------------ */

static int has(struct vt_view names, struct vt_view name)
{
    struct vt_view listed;

    while (vt_channel_name_take(&names, &listed)) {
        if (vt_view_eq(listed, name)) {
            return 1;
        }
    }
    return 0;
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
            has(policy->organisations, vt_view_str(who->organisation))) &&
           (roles == 0 || has_role(policy, who->roles));
}

/* ---- in the ledger ------------------------------------------------------- */

vt_status vt_channels_configure(const struct vt_chain_config *config,
                                struct vt_rules *r, struct vt_err *err)
{
    const struct vt_channel_config *from = &config->access;
    const struct vt_channel_text text = {
        .is_listed = from->is_listed,
        .names = {from->organisations, from->roles, from->certificates}};
    vt_status status;

    vt_buf_init(&r->channel, VT_CHANNEL_POLICY_MAX);
    status = vt_channel_from_text(&text, &r->channel, err);
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "[channel]");
}

vt_status vt_channel_get(const struct vt_rules *rules,
                         const struct vt_state *state, struct vt_view *out)
{
    const vt_status status = vt_channel_policy_get(state, out);

    if (status != VT_E_NOTFOUND) {
        return status;
    }
    *out = vt_buf_view(&rules->channel);
    return VT_OK;
}

uint32_t vt_channel_admit(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_channel *p)
{
    (void)p;
    return vt_require_governor(x, tx);
}

uint32_t vt_channel_execute(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_channel *p)
{
    struct vt_motion motion;

    if (vt_channel_admit(x, tx, p) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    vt_channel_next_load(x->store, &motion);
    if (vt_motion_approve(x, tx, &motion)) {
        vt_channel_next_delete(x->store);
        vt_channel_policy_save(x->store, tx->payload);
    } else {
        vt_channel_next_save(x->store, &motion);
    }
    return VT_TX_DONE;
}
