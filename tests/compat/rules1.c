/* SPDX-License-Identifier: Apache-2.0
 *
 * rules1.c - prints the codes, JSON and roots of seeded blocks, one JSON line
 * for each block. rules1.sh compares them with those of release 877ebae.
 *
 * Usage: rules1 SEEDS
 */
#include "support/workload.h"
#ifdef RELEASE
#include "api/show.h"
#endif

#include <stdio.h>
#include <stdlib.h>

#define BLOCKS 500u

static void describe(struct vt_json_maker *m, const struct vt_workload *w,
                     const struct vt_tx *tx)
{
    /* A light node describes transactions without the state. */
    const struct vt_state *state = w->block.height % 2 == 0 ? w->state : NULL;

#ifdef RELEASE
    vt_show_tx(m, NULL,
               &(struct vt_api_chain){.rules = w->rules, .config = w->config},
               state, tx);
#else
    vt_describe_tx(
        &(struct vt_describe){.json = m, .rules = w->rules, .state = state},
        NULL, tx);
#endif
}

static void print_block(const struct vt_workload *w)
{
    struct vt_buf line = VT_BUF_INIT(1u << 20);
    struct vt_json_maker m;
    struct vt_json *json;
    struct vt_hash root;

    vt_state_root(w->state, &root);
    vt_json_begin_array(&m);
    vt_json_put_hash(&m, NULL, &root);
    vt_json_put_hash(&m, NULL, &w->receipts_root);
    for (size_t i = 0; i < VT_WORKLOAD_TXS; i++) {
        vt_json_put_text(&m, NULL, vt_tx_code_name(w->codes[i]));
        /* Later kinds have a name now, but still no effect. */
        if (w->txs[i].kind <= VT_TX_CONTRACT && w->block.height < 100) {
            describe(&m, w, &w->txs[i]);
        }
    }
    if (vt_json_end(&m, &json) != VT_OK ||
        vt_json_print(json, 0, &line) != VT_OK) {
        abort();
    }
    (void)puts(vt_buf_text(&line));
    vt_json_free(json);
    vt_buf_fini(&line);
}

int main(int argc, char **argv)
{
    struct vt_workload w;

    for (uint64_t seed = 1; argc == 2 && seed <= strtoull(argv[1], NULL, 10);
         seed++) {
        vt_workload_init(&w, seed);
        while (w.block.height < BLOCKS) {
            vt_workload_step(&w);
            print_block(&w);
        }
        vt_workload_fini(&w);
    }
    return argc != 2;
}
