/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_hosting.c - does a registrar's work for the data nodes of a
 * development network, as `vtchain data-node add` with the key alice would.
 */
#include "base/bytes.h"
#include "cli/dev/devnet.h"
#include "cli/node.h"
#include "cli/send.h"
#include "modules/hosting/cli/data_nodes.h"
#include "modules/hosting/service/data_service.h"

#include <unistd.h>

_Static_assert(VT_DEVNET_CHAINS_MAX <= 64, "a bit for each chain");

/* A subchain begins without registrars, and alice is its governor. */
static int have_registrar(struct vt_cli *cli, struct vt_cli_key *key)
{
    const struct vt_tx_registrars set = {
        1, vt_view_of(&key->file->address, sizeof key->file->address)};
    SCOPED_JSON answer = vt_cli_ask_chain(cli, "chain.registrars");
    int code = cli->exit_code;

    if (answer != NULL &&
        vt_json_count(vt_json_at(answer, "registrars")) == 0) {
        code = vt_cli_send_step(cli, key, VT_TX_REGISTRARS, &set, 1);
    }
    return code;
}

int vt_devnet_add_data_nodes(struct vt_cli *cli, const struct vt_devnet *net)
{
    struct vt_cli_key key = {0};
    int code = vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, &key);

    if (code == 0) {
        code = have_registrar(cli, &key);
    }
    for (uint32_t i = 0; i < net->node_count && code == 0; i++) {
        char certificate[PATH_MAX];

        (void)snprintf(certificate, sizeof certificate, "%s/%s/node.crt",
                       net->dir, net->nodes[i].name);
        code = vt_cli_data_node_add(cli, &key, certificate, 0);
    }
    vt_cli_key_free(&key);
    return code;
}

static int set_up(struct vt_cli *cli, const struct vt_devnet *net,
                  const char *unused)
{
    (void)unused;
    return vt_devnet_add_data_nodes(cli, net);
}

/* A node's data service makes a chain's folder when that lists a file. */
void vt_devnet_host_files(const struct vt_cli *cli, const struct vt_devnet *net,
                          uint64_t *done)
{
    const struct vt_devnet_node *node = vt_devnet_running_node(net);

    for (uint32_t i = 0; i < net->chain_count; i++) {
        const struct vt_devnet_job job = {
            .command = {"data-node", "add", "node.crt"},
            .chain = net->chains[i].name,
            .run = set_up,
            .failure = "gets no data nodes"};
        char folder[PATH_MAX];

        (void)snprintf(folder, sizeof folder,
                       "%s/%s/data/" VT_DATA_SERVICE_DIR "/%s", net->dir,
                       node->name, net->chains[i].name);
        if ((*done >> i & 1) == 0 && access(folder, F_OK) == 0) {
            *done |= UINT64_C(1) << i;
            vt_devnet_as_alice(cli, net, &job);
        }
    }
}
