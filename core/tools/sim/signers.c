/* SPDX-License-Identifier: Apache-2.0
 *
 * signers.c - external signers that can be absent. Only the validators that a
 * `signer-down` fault names have one; the others sign with a key in memory.
 */
#include "base/status.h"
#include "plugin/external_key.h"
#include "sim/cluster.h"

static vt_status sign(struct vt_signer_key *key,
                      const struct vt_sign_request *request, uint8_t *out,
                      uint32_t *out_len, struct vt_err *err)
{
    const struct sim_node *node = (void *)key;
    struct vt_signer in_memory = node->signer;

    in_memory.external = NULL;
    return node->lot.is_signer_down
               ? vt_err_set(err, VT_E_IO, "the signer is down")
               : vt_signer_sign(&in_memory, request, out, out_len, err);
}

static void keep_node(struct vt_signer_key *key)
{
    (void)key;
}

/* Nothing asks for the public key, because no thread watches these signers. */
static const struct vt_signer_table table = {
    .size = VT_UPTO(struct vt_signer_table, sign),
    .flags = VT_SIGNER_HAS_VRF,
    .close = keep_node,
    .sign = sign};

vt_status vt_sim_signers_new(struct sim_cluster *c)
{
    const struct vt_sim_group members =
        vt_sim_plan_members(c->args->plan, VT_SIM_SIGNER_DOWN);

    for (uint32_t i = 0; i < c->slots; i++) {
        struct sim_node *node = &c->nodes[i];
        const struct vt_external_key_args args = {.uri = "sim:",
                                                  .scheme = node->signer.scheme,
                                                  .pk = node->signer.pk};

        if (!vt_sim_is_in(&members, node->member)) {
            continue;
        }
        node->signer.external =
            vt_external_key_new(&table, (void *)node, &args);
        if (node->signer.external == NULL) {
            return VT_E_NOMEM;
        }
    }
    return VT_OK;
}
