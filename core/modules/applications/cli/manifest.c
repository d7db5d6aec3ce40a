/* SPDX-License-Identifier: Apache-2.0
 *
 * manifest.c - reads app.ini, and checks what the chain would refuse.
 */
#include "modules/applications/cli/manifest.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/typed.h"
#include "base/utf8.h"
#include "cli/common.h"
#include "config/ini.h"
#include "wire/names.h"

#include <stdio.h>

#define CONTRACT_PREFIX "contract."
#define NAME_RULE                                                              \
    "has at most 32 lower-case letters, digits and hyphens, and starts with "  \
    "a "                                                                       \
    "letter"

#define KEY(member, ...)                                                       \
    VT_SETTING(struct vt_app_manifest, member, __VA_ARGS__, "0.2")
#define REQUIRED VT_T_STRING, VT_KF_REQUIRED, NULL, NULL
#define OPTIONAL VT_T_STRING, 0, "", NULL
static const struct vt_setting application_keys[] = {
    KEY(name, "name", REQUIRED, "Its name on the chain."),
    KEY(version, "version", REQUIRED, "The label of this version."),
    KEY(title, "title", REQUIRED, "Its display name."),
    KEY(web, "web", OPTIONAL, "The folder of its web interface."),
    KEY(source, "source", OPTIONAL, "The files and folders of its source.")};
static const struct vt_setting use_fee_keys[] = {
    KEY(amount, "amount", VT_T_STRING, 0, "0", NULL, "The price."),
    KEY(period_ns, "period", VT_T_DURATION_NS, 0, "0s", "0s..3650d",
        "The time that the price buys; 0s for one call."),
    KEY(provider_share, "provider_share", VT_T_UINT, 0, "0", "0..100",
        "The percentage for the data nodes."),
    KEY(exit_list, "exit_methods", OPTIONAL, "Methods that always work.")};
static const struct vt_setting hosting_keys[] = {
    KEY(copies, "copies", VT_T_UINT, 0, "0", "0..8", "The number of copies."),
    KEY(days, "days", VT_T_UINT, 0, "90", "1..36500", "The days of rent.")};

#define ASSET_KEY(member, ...)                                                 \
    VT_SETTING(struct vt_app_manifest, member, __VA_ARGS__, "0.3")
static const struct vt_setting asset_keys[] = {
    ASSET_KEY(symbol, "symbol", OPTIONAL, "The symbol of its asset."),
    ASSET_KEY(asset_name, "name", OPTIONAL, "The display name."),
    ASSET_KEY(decimals, "decimals", VT_T_UINT, 0, "2", "0..18",
              "The decimal places."),
    ASSET_KEY(supply, "supply", VT_T_STRING, 0, "0", NULL,
              "What the publisher gets at first."),
    ASSET_KEY(controls, "controls", OPTIONAL, "The issuer's controls."),
    ASSET_KEY(asset_id, "id", OPTIONAL, "The id of an existing asset.")};

#define ENROLMENT_KEY(member, ...)                                             \
    VT_SETTING(struct vt_app_manifest, enrolment.member, __VA_ARGS__, "0.3")
static const struct vt_setting enrolment_keys[] = {
    ENROLMENT_KEY(roles, "roles", OPTIONAL, "The roles to apply for."),
    ENROLMENT_KEY(labels, "labels", OPTIONAL, "Their names in English."),
    ENROLMENT_KEY(labels_zh, "labels_zh", OPTIONAL, "Their names in Chinese."),
    ENROLMENT_KEY(grants, "grants", OPTIONAL, "Roles that approval adds."),
    ENROLMENT_KEY(days, "days", VT_T_UINT, 0, "365", "1..36500",
                  "How long a certificate is valid."),
    ENROLMENT_KEY(sponsor, "sponsor", OPTIONAL, "Who pays members' fees."),
    ENROLMENT_KEY(call, "call", OPTIONAL, "The call that approval makes."),
    VT_SETTING(struct vt_app_manifest, enrolment.status, "status", OPTIONAL,
               "The view that describes a member.", "0.4")};

#define CONTRACT_KEY(member, ...)                                              \
    VT_SETTING(struct vt_manifest_contract, member, __VA_ARGS__, "0.2")
static const struct vt_setting contract_keys[] = {
    CONTRACT_KEY(path, "path", REQUIRED, "Its folder or package."),
    CONTRACT_KEY(address, "address", OPTIONAL, "An existing deployment."),
    CONTRACT_KEY(init_text, "init", OPTIONAL, "The arguments of init."),
    CONTRACT_KEY(migrate_text, "migrate", OPTIONAL,
                 "The arguments of migrate.")};

static const struct {
    const char *name;
    struct vt_tab table;
} sections[VT_MANIFEST_SECTIONS] = {{"application", VT_TAB(application_keys)},
                                    {"use_fee", VT_TAB(use_fee_keys)},
                                    {"hosting", VT_TAB(hosting_keys)},
                                    {"asset", VT_TAB(asset_keys)},
                                    {"enrolment", VT_TAB(enrolment_keys)}};

static vt_status find_contract(struct vt_app_manifest *m, const char *section,
                               struct vt_options **out, struct vt_err *err)
{
    const char *name = section + strlen(CONTRACT_PREFIX);
    const struct vt_tab table = VT_TAB(contract_keys);
    struct vt_manifest_contract *c = m->contracts;
    vt_status status = VT_OK;

    while (c < m->contracts + m->contract_count && strcmp(c->name, name) != 0) {
        c++;
    }
    if (c == m->contracts + VT_APP_CONTRACTS_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "an application has at most %u contracts",
                          VT_APP_CONTRACTS_MAX);
    }
    if (!vt_chain_name_is_good(vt_view_str(name))) {
        return vt_err_set(err, VT_E_INVALID,
                          "[%.60s]: a contract's name " NAME_RULE, section);
    }
    if (c->options == NULL) {
        m->contract_count++;
        (void)snprintf(c->name, sizeof c->name, "%s", name);
        status = vt_options_new(section, table, ".", &c->options, err);
    }
    *out = c->options;
    return status;
}

static vt_status read_row(void *ctx, const char *section, const char *key,
                          const char *value, const char *where,
                          struct vt_err *err)
{
    struct vt_app_manifest *m = ctx;
    struct vt_options *options = NULL;

    for (size_t i = 0; i < VT_MANIFEST_SECTIONS; i++) {
        if (strcmp(section, sections[i].name) == 0) {
            options = m->sections[i];
        }
    }
    if (strncmp(section, CONTRACT_PREFIX, strlen(CONTRACT_PREFIX)) == 0 &&
        find_contract(m, section, &options, err) != VT_OK) {
        return vt_err_wrap(err, "%s", where);
    }
    return options != NULL
               ? vt_options_set(options, key, value, where, err)
               : vt_err_set(
                     err, VT_E_INVALID,
                     "%s: unknown section [%.40s]; there are "
                     "application, use_fee, hosting, asset, enrolment and "
                     "contract.NAME",
                     where, section);
}

static const char *origin(const struct vt_options *options, const char *key)
{
    return vt_options_origin(options, (uint32_t)vt_options_index(options, key));
}

static vt_status finish_contract(struct vt_app_manifest *m,
                                 struct vt_manifest_contract *c,
                                 struct vt_err *err)
{
    vt_options_store(c->options, c);
    if (vt_script_words(vt_view_str(c->init_text), &m->arena, &c->init, err) !=
        VT_OK) {
        return vt_err_wrap(err, "%s: init", origin(c->options, "init"));
    }
    return vt_script_words(vt_view_str(c->migrate_text), &m->arena, &c->migrate,
                           err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "%s: migrate", origin(c->options, "migrate"));
}

static vt_status check_names(const struct vt_app_manifest *m,
                             struct vt_err *err)
{
    const struct vt_options *options = m->sections[0];
    const struct vt_view title = vt_view_str(m->title);

    if (!vt_chain_name_is_good(vt_view_str(m->name))) {
        return vt_err_set(err, VT_E_INVALID, "%s: a name " NAME_RULE,
                          origin(options, "name"));
    }
    if (!vt_member_name_is_good(vt_view_str(m->version)) ||
        strlen(m->version) > VT_APP_NAME_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: a version is one word of at most 32 ASCII "
                          "characters, such as 1.2.0",
                          origin(options, "version"));
    }
    return title.len > 0 && title.len <= VT_APP_TITLE_MAX &&
                   vt_utf8_is_plain(title)
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "%s: a title is one line of 1 to 200 bytes",
                            origin(options, "title"));
}

/* A line of the file is shorter than the limit of the list. */
static void join_exit_methods(struct vt_app_manifest *m)
{
    const char *list = m->exit_list;
    char name[VT_TYPED_SIZE];

    while (vt_item_copy(&list, name, sizeof name) > 0) {
        const size_t len = strlen(m->exit_methods);

        (void)snprintf(m->exit_methods + len, sizeof m->exit_methods - len,
                       "%s%s", len == 0 ? "" : ",", name);
    }
}

vt_status vt_app_manifest_read(const char *path, struct vt_app_manifest *out,
                               struct vt_err *err)
{
    vt_status status = VT_OK;

    *out = (struct vt_app_manifest){0};
    vt_arena_init(&out->arena, VT_SCRIPT_MAX);
    for (size_t i = 0; i < VT_MANIFEST_SECTIONS && status == VT_OK; i++) {
        status = vt_options_new(sections[i].name, sections[i].table, ".",
                                &out->sections[i], err);
    }
    status = status == VT_OK ? vt_ini_read(path, read_row, out, err) : status;
    for (size_t i = 0; i < VT_MANIFEST_SECTIONS && status == VT_OK; i++) {
        if (vt_options_check(out->sections[i], err) != VT_OK) {
            return vt_err_wrap(err, "%s", path);
        }
        vt_options_store(out->sections[i], out);
    }
    for (size_t i = 0; i < out->contract_count && status == VT_OK; i++) {
        status = vt_options_check(out->contracts[i].options, err) == VT_OK
                     ? finish_contract(out, &out->contracts[i], err)
                     : vt_err_wrap(err, "%s", path);
    }
    if (status == VT_OK) {
        join_exit_methods(out);
        status = check_names(out, err);
    }
    return status;
}

void vt_app_manifest_fini(struct vt_app_manifest *manifest)
{
    for (size_t i = 0; i < VT_MANIFEST_SECTIONS; i++) {
        vt_options_free(manifest->sections[i]);
    }
    for (size_t i = 0; i < manifest->contract_count; i++) {
        vt_options_free(manifest->contracts[i].options);
    }
    vt_arena_fini(&manifest->arena);
}
