/* SPDX-License-Identifier: Apache-2.0
 *
 * access_rows.h - the commands for API access and saved contexts. Included
 * once, inside the table of commands.c.
 */
#ifndef VT_CLI_ACCESS_ROWS_H
#define VT_CLI_ACCESS_ROWS_H

#define GRANTS_OF                                                              \
    OPTION("config", VT_T_PATH, 0, "node.ini", NULL, "FILE", VT_COMPLETE_FILE, \
           "the node's INI file")
#define GRANT_TERMS                                                            \
    OPTION("rights", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..180", "LIST",      \
           VT_COMPLETE_NONE,                                                   \
           "CHAIN:RIGHT+RIGHT, ...; * is every chain; rights are read, "       \
           "submit, subscribe, administer, all, none"),                        \
        OPTION("valid", VT_T_DURATION_NS, 0, "0s", "0s..10000d", "TIME",       \
               VT_COMPLETE_NONE, "time until it expires; 0s is never"),        \
        COUNT("rate", "0", "0..1000000",                                       \
              "calls per second; 0 uses [api] rate")

{.path = "access token",
 .summary = "create a bearer token for a node's API",
 .details = "Run it on the node's machine. The token works at once and is "
            "shown only now; the node stores its hash.",
 .args = {{"NAME", "who or what uses the token", 0, VT_COMPLETE_NONE}},
 .options =
     {GRANTS_OF, GRANT_TERMS,
      PATH("out", "FILE", VT_COMPLETE_FILE,
           "write the token to a new private file instead of printing it")},
 .example = "vtchain access token shop --rights main:read+submit",
 .run = vt_cmd_access_token},
    {.path = "access certificate",
     .summary = "set the API rights of a client certificate",
     .details = "Without a grant, a certificate may read, submit and "
                "subscribe. With or without one, it reaches only chains whose "
                "channel policy admits it.",
     .args = {{"NAME", "the certificate's common name", 0, VT_COMPLETE_NONE}},
     .options = {GRANTS_OF, GRANT_TERMS},
     .example = "vtchain access certificate auditor --rights main:read",
     .run = vt_cmd_access_certificate},
    {.path = "access list",
     .summary = "list a node's tokens and certificate grants",
     .options = {GRANTS_OF},
     .example = "vtchain access list",
     .run = vt_cmd_access_list},
    {.path = "access revoke",
     .summary = "revoke a token and end its event streams",
     .args = {{"NAME", "name of the token", 0, VT_COMPLETE_NONE}},
     .options = {GRANTS_OF,
                 FLAG("certificate", "remove a certificate's grant instead")},
     .example = "vtchain access revoke shop",
     .run = vt_cmd_access_revoke},
    {.path = "context set",
     .summary = "save a node with its credentials and make it current",
     .details =
         "Saves the paths given with --token-file, --tls-ca, --tls-cert, "
         "--tls-key and --tls-password-file. They are used for this node only.",
     .args = {{"NAME", "name of the context", 0, VT_COMPLETE_NONE},
              {"ENDPOINT", "the node's API", 0, VT_COMPLETE_NONE}},
     .options = {KEYS},
     .example = "vtchain context set local https://localhost:7201",
     .run = vt_cmd_context_set},
    {.path = "context use",
     .summary = "make a saved context the current one",
     .args = {{"NAME", "name of the context", 0, VT_COMPLETE_NONE}},
     .example = "vtchain context use local",
     .run = vt_cmd_context_use},
    {.path = "context list",
     .summary = "list the saved contexts",
     .example = "vtchain context list",
     .run = vt_cmd_context_list},
    {.path = "context remove",
     .summary = "remove a saved context",
     .args = {{"NAME", "name of the context", 0, VT_COMPLETE_NONE}},
     .example = "vtchain context remove local",
     .run = vt_cmd_context_remove},

#endif
