/* SPDX-License-Identifier: Apache-2.0
 *
 * kit_rows.h - the table's rows for those who write plugins. Included once,
 * inside the table of commands.c.
 */
#ifndef VT_CLI_KIT_ROWS_H
#define VT_CLI_KIT_ROWS_H

{.path = "plugin new",
 .summary = "begin a plugin of your own: a whole project that works",
 .details =
     "Writes source, options, tests, build files and a README into a new "
     "folder. It needs no source of VTChain, only what is installed, and any "
     "C11 or C++20 compiler. The consensus engine is led by one member at a "
     "time, the store keeps its entries in memory and its changes in a file, "
     "the signature scheme is Ed448, the engine runs contracts in a small "
     "language of words, the settlement posts block ids to a ledger, the "
     "service writes events into a file.",
 .args = {{"KIND",
           "consensus, storage, signature, engine, settlement or service", 0,
           VT_COMPLETE_NONE},
          {"NAME", "small letters, digits and _; the file is NAME.so", 0,
           VT_COMPLETE_NONE},
          {"DIR", "folder to make; NAME by default", VT_ARG_OPTIONAL,
           VT_COMPLETE_DIR}},
 .options = {TEXT("vendor", "Example Vendor", "TEXT", VT_COMPLETE_NONE,
                  "who makes it"),
             TEXT("id", "", "ID", VT_COMPLETE_NONE,
                  "reverse DNS, never changed later; com.example.NAME by "
                  "default"),
             TEXT("license", "", "SPDX", VT_COMPLETE_NONE,
                  "SPDX expression for all files; LicenseRef-NAME by default, "
                  "which stands for terms of your own"),
             PLUGINS},
 .example = "vtchain plugin new consensus turbo --vendor 'Acme Ltd'",
 .run = vt_cmd_plugin_new},
    {.path = "plugin debug",
     .summary = "find a plugin's first breach of the contract, and what led "
                "to it",
     .details =
         "Runs the plugin behind the validating host and then through the "
         "suites of `plugin check --conformance` until something is wrong. "
         "Tells the rule that is broken, the call it happened in and the calls "
         "before; of an engine those of the same member, with its effects.",
     .args = {{"FILE", "path of a plugin", 0, VT_COMPLETE_FILE}},
     .options = {COUNT("calls", "6", "1..1000", "calls to show before it"),
                 COUNT("level", "5", "1..10", "tests up to this level"),
                 COUNT("seed", "1", NULL, "where chance comes from"),
                 TEXT("options", "", "INI", VT_COMPLETE_NONE,
                      "rows for the plugin's section, as `window = 8`, instead "
                      "of STEM.conform.ini")},
     .example = "vtchain plugin debug ./schnorr.so",
     .run = vt_cmd_plugin_debug},

#endif
