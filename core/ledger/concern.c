/* SPDX-License-Identifier: Apache-2.0
 *
 * concern.c - see concern.h.
 */
#include "ledger/concern.h"

#include "base/bytes.h"
#include "ledger/module.h"

enum subject { OF_ADDRESS = 1, OF_ASSET = 2, OF_CERTIFICATE = 3 };

static struct vt_concern name(enum subject kind, const uint8_t *id, size_t len)
{
    struct vt_concern concern = {{(uint8_t)kind}};

    memcpy(concern.b + 1, id, len);
    return concern;
}

void vt_concern_address(const struct vt_address *address,
                        struct vt_concern *out)
{
    *out = name(OF_ADDRESS, address->b, sizeof address->b);
}

void vt_concern_asset(const struct vt_hash *asset, struct vt_concern *out)
{
    *out = name(OF_ASSET, asset->b, sizeof asset->b);
}

void vt_concern_certificate(const struct vt_hash *id, struct vt_concern *out)
{
    *out = name(OF_CERTIFICATE, id->b, sizeof id->b);
}

void vt_concern_describe(const struct vt_describe *d, const char *key,
                         const struct vt_concern *concern)
{
    struct vt_address address;

    if (concern->b[0] == OF_ADDRESS) {
        memcpy(&address, concern->b + 1, sizeof address);
        vt_describe_address(d, key, address);
    } else {
        vt_describe_hex(d, key, vt_view_of(concern->b + 1, VT_HASH_LEN));
    }
}

static void add(const struct vt_concerns *d, struct vt_concern concern)
{
    d->add(d->ctx, &concern);
}

void vt_concerns_address(const struct vt_concerns *d, struct vt_address address)
{
    add(d, name(OF_ADDRESS, address.b, sizeof address.b));
}

void vt_concerns_asset(const struct vt_concerns *d, struct vt_hash asset)
{
    if (!vt_hash_eq(&asset, &vt_asset_token) &&
        !vt_hash_eq(&asset, &vt_asset_gas)) {
        add(d, name(OF_ASSET, asset.b, sizeof asset.b));
    }
}

void vt_concerns_certificate(const struct vt_concerns *d, struct vt_hash id)
{
    add(d, name(OF_CERTIFICATE, id.b, sizeof id.b));
}

void vt_concerns_visit(const struct vt_concerns *d)
{
    const struct vt_tx_type *type = vt_tx_type_find(d->tx->kind);
    union vt_any_record payload;

    vt_concerns_address(d, d->tx->sender);
    if (type != NULL &&
        vt_record_decode(type->record, d->tx->payload, &payload) == VT_OK) {
        type->concerns(d, &payload);
    }
}

/* ctx points to the wanted concern, and to NULL once that is found. */
static void match(void *ctx, const struct vt_concern *concern)
{
    const struct vt_concern **wanted = ctx;

    if (*wanted != NULL && memcmp(*wanted, concern, sizeof *concern) == 0) {
        *wanted = NULL;
    }
}

int vt_concern_is_of(const struct vt_concern *concern, const struct vt_tx *tx)
{
    vt_concerns_visit(&(struct vt_concerns){tx, match, &concern});
    return concern == NULL;
}
