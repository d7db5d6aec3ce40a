/* SPDX-License-Identifier: Apache-2.0
 *
 * check_newplugin.c - a block's id goes to the ledger, its receipt comes back
 * and proves that block and no other.
 */
#include <vt/adapter.h>
#include <vt/plugin.h>

#include <stdio.h>
#include <string.h>

extern const struct vt_plugin VT_PLUGIN_SYMBOL(newplugin);

/* ---- a host and a ledger for the test ------------------------------------ */

static int is_busy;

static vt_status ask(const struct vt_host *host,
                     const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *answer,
                     struct vt_err *err)
{
    (void)host;
    (void)err;
    *http_status = is_busy ? 503 : 200;
    (void)answer->write(answer, "kept: ", 6);
    return answer->write(answer, request->body.ptr, request->body.len);
}

static const struct vt_svc_net net = {sizeof net, 0, ask};

static const void *service(const struct vt_host *host, const char *id,
                           uint32_t min_size)
{
    (void)host;
    (void)min_size;
    return strcmp(id, VT_SVC_HTTP) == 0 ? &net : NULL;
}

static struct vt_view text(const struct vt_cfg *cfg, uint32_t key)
{
    static const char url[] = "http://ledger.example/";
    const struct vt_view view = {(const uint8_t *)url, sizeof url - 1};

    (void)cfg;
    (void)key;
    return view;
}

/* ---- the test ------------------------------------------------------------ */

static const struct vt_host host = {sizeof host, 1,    0,      "test",
                                    "0",         NULL, service};
static const struct vt_cfg cfg = {sizeof cfg, 0, NULL, NULL, NULL, text};
static const struct vt_settlement *table;
static int notes;

static vt_status on_note(void *ctx, const struct vt_st_note *note)
{
    struct vt_err err = {sizeof err, 0, ""};
    struct vt_st_note other = *note;
    uint32_t good = VT_BAD;
    uint32_t bad = VT_GOOD;

    (void)ctx;
    other.idem[0] ^= 1;
    if (note->is_final != 1 ||
        table->check_proof(&host, &cfg, note, &good, &err) != VT_OK ||
        table->check_proof(&host, &cfg, &other, &bad, &err) != VT_OK ||
        good != VT_GOOD || bad != VT_BAD) {
        return VT_E_INTERNAL;
    }
    notes++;
    return VT_OK;
}

int main(void)
{
    const struct vt_iface *iface =
        VT_AT(struct vt_iface, VT_PLUGIN_SYMBOL(newplugin).ifaces, 0);
    struct vt_st_request request;
    struct vt_err err = {sizeof err, 0, ""};
    struct vt_st *st = NULL;
    uint64_t next = 0;

    memset(&request, 0, sizeof request);
    request.size = sizeof request;
    request.kind = VT_ST_ANCHOR;
    request.idem[0] = 0xab;
    table = ((const struct vt_adapter *)iface->table)->anchors;
    if (table->create(&host, &cfg, &st, &err) != VT_OK) {
        (void)printf("FAIL: create: %s\n", err.text);
        return 1;
    }
    is_busy = 1;
    if (table->submit(st, &request, &err) != VT_E_IO) {
        (void)printf("FAIL: a busy ledger is no reason to try again\n");
        return 1;
    }
    is_busy = 0;
    if (table->submit(st, &request, &err) != VT_OK ||
        table->poll(st, 0, &next, on_note, NULL) != VT_OK ||
        table->poll(st, next, &next, on_note, NULL) != VT_OK || notes != 1) {
        (void)printf("FAIL: %d receipts: %s\n", notes, err.text);
        return 1;
    }
    table->destroy(st);
    return 0;
}
