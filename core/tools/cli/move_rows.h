/* SPDX-License-Identifier: Apache-2.0
 *
 * move_rows.h - the table's rows about assets between two chains. Included
 * once, inside the table of commands.c.
 */
#ifndef VT_CLI_MOVE_ROWS_H
#define VT_CLI_MOVE_ROWS_H

{.path = "move send",
 .summary = "send an amount to an account on another chain",
 .details =
     "It is locked on the chain of --chain and arrives on the other as an "
     "asset of the same symbol; sent back, that one is burnt and the locked "
     "one set free. Members of the subchain of the two vouch for what left. "
     "What does not arrive within its time comes back. The node must run both "
     "chains, and the subchain must be registered (`chain create`).",
 .args = {{"TO", "address there", 0, VT_COMPLETE_NONE},
          {"AMOUNT", "whole units, as 12.5", 0, VT_COMPLETE_NONE}},
 .options = {TX_OPTIONS, TO_CHAIN,
             TEXT("asset", "BVC", "ASSET", VT_COMPLETE_NONE,
                  "symbol of the token or gas asset, an id, or "
                  "ISSUER/SYMBOL"),
             OPTION("within", VT_T_DURATION_NS, 0, "1h", "1s..720h", "TIME",
                    VT_COMPLETE_NONE, "it arrives by then or comes back")},
 .example = "vtchain move send vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp 5 "
            "--to-chain gold --key alice",
 .run = vt_cmd_move_send,
 .flags = VT_CLI_NEEDS_NODE},
    {.path = "move finish",
     .summary = "let something arrive that is under way, or come back",
     .details = "Anybody may. What is left of its way costs no fee.",
     .args = {{"NUMBER", "as `move list` has it", 0, VT_COMPLETE_NONE}},
     .options = {TX_OPTIONS, TO_CHAIN},
     .example = "vtchain move finish 3 --to-chain gold --key alice",
     .run = vt_cmd_move_finish,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "move list",
     .summary = "what left a chain for another one",
     .options = {CHAIN, TO_CHAIN},
     .example = "vtchain move list --to-chain gold",
     .run = vt_cmd_move_list,
     .flags = VT_CLI_NEEDS_NODE},

#endif
