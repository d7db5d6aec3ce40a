/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy.h - one run of `vtchain net init FILE`.
 *
 * A run goes through the folders twice. The first pass writes nothing and uses
 * stand-ins for keys that do not exist yet, so every refusal comes before the
 * first change. admin/written and admin/applied record what was last done;
 * that tells a change of the file from an edit by hand. Each file is replaced
 * atomically, and each step on a chain looks first, so a run can be repeated
 * after it was stopped anywhere.
 *
 * A host keeps a duty that the file has taken from it until the network no
 * longer depends on it. The run then goes through the folders once more.
 *
 * Functions return 0, or an exit code with the command's error set. Thread:
 * main.
 */
#ifndef VT_CLI_NET_DEPLOY_H
#define VT_CLI_NET_DEPLOY_H

#include "base/bech32.h"
#include "base/bytes.h"
#include "cli/ca/ca.h"
#include "cli/net/deployment.h"
#include "cli/net/net_folders.h"

#define VT_DEPLOY_TEXT_MAX 4194304u /* bytes of one file in a folder */
#define VT_DEPLOY_WRITTEN VT_NET_ADMIN "/written"
#define VT_DEPLOY_OPERATOR "governor" /* the name of its key and account */

/* What a host needs after a change; each includes those before it. */
enum vt_deploy_need {
    VT_NEEDS_NOTHING,
    VT_NEEDS_COPY,
    VT_NEEDS_RESTART,
    VT_NEEDS_START
};

struct vt_deploy_chain {
    struct vt_doc wanted;  /* as the deployment describes it now */
    struct vt_doc applied; /* as it did when the chain last followed it */
    struct vt_buf genesis; /* the file for the operator's hosts */
    struct vt_buf genesis_of_others; /* the same without the stores' settings */
    struct vt_hash id;
    /* The parameters of the first two, with their defaults. */
    struct vt_doc wanted_parameters, applied_parameters;
    int is_pending; /* the chain has yet to follow a change */
    enum vt_quorum quorum;
    uint64_t latecomers; /* the hosts that a listed chain's genesis lacks */
};

/* The hosts whose folders give them a duty that the file does not. */
struct vt_deploy_duties {
    uint64_t chains[VT_DEPLOYMENT_LIST_MAX];
    uint64_t files[VT_DEPLOYMENT_LIST_MAX];    /* of each chain */
    uint64_t archives[VT_DEPLOYMENT_LIST_MAX]; /* likewise */
    uint64_t any_files, any_archive, any;
    uint64_t own; /* removed hosts that had the operator's token */
};

struct vt_deploy {
    struct vt_cli *cli;
    struct vt_registry *registry;
    struct vt_deployment file;
    const char *dir;             /* --out */
    char scratch[PATH_MAX - 64]; /* a private temporary folder */
    int writes;                  /* 0 in the first pass */
    int is_new;                  /* no chain has been founded before */
    struct vt_cli_ca ca;
    int is_unlocked;
    char operator[VT_BECH32_TEXT_MAX];
    struct vt_deploy_chain chains[VT_DEPLOYMENT_LIST_MAX];
    /* The inventory's hosts, and after them those that the file has removed but
     * that still have duties. */
    size_t host_count;
    struct vt_deploy_duties kept;
    uint64_t relieved;         /* hosts whose kept duties this run has ended */
    bool has_relieved;         /* it has ended those of any host */
    struct vt_json *subchains; /* main's registry, if a node has given it */
    bool has_asked_subchains;
    enum vt_deploy_need needs[VT_NET_HOSTS_MAX];
    struct vt_doc files;  /* folder and name of each one of this pass */
    struct vt_doc grants; /* holder, file name and text of each */
    struct vt_json_maker changes, steps; /* open arrays */
    struct vt_buf notes;
    struct vt_buf grave;            /* changes that need --confirm */
    struct vt_buf warnings;         /* found after the first pass */
    const struct vt_net_host *node; /* the one that child commands ask */
    uint64_t deadline_ns;           /* of --wait, or 0 */
    char silence[1024];             /* why the last node asked was not ready */
    int is_incomplete;              /* a step has to wait */
};

/* ---- deploy_files.c ------------------------------------------------------ */

/* The path of a file below --out. */
const char *vt_deploy_path(const struct vt_deploy *run, char out[PATH_MAX],
                           const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The file that records what was last applied to a chain, or to one of its
 * assets or applications. */
const char *vt_deploy_record(const struct vt_deploy *run,
                             const struct vt_deployment_chain *chain,
                             const char *kind, const char *name,
                             char out[PATH_MAX]);
int vt_deploy_exists(const char *path);
/* Replaces a private file atomically and makes its folders. Does nothing in the
 * first pass. */
int vt_deploy_save(struct vt_deploy *run, const char *path,
                   struct vt_view bytes);
/* Returns 1 if the file has exactly these bytes. */
int vt_deploy_file_is(const char *path, struct vt_view bytes);
/* Adds a note, unless an earlier pass has. */
void vt_deploy_note(struct vt_deploy *run, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Renames a file and makes the new one's folders. Does nothing in the first
 * pass. */
int vt_deploy_move(struct vt_deploy *run, const char *from, const char *to);
/* Reads an INI file, or leaves `out` empty if there is none. */
int vt_deploy_read(struct vt_deploy *run, const char *path, struct vt_doc *out);
/* The same for the node.ini that was last written for a host. */
int vt_deploy_read_written(struct vt_deploy *run, const char *host,
                           struct vt_doc *out);
/* Lists a change. With two documents it also lists the rows that differ. */
void vt_deploy_report(struct vt_deploy *run, const char *action,
                      const char *what, const struct vt_doc *before,
                      const struct vt_doc *after);
/* Records what a host needs, before the change that causes it. */
int vt_deploy_require(struct vt_deploy *run, size_t host,
                      enum vt_deploy_need need);
/* The file that exists until a host has been seen to restart. */
const char *vt_deploy_restart_mark(const struct vt_deploy *run, size_t host,
                                   char out[PATH_MAX]);
/* Gives FOLDER/NAME these bytes, unless somebody has edited it. The folder is
 * any one below --out; if it is a host's, a change means `need` for it. */
int vt_deploy_put(struct vt_deploy *run, const char *folder, const char *name,
                  struct vt_view bytes, enum vt_deploy_need need);
/* Removes what an earlier run put into the folder and this pass has not. */
int vt_deploy_sweep(struct vt_deploy *run, const char *folder);

/* ---- deploy_keys.c ------------------------------------------------------- */

/* Creates what is missing of the CA, the keys and the tokens, and loads what is
 * public about them into the run. */
int vt_deploy_keys(struct vt_deploy *run);
/* Opens run->ca with its password, which is also that of the operator's key. */
int vt_deploy_unlock(struct vt_deploy *run);
/* Issues those of a host's certificates that are missing, differ from the
 * deployment or expire soon. */
int vt_deploy_certificates(struct vt_deploy *run, size_t host);

/* Gives the account of a host's node.key. */
int vt_deploy_account(struct vt_deploy *run, size_t host,
                      struct vt_address *out, char text[VT_BECH32_TEXT_MAX]);

/* ---- deploy_removed.c ---------------------------------------------------- */

/* Fills host_count and `kept`, and revokes the hosts whose folders are gone. */
int vt_deploy_recall_hosts(struct vt_deploy *run);
/* Fails if a host would take the address of a removed one that still runs. */
int vt_deploy_check_addresses(struct vt_deploy *run);
/* Ends a host's kept duties. A removed host is no longer known afterwards. */
int vt_deploy_relieve(struct vt_deploy *run, size_t host);
/* Whether a removed host has no duty left, but is not revoked yet. */
bool vt_deploy_was_relieved(const struct vt_deploy *run, const char *name);
/* Fails if the host's key was revoked. `is_known`: it was certified before. */
int vt_deploy_check_revoked(struct vt_deploy *run, size_t host, bool is_known);

/* ---- deploy_ended.c ------------------------------------------------------ */

/* Records the chains that the file has dropped, or fails if one still runs. */
int vt_deploy_end_chains(struct vt_deploy *run);
/* Fails if a new chain would get the name of an earlier one. */
int vt_deploy_check_name(struct vt_deploy *run,
                         const struct vt_deployment_chain *chain);

/* ---- deploy_handover.c --------------------------------------------------- */

/* Passes on what depends on the hosts with kept duties, and relieves those on
 * which nothing does. */
int vt_deploy_hand_over(struct vt_deploy *run);
/* Checks --abandon. */
int vt_deploy_check_abandon(struct vt_deploy *run);

/* ---- deploy_genesis.c, deploy_host.c ------------------------------------- */

/* Fills run->chains, and founds the chains that are new. */
int vt_deploy_chains(struct vt_deploy *run);
void vt_deploy_chains_fini(struct vt_deploy *run);
/* Fails with the problems that `config check` finds in a printed document, at
 * the lines of the deployment that caused them. */
int vt_deploy_check(struct vt_deploy *run, const struct vt_doc *doc,
                    const struct vt_buf *text, const char *fallback);
/* Writes a host's folder. Needs the keys and the chains. */
int vt_deploy_host(struct vt_deploy *run, size_t host);

/* ---- deploy_kubernetes.c ------------------------------------------------- */

/* Adds what a host's node.ini needs if it runs in a pod. */
void vt_deploy_pod_rows(const struct vt_deployment *d, size_t host,
                        struct vt_doc *ini);
/* Checks [kubernetes], and writes the chart's values and the Secrets. Needs the
 * hosts' folders. */
int vt_deploy_kubernetes(struct vt_deploy *run);

/* ---- deploy_child.c ------------------------------------------------------ */

/* Runs a command of this program against run->node, if that is set. `out` may
 * be NULL; the caller frees *out. */
#define vt_deploy_run(run, out, ...)                                           \
    vt_deploy_run_words(run, 0, (const char *const[]){__VA_ARGS__, NULL}, out)
/* The same with the operator's key. */
#define vt_deploy_sign(run, ...)                                               \
    vt_deploy_run_words(run, 1, (const char *const[]){__VA_ARGS__, NULL}, NULL)
#define VT_DEPLOY_WORDS_MAX 128u
int vt_deploy_run_words(struct vt_deploy *run, int signs,
                        const char *const *words, struct vt_json **out);
/* Forgets the last error if it says that something does not exist. Returns the
 * exit code that is left. */
int vt_deploy_allow_missing(struct vt_deploy *run);
/* Moves the last error to run->silence, unless the run was interrupted. */
void vt_deploy_allow_silence(struct vt_deploy *run);
/* Runs another program in the folder `dir`. With any variables it also gets the
 * operator's password. Its output is shown only if it fails. */
int vt_deploy_shell(struct vt_deploy *run, const char *const *argv,
                    const char *dir, const struct vt_doc *variables);

/* ---- deploy_steps.c, deploy_govern.c, deploy_apps.c ---------------------- */

/* Does what is left to do on the chains whose nodes answer. */
int vt_deploy_steps(struct vt_deploy *run);
/* Lists a step. Returns 1 if it is to be done now, and 0 in a dry run. */
int vt_deploy_step(struct vt_deploy *run, const char *chain, const char *format,
                   ...) __attribute__((format(printf, 3, 4)));
/* Lists a step that has to wait for something else. */
void vt_deploy_defer(struct vt_deploy *run, const char *chain,
                     const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Pauses and returns 1, unless both --wait and that many seconds since
 * start_ns are over. */
int vt_deploy_keeps_waiting(const struct vt_deploy *run, uint64_t start_ns,
                            unsigned seconds);
/* Gives a host's status on a chain, or without one that of its node; the caller
 * frees it. Returns NULL, with the reason in run->silence, if the host does not
 * answer or another node does in its place. */
struct vt_json *vt_deploy_status(struct vt_deploy *run, size_t host,
                                 const char *chain);
/* A host is ready once it has caught up with a chain that can make blocks. */
enum vt_deploy_health { VT_HEALTH_SILENT, VT_HEALTH_UNREADY, VT_HEALTH_READY };
enum vt_deploy_health vt_deploy_health(struct vt_deploy *run, size_t host,
                                       const char *chain);
/* Sets run->node to a host that is ready on that chain, if there is one. */
int vt_deploy_choose_node(struct vt_deploy *run, size_t chain);
/* Asks run->node whether a node votes on a chain now. */
int vt_deploy_is_validator(struct vt_deploy *run, const char *chain,
                           const char *name, int *out);
/* A file gets only as many copies as there are data nodes at that time. */
int vt_deploy_await_data_nodes(struct vt_deploy *run,
                               const struct vt_deployment_chain *chain);
/* Brings a chain's read policy, parameters and validators up to date. */
int vt_deploy_govern(struct vt_deploy *run, size_t chain);
/* Checks the assets and applications without a node. */
int vt_deploy_check_items(struct vt_deploy *run);
int vt_deploy_asset(struct vt_deploy *run,
                    const struct vt_deployment_item *asset);
int vt_deploy_application(struct vt_deploy *run,
                          const struct vt_deployment_item *app);

/* cmd_deploy.c: the command. */
int vt_cmd_net_deploy(struct vt_cli *cli);

#endif
