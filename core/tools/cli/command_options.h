/* SPDX-License-Identifier: Apache-2.0
 *
 * command_options.h - rows of options for the command groups: how one is
 * written, and those that several commands share.
 */
#ifndef VT_CLI_COMMAND_OPTIONS_H
#define VT_CLI_COMMAND_OPTIONS_H

#include "cli/cli.h"

#define OPTION(name, type, flags, defval, range, value, complete, help)        \
    {                                                                          \
        {name, type, flags, defval, range, help, "0.1"}, value, complete       \
    }
#define FLAG(name, help)                                                       \
    OPTION(name, VT_T_BOOL, 0, "no", NULL, NULL, VT_COMPLETE_NONE, help)
#define TEXT(name, defval, value, complete, help)                              \
    OPTION(name, VT_T_STRING, 0, defval, NULL, value, complete, help)
#define PATH(name, value, complete, help)                                      \
    OPTION(name, VT_T_PATH, 0, "", NULL, value, complete, help)

/* Options several commands share. */
#define PLUGINS                                                                \
    PATH("plugins", "DIR", VT_COMPLETE_DIR, "folder of plugins, searched first")
#define KEYS                                                                   \
    PATH("keys", "DIR", VT_COMPLETE_DIR, "folder of keys instead of your own")
#define PASSWORD_FILE                                                          \
    PATH("password_file", "FILE", VT_COMPLETE_FILE,                            \
         "file whose first line is the password")
#define NO_PASSWORD                                                            \
    FLAG("no_password", "do not protect the key: for development and "         \
                        "unattended nodes")
#define SCHEME                                                                 \
    TEXT("scheme", "schnorr", "STEM", VT_COMPLETE_SCHEME,                      \
         "signature plugin the key is for")
#define CHAIN                                                                  \
    TEXT("chain", "main", "NAME", VT_COMPLETE_CHAIN, "name of the chain")
#define CHAIN_ARG(name)                                                        \
    {                                                                          \
        name, "name of the chain", VT_ARG_CHAIN, VT_COMPLETE_CHAIN             \
    }
#define TIMEOUT                                                                \
    OPTION("timeout", VT_T_DURATION_NS, 0, "30s", "1ms..60s", "TIME",          \
           VT_COMPLETE_NONE, "how long to wait")
#define WAIT                                                                   \
    OPTION("wait", VT_T_ENUM, 0, "final",                                      \
           "received|witnessed|notarized|final|executed", "STAGE",             \
           VT_COMPLETE_NONE, "what to wait for")
#define PROOF FLAG("proof", "print what proves the stage, for `tx verify`")
#define GENESIS                                                                \
    OPTION("genesis", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "FILE",           \
           VT_COMPLETE_FILE, "the chain's genesis file")
#define KEY                                                                    \
    OPTION("key", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL, "NAME",             \
           VT_COMPLETE_KEY, "key that signs, by name or path")
#define COUNT(name, defval, range, help)                                       \
    OPTION(name, VT_T_UINT, 0, defval, range, "N", VT_COMPLETE_NONE, help)
#define SET                                                                    \
    TEXT("set", "", "ROWS", VT_COMPLETE_NONE,                                  \
         "values for the subchains asked for, `section.key = value; ...`")
#define CA                                                                     \
    PATH("ca", "DIR", VT_COMPLETE_DIR,                                         \
         "folder of the authority instead of your own")
#define CA_PASSWORD                                                            \
    PATH("password_file", "FILE", VT_COMPLETE_FILE,                            \
         "file whose first line is the authority's password")
#define ROLES                                                                  \
    TEXT("roles", "consensus, data", "LIST", VT_COMPLETE_NONE,                 \
         "some of consensus, data, coordinator, application, admin; or "       \
         "ordinary")
#define ORGANISATION                                                           \
    TEXT("organisation", "", "NAME", VT_COMPLETE_NONE, "who owns it")
#define KEY_TYPE                                                               \
    OPTION("key_type", VT_T_ENUM, 0, "p256", "p256|ed25519|sm2", "TYPE",       \
           VT_COMPLETE_NONE, "type of the key")
#define NODE_KEY                                                               \
    PATH("key_password_file", "FILE", VT_COMPLETE_FILE,                        \
         "file whose first line seals the node's key"),                        \
        FLAG("plain_key", "do not seal the node's key: for development and "   \
                          "unattended nodes")
#define VALID(defval, help)                                                    \
    OPTION("valid", VT_T_DURATION_NS, 0, defval, "1s..10000d", "TIME",         \
           VT_COMPLETE_NONE, help)
#define NODES_OUT                                                              \
    OPTION("out", VT_T_PATH, 0, ".", NULL, "DIR", VT_COMPLETE_DIR,             \
           "folder that gets a folder for each node")
#define TRUSTED                                                                \
    PATH("trusted", "DIR", VT_COMPLETE_DIR,                                    \
         "folder of publishers instead of the machine's")
/* The envelope of a transaction. */
#define TX_OPTIONS CHAIN, ENVELOPE
#define ENVELOPE                                                               \
    KEY, KEYS, PASSWORD_FILE,                                                  \
        TEXT("fee", "", "AMOUNT", VT_COMPLETE_NONE,                            \
             "fee in whole units of the gas asset; the chain's minimum by "    \
             "default"),                                                       \
        OPTION("nonce", VT_T_UINT, 0, "0", NULL, "N", VT_COMPLETE_NONE,        \
               "the sender's next by default"),                                \
        OPTION("valid_for", VT_T_UINT, 0, "0", "0..1000000", "BLOCKS",         \
               VT_COMPLETE_NONE, "refuse it in later blocks; 0 is never"),     \
        WAIT, TIMEOUT, PROOF,                                                  \
        FLAG("dry_run", "print the signed bytes, send nothing"),               \
        PATH("unsigned", "FILE", VT_COMPLETE_FILE,                             \
             "with an account of several keys: write a new file for `tx "      \
             "sign`, send nothing"),                                           \
        PLUGINS

#endif
