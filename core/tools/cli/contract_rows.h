/* SPDX-License-Identifier: Apache-2.0
 *
 * contract_rows.h - the table's rows about contracts. Included once, inside the
 * table of commands.c.
 */
#ifndef VT_CLI_CONTRACT_ROWS_H
#define VT_CLI_CONTRACT_ROWS_H

#define CONTRACT_INPUT                                                         \
    {                                                                          \
        "INPUT",                                                               \
            "a number (8 bytes, the highest first), 0x and bytes, or text; "   \
            "one "                                                             \
            "after the other",                                                 \
            VT_ARG_OPTIONAL | VT_ARG_MANY, VT_COMPLETE_NONE                    \
    }
#define CONTRACT_GAS                                                           \
    OPTION("gas", VT_T_UINT, 0, "1000000", NULL, "N", VT_COMPLETE_NONE,        \
           "units it may use; on a chain unused ones are not paid for")
#define CONTRACT_VALUE                                                         \
    TEXT("value", "0", "AMOUNT", VT_COMPLETE_NONE,                             \
         "whole units of the chain's token that go along")
#define CONTRACT_BYTECODE                                                      \
    TEXT("bytecode", "", "NAME", VT_COMPLETE_NONE,                             \
         "what code it is, where the chain runs several kinds: see "           \
         "`contracts` of `chain status --json`")

{.path = "contract publish",
 .summary = "put a contract on a chain",
 .details = "The chain's virtual machine checks the code and runs it once, "
            "with the input. Its publisher may upgrade it until it is sealed.",
 .args = {{"FILE", "the code", 0, VT_COMPLETE_FILE}, CONTRACT_INPUT},
 .options = {TX_OPTIONS, CONTRACT_GAS, CONTRACT_VALUE, CONTRACT_BYTECODE},
 .example = "vtchain contract publish counter.txt --chain gold --key alice",
 .run = vt_cmd_contract_publish,
 .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract upgrade",
     .summary = "put other code in the place of a contract's",
     .details = "Address and entries stay; every version can still be proven.",
     .args = {{"CONTRACT", "its address", 0, VT_COMPLETE_NONE},
              {"FILE", "the code", 0, VT_COMPLETE_FILE},
              CONTRACT_INPUT},
     .options = {TX_OPTIONS, CONTRACT_GAS, CONTRACT_VALUE, CONTRACT_BYTECODE},
     .example = "vtchain contract upgrade "
                "vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa counter.txt "
                "--chain gold --key alice",
     .run = vt_cmd_contract_upgrade,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract seal",
     .summary = "give up changing a contract, for ever",
     .args = {{"CONTRACT", "its address", 0, VT_COMPLETE_NONE}},
     .options = {TX_OPTIONS},
     .example = "vtchain contract seal "
                "vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa --chain gold "
                "--key alice",
     .run = vt_cmd_contract_seal,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract call",
     .summary = "have a contract do something",
     .details = "If it fails nothing of it stays, but for the fee.",
     .args = {{"CONTRACT", "its address", 0, VT_COMPLETE_NONE}, CONTRACT_INPUT},
     .options = {TX_OPTIONS, CONTRACT_GAS, CONTRACT_VALUE},
     .example = "vtchain contract call "
                "vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa 5 --chain gold "
                "--key alice",
     .run = vt_cmd_contract_call,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract ask",
     .summary = "ask a contract without a transaction",
     .details =
         "It runs on the node alone, on the newest state, and can change "
         "nothing.",
     .args = {{"CONTRACT", "its address", 0, VT_COMPLETE_NONE}, CONTRACT_INPUT},
     .options = {CHAIN, CONTRACT_GAS,
                 TEXT("caller", "", "ADDRESS", VT_COMPLETE_NONE,
                      "whom it takes for the caller")},
     .example = "vtchain contract ask "
                "vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa 0 --chain gold",
     .run = vt_cmd_contract_ask,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract show",
     .summary = "a contract: its owner, versions, balance",
     .args = {{"CONTRACT", "its address", 0, VT_COMPLETE_NONE}},
     .options = {CHAIN, TEXT("entry", "", "KEY", VT_COMPLETE_NONE,
                             "also what it keeps under this key: a number or "
                             "64 hexadecimal digits")},
     .example = "vtchain contract show "
                "vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa --chain gold",
     .run = vt_cmd_contract_show,
     .flags = VT_CLI_NEEDS_NODE},

#endif
