/* SPDX-License-Identifier: Apache-2.0
 *
 * release.h - takes an application from its folder to the command's chain.
 *
 * Every step first looks whether it is done, so a second run continues where
 * the first one stopped. All checks that can fail come before the first
 * payment.
 *
 * Functions that return int return 0 or an exit code. Thread: main.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_RELEASE_H
#define VT_MODULES_APPLICATIONS_CLI_RELEASE_H

#include "ledger/rules.h"
#include "modules/applications/cli/lookup.h"
#include "modules/applications/cli/manifest.h"
#include "modules/bank/schema.h"
#include "modules/contracts/cli/remote.h"
#include "modules/hosting/cli/files.h"

enum vt_release_mode {
    VT_RELEASE_FIRST,   /* The name must be new. */
    VT_RELEASE_UPGRADE, /* The name must exist, and the label must be new. */
    VT_RELEASE_ANY      /* For development: a label may be used again. */
};

enum vt_code_step { VT_CODE_DEPLOY, VT_CODE_UPGRADE, VT_CODE_KEEP };

struct vt_release_contract {
    const struct vt_manifest_contract *row;
    char path[PATH_MAX];
    struct vt_cli_package package;
    struct vt_address address; /* zero until it is deployed */
    enum vt_code_step step;
};

struct vt_release_file {
    struct vt_buf archive; /* empty if there is no such file */
    struct vt_chunk_list chunks;
    struct vt_hash id;
};

struct vt_release_asset {
    struct vt_tx_asset_register_controlled terms;
    struct vt_amount supply;
    struct vt_hash id;
    char id_text[2 * VT_HASH_LEN + 1];
    int must_register, must_issue;
};

struct vt_release {
    /* The caller sets these, and zeroes the rest. */
    struct vt_cli *cli;
    const char *dir, *sender;
    enum vt_release_mode mode;
    int is_dry;

    struct vt_app_manifest manifest;
    struct vt_target *target;
    struct vt_json *chain, *app; /* chain.status and app.status */
    struct vt_rules prices;      /* see vt_cli_fee_rules */
    struct vt_address owner;
    struct vt_address sponsor; /* if [enrolment] names one */
    struct vt_amount use_fee;
    struct vt_release_contract contracts[VT_APP_CONTRACTS_MAX];
    struct vt_release_asset asset;
    struct vt_release_file bundle, source;
    struct vt_json *costs; /* NULL if nothing had to be done */
    uint64_t number;       /* of the version; 0 until it is on the chain */
};

/* release.c. Call vt_release_fini in any case. */
int vt_release_run(struct vt_release *r);
void vt_release_fini(struct vt_release *r);
/* Reads DIR/app.ini into a zeroed manifest, which the caller ends. */
int vt_release_read_manifest(struct vt_cli *cli, const char *dir,
                             struct vt_app_manifest *out);
/* Waits until the owner has no pending transaction, and gives its nonce. */
int vt_release_await_nonce(const struct vt_release *r, uint64_t *out);
/* Sends a transaction that uses no gas, and fails if it has no effect. */
int vt_release_send(struct vt_target *t, const char *sender, uint16_t kind,
                    struct vt_buf *payload);
/* The same for one that is not the command's main transaction. */
int vt_release_send_step(struct vt_target *t, const char *sender, uint16_t kind,
                         struct vt_buf *payload);

/* asset.c: the first also gives the contracts' arguments the asset's id. */
int vt_release_plan_asset(struct vt_release *r);
int vt_release_send_asset(struct vt_release *r);

/* contracts.c: builds them, finds their addresses, and chooses their steps. */
int vt_release_plan_contracts(struct vt_release *r);
/* Carries out one step for all contracts that need it. */
int vt_release_send_contracts(struct vt_release *r, enum vt_code_step step);
/* A record is a file in DIR/build that notes a transaction about a contract or
 * an asset before it is sent. Each chain and application has its own. */
int vt_release_record_path(const struct vt_release *r, const char *subject,
                           const char *kind, char out[PATH_MAX]);
int vt_release_write_record(const struct vt_release *r, const char *subject,
                            const char *kind, const struct vt_buf *text);

/* enrolment.c: the first needs the contracts' interfaces. The second adds the
 * object `enrolment` of a bundle's index, if the manifest has that section. */
int vt_release_plan_enrolment(struct vt_release *r);
void vt_release_put_enrolment(const struct vt_release *r,
                              struct vt_json_maker *m);

/* pack.c: makes r->bundle and r->source from the addresses known so far. */
int vt_release_pack(struct vt_release *r);
/* Adds the object `contracts` of a bundle's index. */
void vt_release_put_contracts(const struct vt_release *r,
                              struct vt_json_maker *m);

/* costs.c: sets r->costs, prints them, and checks the owner's balance. `kind`
 * and `payload` are those of the last transaction. */
int vt_release_show_costs(struct vt_release *r, uint16_t kind,
                          struct vt_view payload);

#endif
