/* SPDX-License-Identifier: Apache-2.0
 *
 * learn.c - more data nodes, from the directory of those we know. Each entry is
 * signed by the node that it is about, so nobody can send us to others than the
 * network's authority has let in.
 */
#include "light/inside.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/signed.h"
#include "wire/notice.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define AGAIN_NS (60 * UINT64_C(1000000000))
#define SOON_NS (2 * UINT64_C(1000000000)) /* as long as there is nobody */

vt_status vt_light_trust(struct vt_light *light, struct vt_err *err)
{
    const char *ca = light->args.node->ca_file;
    char crl[4096];

    if (ca == NULL || access(ca, F_OK) != 0) {
        return VT_OK; /* it stays with those it was told of */
    }
    light->trust = vt_trust_new();
    return light->trust == NULL
               ? vt_err_set(err, VT_E_NOMEM, "no memory for an authority")
               : vt_trust_load(light->trust, ca,
                               vt_trust_crl_in_use(light->args.node, crl), err);
}

/* Sources are never taken away: others may be asking them. */
static void add(struct vt_light *light, const char *name, const char *address)
{
    (void)pthread_mutex_lock(&light->lock);
    if (vt_source_find(light, address) == light->source_count &&
        light->source_count < VT_PEERS_MAX) {
        struct vt_source *s = &light->sources[light->source_count];

        (void)snprintf(s->name, sizeof s->name, "%s", name);
        (void)snprintf(s->address, sizeof s->address, "%s", address);
        light->source_count++;
        vt_log("light", VT_LOG_INFO,
               "%s: %s (%s) serves it, too, says the directory",
               light->args.name, name, address);
    }
    (void)pthread_mutex_unlock(&light->lock);
}

/* A signer whom our file of authorities does not know is passed over: the data
 * node may know more of them. */
static vt_status take(struct vt_ask *ask, const struct vt_json *row)
{
    struct vt_light *light = ask->light;
    const int64_t now_ms = vt_clock_wall_ms();
    struct vt_buf raw = VT_BUF_INIT(VT_SIGNED_MAX);
    struct vt_cert_info signer;
    struct vt_notice notice;
    struct vt_view bytes = {NULL, 0};
    vt_status status = vt_json_get_hex(row, "signed", &raw, &ask->err);

    if (status == VT_OK) {
        status = vt_signed_open(light->trust, VT_NOTICE_TAG, vt_buf_view(&raw),
                                &bytes, &signer, &ask->err);
    }
    if (status == VT_OK) {
        status = vt_notice_decode(bytes, &notice);
    }
    if (status == VT_OK &&
        vt_hash_eq(&notice.chain_id, &light->ground.chain_id) &&
        (notice.roles & signer.roles & (VT_ROLE_DATA | VT_ROLE_COORDINATOR)) !=
            0 &&
        notice.expires_ms > now_ms && signer.not_after_ms > now_ms) {
        add(light, signer.subject, notice.address);
    }
    vt_buf_fini(&raw);
    if (status == VT_E_DENIED) {
        return VT_OK;
    }
    return status == VT_E_NOMEM || status == VT_OK
               ? status
               : vt_err_set(&ask->err, VT_E_CORRUPT,
                            "an entry of its directory is malformed");
}

static vt_status ask_directory(struct vt_ask *ask, void *what)
{
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    vt_status status;

    (void)what;
    vt_ask_params(ask, &m);
    status = vt_ask_call(ask, "chain.directory", &m, 0, &answer);
    for (size_t i = 0; i < vt_json_count(answer) && status == VT_OK; i++) {
        status = take(ask, vt_json_item(answer, i));
    }
    vt_json_free(answer);
    return status;
}

void vt_light_learn(struct vt_light *light)
{
    struct vt_far_answer out = {.code = 0};
    const uint64_t now_ns = vt_clock_mono_ns();
    int is_due;

    (void)pthread_mutex_lock(&light->lock);
    is_due = light->trust != NULL && now_ns >= light->learn_at_ns;
    if (is_due) {
        light->learn_at_ns =
            now_ns + (light->source_count > light->args.node->peer_count
                          ? AGAIN_NS
                          : SOON_NS);
    }
    (void)pthread_mutex_unlock(&light->lock);
    if (is_due) {
        (void)vt_sources_ask(light, ask_directory, NULL, &out);
        vt_far_forget(&out);
    }
}
