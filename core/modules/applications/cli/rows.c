/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.c - the app commands' arguments, options and help.
 */
#include "cli/cmd_module.h"
#include "cli/commands.h"
#include "modules/applications/cli/commands.h"
#include "modules/contracts/cli/sdk.h"

#define FOLDER                                                                 \
    {                                                                          \
        "DIR", "the application's folder; the current one by default",         \
            VT_ARG_OPTIONAL, VT_COMPLETE_DIR                                   \
    }
#define APPLICATION                                                            \
    ARG("NAME", "the application, or @SUBCHAIN for the one that a subchain's " \
                "UI template names")
#define APP_VERSION(help) OPTIONAL_ARG("VERSION", "a label or a number; " help)
#define STEPS CHAIN, SIGNER, KEYS, PASSWORD_FILE, REQUEST_ID, TIMEOUT, PLUGINS
#define RELEASE                                                                \
    STEPS, FLAG("dry_run", "show the costs, and send nothing"),                \
        FLAG("run_migrate", "run a contract's `migrate` although its "         \
                            "deployed code has one too"),                      \
        FLAG("no_replace",                                                     \
             "fail if the current version was not published from this folder")

const struct vt_cli_command vt_cli_app_commands[] = {
    {.path = "app new",
     .summary = "create an application from a template or a description",
     .details = "The folder gets the manifest app.ini, a contract with tests, "
                "and a page in English and Chinese. The application is named "
                "after the folder.",
     .args = {{"DIR", "a new or empty folder", VT_ARG_OPTIONAL,
               VT_COMPLETE_DIR}},
     .options = {TEXT("template", "counter", "NAME", VT_COMPLETE_NONE,
                      "the template to start from"),
                 TEXT("describe", "", "FILE", VT_COMPLETE_FILE,
                      "generate it from this JSON description of records and "
                      "roles; - is standard input"),
                 STRING("title", "TEXT", "its display name"),
                 STRING("symbol", "SYMBOL",
                        "symbol of the template asset; the application's name "
                        "by default"),
                 TEXT("supply", "1000000", "AMOUNT", VT_COMPLETE_NONE,
                      "what the publisher of an asset or a token gets"),
                 OPTION("language", VT_T_ENUM, 0, "javascript",
                        VT_SDK_LANGUAGES, "NAME", VT_COMPLETE_NONE,
                        "programming language of a counter or a token"),
                 FLAG("list", "list the templates, and create nothing")},
     .example = "vtchain app new shop",
     .run = vt_cmd_app_new},
    {.path = "app prepare",
     .summary = "make a chain of a development network ready for publishing",
     .details = "Gives alice an application certificate, and makes the nodes "
                "data nodes. With --consensus, it first creates the chain as a "
                "subchain that all nodes validate.",
     .options = {CHAIN,
                 TEXT("consensus", "", "PLUGIN", VT_COMPLETE_CONSENSUS,
                      "create the chain with this protocol, such as raft"),
                 STRING("ui", "NAME",
                        "the application that is the new chain's interface"),
                 KEYS, PASSWORD_FILE, TIMEOUT, PLUGINS},
     .example = "vtchain app prepare --chain market --consensus raft",
     .run = vt_cmd_app_prepare,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "app dev",
     .summary = "run an application on a development network",
     .details = "Starts a network as `vtchain dev` does, gives alice an "
                "application certificate, and publishes the folder on the main "
                "chain. It serves the web interface on this machine, and "
                "publishes again whenever a file changes.",
     .args = {FOLDER},
     .options = {COUNT("nodes", "1", "1..16", "number of nodes"),
                 PATH("keep", "DIR", VT_COMPLETE_DIR,
                      "folder for the network to use and keep"),
                 COUNT("port", "0", "0..65000",
                       "first port; 0 picks free ports from 7101"),
                 DURATION("for", "0s", "0s..24h",
                          "stop after this time; 0 is never"),
                 TIMEOUT, PLUGINS},
     .example = "vtchain app dev shop --for 1s",
     .run = vt_cmd_app_dev},
    {.path = "app publish",
     .summary = "publish an application",
     .details = "Shows the costs, deploys the contracts, stores the bundle on "
                "the data nodes and registers the version. An interrupted "
                "command continues when it is repeated. The key needs a "
                "certificate with the role `application`.",
     .args = {FOLDER},
     .options = {RELEASE},
     .example = "vtchain app publish shop --key alice",
     .run = vt_cmd_app_publish,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "app upgrade",
     .summary = "publish a new version of an application",
     .details = "Works like `app publish`, and upgrades the contracts that "
                "have changed. They keep their addresses and their storage. "
                "With an unchanged folder, it makes that version current again "
                "or binds it to a new certificate.",
     .args = {FOLDER},
     .options = {RELEASE},
     .example = "vtchain app upgrade shop --key alice",
     .run = vt_cmd_app_upgrade,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "app list",
     .summary = "list the applications of a chain",
     .options = {SCAN_OPTIONS},
     .example = "vtchain app list",
     .run = vt_cmd_app_list,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "app show",
     .summary = "show an application's state and its newest 20 versions",
     .args = {APPLICATION, APP_VERSION("show only this version")},
     .options = {LOOKUP_OPTIONS},
     .example = "vtchain app show shop 1.0.0 --proof",
     .run = vt_cmd_app_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "app verify",
     .summary = "check the proof of an application's version without a node",
     .args = {ARG("NAME", "the application"),
              ARG("NUMBER", "the number of the version"),
              FILE_ARG("PROOF", "what `app show --proof` printed")},
     .options = {GENESIS, RECOVERIES, PLUGINS},
     .example = "vtchain app verify shop 1 proof.json --genesis main.ini",
     .run = vt_cmd_app_verify},
    {.path = "app fetch",
     .summary = "download an application, and verify it against the chain",
     .details = "Nothing is written unless the whole bundle has the hash on "
                "the chain, lists the chain's contracts and keeps the rules "
                "for paths and sizes.",
     .args = {APPLICATION, APP_VERSION("the current one by default")},
     .options = {CHAIN, TIMEOUT,
                 PATH("out", "DIR", VT_COMPLETE_DIR,
                      "a new or empty folder; NAME by default"),
                 FLAG("source", "fetch the source instead of the bundle")},
     .example = "vtchain app fetch shop --out fetched",
     .run = vt_cmd_app_fetch,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "app pay",
     .summary = "buy calls or periods of an application, or pay its rent",
     .details = "`contract call --use-fee` pays for a single call in the same "
                "transaction. Anybody can pay the rent, which ends a "
                "suspension for unpaid rent.",
     .args = {APPLICATION},
     .options = {TX_OPTIONS, ACTION_OPTIONS,
                 STRING("use_fee", "MAX",
                        "most to pay for all calls or periods together"),
                 COUNT("count", "1", "1..1000000", "calls or periods to buy"),
                 COUNT("rent", "1", "1..36500",
                       "pay the rent that is owed and this many more days")},
     .example = "vtchain app pay shop --count 10 --use-fee 5 --key bob",
     .run = vt_cmd_app_pay,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "app rollback",
     .summary = "make another version of an application current",
     .details = "Restores that version's terms, web interface and contract "
                "code. The contracts' storage stays as it is, so the old code "
                "must be compatible with it.",
     .args = {APPLICATION, APP_VERSION("the previous one by default")},
     .options = {STEPS, FLAG("keep_contracts",
                             "leave the code of the contracts as it is")},
     .example = "vtchain app rollback shop 1.0.0 --key alice",
     .run = vt_cmd_app_rollback,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
