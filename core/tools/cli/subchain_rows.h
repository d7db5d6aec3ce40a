/* SPDX-License-Identifier: Apache-2.0
 *
 * subchain_rows.h - the table's rows about chains below others and their
 * members. Included once, inside the table of commands.c.
 */
#ifndef VT_CLI_SUBCHAIN_ROWS_H
#define VT_CLI_SUBCHAIN_ROWS_H

{.path = "chain create",
 .summary = "register a subchain; the nodes it names run it at once",
 .details =
     "Registers the INI below the chain of --chain. Nodes that are named "
     "there as members or guests check that they have its plugins and run "
     "it, as their [subchains] accept says; the command ends when the "
     "node it asked has done so, or has said why not. Who signs owns the "
     "registration; with an account of several keys they decide "
     "together.",
 .args = {{"NAME", "small letters, digits and hyphens", 0, VT_COMPLETE_NONE}},
 .options = {TX_OPTIONS,
             OPTION("ini", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "FILE",
                    VT_COMPLETE_FILE,
                    "what the chain begins with; its name is replaced"),
             TEXT("members", "", "LIST", VT_COMPLETE_NONE,
                  "`node1; node2; node5 = public key[, weight]`, instead "
                  "of the INI's [validators]; keys of the parent's members "
                  "are known"),
             TEXT("guests", "", "NODES", VT_COMPLETE_NONE,
                  "nodes that run it without a vote, `node7, node8`"),
             TEXT("ui", "", "TEXT", VT_COMPLETE_NONE,
                  "name or address of a template for programs"),
             FLAG("private", "register hashes only: members get the INI "
                             "from you and `chain join --ini`")},
 .example = "vtchain chain create gold --ini gold.ini --members 'node1; "
            "node2; node3; node4' --key alice",
 .run = vt_cmd_chain_create,
 .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain registry",
     .summary = "chains registered below a chain, and which run on this node",
     .options = {CHAIN},
     .example = "vtchain chain registry",
     .run = vt_cmd_chain_registry,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain ini",
     .summary = "the INI a subchain was registered with",
     .details = "With its members in it, as `tx verify --genesis` and `vtchain "
                "light` need it.",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN}},
     .options = {CHAIN},
     .example = "vtchain chain ini gold",
     .run = vt_cmd_chain_ini,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain join",
     .summary = "let this node run a subchain that names it",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_NONE}},
     .options = {CHAIN, PATH("ini", "FILE", VT_COMPLETE_FILE,
                             "for one that was registered without its INI")},
     .example = "vtchain chain join gold",
     .run = vt_cmd_chain_join,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain leave",
     .summary = "let this node run a subchain no longer",
     .details =
         "What it stored stays. A member that leaves is missing like one "
         "that is down: `chain remove-validator` first.",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN}},
     .options = {CHAIN},
     .example = "vtchain chain leave gold",
     .run = vt_cmd_chain_leave,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain resume-voting",
     .summary = "let a validator vote again after its data was restored",
     .details =
         "A validator whose data folder was emptied, copied or restored does "
         "not vote until that is safe, and then resumes by itself. Start the "
         "missing validators first. Use this command only if they cannot come "
         "back, or if you know that the folder lacks no vote: otherwise the "
         "validator can undo final transactions or lose stake. Votes in its "
         "vote record stay protected unless you discard the record.",
     .args = {{"NAME", "name of the chain", 0, VT_COMPLETE_CHAIN}},
     .options = {FLAG("discard_record",
                      "also allow votes that contradict lost ones")},
     .example = "vtchain chain resume-voting main",
     .run = vt_cmd_chain_resume_voting,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain add-member",
     .summary = "let more nodes run a subchain you registered",
     .details = "They follow it without a vote; for one see `chain "
                "add-validator`.",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN},
              {"NODE", "names of nodes", VT_ARG_MANY, VT_COMPLETE_NONE}},
     .options = {TX_OPTIONS},
     .example = "vtchain chain add-member gold node5 --key alice",
     .run = vt_cmd_chain_add_member,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain remove-member",
     .summary = "let nodes without a vote run a subchain no longer",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN},
              {"NODE", "names of nodes", VT_ARG_MANY, VT_COMPLETE_NONE}},
     .options = {TX_OPTIONS},
     .example = "vtchain chain remove-member gold node5 --key alice",
     .run = vt_cmd_chain_remove_member,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain archive",
     .summary = "end a subchain you registered, for good",
     .details =
         "Every node stops it as soon as this is final; what they stored "
         "stays.",
     .args = {{"NAME", "name of the subchain", 0, VT_COMPLETE_CHAIN}},
     .options = {TX_OPTIONS},
     .example = "vtchain chain archive gold --key alice",
     .run = vt_cmd_chain_archive,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain add-validator",
     .summary = "one member more decides a chain, from a height on",
     .details = "A `chain switch` to the members of now and this one; it tells "
                "whom that leaves. A subchain's new member runs it already: "
                "`chain add-member` comes first.",
     .args = {{"CHAIN", "name of the chain", 0, VT_COMPLETE_CHAIN},
              {"NODE",
               "`NAME = PUBLIC KEY[, WEIGHT]`, or the name of a member "
               "of --keys-from",
               0, VT_COMPLETE_NONE}},
     .options = {ENVELOPE, SWITCH_AT,
                 TEXT("keys_from", "main", "CHAIN", VT_COMPLETE_CHAIN,
                      "chain whose members' keys are known")},
     .example = "vtchain chain add-validator gold node4 --key alice",
     .run = vt_cmd_chain_add_validator,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "chain remove-validator",
     .summary = "one member less decides a chain, from a height on",
     .args = {{"CHAIN", "name of the chain", 0, VT_COMPLETE_CHAIN},
              {"NODE", "name of the member", 0, VT_COMPLETE_NONE}},
     .options = {ENVELOPE, SWITCH_AT},
     .example = "vtchain chain remove-validator gold node3 --key alice",
     .run = vt_cmd_chain_remove_validator,
     .flags = VT_CLI_NEEDS_NODE},

#endif
