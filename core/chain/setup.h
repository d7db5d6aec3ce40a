/* SPDX-License-Identifier: Apache-2.0
 *
 * setup.h - what a chain's INI says, ready for use: parameters, rules, the
 * plugins of its signatures and its first epoch. Everything but the stores,
 * which only who keeps the chain needs.
 */
#ifndef VT_CHAIN_SETUP_H
#define VT_CHAIN_SETUP_H

#include "base/buf.h"
#include "chain/chain.h"

struct vt_setup_args {
    const char
        *name; /* in the node's [chains], which the INI must match; or NULL */
    const char *config_path;
    struct vt_view config_text; /* the INI itself; empty: it is in that file */
    const char *host_name;      /* "vtchaind", for plugins */
    const char *recoveries;     /* a file or folder; NULL or "": none */
    struct vt_registry *registry;
    /* Governors may have changed [publishers], so the chain checks them once it
     * has read its stored epochs. */
    int defers_pins;
    uint64_t memory_bytes; /* for its caches and mempool; 0 is no limit */
    uint64_t (*mono_ns)(void *ctx);
    int64_t (*wall_ms)(void *ctx);
};

/* What a virtual machine of the chain was made with. */
struct vt_setup_machine {
    const struct vt_host *host;
    struct vt_options *options;
};

struct vt_setup {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    struct vt_schemes schemes;
    struct vt_setup_machine machine[VT_ENGINES_MAX]; /* machines.c */
    struct vt_machines *machines;                    /* NULL: none */
    struct vt_isolation isolation;
    struct vt_parts_args parts_args;
    struct vt_parts *parts; /* of the first epoch */
    struct vt_parts_maker maker;
    struct vt_buf canonical; /* text of the parameters (params.h) */
    struct vt_recovery *recoveries;
    int defers_pins;
};

/* The registry is borrowed. Returns VT_OK and *out; the error names file, line
 * or plugin, and the cure. Thread: any. */
vt_status vt_setup_new(const struct vt_setup_args *args, struct vt_setup **out,
                       struct vt_err *err);
/* Loads the signature schemes of its config from index `first` on, and points
 * parts_args and maker at the setup's own. Returns as vt_setup_new. */
vt_status vt_setup_load_schemes(struct vt_setup *setup, uint32_t first,
                                struct vt_err *err);
/* amend.c: the config, rules, signature schemes and virtual machines that
 * follow an amendment. *out has no parts, and its canonical text covers only
 * those machines and the added schemes. It borrows what `args` points to, and
 * the machines of `rules` unless the amendment changes them. Returns as
 * vt_setup_new. */
vt_status vt_setup_amend(const struct vt_parts_args *args,
                         const struct vt_chain_config *config,
                         const struct vt_rules *rules,
                         const struct vt_tx_switch *amendment,
                         struct vt_setup **out, struct vt_err *err);
/* Returns VT_E_INVALID if a validator's key has the wrong length. One that is
 * no point of the curve is only logged: the chain runs without its owner. */
vt_status vt_setup_check_keys(const struct vt_setup *setup, struct vt_err *err);
/* The arguments of a chain that come from its setup, which they borrow. */
struct vt_chain_args vt_setup_chain_args(const struct vt_setup *setup);
/* NULL is fine. */
void vt_setup_free(struct vt_setup *setup);

/* What the chain is known by: the id of its first block and the hash of its
 * parameters. Returns VT_OK; what the genesis rows lack; VT_E_NOMEM. */
vt_status vt_setup_id(const struct vt_setup *setup, struct vt_hash *chain,
                      struct vt_hash *params, struct vt_err *err);

/* machines.c: does this release run these rules? Returns VT_OK,
 * VT_E_UNSUPPORTED with the cure. Without `rules`, only the revision is
 * checked. Thread: any. */
vt_status vt_setup_runs(const struct vt_module *module,
                        const struct vt_rules *rules, uint64_t revision,
                        struct vt_err *err);
/* The virtual machines of its INI, for rules and parameters.
 * Returns VT_OK; the error names the plugin and the cure. */
vt_status vt_setup_load_machines(struct vt_setup *setup, struct vt_err *err);
void vt_setup_free_machines(struct vt_setup *setup);

/* permit.c: do the [publishers] of this config allow the plugin? Returns VT_OK;
 * VT_E_DENIED with the cure. Thread: any. */
vt_status vt_pin_check(const struct vt_chain_config *config,
                       const struct vt_module *module, struct vt_err *err);
/* The same for a genesis file, unless it sets publishers_epoch. */
vt_status vt_setup_permits(const struct vt_chain_config *config,
                           const struct vt_module *module, struct vt_err *err);

/* The typed options of a plugin of this chain, from the section "kind.stem".
 * Returns as vt_chain_config_options. */
vt_status vt_setup_options(const struct vt_setup *setup,
                           enum vt_plugin_kind kind, const char *stem,
                           const struct vt_module *module,
                           struct vt_options **out, struct vt_err *err);

#endif
