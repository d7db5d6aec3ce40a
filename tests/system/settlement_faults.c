/* SPDX-License-Identifier: Apache-2.0
 *
 * settlement_faults.c - what an adapter to another ledger may do to nobody else
 * while it has a process to itself: its option `fault` says which. Without one
 * it settles at once.
 */
#include <vt/adapter.h>
#include <vt/plugin.h>

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define PIECE (1u << 20)

struct vt_st {
    uint64_t fault;
    uint64_t count;
    uint8_t idem[32];
};

enum { CRASH = 1, LOOP, EAT, GARBAGE, SPY, DIAL };
static const struct vt_key keys[] = {
    {"fault", VT_T_ENUM, 0, "none", "none|crash|loop|eat|garbage|spy|dial",
     "What it does when it is given a block.", "0.1"},
};

static vt_status do_wrong(uint64_t fault)
{
    static const char garbage[200] = "\xc8\0\0\0@\0\0\0nonsense";
    static volatile int *nowhere;
    void *piece;

    switch (fault) {
    case CRASH:
        *nowhere = 1;
        break;
    case LOOP:
        while (nowhere == NULL) {
        }
        break;
    case EAT:
        while ((piece = malloc(PIECE)) != NULL) {
            memset(piece, 1, PIECE);
        }
        return VT_E_NOMEM;
    case GARBAGE:
        (void)send(3, garbage, sizeof garbage, 0);
        break;
    case SPY:
        (void)open("/etc/passwd", O_RDONLY);
        break;
    case DIAL:
        (void)socket(AF_INET, SOCK_STREAM, 0);
        break;
    default:
        break;
    }
    return VT_OK;
}

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_st **out, struct vt_err *err)
{
    struct vt_st *st = calloc(1, sizeof *st);

    (void)host;
    (void)err;
    *out = st;
    if (st == NULL) {
        return VT_E_NOMEM;
    }
    st->fault = cfg->u64(cfg, 0);
    return VT_OK;
}

static void destroy(struct vt_st *st)
{
    free(st);
}

static vt_status submit(struct vt_st *st, const struct vt_st_request *request,
                        struct vt_err *err)
{
    (void)err;
    memcpy(st->idem, request->idem, 32);
    st->count++;
    return do_wrong(st->fault);
}

static vt_status poll_notes(struct vt_st *st, uint64_t since, uint64_t *next,
                            vt_status (*put)(void *ctx,
                                             const struct vt_st_note *note),
                            void *ctx)
{
    struct vt_st_note note = {.size = VT_UPTO(struct vt_st_note, proof),
                              .kind = VT_ST_ANCHOR,
                              .is_final = 1};

    memcpy(note.idem, st->idem, 32);
    *next = st->count;
    return since < st->count ? put(ctx, &note) : VT_OK;
}

static vt_status check_proof(const struct vt_host *host,
                             const struct vt_cfg *cfg,
                             const struct vt_st_note *note, uint32_t *verdict,
                             struct vt_err *err)
{
    (void)host;
    (void)cfg;
    (void)note;
    (void)err;
    *verdict = VT_GOOD;
    return VT_OK;
}

static vt_status cost(struct vt_st *st, const struct vt_st_request *request,
                      uint8_t fee_be[32], struct vt_err *err)
{
    (void)st;
    (void)request;
    (void)err;
    memset(fee_be, 0, 32);
    fee_be[31] = 3;
    return VT_OK;
}

static const struct vt_settlement anchors = {
    .size = VT_UPTO(struct vt_settlement, cost),
    .retry_after_ns = 100000000,
    .create = create,
    .destroy = destroy,
    .submit = submit,
    .poll = poll_notes,
    .check_proof = check_proof,
    .cost = cost,
};
static const struct vt_adapter table = {
    .size = VT_UPTO(struct vt_adapter, audit), .anchors = &anchors};
static const struct vt_iface ifaces[] = {{VT_IF_ADAPTER, &table}};

VT_PLUGIN_DEFINE(faulty) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .protocol = 1,
    .id = "test.faulty",
    .name = "faulty",
    .version = "0.1",
    .vendor = "test",
    .license = "Apache-2.0",
    .url = "",
    .build = "",
    .ifaces = VT_TAB(ifaces),
    .keys = VT_TAB(keys),
};
