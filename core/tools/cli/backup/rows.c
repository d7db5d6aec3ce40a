/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.c - the commands that save, check and restore a node's data.
 */
#include "cli/backup/commands.h"

#include "cli/backup/report.h"
#include "cli/backup/transfer.h"
#include "cli/commands.h"

/* clang-format off */
#define FOLDER {"FOLDER", "the folder of backups, or its S3 URL", 0, VT_COMPLETE_DIR}
/* clang-format on */
#define NUMBER                                                                 \
    COUNT("number", "0", "0..99999999",                                        \
          "the backup, as in `backup list`; the newest by default")

const struct vt_cli_command vt_cli_backup_commands[] = {
    {.path = "backup create",
     .summary = "add a backup of a node to a folder or to S3",
     .details = "It reads a running node through its API, with the rights read "
                "and administer, or a stopped one with --config. Only changes "
                "since the folder's last backup are stored. A backup is one "
                "consistent cut through all chains, with hosted files, access "
                "grants and cursors. It has no keys, certificates, passwords, "
                "tokens or node INI.",
     .args = {FOLDER},
     .options =
         {PATH("config", "FILE", VT_COMPLETE_FILE, "the INI of a stopped node"),
          FLAG("full", "make a backup that needs no earlier one"),
          FLAG("no_hosted_files", "leave out the hosted files"),
          DURATION("timeout", "2m", "1ms..3m",
                   "how long to wait for a chain that lags behind another"),
          FLAG("allow_conflicts",
               "write the backup even if its chains are inconsistent"),
          ONE_CHAIN, S3_OPTIONS, PLUGINS},
     .example = "vtchain backup create backups",
     .run = vt_cmd_backup_create,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {.path = "backup list",
     .summary = "list the backups in a folder",
     .args = {FOLDER},
     .options = {S3_OPTIONS},
     .example = "vtchain backup list backups",
     .run = vt_cmd_backup_list},
    {.path = "backup verify",
     .summary = "check a backup's checksums, blocks, states and moves",
     .details = "It names the moves between chains that a restore would "
                "double. It needs no node, no plugins and no free space.",
     .args = {FOLDER},
     .options = {NUMBER, ONE_CHAIN, S3_OPTIONS},
     .example = "vtchain backup verify backups",
     .run = vt_cmd_backup_verify},
    {.path = "backup restore",
     .summary = "restore a stopped node's chains from a backup",
     .details = "The backup is verified and copied into the storage plugins "
                "that the INI files name. The chains are then rolled forward "
                "with the blocks of the node's archive, later backups, the "
                "replaced data, and the archives and nodes that you name. "
                "Final blocks that are still missing are listed, and undone "
                "only with --accept-loss. A restored validator pauses its "
                "voting until it cannot contradict its earlier votes. Read the "
                "manual's page on backups first.",
     .args = {FOLDER, NODE_INI},
     .options = {NUMBER, ONE_CHAIN,
                 FLAG("replace", "set existing data aside instead of refusing"),
                 TEXT("archive", "", "LIST", VT_COMPLETE_DIR,
                      "further archives: folders or S3 URLs, comma-separated"),
                 STRING("survivor", "LIST",
                        "API addresses of running nodes, comma-separated"),
                 FLAG("no_roll_forward", "stop at the backup's last blocks"),
                 FLAG("accept_loss", "undo final blocks that are not restored"),
                 FLAG("pause_custody",
                      "pause custody even if no block is known to be lost"),
                 FLAG("enrolment", "also restore the requests to join, "
                                   "including those erased since the backup"),
                 NO_ROOM_CHECK, S3_OPTIONS, PLUGINS},
     .example = "vtchain backup restore backups node.ini",
     .run = vt_cmd_backup_restore},
    {.path = "archive verify",
     .summary = "read a whole archive, and list its damage and gaps",
     .details = "It checks every object, the chain of block ids, the receipts, "
                "the index and the snapshots, and exits with 1 if it finds "
                "damage or a gap. It checks no signatures, so compare the last "
                "block with a node's. The archive's node may be running.",
     .args = {FILE_ARG("SOURCE", "the archive's folder, or the INI of a node "
                                 "whose [archive] names a folder or bucket")},
     .options =
         {ONE_CHAIN,
          STRING("chain_id", "ID",
                 "only this chain, which the node need not have"),
          COUNT("from", "0", NULL,
                "begin at this segment of one chain, as the progress of an "
                "interrupted run showed it"),
          PLUGINS},
     .example = "vtchain archive verify node.ini",
     .run = vt_cmd_archive_verify},
    {.path = "chain keep-history",
     .summary = "let a node that has stopped at a fork keep its own history",
     .details = "From its next start, the node ignores the conflicting blocks "
                "that were made until now. What only they hold is undone. Read "
                "about forks on the manual's page on recovery first.",
     .args = {FILE_ARG("CONFIG", "the node's INI")},
     .options = {TEXT("chain", "main", "NAME", VT_COMPLETE_NONE,
                      "name of the chain"),
                 PLUGINS},
     .example = "vtchain chain keep-history node.ini",
     .run = vt_cmd_chain_keep_history},
    {.path = "db check",
     .summary = "look for damage in a stopped node's logs and states",
     .details = "It checks every checksum, the chain of blocks and the state "
                "root, and exits with 1 if it finds damage.",
     .args = {NODE_INI},
     .options = {ONE_CHAIN, PLUGINS},
     .example = "vtchain db check node.ini",
     .run = vt_cmd_db_check},
    {.path = "db repair",
     .summary = "mend the damage that `db check` finds",
     .details = "A damaged state is rebuilt from the log. A damaged log is cut "
                "before the damage, and the node fetches the rest from its "
                "peers when it starts. The old stores are kept.",
     .args = {NODE_INI},
     .options = {ONE_CHAIN,
                 FLAG("force", "cut the log although the node has no [peers]"),
                 PLUGINS},
     .example = "vtchain db repair node.ini",
     .run = vt_cmd_db_repair},
    {.path = "db migrate",
     .summary = "move a stopped node's chain to another storage plugin",
     .details = "It checks for room, copies the stores, compares the copy, and "
                "then changes the chain's INI in one step. The old stores are "
                "kept. If it is interrupted, run it again.",
     .args = {NODE_INI},
     .options = {OPTION("to", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..32",
                        "PLUGIN", VT_COMPLETE_STORAGE,
                        "the new storage plugin"),
                 OPTION("stores", VT_T_ENUM, 0, "all", "all|log|state", "WHICH",
                        VT_COMPLETE_NONE, "the stores to move"),
                 STRING("options", "INI",
                        "the plugin's options, such as `a = 8; b = 1s`"),
                 TEXT("chain", "main", "NAME", VT_COMPLETE_NONE,
                      "name of the chain"),
                 PATH("ini_out", "FILE", VT_COMPLETE_FILE,
                      "write the chain's new INI here, if the old one is "
                      "read-only or other nodes share it"),
                 NO_ROOM_CHECK, PLUGINS},
     .example = "vtchain db migrate node.ini --to leveldb --stores log",
     .run = vt_cmd_db_migrate},
    {0}};
