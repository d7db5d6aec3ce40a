/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.c - the contract commands' arguments, options and help.
 */
#include "cli/commands.h"
#include "modules/contracts/cli/bindings/bindings.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/sdk.h"

#define EXAMPLE_CONTRACT "vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa"
#define CONTRACT                                                               \
    ARG("CONTRACT",                                                            \
        "the contract's address, or the folder it was deployed from")
#define CODE FILE_ARG("FILE", "a contract's folder or package")
#define SOURCE                                                                 \
    {                                                                          \
        "DIR", "the contract's folder; the current one by default",            \
            VT_ARG_OPTIONAL, VT_COMPLETE_DIR                                   \
    }
#define WORDS(name, help)                                                      \
    {                                                                          \
        name, help, VT_ARG_OPTIONAL | VT_ARG_MANY, VT_COMPLETE_NONE            \
    }
#define INPUT(what)                                                            \
    WORDS("INPUT", what                                                        \
          ": words, key names for addresses, and JSON for lists and "          \
          "records. Without an interface: numbers (8 bytes, big-endian), 0x "  \
          "and hexadecimal bytes, or text; concatenated")
#define SENDING CHAIN, SIGNER, ENVELOPE_BUT_KEY
#define RUNNING                                                                \
    COUNT("gas", "1000000", NULL,                                              \
          "gas limit; unused gas is not charged. A package gets what it "      \
          "needs instead of the default"),                                     \
        TEXT("value", "0", "AMOUNT", VT_COMPLETE_NONE,                         \
             "amount to send along, in whole units"),                          \
        STRING("asset", "ASSET",                                               \
               "asset of --value instead of the token: a native symbol, "      \
               "ISSUER/SYMBOL or an id")
#define TAKES_INPUT (VT_CLI_NEEDS_NODE | VT_CLI_SIGNED_ARGS)

const struct vt_cli_command vt_cli_contract_commands[] = {
    {.path = "contract new",
     .summary = "create a contract's folder from a template",
     .details = "The folder gets the source, contract.ini and tests.",
     .args = {{"DIR", "a new or empty folder", 0, VT_COMPLETE_DIR}},
     .options = {OPTION("language", VT_T_ENUM, 0, "javascript",
                        VT_SDK_LANGUAGES, "NAME", VT_COMPLETE_NONE,
                        "programming language"),
                 OPTION("template", VT_T_ENUM, 0, "counter", "counter|token",
                        "NAME", VT_COMPLETE_NONE, "contract to start from")},
     .example = "vtchain contract new counter --language javascript",
     .run = vt_cmd_contract_new},
    {.path = "contract build",
     .summary = "build a contract's package",
     .details = "Runs the language's compiler, checks the interface, loads the "
                "code in the virtual machine and writes DIR/build/NAME.vtc. "
                "For JavaScript, TypeScript and Python, the package holds an "
                "image of the evaluated source. "
                "Other commands build by themselves when the source has "
                "changed. VTCHAIN_SDK_DIR names other SDKs than the installed "
                "ones.",
     .args = {SOURCE},
     .options = {PLUGINS},
     .example = "vtchain contract build counter",
     .run = vt_cmd_contract_build},
    {.path = "contract bindings",
     .summary = "write a typed client of a contract for a client SDK",
     .details = "Writes one source file with the contract's methods, records, "
                "enums and events. It asks a node only if CONTRACT is an "
                "address. Write the file again when the interface changes.",
     .args = {{"CONTRACT",
               "a contract's folder, package, interface in JSON or address; "
               "the current folder by default",
               VT_ARG_OPTIONAL, VT_COMPLETE_FILE}},
     .options = {OPTION("language", VT_T_ENUM, VT_KF_REQUIRED, NULL,
                        VT_BINDING_LANGUAGES, "NAME", VT_COMPLETE_NONE,
                        "language of the client"),
                 PATH("out", "FILE", VT_COMPLETE_FILE,
                      "write to this file, or into this folder, instead of "
                      "standard output"),
                 STRING("package", "NAME",
                        "package in Java and Go, or namespace in C#; it comes "
                        "from the contract's name by default"),
                 CHAIN, PLUGINS},
     .example = "vtchain contract bindings counter --language python",
     .run = vt_cmd_contract_bindings},
    {.path = "contract test",
     .summary = "run a contract's tests, without a node",
     .details = "Runs the *.test files in DIR and DIR/tests on a ledger inside "
                "this command. With --verbose it prints each step with its gas "
                "and logs. The manual's page contract-tests.md describes the "
                "steps.",
     .args = {SOURCE,
              {"FILE", "test files to run instead",
               VT_ARG_OPTIONAL | VT_ARG_MANY, VT_COMPLETE_FILE}},
     .options = {FLAG("on_chain", "run the steps on a node's chain, with your "
                                  "keys and real fees"),
                 FLAG("serve", "take steps as lines of JSON on standard input, "
                               "for unit tests in the contract's language"),
                 CHAIN, KEYS, PASSWORD_FILE, TIMEOUT, PLUGINS},
     .example = "vtchain contract test counter",
     .run = vt_cmd_contract_test},
    {.path = "contract deploy",
     .summary = "deploy a contract",
     .details = "Builds a folder, uploads what the chain lacks, and runs the "
                "contract's `init`. An interrupted upload continues when the "
                "command is repeated. The deployer can upgrade the contract "
                "until it is made immutable.",
     .args = {CODE, INPUT("the arguments of `init`")},
     .options = {SENDING, RUNNING,
                 FLAG("no_replace",
                      "fail if the folder is deployed to this chain already")},
     .example = "vtchain contract deploy counter --chain gold --key alice",
     .run = vt_cmd_package_deploy,
     .flags = TAKES_INPUT},
    {.path = "contract upload",
     .summary = "store a package on the chain without deploying it",
     .details =
         "For a deployment that a multisig account signs later. The "
         "pieces pay the minimum fee. A package that no contract uses is "
         "deleted after a day.",
     .args = {CODE},
     .options = {CHAIN, SIGNER, KEYS, PASSWORD_FILE, REQUEST_ID, TIMEOUT,
                 PLUGINS},
     .example = "vtchain contract upload counter --chain gold --key alice",
     .run = vt_cmd_package_upload,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract call",
     .summary = "call a contract in a transaction",
     .details = "A call to a package is simulated first, to estimate its gas. "
                "If it would fail, it is not sent unless --gas is given. A "
                "failed transaction is rolled back, but its fee is charged.",
     .args = {CONTRACT, INPUT("the method and its arguments")},
     .options = {SENDING, RUNNING, ACTION_OPTIONS},
     .example = "vtchain contract call " EXAMPLE_CONTRACT
                " add 5 --chain gold --key alice",
     .run = vt_cmd_contract_call,
     .flags = TAKES_INPUT},
    {.path = "contract query",
     .summary = "query a contract without a transaction",
     .details = "The query runs on one node against the latest state, at "
                "the present time, and changes nothing. A method that is not a "
                "view is simulated.",
     .args = {CONTRACT, INPUT("the method and its arguments")},
     .options = {CHAIN, RUNNING,
                 STRING("caller", "ADDRESS",
                        "address that the contract sees as the caller; for a "
                        "package also the name of a key"),
                 TEXT("key", "", "NAME", VT_COMPLETE_KEY,
                      "key whose address is the caller; nothing is signed"),
                 FLAG("all",
                      "follow `next` through all pages, and print their items"),
                 KEYS, PLUGINS},
     .example = "vtchain contract query " EXAMPLE_CONTRACT " get --chain gold",
     .run = vt_cmd_contract_ask,
     .flags = TAKES_INPUT},
    {.path = "contract show",
     .summary = "show a contract's status and interface, or its storage",
     .args = {CONTRACT, OPTIONAL_ARG("STORAGE", "list this storage instead"),
              WORDS("KEY", "the first parts of its keys, or a whole key")},
     .options = {CHAIN,
                 COUNT("count", "50", "1..100", "storage entries on a page"),
                 STRING("after", "CURSOR", "continue after an earlier page"),
                 STRING("entry", "KEY",
                        "for a draft VM, also show the storage entry with this "
                        "key: a number or 64 hexadecimal digits"),
                 KEYS, PLUGINS},
     .example = "vtchain contract show " EXAMPLE_CONTRACT " --chain gold",
     .run = vt_cmd_contract_show,
     .flags = TAKES_INPUT},
    {.path = "contract history",
     .summary = "list the changes of one stored key, newest first",
     .details = "Each block that changed the value is listed once, with the "
                "value at its end and the last transaction, timer or migration "
                "that wrote it. The list comes from the SQL index through the "
                "web service, and says from which block on it is complete.",
     .args = {CONTRACT, ARG("STORAGE", "the name of a cell or a map"),
              WORDS("KEY", "all parts of the key")},
     .options = {CHAIN, COUNT("count", "50", "1..200", "changes on a page"),
                 STRING("after", "CURSOR", "continue after an earlier page"),
                 STRING("explorer", "URL",
                        "address of the web service that reads the index; the "
                        "node's on 127.0.0.1 by default"),
                 KEYS, PLUGINS},
     .example =
         "vtchain contract history " EXAMPLE_CONTRACT " count --chain gold",
     .run = vt_cmd_contract_history,
     .flags = TAKES_INPUT},
    {.path = "contract timers",
     .summary = "list a contract's timers, and why any of them is kept",
     .details = "A timer that fails is kept. "
                "If AUTOMATIC is yes, it runs again when the cause ends; "
                "otherwise it needs `vtchain contract retry-timer`.",
     .args = {CONTRACT},
     .options = {CHAIN, COUNT("count", "50", "1..100", "timers on a page"),
                 STRING("after", "CURSOR", "continue after an earlier page")},
     .example = "vtchain contract timers " EXAMPLE_CONTRACT " --chain gold",
     .run = vt_cmd_contract_timers,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract verify",
     .summary = "check that a source gives a contract's code",
     .details = "Builds the folder and compares the package with the one that "
                "the contract runs. It names each tool, declaration and "
                "source file that differs. Building runs the language's tools "
                "on the source, "
                "so read a stranger's build settings first.",
     .args = {CONTRACT,
              {"DIR", "the contract's folder or package", 0, VT_COMPLETE_DIR}},
     .options = {CHAIN, PLUGINS},
     .example =
         "vtchain contract verify " EXAMPLE_CONTRACT " counter --chain gold",
     .run = vt_cmd_contract_verify,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract prove",
     .summary = "print a proof of what a contract stores under a key",
     .details = "It waits until a final block proves the present value. "
                "`contract verify-proof` checks the result without a node.",
     .args = {CONTRACT, ARG("STORAGE", "the name of a cell or a map"),
              WORDS("KEY", "all parts of the key")},
     .options = {CHAIN, TIMEOUT, KEYS, PLUGINS},
     .example =
         "vtchain contract prove " EXAMPLE_CONTRACT " count --chain gold",
     .run = vt_cmd_contract_prove,
     .flags = TAKES_INPUT},
    {.path = "contract verify-proof",
     .summary =
         "verify a proof from `contract prove` and show the stored value",
     .details = "Works offline. The proof shows the value at the time of one "
                "block; it may have changed since. Anybody can deploy a "
                "look-alike contract, so get the address, like the genesis "
                "file, from a source that you trust.",
     .args = {ARG("CONTRACT", "the contract's address"),
              FILE_ARG("FILE", "the proof, - for standard input")},
     .options = {GENESIS, RECOVERIES, PLUGINS},
     .example = "vtchain contract verify-proof " EXAMPLE_CONTRACT
                " proof.json --genesis gold.ini",
     .run = vt_cmd_contract_verify_proof},
    {.path = "contract upgrade",
     .summary = "replace the code of a contract",
     .details =
         "The address and the storage are kept. Every version remains "
         "provable. A package must keep the methods and stored types, "
         "unless it raises `data_version` and converts the data. The "
         "command follows such a migration to its end. If one has stopped, "
         "an upgrade with the same data version continues it.",
     .args = {CONTRACT, CODE, INPUT("the arguments of `migrate`")},
     .options = {SENDING, RUNNING,
                 FLAG("run_migrate", "run `migrate` although the deployed "
                                     "code has one too")},
     .example = "vtchain contract upgrade " EXAMPLE_CONTRACT
                " counter --chain gold --key alice",
     .run = vt_cmd_package_upgrade,
     .flags = TAKES_INPUT},
    {0}};
