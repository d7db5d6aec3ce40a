/* SPDX-License-Identifier: Apache-2.0
 *
 * parts.h - what an epoch of a chain runs: a consensus plugin with its options
 * and its host table.
 */
#ifndef VT_CHAIN_PARTS_H
#define VT_CHAIN_PARTS_H

#include "config/option.h"
#include "isolate/isolate.h"
#include "plugin/host.h"
#include "plugin/registry.h"

struct vt_parts {
    const struct vt_module *module;
    const struct vt_consensus *consensus; /* perhaps wrapped by the validator */
    const struct vt_host *host;
    struct vt_options *options;
    struct vt_cfg cfg;   /* of options */
    int borrows_options; /* from the parts of an earlier epoch */
};

/* Makes the parts of a later epoch; text has the rows of the engine's section.
 * Called on the chain's thread, so it must not wait for the network. Returns
 * VT_OK and *out; what the loader or the options say otherwise. */
struct vt_chain_config;
struct vt_rules;
struct vt_setup;
struct vt_tx_switch;
struct vt_parts_maker {
    vt_status (*make)(void *ctx, const char *engine, struct vt_view text,
                      struct vt_parts **out, struct vt_err *err);
    /* The same for an amendment, as vt_setup_amend. */
    vt_status (*amend)(void *ctx, const struct vt_chain_config *config,
                       const struct vt_rules *rules,
                       const struct vt_tx_switch *amendment,
                       struct vt_setup **out, struct vt_err *err);
    void *ctx;
    struct vt_registry *registry; /* for a chain with [publishers] */
    int defers_pins;              /* as in struct vt_setup_args */
};

struct vt_parts_args {
    struct vt_registry *registry;
    const char *host_name, *chain_name;
    const struct vt_schemes *schemes;
    uint64_t (*mono_ns)(void *ctx);
    int64_t (*wall_ms)(void *ctx);
    const struct vt_isolation
        *isolation; /* NULL: engines run in this process */
};

/* A consensus plugin, here or in a process of its own: then it belongs to the
 * caller until vt_parts_of() takes it or vt_parts_unload() ends it. Returns as
 * vt_registry_load, or the stand-in of plugin/retired.h. */
vt_status vt_parts_load(const struct vt_parts_args *args, const char *engine,
                        const struct vt_module **out, struct vt_err *err);
void vt_parts_unload(const struct vt_module *module);

/* The usual maker: loads the plugin and types the rows. Thread: any; the
 * registry lets one thread in at a time. */
vt_status vt_parts_new(const struct vt_parts_args *args, const char *engine,
                       struct vt_view text, struct vt_parts **out,
                       struct vt_err *err);
/* The same with options that were typed already. It takes both, whatever it
 * returns. */
vt_status vt_parts_of(const struct vt_parts_args *args,
                      const struct vt_module *module,
                      struct vt_options *options, struct vt_parts **out,
                      struct vt_err *err);
/* The plugin and options of `before`, with the signature schemes of `args`.
 * *out borrows the options. Returns as vt_parts_load. */
vt_status vt_parts_renew(const struct vt_parts_args *args,
                         const struct vt_parts *before, struct vt_parts **out,
                         struct vt_err *err);
/* Gives each option that was not set its value in `before`. Returns as
 * vt_options_set. */
vt_status vt_parts_keep_options(struct vt_parts *parts,
                                const struct vt_parts *before,
                                struct vt_err *err);
/* NULL is fine. */
void vt_parts_free(struct vt_parts *parts);

#endif
