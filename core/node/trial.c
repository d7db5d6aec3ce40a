/* SPDX-License-Identifier: Apache-2.0
 *
 * trial.c - see trial.h.
 */
#include "node/trial.h"

#include "api/listen.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/trust.h"
#include "net/loop.h"
#include "node/stores.h"
#include "node/vote_file.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define NOTE_SIZE 128u

static void warn_of_expiry(const struct vt_node_config *config)
{
    struct vt_trust *trust = vt_trust_new();
    struct vt_err err = VT_ERR_INIT;
    char text[VT_TRUST_WARNING_TEXT] = "";

    if (trust != NULL && vt_trust_load_node(trust, config, &err) == VT_OK &&
        vt_trust_expiry_warning(trust, vt_clock_wall_ms(), text)) {
        vt_log("net", VT_LOG_WARN, "%s", text);
    }
    vt_trust_free(trust);
}

vt_status vt_trial_network(const struct vt_node_config *config,
                           const struct vt_links *links, struct vt_err *err)
{
    vt_status status = VT_OK;

    if (links != NULL) {
        warn_of_expiry(config);
        status = vt_links_check_listen(links, err);
    }
    return status == VT_OK && config->api_listen[0] != '\0'
               ? vt_listen_check(config->api_listen, config->api_expose != 0,
                                 err)
               : status;
}

static vt_status find_log(const struct vt_node_config *config,
                          const char *data_dir, const struct vt_chain *chain,
                          struct vt_err *err)
{
    const struct vt_chain_config *ini = vt_chain_conf(chain);
    struct vt_chain_status status;
    char dir[PATH_MAX];
    uint64_t height;

    (void)snprintf(dir, sizeof dir, "%.4000s/%s", data_dir, ini->name);
    if (vt_stores_check_log(ini, dir, err) != VT_OK) {
        return err->code;
    }
    vt_chain_get_status(chain, &status);
    height = vt_vote_file_height(config->key_file, data_dir, &status);
    if (height == 0 || vt_stores_have_log(ini, dir)) {
        return VT_OK;
    }
    (void)vt_err_set(err, VT_E_STATE,
                     "this node had finalised block %" PRIu64
                     " of %s and will wait for it; correct [node] data, or "
                     "restore a backup: there is no log in %s",
                     height, ini->name, dir);
    if (config->peer_count == 0) {
        return err->code;
    }
    vt_log("node", VT_LOG_WARN, "unless its peers have the blocks, %s",
           err->text);
    return VT_OK;
}

vt_status vt_trial_find_logs(const char *data_dir, const struct vt_units *units,
                             struct vt_err *err)
{
    vt_status status = VT_OK;

    /* The configured chains come first, and a check opens them all. */
    for (size_t i = 0; i < units->count && status == VT_OK &&
                       i < units->args.config->chain_count;
         i++) {
        status = find_log(units->args.config, data_dir,
                          vt_unit_chain(units->list[i]), err);
    }
    return status;
}

/* Writes "\nNAME ID" and returns the offset of the id. */
static size_t make_note(const struct vt_unit *unit, char note[NOTE_SIZE])
{
    const struct vt_hash *id = vt_chain_id(vt_unit_chain(unit));
    const size_t len =
        (size_t)snprintf(note, NOTE_SIZE, "\n%.40s ", vt_unit_name(unit));

    vt_hex_encode(id->b, sizeof id->b, note + len);
    return len;
}

void vt_trial_note_chains(int lock_fd, const struct vt_units *units)
{
    int is_written = ftruncate(lock_fd, 0) == 0;
    char note[NOTE_SIZE];

    for (size_t i = 0; i < units->count && is_written; i++) {
        (void)make_note(units->list[i], note);
        is_written =
            write(lock_fd, note, strlen(note)) == (ssize_t)strlen(note);
    }
    if (!is_written) {
        (void)!ftruncate(lock_fd, 0);
    }
}

vt_status vt_trial_compare_chains(const char *data_dir,
                                  const struct vt_units *units,
                                  struct vt_err *err)
{
    struct vt_buf notes = VT_BUF_INIT(VT_CHAINS_MAX * NOTE_SIZE);
    vt_status status = VT_OK;
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%.4000s/lock", data_dir);
    (void)vt_file_read(path, &notes);
    for (size_t i = 0; i < units->count && status == VT_OK; i++) {
        const struct vt_unit *unit = units->list[i];
        char note[NOTE_SIZE];
        const size_t name_len = make_note(unit, note);
        const char *text = vt_buf_text(&notes);

        if (memmem(text, notes.len, note, name_len) != NULL &&
            strstr(text, note) == NULL) {
            status = vt_err_set(
                err, VT_E_INVALID,
                "%s: parameters differ from those the running chain was made "
                "with, so the node would not start again; put the chain's "
                "values back",
                vt_chain_conf(vt_unit_chain(unit))->path);
        }
    }
    vt_buf_fini(&notes);
    return status;
}
