/* SPDX-License-Identifier: Apache-2.0
 *
 * send.c - see send.h.
 */
#include "cli/send.h"

#include "cli/extension.h"
#include "ledger/module.h"

int vt_cli_send_as(struct vt_cli *cli, struct vt_cli_send send,
                   const void *record)
{
    /* The envelope's encoder explains a payload that is too large. */
    SCOPED_BUF payload = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);

    if (vt_record_encode(vt_tx_type_find(send.kind)->record, record,
                         &payload) != VT_OK) {
        return vt_cli_no_memory(cli);
    }
    send.chain = send.chain == NULL ? vt_cli_chain(cli) : send.chain;
    send.payload = vt_buf_view(&payload);
    return vt_cli_tx_send_as(cli, &send);
}

int vt_cli_send(struct vt_cli *cli, uint16_t kind, const void *record)
{
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        const struct vt_cli_extension *e = vt_cli_extensions[i];
        int is_sent = 0;
        const int code =
            e->send == NULL ? 0 : e->send(cli, kind, record, &is_sent);

        if (code != 0 || is_sent) {
            return code;
        }
    }
    return vt_cli_send_as(cli, (struct vt_cli_send){.kind = kind}, record);
}

int vt_cli_send_step(struct vt_cli *cli, struct vt_cli_key *key, uint16_t kind,
                     const void *record, int must_wait)
{
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_record_encode(vt_tx_type_find(kind)->record, record, &payload);
    return vt_cli_step(cli, key, kind, &payload, must_wait);
}
