/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_rewards.c - shows what the data nodes have earned.
 */
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/table.h"

static void print_rewards(const struct vt_json *rewards)
{
    static const struct vt_column fields[] = {
        {"period", "period.number", 0},
        {"bytes proven", "period.proven_bytes", 0},
        {"pool", "pool.amount", 0}};
    static const struct vt_column columns[] = {
        {"DATA NODE", "account", 0},
        {"BYTES PROVEN", "proven_bytes", 1},
        {"LAST REWARD", "last_reward", 1},
        {"EARNED", "earned", 1},
        {"URL", "url", 0}};

    (void)vt_table_fields(rewards, VT_COLUMNS(fields), stdout);
    if (vt_json_u64_or(rewards, "period.end_ms", 0) != 0) {
        vt_json_show(rewards, "paid out at   {period.end_ms:date} UTC\n");
    }
    (void)putchar('\n');
    (void)vt_table_array(vt_json_at(rewards, "nodes"), VT_COLUMNS(columns),
                         "no data nodes; the proposers keep all fees", stdout);
}

static int cmd_rewards(struct vt_cli *cli)
{
    SCOPED_JSON period = NULL;
    SCOPED_JSON pool = NULL;
    SCOPED_JSON nodes = NULL;
    struct vt_json_maker m;

    if (vt_cli_look_up(cli, "hosting.period", &period, NO_MEMBERS) != 0 ||
        vt_cli_look_up(cli, "hosting.pool", &pool, NO_MEMBERS) != 0 ||
        vt_cli_scan(cli, "hosting.nodes", &nodes, NO_MEMBERS) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    vt_json_put_object(&m, "period", MEMBERS_OF(period));
    vt_json_put_object(&m, "pool", MEMBERS_OF(pool));
    vt_json_put(&m, "nodes", nodes);
    return vt_cli_show(cli, vt_cli_made(cli, &m), print_rewards);
}

const struct vt_cli_command vt_cli_rewards_commands[] = {
    {.path = "rewards",
     .summary = "show the reward pool and what each data node has earned",
     .details = "At the end of a period, the pool is divided by the bytes that "
                "each node has proven. Earnings include shares of use fees; "
                "`vtchain app list` shows what applications have earned.",
     .options = {CHAIN},
     .example = "vtchain rewards",
     .run = cmd_rewards,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
