/* SPDX-License-Identifier: Apache-2.0
 *
 * missing.c - see missing.h.
 */
#include "ledger/missing.h"

#include "base/bytes.h"
#include "base/status.h"

const struct vt_missing_module *vt_missing_kind(uint16_t kind)
{
    for (const struct vt_missing_module *m = vt_missing_modules;
         m->code != VT_TX_DONE; m++) {
        for (size_t i = 0; m->kinds[i] != 0; i++) {
            if (m->kinds[i] == kind) {
                return m;
            }
        }
    }
    return NULL;
}

const struct vt_missing_module *vt_missing_callable(struct vt_view name)
{
    for (const struct vt_missing_module *m = vt_missing_modules;
         m->code != VT_TX_DONE; m++) {
        for (size_t i = 0; m->callable[i] != NULL; i++) {
            if (vt_view_eq(name, vt_view_str(m->callable[i]))) {
                return m;
            }
        }
    }
    return NULL;
}

int vt_exec_lacks(struct vt_exec *x, const struct vt_missing_module *module)
{
    /* The mempool could keep a transaction until after a rule upgrade. */
    if (module == NULL ||
        (module->since > x->rules->version && !x->is_admission)) {
        return 0;
    }
    if (x->store->failed == VT_OK) {
        x->missing = module;
    }
    return vt_store_fail(x->store, VT_E_UNSUPPORTED);
}

const char *vt_exec_failure_text(const struct vt_exec *x, vt_status status)
{
    return x == NULL || x->missing == NULL ? vt_status_text(status)
                                           : vt_tx_code_text(x->missing->code);
}

const struct vt_missing_module *vt_missing_entry(enum vt_ledger_kind ledger,
                                                 struct vt_view entry)
{
    for (const struct vt_missing_module *m = vt_missing_modules;
         m->code != VT_TX_DONE; m++) {
        const struct vt_view tags = m->tags[ledger];

        if (tags.len > 0 && entry.len > 0 &&
            memchr(tags.ptr, entry.ptr[0], tags.len) != NULL) {
            return m;
        }
    }
    return NULL;
}

vt_status vt_missing_check_entry(enum vt_ledger_kind ledger,
                                 struct vt_view entry, struct vt_err *err)
{
    const struct vt_missing_module *m = vt_missing_entry(ledger, entry);

    return m == NULL ? VT_OK
                     : vt_err_set(err, VT_E_UNSUPPORTED,
                                  "the state cannot be loaded: %s",
                                  vt_tx_code_text(m->code));
}

static int has_missing_tags(enum vt_ledger_kind ledger)
{
    const struct vt_missing_module *m = vt_missing_modules;

    while (m->code != VT_TX_DONE && m->tags[ledger].len == 0) {
        m++;
    }
    return m->code != VT_TX_DONE;
}

struct search {
    enum vt_ledger_kind ledger;
    vt_status status;
    struct vt_err *err;
};

static int visit(void *ctx, const struct vt_hash *key, struct vt_view entry)
{
    struct search *s = ctx;

    (void)key;
    s->status = vt_missing_check_entry(s->ledger, entry, s->err);
    return s->status != VT_OK;
}

vt_status vt_missing_check_state(const struct vt_state *state,
                                 struct vt_err *err)
{
    struct search s = {.err = err};

    for (; s.ledger < VT_LEDGER_COUNT && s.status == VT_OK; s.ledger++) {
        if (!has_missing_tags(s.ledger)) {
            continue;
        }
        vt_state_walk(state, s.ledger, visit, &s);
        if (vt_state_failure(state) != VT_OK) {
            return vt_err_set(err, vt_state_failure(state),
                              "the state cannot be read: %s",
                              vt_status_text(vt_state_failure(state)));
        }
    }
    return s.status;
}
