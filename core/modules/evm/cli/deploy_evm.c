/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_evm.c - the keys `evm` and `evm_port` of a deployment's chains.
 */
#include "base/typed.h"
#include "cli/net/deploy.h"
#include "cli/net/net_node.h"
#include "cli/plugins.h"
#include "modules/evm/cli/networks.h"

#include <string.h>

struct choice {
    struct vt_doc_row *flag, *port_row; /* NULL if not given */
    int is_on;
    uint64_t port; /* 0 for none */
};

/* Returns NULL, or the row that is wrong. */
static const struct vt_doc_row *read_choice(
    const struct vt_deployment *d, const struct vt_deployment_chain *chain,
    struct choice *out)
{
    struct vt_err err = VT_ERR_INIT;

    *out = (struct choice){
        .flag = vt_doc_find(&d->source, chain->section, "evm"),
        .port_row = vt_doc_find(&d->source, chain->section, "evm_port")};
    if (out->flag != NULL &&
        vt_typed_bool(out->flag->value, &out->is_on, &err) != VT_OK) {
        return out->flag;
    }
    return out->port_row != NULL && (!out->is_on ||
                                     vt_typed_u64(out->port_row->value,
                                                  &out->port, &err) != VT_OK ||
                                     out->port == 0 || out->port > UINT16_MAX)
               ? out->port_row
               : NULL;
}

static int is_port_taken(const struct vt_deployment *d, size_t chain,
                         uint64_t port)
{
    const uint64_t hosts = d->chains[chain].hosts;
    int is_taken = (d->pages.hosts & hosts) != 0 &&
                   (port == d->pages.site.port || port == d->pages.wallet.port);

    for (size_t i = 0; i < d->inventory.count; i++) {
        is_taken |= (hosts & VT_HOST_BIT(i)) != 0 &&
                    (port == d->inventory.hosts[i].port ||
                     port == d->inventory.hosts[i].api_port);
    }
    for (size_t i = 0; i < chain; i++) {
        struct choice other;

        (void)read_choice(d, &d->chains[i], &other);
        is_taken |= (d->chains[i].hosts & hosts) != 0 && port == other.port;
    }
    return is_taken;
}

/* Adds an item to a list of [chain], whose value may still be the default. */
static void extend(struct vt_doc *source, const char *section, const char *key,
                   const char *fallback, const char *item)
{
    if (vt_doc_find(source, section, key) == NULL) {
        vt_doc_set(source, section, key, "%s", fallback);
    }
    vt_doc_extend(source, section, key, item);
}

static int expand(struct vt_deploy *run, size_t index)
{
    struct vt_deployment *d = &run->file;
    const char *section = d->chains[index].section;
    struct choice c;
    const struct vt_doc_row *wrong = read_choice(d, &d->chains[index], &c);
    const char *missing = c.is_on ? vt_evm_missing_plugin(run->registry) : NULL;

    if (wrong != NULL) {
        return vt_cli_bad_input(run->cli,
                                "%s: write `evm = on` or `evm = off`, and only "
                                "with the first a port, as in `evm_port = "
                                "8545`",
                                wrong->where);
    }
    if (missing != NULL) {
        return vt_cli_bad_input(run->cli, "%s: evm " VT_EVM_MISSING_TEXT,
                                d->chains[index].where, missing);
    }
    if (c.port_row != NULL) {
        c.port_row->is_taken = 1;
        if (is_port_taken(d, index, c.port)) {
            return vt_cli_bad_input(run->cli,
                                    "%s: a host of this chain uses that port "
                                    "already; choose another",
                                    c.port_row->where);
        }
    }
    if (c.flag != NULL) {
        c.flag->is_taken = 1;
    }
    if (c.is_on) {
        extend(&d->source, section, "engines", vt_cli_default_vm(run->registry),
               "evm");
        extend(&d->source, section, "signatures", "schnorr", "secp256k1");
    }
    return 0;
}

int vt_evm_net_expand(struct vt_deploy *run)
{
    int code = 0;

    for (size_t i = 0; i < run->file.chain_count && code == 0; i++) {
        code = expand(run, i);
    }
    return code;
}

/* The port has the certificate of the node's API. */
static void add_port(const struct vt_net_node *node, const char *section,
                     uint64_t port, struct vt_doc *ini)
{
    vt_doc_set(ini, section, "listen", "%s:%u",
               vt_net_listen_address(&node->network->hosts[node->index]),
               (unsigned)port);
    vt_doc_set(ini, section, "certificate", "api.crt");
    vt_doc_set(ini, section, "certificate_key", "tls.key");
    vt_net_node_own_api(node, section, "node", ini);
}

void vt_evm_net_host(const struct vt_deploy *run, size_t host,
                     struct vt_doc *ini)
{
    const struct vt_deployment *d = &run->file;
    const struct vt_net_node node = {.network = &d->inventory, .index = host};

    for (size_t i = 0; i < d->chain_count; i++) {
        const struct vt_deployment_chain *chain = &d->chains[i];
        char section[64];
        struct choice c;

        (void)read_choice(d, chain, &c);
        if (!c.is_on || (chain->hosts & VT_HOST_BIT(host)) == 0) {
            continue;
        }
        (void)snprintf(section, sizeof section, "service.eth%s%s",
                       i == 0 ? "" : "-", i == 0 ? "" : chain->name);
        vt_doc_set(ini, "services", strchr(section, '.') + 1, "ethrpc");
        vt_doc_set(ini, section, "chains", "%s", chain->name);
        if (c.port != 0) {
            add_port(&node, section, c.port, ini);
        }
    }
}
