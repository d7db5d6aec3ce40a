/* SPDX-License-Identifier: Apache-2.0
 *
 * settlement_rows.h - the table's rows about other ledgers. Included once,
 * inside the table of commands.c.
 */
#ifndef VT_CLI_SETTLEMENT_ROWS_H
#define VT_CLI_SETTLEMENT_ROWS_H

{.path = "settlement list",
 .summary = "what other ledgers know of this node's chains",
 .details =
     "A row for each adapter in [settlements] of the node's INI: the last "
     "block that the other ledger has for good, and what is wrong.",
 .example = "vtchain settlement list",
 .run = vt_cmd_settlement_list,
 .flags = VT_CLI_NEEDS_NODE},
    {.path = "settlement proof",
     .summary = "save another ledger's proof that it knows a block",
     .details = "Of the last block it has for good. What is in the file, and "
                "who can check it without VTChain, its plugin's README says. "
                "Older ones lie in the node's data folder, settlements/NAME.",
     .args = {{"NAME", "of the settlement", 0, VT_COMPLETE_NONE},
              {"FILE", "to write", 0, VT_COMPLETE_FILE}},
     .example = "vtchain settlement proof notary block.tsr",
     .run = vt_cmd_settlement_proof,
     .flags = VT_CLI_NEEDS_NODE},

#endif
