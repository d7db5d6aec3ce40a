/* SPDX-License-Identifier: Apache-2.0
 *
 * command_options.h - rows of options for the command groups: how one is
 * written, and those that several commands share.
 */
#ifndef VT_CLI_COMMAND_OPTIONS_H
#define VT_CLI_COMMAND_OPTIONS_H

#include "cli/cli.h"

/* clang-format off */
#define ARG(name, help) {name, help, 0, VT_COMPLETE_NONE}
#define OPTIONAL_ARG(name, help) {name, help, VT_ARG_OPTIONAL, VT_COMPLETE_NONE}
#define ARGS(name, help) {name, help, VT_ARG_MANY, VT_COMPLETE_NONE}
#define FILE_ARG(name, help) {name, help, 0, VT_COMPLETE_FILE}
#define CHAIN_ARG(name) \
    {name, "name of the chain", VT_ARG_CHAIN, VT_COMPLETE_CHAIN}
#define OPTION(name, type, flags, defval, range, value, complete, help) \
    {{name, type, flags, defval, range, help, "0.1"}, value, complete}
/* clang-format on */
#define FLAG(name, help)                                                       \
    OPTION(name, VT_T_BOOL, 0, "no", NULL, NULL, VT_COMPLETE_NONE, help)
#define TEXT(name, defval, value, complete, help)                              \
    OPTION(name, VT_T_STRING, 0, defval, NULL, value, complete, help)
/* Free text that is empty by default. */
#define STRING(name, value, help) TEXT(name, "", value, VT_COMPLETE_NONE, help)
#define PATH(name, value, complete, help)                                      \
    OPTION(name, VT_T_PATH, 0, "", NULL, value, complete, help)
#define REQUIRED_FILE(name, help)                                              \
    OPTION(name, VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "FILE",                \
           VT_COMPLETE_FILE, help)
#define DURATION(name, defval, range, help)                                    \
    OPTION(name, VT_T_DURATION_NS, 0, defval, range, "TIME", VT_COMPLETE_NONE, \
           help)

#define EXAMPLE_ADDRESS "vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp"

/* Options several commands share. */
#define PLUGINS                                                                \
    PATH("plugins", "DIR", VT_COMPLETE_DIR, "folder of plugins, searched first")
#define RECOVERIES                                                             \
    PATH("recoveries", "PATH", VT_COMPLETE_FILE,                               \
         "a file from `chain recover` that you consent to follow, or a "       \
         "folder of them")
#define KEYS                                                                   \
    PATH("keys", "DIR", VT_COMPLETE_DIR, "key folder instead of the default")
#define PASSWORD_FILE                                                          \
    PATH("password_file", "FILE", VT_COMPLETE_FILE,                            \
         "file whose first line is the password")
#define NO_PASSWORD                                                            \
    FLAG("no_password",                                                        \
         "do not encrypt the key; for development and unattended nodes")
#define SCHEME                                                                 \
    TEXT("scheme", "schnorr", "PLUGIN", VT_COMPLETE_SCHEME,                    \
         "signature plugin of the key")
#define CHAIN                                                                  \
    TEXT("chain", "main", "NAME", VT_COMPLETE_CHAIN, "name of the chain")
#define TIMEOUT DURATION("timeout", "30s", "1ms..60s", "how long to wait")
#define WAIT                                                                   \
    OPTION("wait", VT_T_ENUM, 0, "final",                                      \
           "received|witnessed|notarized|final|executed", "STAGE",             \
           VT_COMPLETE_NONE, "stage to wait for")
#define PROOF FLAG("proof", "print a proof of its receipt, for `tx verify`")
#define GENESIS REQUIRED_FILE("genesis", "the chain's genesis file")
#define KEY                                                                    \
    OPTION("key", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL, "NAME",             \
           VT_COMPLETE_KEY, "name or path of the signing key")
/* For a command that calls vt_cli_default_key. */
#define SIGNER                                                                 \
    TEXT("key", "", "NAME", VT_COMPLETE_KEY,                                   \
         "name or path of the signing key; alice on a development network")
#define COUNT(name, defval, range, help)                                       \
    OPTION(name, VT_T_UINT, 0, defval, range, "N", VT_COMPLETE_NONE, help)
#define SET                                                                    \
    STRING("set", "ROWS",                                                      \
           "settings of the added subchains, `section.key = value; ...`")
#define CA                                                                     \
    PATH("ca", "DIR", VT_COMPLETE_DIR, "CA folder instead of the default")
#define CA_PASSWORD                                                            \
    PATH("password_file", "FILE", VT_COMPLETE_FILE,                            \
         "file whose first line is the CA's password")
#define ROLES                                                                  \
    TEXT("roles", "consensus, data", "LIST", VT_COMPLETE_NONE,                 \
         "any of consensus, data (full node), coordinator (indexing node), "   \
         "application, admin; or ordinary (light client)")
#define ORGANISATION STRING("organisation", "NAME", "organisation that owns it")
#define KEY_TYPE                                                               \
    OPTION("key_type", VT_T_ENUM, 0, "p256",                                   \
           "p256|ed25519|sm2|p384|rsa2048|rsa3072|rsa4096", "TYPE",            \
           VT_COMPLETE_NONE, "type of the key")
#define NODE_KEY                                                               \
    PATH("key_password_file", "FILE", VT_COMPLETE_FILE,                        \
         "file whose first line encrypts the node's key"),                     \
        FLAG("unencrypted_key",                                                \
             "do not encrypt the node's key; for development and "             \
             "unattended nodes")
#define VALID(defval, help) DURATION("valid", defval, "1s..10000d", help)
#define NODES_OUT                                                              \
    OPTION("out", VT_T_PATH, 0, ".", NULL, "DIR", VT_COMPLETE_DIR,             \
           "where to create a folder for each node")
#define TRUSTED                                                                \
    PATH("trusted", "DIR", VT_COMPLETE_DIR,                                    \
         "folder of trusted publishers instead of the system's")
#define PLUGIN_OPTIONS                                                         \
    STRING("options", "INI",                                                   \
           "plugin options, such as `a = 8; b = 1s`, instead of "              \
           "PLUGIN.conform.ini")
#define SPONSOR                                                                \
    STRING("sponsor", "ADDRESS", "account that has offered to pay the fee")
/* For a transaction that can be an action of a compound one. */
#define ACTION_OPTIONS                                                         \
    SPONSOR, PATH("add_to", "FILE", VT_COMPLETE_FILE,                          \
                  "add it to this file for `tx compound` without sending it")
#define REQUEST_ID                                                             \
    STRING("request_id", "KEY",                                                \
           "run at most once under this key, such as an order number"),        \
        DURATION("request_expiry", "5m", "1ms..365d",                          \
                 "time until the transaction expires; up to a day with "       \
                 "--dry-run or --unsigned")
/* The envelope of a transaction. */
#define TX_OPTIONS CHAIN, ENVELOPE
#define ENVELOPE KEY, ENVELOPE_BUT_KEY
#define ENVELOPE_BUT_KEY                                                       \
    KEYS, PASSWORD_FILE,                                                       \
        TEXT("account", "", "ADDRESS", VT_COMPLETE_KEY,                        \
             "account to sign for; by default the key's own, or the one that " \
             "it has taken over"),                                             \
        STRING("fee", "AMOUNT",                                                \
               "fee in whole units of the gas asset; the chain's minimum by "  \
               "default"),                                                     \
        STRING("nonce", "N",                                                   \
               "order it by this nonce, or by `next`, in place of a request "  \
               "id and its expiry"),                                           \
        OPTION("valid_for", VT_T_UINT, 0, "0", "0..1000000", "BLOCKS",         \
               VT_COMPLETE_NONE,                                               \
               "use a nonce, and expire after so many blocks; 0 is never"),    \
        REQUEST_ID, WAIT, TIMEOUT, PROOF,                                      \
        FLAG("dry_run", "print the signed transaction without sending it"),    \
        PATH("unsigned", "FILE", VT_COMPLETE_FILE,                             \
             "for a multisig account: write the transaction to a new file "    \
             "for `tx sign` without sending it"),                              \
        PLUGINS

#endif
