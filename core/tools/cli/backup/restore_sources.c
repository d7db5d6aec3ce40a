/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_sources.c - finds the sources of a chain, in order of preference.
 */
#include "cli/backup/restore.h"

#include <errno.h>
#include <unistd.h>

static struct vt_block_source **end_of(struct vt_restore_chain *c)
{
    struct vt_block_source **link = &c->sources;

    while (*link != NULL) {
        link = &(*link)->next;
    }
    return link;
}

/* Damage is the usual reason to replace data, so it is no error. */
void vt_restore_add_old_data(const struct vt_restore *r,
                             struct vt_restore_chain *c)
{
    struct vt_err why = VT_ERR_INIT;
    struct vt_block_source **link = &c->sources;
    struct vt_block_source *old = NULL;

    while (*link != NULL && (*link)->is_survivor) {
        link = &(*link)->next;
    }
    if (vt_block_source_of_old_data(&c->files, &old, &why) != VT_OK) {
        c->has_damaged_log = 1;
        vt_cli_note(r->cli, "chain %s: the replaced data cannot be read: %s",
                    c->name, why.text);
    } else if (old != NULL) {
        old->next = *link;
        *link = old;
    }
}

static void add_own_archive(const struct vt_restore *r,
                            struct vt_restore_chain *c)
{
    const struct vt_archive_config *own = &r->node.config->archive;
    const char *place = own->folder[0] != '\0' ? own->folder : own->s3;
    struct vt_block_source **link = end_of(c);
    struct vt_err why = VT_ERR_INIT;
    vt_status status;

    if (place[0] == '\0') {
        return;
    }
    /* Its disk may not be mounted. */
    if (place == own->folder && access(place, F_OK) != 0 && errno == ENOENT) {
        (void)vt_err_set(&why, VT_E_IO,
                         "the folder %.80s does not exist; mount it, or make "
                         "an empty one if its blocks are lost",
                         place);
        status = VT_E_IO;
    } else {
        status = vt_block_source_of_archive(place, own, &c->id, link, &why);
    }
    if (status != VT_OK) {
        c->loss.is_unknown = 1;
        (void)snprintf(c->loss.known_from, sizeof c->loss.known_from, "%.159s",
                       why.text);
    } else if (*link == NULL) {
        vt_cli_note(r->cli, "chain %s: the archive %s has no block of it",
                    c->name, place);
    }
}

/* For a configuration, whose strings nobody changes. */
static char *option(const struct vt_restore *r, const char *name)
{
    return (char *)(uintptr_t)vt_cli_text(r->cli, name);
}

static vt_status add_places(struct vt_restore *r, struct vt_restore_chain *c,
                            int is_node, struct vt_err *err)
{
    const struct vt_archive_config s3 = {.region = option(r, "s3_region"),
                                         .credentials =
                                             option(r, "s3_credentials"),
                                         .ca = option(r, "s3_ca")};

    for (size_t i = 0; i < r->place_count; i++) {
        struct vt_restore_place *place = &r->places[i];
        struct vt_block_source **link = end_of(c);
        vt_status status;

        if (place->is_node != is_node) {
            continue;
        }
        status = is_node ? vt_block_source_of_survivor(&c->files, place->text,
                                                       &c->id, link, err)
                         : vt_block_source_of_archive(place->text, &s3, &c->id,
                                                      link, err);
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "--%s %.80s",
                              is_node ? "survivor" : "archive", place->text);
            return status;
        }
        place->is_used |= *link != NULL;
    }
    return VT_OK;
}

/* Where histories differ, an archive is the most likely to be abandoned. */
vt_status vt_restore_add_sources(struct vt_restore *r,
                                 struct vt_restore_chain *c, struct vt_err *err)
{
    vt_status status = add_places(r, c, 1, err);

    if (status == VT_OK) {
        status = vt_block_source_of_later_backups(&c->files, &r->series,
                                                  end_of(c), err);
    }
    if (status == VT_OK) {
        add_own_archive(r, c);
        status = add_places(r, c, 0, err);
    }
    return status;
}
