/* SPDX-License-Identifier: Apache-2.0
 *
 * publisher_rows.h - the table's rows about who makes plugins and whom this
 * machine trusts. Included once, inside the table of commands.c.
 */
#ifndef VT_CLI_PUBLISHER_ROWS_H
#define VT_CLI_PUBLISHER_ROWS_H

#define TRUSTED                                                                \
    PATH("trusted", "DIR", VT_COMPLETE_DIR,                                    \
         "folder of publishers instead of the machine's")

{.path = "plugin publisher",
 .summary = "make the key and certificate of somebody who publishes plugins",
 .details =
     "Writes NAME.key, which signs plugins and never leaves you, and "
     "NAME.pub for those who are to trust you. When NAME.key is there it "
     "gets a new certificate, so that chains which name the key go on "
     "taking your plugins.",
 .args = {{"NAME", "name in the certificate, as acme-2026", 0,
           VT_COMPLETE_NONE}},
 .options = {ORGANISATION, VALID("1095d", "how long the certificate is good"),
             PATH("out", "DIR", VT_COMPLETE_DIR,
                  "folder of both files; this one by default"),
             PASSWORD_FILE, NO_PASSWORD},
 .example = "vtchain plugin publisher acme-2026 --organisation Acme "
            "--no-password",
 .run = vt_cmd_plugin_publisher},
    {.path = "plugin manifest",
     .summary = "print what a plugin file is, in the form that is signed",
     .args = {{"FILE", "path of a plugin", 0, VT_COMPLETE_FILE}},
     .example = "vtchain plugin manifest ./schnorr.so",
     .run = vt_cmd_plugin_manifest},
    {.path = "plugin sign",
     .summary = "write a plugin's signed manifest beside it, STEM.plugin",
     .args = {{"FILE", "path of a plugin", 0, VT_COMPLETE_FILE}},
     .options = {OPTION("key", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "FILE",
                        VT_COMPLETE_FILE,
                        "the publisher's NAME.key, with NAME.pub beside it"),
                 PASSWORD_FILE},
     .example = "vtchain plugin sign ./schnorr.so --key acme-2026.key",
     .run = vt_cmd_plugin_sign},
    {.path = "plugin trust add",
     .summary = "trust a publisher: nodes load what he signed",
     .args = {{"FILE", "his certificate, NAME.pub", 0, VT_COMPLETE_FILE}},
     .options = {TRUSTED},
     .example = "vtchain plugin trust add ./acme-2026.pub --trusted trusted",
     .run = vt_cmd_trust_add},
    {.path = "plugin verify",
     .summary = "who signed these plugin files? Runs nothing of them",
     .details = "Says what a node with [plugins] signature = enforce would: "
                "whose plugin it is, or why it is not loaded.",
     .args = {{"FILE", "path of a plugin", VT_ARG_MANY, VT_COMPLETE_FILE}},
     .options = {TRUSTED},
     .example = "vtchain plugin verify ./schnorr.so --trusted trusted",
     .run = vt_cmd_plugin_verify},
    {.path = "plugin trust list",
     .summary = "list the publishers whose plugins nodes load",
     .options = {TRUSTED},
     .example = "vtchain plugin trust list --trusted trusted",
     .run = vt_cmd_trust_list},
    {.path = "plugin trust remove",
     .summary = "trust a publisher no longer",
     .args = {{"NAME", "name of the publisher", 0, VT_COMPLETE_NONE}},
     .options = {TRUSTED},
     .example = "vtchain plugin trust remove acme-2026 --trusted trusted",
     .run = vt_cmd_trust_remove},
    {.path = "plugin trust revoke",
     .summary = "never again load what was signed with a publisher's key",
     .details = "For a key that was stolen. Nodes that run one of his plugins "
                "say so within a second and do not load it at their next "
                "start.",
     .args = {{"PUBLISHER", "his name, or his certificate's path", 0,
               VT_COMPLETE_FILE}},
     .options = {TRUSTED},
     .example = "vtchain plugin trust revoke ./acme-2026.pub --trusted trusted",
     .run = vt_cmd_trust_revoke},
#undef TRUSTED

#endif
