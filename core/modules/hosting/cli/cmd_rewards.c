/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_rewards.c - shows what the data nodes have earned.
 */
#include "cli/ca/ca.h"
#include "cli/commands.h"
#include "cli/node.h"
#include "cli/table.h"
#include "modules/hosting/cli/files_inside.h"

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
    const uint64_t end_ms = vt_json_u64_or(rewards, "period.end_ms", 0);
    char date[32];

    (void)vt_table_fields(rewards, VT_COLUMNS(fields), stdout);
    if (end_ms != 0) {
        vt_cli_date((int64_t)end_ms, date);
        (void)printf("paid out at   %s UTC\n", date);
    }
    (void)putchar('\n');
    (void)vt_table_array(vt_json_at(rewards, "nodes"), VT_COLUMNS(columns),
                         "no data nodes; the proposers keep all fees", stdout);
}

static int put_value(struct vt_cli *cli, const char *method, const char *key,
                     struct vt_json_maker *m)
{
    struct vt_json *answer = vt_cli_ask_chain(cli, method);

    vt_json_open_object(m, key);
    vt_json_put_members(m, vt_json_at(answer, "value"));
    vt_json_close(m);
    vt_json_free(answer);
    return answer == NULL ? cli->exit_code : 0;
}

static int put_node(void *m, const struct vt_json *node)
{
    vt_json_put(m, NULL, node);
    return 0;
}

static int put_nodes(struct vt_cli *cli, struct vt_json_maker *m)
{
    int code;

    vt_json_open_array(m, "nodes");
    code = vt_cli_scan(cli, "hosting.nodes", put_node, m);
    vt_json_close(m);
    return code;
}

static int cmd_rewards(struct vt_cli *cli)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    if (put_value(cli, "hosting.period", "period", &m) != 0 ||
        put_value(cli, "hosting.pool", "pool", &m) != 0 ||
        put_nodes(cli, &m) != 0) {
        vt_json_free(vt_cli_made(cli, &m));
        return cli->exit_code;
    }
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
