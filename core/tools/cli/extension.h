/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.h - what modules add to the command line. A module's cli.am appends
 * NAME to `cli_groups` for its array vt_cli_NAME_commands, and to
 * `cli_extensions` for its vt_cli_NAME_extension. Every hook may be NULL,
 * borrows its arguments, and returns 0 or an exit code. Thread: main.
 */
#ifndef VT_CLI_EXTENSION_H
#define VT_CLI_EXTENSION_H

#include "cli/cli.h"

#define VT_CLI_EXTENSIONS_MAX 16u
#define VT_CLI_EXTENSION_OPTIONS_MAX 12u

struct vt_address;
struct vt_deploy;
struct vt_devnet;
struct vt_devnet_child;
struct vt_doc;
struct vt_doctor;
struct vt_registry;
struct vt_state;
struct vt_tx;

/* `vtchain dev` starts services before their clients, and stops them after. */
enum vt_dev_stage { VT_DEV_SERVICE, VT_DEV_CLIENT };

/* A module's part of commands that are not its own. */
struct vt_cli_extension {
    struct {
        const char *command; /* its path */
        struct vt_cli_option option;
    } options[VT_CLI_EXTENSION_OPTIONS_MAX];

    /* Takes the place of every command's `run`. Only one module may have it. */
    int (*run)(struct vt_cli *cli);
    enum vt_dev_stage dev_stage;
    /* Checks the options before the network is created. */
    int (*dev_check)(struct vt_cli *cli);
    /* Changes the network's files before its nodes start. */
    int (*dev_prepare)(struct vt_cli *cli, const struct vt_devnet *net,
                       struct vt_registry *registry);
    /* Starts a child on the running network, if the options ask for one. */
    int (*dev_start)(struct vt_cli *cli, const struct vt_devnet *net,
                     struct vt_devnet_child *child);
    /* Adds what that child reported to the command's JSON answer. */
    void (*dev_describe)(struct vt_json_maker *m, const struct vt_devnet *net,
                         const struct vt_json *report);
    /* Prints that part of the answer. Example commands start with `program`
     * and end with `options`. */
    void (*dev_print)(const struct vt_json *answer, const char *program,
                      const char *options);
    /* Runs several times a second. `state` is 0 at first. */
    void (*dev_poll)(const struct vt_cli *cli, const struct vt_devnet *net,
                     uint64_t *state);

    /* For `net init FILE`: turns the module's own keys into ordinary rows. */
    int (*net_expand)(struct vt_deploy *run);
    /* Then adds rows to the INI of each of the deployment's own hosts. */
    void (*net_host)(const struct vt_deploy *run, size_t host,
                     struct vt_doc *ini);
    /* For `net init` and `net add`: appends further steps for the network in
     * `dir`. */
    void (*net_explain)(const char *dir, struct vt_buf *steps);

    /* For `doctor`: adds findings about a chain that runs. */
    void (*doctor)(struct vt_doctor *doctor, const char *chain);

    /* For vt_cli_send: may send the record in its own way, and then sets
     * *is_sent. */
    int (*send)(struct vt_cli *cli, uint16_t kind, const void *record,
                int *is_sent);

    /* For `backup restore`: returns 1 if the chain holds outside funds. */
    int (*has_custody)(const struct vt_state *state);

    /* For `account rotate`, on each chain that it affects. Returns NULL, or a
     * constant clause that says what would be lost with the old key. */
    const char *(*needs_old_key)(struct vt_cli *cli,
                                 const struct vt_address *account,
                                 bool has_both_keys);
    /* Afterwards, if both keys are here: moves what --key opens to --to. */
    int (*carry_over)(struct vt_cli *cli, const struct vt_address *account);

    /* For `contract call`: if the option is given and the contract demands a
     * fee, an action of this kind pays it first. */
    struct {
        const char *option;
        uint16_t kind;
        int (*encode)(struct vt_cli *cli, const struct vt_address *contract,
                      struct vt_buf *payload);
    } call_fee;
};

/* Both lists are generated, in the order of modules.am, and end with NULL. */
extern const struct vt_cli_command *const vt_cli_groups[];
extern const struct vt_cli_extension *const vt_cli_extensions[];

#endif
