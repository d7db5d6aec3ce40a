/* SPDX-License-Identifier: Apache-2.0
 *
 * reload.c - see reload.h.
 */
#include "node/reload.h"

#include "base/log.h"
#include "base/status.h"
#include "net/problems.h"

#include <stdio.h>
#include <string.h>

#define ROWS_MAX_BYTES (4u << 20)
#define NAMES_MAX_BYTES 400u

/* ---- what needs a restart ------------------------------------------------ */

/* Rows are kept as strings "[section] key=value", one after the other. */
static vt_status keep_rows(const struct vt_node_config *config,
                           struct vt_buf *rows, struct vt_err *err)
{
    for (const struct vt_config_row *row = config->sections.rows; row != NULL;
         row = row->next) {
        (void)vt_buf_printf(rows, "[%s] %s=%s", row->section, row->key,
                            row->value);
        (void)vt_buf_put_u8(rows, 0);
    }
    return rows->failed == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "%s: no memory", config->path);
}

/* Pass NULL for the first row. Returns NULL after the last. */
static const char *next_row(const struct vt_buf *rows, const char *row)
{
    const char *first = (const char *)rows->data;
    const size_t at = row == NULL ? 0 : (size_t)(row - first) + strlen(row) + 1;

    return at < rows->len ? first + at : NULL;
}

static int has_row(const struct vt_buf *rows, const char *wanted)
{
    const char *row = next_row(rows, NULL);

    while (row != NULL && strcmp(row, wanted) != 0) {
        row = next_row(rows, row);
    }
    return row != NULL;
}

static int starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

static int is_reloaded(const struct vt_reload *reload, const char *row)
{
    if (starts_with(row, "[peers]")) {
        return reload->links != NULL || reload->light_count > 0;
    }
    if (starts_with(row, "[network] certificate") ||
        starts_with(row, "[network] ca=") ||
        starts_with(row, "[network] crl=")) {
        return reload->links != NULL;
    }
    return starts_with(row, "[node] log=");
}

/* Appends "[section] key, " for each row that `others` lacks. The keys of
 * [chains] are left out, because not every caller may learn them. */
static void name_changes(const struct vt_reload *reload,
                         const struct vt_buf *rows, const struct vt_buf *others,
                         char names[NAMES_MAX_BYTES])
{
    for (const char *row = next_row(rows, NULL); row != NULL;
         row = next_row(rows, row)) {
        const size_t used = strlen(names);
        const size_t len =
            strcspn(row, starts_with(row, "[chains]") ? " " : "=");
        char name[128];

        (void)snprintf(name, sizeof name, "%.*s, ", (int)len, row);
        if (!is_reloaded(reload, row) && !has_row(others, row) &&
            strstr(names, name) == NULL) {
            (void)snprintf(names + used, NAMES_MAX_BYTES - used, "%s", name);
        }
    }
}

static void report_unapplied(const struct vt_reload *reload,
                             const struct vt_buf *rows)
{
    char names[NAMES_MAX_BYTES] = "";

    name_changes(reload, rows, &reload->first_rows, names);
    name_changes(reload, &reload->first_rows, rows, names);
    if (names[0] == '\0') {
        (void)vt_problem_resolve(VT_CAUSE_RESTART_REQUIRED, VT_WHOLE_NODE);
        vt_log("node", VT_LOG_INFO, "reloaded %s", reload->path);
        return;
    }
    names[strlen(names) - strlen(", ")] = '\0';
    vt_log("node", VT_LOG_WARN, "reloaded %s except for %s", reload->path,
           names);
    vt_problem_report(VT_CAUSE_RESTART_REQUIRED, VT_WHOLE_NODE,
                      "changed settings need a restart: %s", names);
}

/* ---- applying ------------------------------------------------------------ */

static vt_status apply_to_links(struct vt_links *links,
                                const struct vt_node_config *config,
                                struct vt_err *err)
{
    vt_status status = vt_links_check_peers(links, config, err);

    if (status == VT_OK) {
        status = vt_links_reload_certificates(links, config, err);
    }
    return status == VT_OK ? vt_links_set_peers(links, config, err) : status;
}

static vt_status apply(struct vt_reload *reload,
                       const struct vt_node_config *config, struct vt_err *err)
{
    vt_status status = vt_log_set_levels(config->log_level, err);

    if (status != VT_OK) {
        return vt_err_wrap(err, "%s: [node] log", reload->path);
    }
    if (reload->links != NULL) {
        status = apply_to_links(reload->links, config, err);
    }
    for (size_t i = 0; i < reload->light_count && status == VT_OK; i++) {
        status = vt_light_set_sources(reload->lights[i], config->peers,
                                      config->peer_count, err);
    }
    if (status == VT_OK) {
        (void)snprintf(reload->log_level, sizeof reload->log_level, "%s",
                       config->log_level);
    } else {
        (void)vt_log_set_levels(reload->log_level, NULL);
    }
    return status;
}

void vt_reload_run(struct vt_reload *reload)
{
    struct vt_buf rows = VT_BUF_INIT(ROWS_MAX_BYTES);
    struct vt_node_config *config = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_node_config_load(reload->path, &config, &err) == VT_OK &&
        keep_rows(config, &rows, &err) == VT_OK &&
        apply(reload, config, &err) == VT_OK) {
        (void)vt_problem_resolve(VT_CAUSE_RELOAD_FAILED, VT_WHOLE_NODE);
        vt_sections_log_warnings(&config->sections);
        report_unapplied(reload, &rows);
    } else {
        /* The error may quote the file, so it goes to the log only. */
        vt_log("node", VT_LOG_ERROR, "cannot reload: %s", err.text);
        vt_problem_report(
            VT_CAUSE_RELOAD_FAILED, VT_WHOLE_NODE,
            "the last reload failed, and the previous settings stay in force");
    }
    vt_node_config_free(config);
    vt_buf_fini(&rows);
}

vt_status vt_reload_init(struct vt_reload *reload,
                         const struct vt_node_config *config,
                         struct vt_err *err)
{
    reload->path = config->path;
    (void)snprintf(reload->log_level, sizeof reload->log_level, "%s",
                   config->log_level);
    vt_buf_init(&reload->first_rows, ROWS_MAX_BYTES);
    return keep_rows(config, &reload->first_rows, err);
}

void vt_reload_fini(struct vt_reload *reload)
{
    vt_buf_fini(&reload->first_rows);
}
