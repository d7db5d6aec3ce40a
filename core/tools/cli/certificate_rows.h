/* SPDX-License-Identifier: Apache-2.0
 *
 * certificate_rows.h - the table's rows about nodes' certificates on a chain,
 * who writes about them, and whom its channel admits by them. Included once,
 * inside the table of commands.c.
 */
#ifndef VT_CLI_CERTIFICATE_ROWS_H
#define VT_CLI_CERTIFICATE_ROWS_H

{.path = "chain revocations",
 .summary = "nodes' certificates that a main chain has revoked",
 .args = {{"CHAIN", "name of the chain", 0, VT_COMPLETE_CHAIN}},
 .example = "vtchain chain revocations main",
 .run = vt_cmd_chain_revocations,
 .flags = VT_CLI_NEEDS_NODE},
    {.path = "tx certify",
     .summary = "record on the main chain that a node's certificate was issued",
     .details = "Signed with the key of one of the chain's [registrars]. From "
                "then on only this one can revoke it.",
     .args = {{"FILE", "the node's certificate, PEM", 0, VT_COMPLETE_FILE}},
     .options = {TX_OPTIONS},
     .example = "vtchain tx certify nodes/node1/node.crt --key alice",
     .run = vt_cmd_tx_certify,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "tx revoke",
     .summary = "revoke a node's certificate on the main chain, for ever",
     .details =
         "Signed with the key of one of the chain's [registrars]. All nodes "
         "close links made with it as soon as the block is final, and refuse "
         "new ones. Other certificates of the node stay good until they are "
         "revoked, too. With keyCompromise, the CA in --ca is told not to "
         "certify the key again.",
     .args = {{"FILE", "the node's certificate, PEM", 0, VT_COMPLETE_FILE}},
     .options = {TX_OPTIONS, CA,
                 OPTION("reason", VT_T_ENUM, 0, "unspecified",
                        "unspecified|keyCompromise|affiliationChanged|"
                        "superseded|cessationOfOperation",
                        "REASON", VT_COMPLETE_NONE, "as in RFC 5280")},
     .example = "vtchain tx revoke nodes/node1/node.crt --key alice --reason "
                "keyCompromise",
     .run = vt_cmd_tx_revoke,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "registrars show",
     .summary = "show who records and revokes nodes' certificates on a chain",
     .args = {{"CHAIN", "name of the chain", 0, VT_COMPLETE_CHAIN}},
     .example = "vtchain registrars show main",
     .run = vt_cmd_registrars_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "registrars set",
     .summary = "change who records and revokes nodes' certificates on a chain",
     .details =
         "All of them, in place of those there are. It is in force when enough "
         "governors sent the same. What somebody recorded who is a registrar "
         "no "
         "longer can be revoked by the others.",
     .args = {{"CHAIN", "name of the chain", 0, VT_COMPLETE_CHAIN},
              {"ADDRESSES", "with commas between, or nobody", 0,
               VT_COMPLETE_NONE}},
     .options = {ENVELOPE},
     .example = "vtchain registrars set main "
                "vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp --key alice",
     .run = vt_cmd_registrars_set,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "channel show",
     .summary = "show who may receive a chain's data",
     .args = {{"CHAIN", "name of the chain", 0, VT_COMPLETE_CHAIN}},
     .example = "vtchain channel show trade",
     .run = vt_cmd_channel_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "channel set",
     .summary = "change who may receive a chain's data",
     .details =
         "Members always may. Others may when the channel is open, or when it "
         "is listed and their certificate is on the lists: by its name, or by "
         "its organisation and one of its roles. What is not given stays as it "
         "is. It is in force when enough governors sent the same; links of "
         "those who may no longer then carry nothing of the chain.",
     .args = {{"CHAIN", "name of the chain", 0, VT_COMPLETE_CHAIN}},
     .options = {ENVELOPE,
                 OPTION("access", VT_T_ENUM, 0, "open", "open|listed", "WHO",
                        VT_COMPLETE_NONE, "everybody, or who is listed"),
                 TEXT("organisations", "", "NAMES", VT_COMPLETE_NONE,
                      "organisations of certificates, with commas between"),
                 TEXT("roles", "", "NAMES", VT_COMPLETE_NONE,
                      "roles of which they need one; empty is any"),
                 TEXT("certificates", "", "NAMES", VT_COMPLETE_NONE,
                      "names of certificates"),
                 TEXT("admit", "", "NAMES", VT_COMPLETE_NONE,
                      "names of certificates to add to those listed")},
     .example = "vtchain channel set trade --access listed "
                "--certificates node5,node6 --key alice --fee 0.001",
     .run = vt_cmd_channel_set,
     .flags = VT_CLI_NEEDS_NODE},

#endif
