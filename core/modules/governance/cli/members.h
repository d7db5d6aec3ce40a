/* SPDX-License-Identifier: Apache-2.0
 *
 * members.h - who decides a chain: lists as people type them, and the one a
 * running chain has.
 */
#ifndef VT_MODULES_GOVERNANCE_CLI_MEMBERS_H
#define VT_MODULES_GOVERNANCE_CLI_MEMBERS_H

#include "cli/node.h"
#include "modules/governance/governance.h"
#include "wire/tx.h"

struct vt_cli_member {
    char name[VT_MEMBER_NAME_MAX + 1];
    char key[2 * VT_TX_PK_MAX + 1]; /* hexadecimal */
    uint64_t weight;
};
struct vt_cli_members {
    uint32_t count;
    struct vt_cli_member list[VT_SWITCH_MEMBERS_MAX];
};

/* Those of a chain's newest epoch. Returns 0 or an exit code. */
int vt_cli_members_of(struct vt_cli *cli, const char *chain,
                      struct vt_cli_members *out);
/* UINT32_MAX when there is none of that name. */
uint32_t vt_cli_members_find(const struct vt_cli_members *members,
                             const char *name);
/* Adds `NAME = KEY[, WEIGHT]`, or `NAME` of a member of `known`, whose key it
 * takes. Returns 0 or an exit code. */
int vt_cli_members_add(struct vt_cli *cli, const char *text, size_t len,
                       const struct vt_cli_members *known,
                       struct vt_cli_members *out);
/* The same with semicolons or line breaks between. */
int vt_cli_members_read(struct vt_cli *cli, const char *typed,
                        const struct vt_cli_members *known,
                        struct vt_cli_members *out);
/* Encodes the SWITCH p with these members. Returns 0 if that is malformed. */
int vt_cli_switch_encode(struct vt_tx_switch p,
                         const struct vt_cli_members *members,
                         struct vt_buf *payload);
/* A list of such, with semicolons between, as section [validators]; known are
 * those of the chain the command is for. Returns 0 or an exit code. */
int vt_cli_members_ini(struct vt_cli *cli, const char *typed,
                       struct vt_buf *out);

#endif
