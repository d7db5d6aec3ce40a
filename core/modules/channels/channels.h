/* SPDX-License-Identifier: Apache-2.0
 *
 * channels.h - who may receive a chain's data: its policy in the log ledger, at
 * first that of the configuration, and whom it admits. Pure.
 *
 * A policy is the payload of a CHANNEL transaction. Members of the
 * epoch need no policy; who asks for them knows them.
 */
#ifndef VT_MODULES_CHANNELS_CHANNELS_H
#define VT_MODULES_CHANNELS_CHANNELS_H

#include "ledger/ledger.h"
#include "modules/channels/schema.h"

#define VT_CHANNEL_POLICY_MAX VT_TX_MAX
#define VT_CHANNEL_UTF8_SINCE 2u

/* What a certificate says. */
struct vt_channel_subject {
    const char *name;
    const char *organisation; /* "" for none */
    const char *roles;        /* with commas between, "" for none */
};

enum vt_channel_list {
    VT_CHANNEL_ORGANISATIONS,
    VT_CHANNEL_ROLES,
    VT_CHANNEL_CERTIFICATES, /* common names */
    VT_CHANNEL_LISTS
};
/* Lists as vt_typed_name reads them, in any order. */
struct vt_channel_text {
    int is_listed;
    const char *names[VT_CHANNEL_LISTS];
    /* As in a genesis file of rule version 1: every comma separates names, and
     * a quote is an ordinary character. */
    int is_literal;
};
/* Appends the policy. Returns VT_OK; VT_E_INVALID for a bad name, one that
 * stands there twice, or names while not listed: err has the cure. */
vt_status vt_channel_from_text(const struct vt_channel_text *text,
                               struct vt_buf *out, struct vt_err *err);

/* Returns 1 and the first organisation of the policy that needs rule version
 * VT_CHANNEL_UTF8_SINCE: one with a comma, with other than ASCII characters or
 * of more than VT_CHANNEL_NAME_MAX bytes. *out points into the policy. */
int vt_channel_needs_upgrade(const struct vt_tx_channel *policy,
                             struct vt_view *out);

/* Returns 1 if the name needs escapes under rule version 1 and then still fits.
 */
int vt_organisation_escape(struct vt_view name,
                           char out[VT_CHANNEL_NAME_MAX + 1]);
/* The name that an entry of a policy stands for, in `room` or in `listed`. */
struct vt_view vt_organisation_unescape(struct vt_view listed,
                                        uint8_t room[VT_CHANNEL_NAME_MAX]);
void vt_describe_organisation(const struct vt_describe *d, const char *key,
                              struct vt_view listed);

/* Does this policy, decoded before, let the owner of a certificate receive the
 * chain's data? */
int vt_channel_admits(const struct vt_tx_channel *policy,
                      const struct vt_channel_subject *who);

/* The policy in force; lives as long as rules and state. Returns VT_OK,
 * VT_E_CORRUPT. */
vt_status vt_channel_get(const struct vt_rules *rules,
                         const struct vt_state *state, struct vt_view *out);

#endif
