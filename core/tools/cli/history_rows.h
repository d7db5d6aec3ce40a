/* SPDX-License-Identifier: Apache-2.0
 *
 * history_rows.h - the table's row about what has happened to somebody.
 * Included once, inside the table of commands.c.
 */
#ifndef VT_CLI_HISTORY_ROWS_H
#define VT_CLI_HISTORY_ROWS_H

{.path = "tx list",
 .summary = "final transactions of an address, an asset or a certificate",
 .details = "Newest first. The node must be a coordinator: `coordinator` in "
            "[node] roles.",
 .args = {{"ADDRESS", "sender or receiver", VT_ARG_OPTIONAL, VT_COMPLETE_NONE}},
 .options = {CHAIN,
             TEXT("asset", "", "ID", VT_COMPLETE_NONE,
                  "those about an asset that somebody issued"),
             TEXT("certificate", "", "ID", VT_COMPLETE_NONE,
                  "those about a node's certificate"),
             COUNT("count", "50", "1..200", "rows at most"),
             TEXT("before", "", "PLACE", VT_COMPLETE_NONE,
                  "older ones than those listed before")},
 .example = "vtchain tx list vt1qy9mws957qf3qegddpzvkfgwpjdm63t8hc0ug6lp",
 .run = vt_cmd_tx_list,
 .flags = VT_CLI_NEEDS_NODE},

#endif
