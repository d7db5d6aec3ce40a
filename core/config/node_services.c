/* SPDX-License-Identifier: Apache-2.0
 *
 * node_services.c - [services] name = plugin, and the rows of [service.name],
 * which only their plugin can judge; [settlements] and [settlement.name], too.
 */
#include "base/status.h"
#include "config/node_config.h"

#include <string.h>

/* By enum vt_service_use. */
static const struct {
    const char *list, *prefix, *word;
} uses[] = {{"services", "service.", "service"},
            {"settlements", "settlement.", "settlement"}};
#define USES (sizeof uses / sizeof uses[0])

static struct vt_service_entry *entry_of(struct vt_node_config *c,
                                         enum vt_service_use use, char *name,
                                         char *where, struct vt_err *err)
{
    struct vt_service_entry *s;

    for (size_t i = 0; i < c->service_count; i++) {
        if (c->services[i].use == use &&
            strcmp(c->services[i].name, name) == 0) {
            return &c->services[i];
        }
    }
    if (c->service_count == VT_SERVICES_MAX || strlen(name) > 40) {
        (void)vt_err_set(err, VT_E_INVALID,
                         "%s: %s '%.60s': a node has %u of them all, with "
                         "names of 40 characters at most",
                         where, uses[use].word, name, VT_SERVICES_MAX);
        return NULL;
    }
    s = &c->services[c->service_count++];
    s->use = use;
    s->name = name;
    s->where = where;
    s->sections = &c->sections;
    return s;
}

static vt_status add_row(struct vt_service_entry *s, struct vt_config_row *row,
                         struct vt_err *err)
{
    if (s->row_count == VT_SERVICE_ROWS_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u rows",
                          row->where, VT_SERVICE_ROWS_MAX);
    }
    s->rows[s->row_count++] = row;
    return VT_OK;
}

int vt_node_services_take(struct vt_node_config *c, struct vt_config_row *row,
                          vt_status *status, struct vt_err *err)
{
    char *section = row->section;
    struct vt_service_entry *s;
    int is_list = 0;
    size_t use = 0;

    while (use < USES && !(is_list = strcmp(section, uses[use].list) == 0) &&
           strncmp(section, uses[use].prefix, strlen(uses[use].prefix)) != 0) {
        use++;
    }
    if (use == USES) {
        return 0;
    }
    s = entry_of(c, (enum vt_service_use)use,
                 is_list ? row->name : section + strlen(uses[use].prefix),
                 row->where, err);
    if (s == NULL) {
        *status = VT_E_INVALID;
    } else if (!is_list) {
        *status = add_row(s, row, err);
    } else if (s->plugin != NULL) {
        *status = vt_err_set(err, VT_E_INVALID, "%s: %s '%s' is listed twice",
                             row->where, uses[use].word, s->name);
    } else {
        s->plugin = row->value;
        *status = VT_OK;
    }
    return 1;
}

vt_status vt_node_services_check(const struct vt_node_config *c,
                                 struct vt_err *err)
{
    for (size_t i = 0; i < c->service_count; i++) {
        const struct vt_service_entry *s = &c->services[i];

        if (s->plugin == NULL) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s: [%s] does not name %s: add `%s = "
                              "PLUGIN` there, or remove its section",
                              s->where, uses[s->use].list, s->name, s->name);
        }
    }
    return VT_OK;
}

int vt_node_has_service(const struct vt_node_config *config)
{
    for (size_t i = 0; i < config->service_count; i++) {
        if (config->services[i].use == VT_USE_SERVICE) {
            return 1;
        }
    }
    return 0;
}
