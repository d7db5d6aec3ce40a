/* SPDX-License-Identifier: Apache-2.0
 *
 * meanings.c - the table of meanings and units; see parameters.h.
 */
#include "config/chain_config.h"
#include "ledger/rules.h"
#include "modules/governance/parameters.h"

#include <string.h>
#include <strings.h>

enum unit {
    NONE, /* The type gives the unit, as for a duration, or there is none. */
    GAS_ASSET,
    TOKEN,
    PERCENT,
    THOUSANDTHS,
    TEN_MILLIONTHS,
    BLOCKS,
    EPOCHS,
    GAS
};

/* A name that ends in a dot stands for all others that begin with it. */
static const struct meaning {
    const char *name;
    enum unit unit;
    const char *en, *zh;
} meanings[] = {
    {"chain.rules", NONE, "Rule version", "规则版本"},
    {"chain.fee_min", GAS_ASSET, "Minimum fee per signature",
     "每个签名的最低手续费"},
    {"chain.block_max", NONE, "Largest block", "区块大小上限"},
    {"chain.tx_max", NONE, "Largest transaction", "交易大小上限"},
    {"chain.approvals", NONE, "Approvals needed (0: more than half)",
     "所需批准数（0 表示过半数）"},
    {"chain.engines", NONE, "Virtual machines for contracts", "合约虚拟机"},
    {"chain.settlements", NONE, "Adapters for new outside networks",
     "新外部网络可用的结算适配器"},
    {"chain.signatures", NONE, "Signature schemes", "签名方案"},
    {"chain.request_memory", NONE, "Time for which a request ID is remembered",
     "请求 ID 的保留时间"},
    {"chain.forget_request_keys", NONE, "Forget request IDs after that time",
     "到期后删除请求 ID"},
    {"chain.parent_age_max", NONE,
     "Time to go on without the parent chain (0: no limit)",
     "父链失联后继续受理的时间（0 表示不限）"},
    {"chain.empty_block_interval", NONE,
     "Time between empty blocks (0: no empty blocks)",
     "空区块的间隔（0 表示不出空块）"},
    {"economy.burn_rate", TEN_MILLIONTHS, "Burnt part of a token payment",
     "代币转账的销毁比例"},
    {"economy.burn_max", TOKEN, "Most that one payment burns",
     "单笔转账的销毁上限"},
    {"election.every", BLOCKS, "Time between elections (0: no elections)",
     "选举间隔（0 表示不选举）"},
    {"election.seats", NONE, "Validators to elect", "验证者席位数"},
    {"election.weights", NONE, "Voting power of validators",
     "验证者的投票权重"},
    {"election.candidate_stake", TOKEN, "Minimum own stake of a candidate",
     "候选人的最低自有质押"},
    {"election.unbond", BLOCKS, "Unbonding period", "解除质押的等待期"},
    {"election.presence", PERCENT,
     "Part of its blocks that a validator must propose to be re-elected",
     "验证者连任所需的最低出块率"},
    {"election.slash", THOUSANDTHS, "Own stake that misbehaviour forfeits",
     "作恶时罚没的自有质押比例"},
    {"election.jail", EPOCHS, "Exclusion of a slashed validator",
     "被罚验证者的禁选期"},
    {"contracts.gas_price", GAS_ASSET, "Price of a unit of gas",
     "每单位 gas 的价格"},
    {"contracts.block_gas", GAS, "Gas limit of a block", "区块的 gas 上限"},
    {"fees.transfer", GAS_ASSET, "Additional fee for a payment",
     "转账的附加手续费"},
    {"fees.asset", GAS_ASSET, "Fee for registering an asset", "注册资产的费用"},
    {"fees.contract", GAS_ASSET, "Fee for deploying or upgrading a contract",
     "部署或升级合约的费用"},
    {"fees.application", GAS_ASSET, "Fee for publishing an application",
     "发布应用的费用"},
    {"fees.rent", GAS_ASSET, "Rent per MiB, copy and day",
     "每 MiB 每副本每天的租金"},
    {"fees.data_share", PERCENT, "Data nodes' share of the fees",
     "数据节点的费用分成"},
    {"fees.data_reward", PERCENT, "Data nodes' share of the emission",
     "数据节点的发行分成"},
    {"fees.period", NONE, "Time between a data node's challenges",
     "数据节点的挑战间隔"},
    {"fees.warning", NONE, "Warning before a file's deposit ends",
     "文件押金用尽前的预警时间"},
    {"fees.grace", NONE, "Grace period after a file's deposit ends",
     "文件押金用尽后的宽限期"},
    {"exits.wind_down", NONE, "Time for which a closing subchain still runs",
     "子链关闭前继续运行的时间"},
    {"exits.challenge", NONE, "Time to answer an exit request",
     "回应退出请求的时限"},
    {"exits.claim_period", NONE, "Time to claim funds of a closed subchain",
     "子链关闭后的资金申领期"},
    {"exits.attest_every", NONE, "Time between a subchain's attestations",
     "子链状态证明的间隔"},
    {"permissions.transact", NONE, "Roles that may send transactions",
     "可发送交易的角色"},
    {"permissions.deploy", NONE,
     "Roles that may deploy contracts and applications",
     "可部署合约和应用的角色"},
    {"permissions.register_assets", NONE, "Roles that may register assets",
     "可注册资产的角色"},
    {"permissions.create_chains", NONE, "Roles that may register subchains",
     "可注册子链的角色"},
    {"governors.", NONE, "Governor", "治理者"},
    {"publishers.", NONE, "Pinned publisher of a plugin", "插件的指定发布者"},
    {"engine.", NONE, "Option of a virtual machine", "虚拟机选项"}};

struct vt_native_assets vt_native_assets_of(const struct vt_rules *rules)
{
    return (struct vt_native_assets){rules->token_name, rules->gas_name,
                                     rules->token_decimals,
                                     rules->gas_decimals};
}

static const struct vt_key *find_key(const char *name)
{
    const char *section;
    struct vt_tab table;

    for (uint32_t i = 0; (section = vt_chain_config_table(i, &table)); i++) {
        const size_t len = strlen(section);

        if (strncasecmp(name, section, len) != 0 || name[len] != '.') {
            continue;
        }
        for (uint32_t k = 0; k < table.count; k++) {
            const struct vt_key *key = VT_AT(struct vt_key, table, k);

            if (strcasecmp(name + len + 1, key->name) == 0) {
                return key;
            }
        }
    }
    return nullptr;
}

static struct vt_parameter with_unit(const struct vt_native_assets *assets,
                                     enum unit unit)
{
    const struct vt_native_assets a = *assets;
    const struct vt_parameter units[] = {
        [GAS_ASSET] = {.unit = {a.gas, a.gas}, .decimals = a.gas_decimals},
        [TOKEN] = {.unit = {a.token, a.token}, .decimals = a.token_decimals},
        [PERCENT] = {.unit = {"%", "%"}},
        [THOUSANDTHS] = {.unit = {"%", "%"}, .decimals = 1},
        [TEN_MILLIONTHS] = {.unit = {"%", "%"}, .decimals = 5},
        [BLOCKS] = {.unit = {"blocks", "个区块"}},
        [EPOCHS] = {.unit = {"epochs", "个纪元"}},
        [GAS] = {.unit = {"gas", "gas"}}};

    return units[unit];
}

struct vt_parameter vt_parameter_find(const struct vt_native_assets *assets,
                                      const char *name)
{
    struct vt_parameter p = {};

    for (size_t i = 0; i < sizeof meanings / sizeof *meanings; i++) {
        const struct meaning *m = &meanings[i];
        const size_t len = strlen(m->name);

        if (strncasecmp(name, m->name, len + (m->name[len - 1] != '.')) == 0) {
            p = with_unit(assets, m->unit);
            p.meaning = (struct vt_phrase){m->en, m->zh};
            break;
        }
    }
    p.key = find_key(name);
    return p;
}
