/* SPDX-License-Identifier: Apache-2.0
 *
 * policy.c - a light node's credentials, and the channel policy it applies to
 * its own clients. The policy is the data nodes' word, without proof: one that
 * lies about it could as well publish the chain itself.
 */
#include "light/inside.h"

#include <string.h>

/* The token goes only to data nodes that the operator named, never to one
 * found in the directory. */
static int sends_token(struct vt_light *light, const struct vt_source *source)
{
    const char *path = light->args.node->token_file;
    int is_named;

    (void)pthread_mutex_lock(&light->lock);
    is_named = source->was_listed;
    (void)pthread_mutex_unlock(&light->lock);
    return is_named && path != NULL && path[0] != '\0';
}

void vt_light_credentials(struct vt_light *light,
                          const struct vt_source *source,
                          struct vt_client_args *args)
{
    if (sends_token(light, source)) {
        args->files[VT_CLIENT_TOKEN] = light->args.node->token_file;
    }
    if (light->trust != NULL) {
        args->files[VT_CLIENT_CA] = light->args.node->ca_file;
    }
}

struct reports {
    unsigned open, listed, refused;
};

static vt_status ask_policy(struct vt_ask *ask, void *what)
{
    struct reports *reports = what;
    struct vt_json_maker params;
    struct vt_json *answer = NULL;
    int64_t code = 0;
    vt_status status;

    vt_ask_params(ask, &params);
    status = vt_ask_call(ask, "chain.channel", &params, 0, &answer);
    (void)vt_json_get_i64(vt_client_error(ask->client), "code", &code, NULL);
    if (status == VT_OK) {
        const int is_open =
            strcmp(vt_json_text_or(answer, "access", ""), "open") == 0;

        *(is_open ? &reports->open : &reports->listed) += 1;
    } else if (code == VT_RPC_ELSEWHERE &&
               !sends_token(ask->light, ask->source) &&
               !ask->light->setup->config->access.is_listed) {
        reports
            ->open++; /* another light node, which serves it without a token */
    } else if (status == VT_E_DENIED && code != VT_RPC_BUSY) {
        reports->refused++;
    }
    vt_json_free(answer);
    return status;
}

vt_status vt_light_policy(void *ctx)
{
    struct reports reports = {0};

    /* All are asked, because one that lags may not know of a change yet. */
    (void)vt_sources_each(ctx, ask_policy, &reports);
    if (reports.listed == 0 && reports.open > 0) {
        return VT_OK;
    }
    return reports.listed + reports.refused > 0 ? VT_E_DENIED : VT_E_IO;
}
