/* SPDX-License-Identifier: Apache-2.0
 *
 * settings.c - the section [hosting] of a node's INI.
 */
#include "modules/hosting/service/data_service.h"

#define KEY(...) VT_SETTING(struct vt_data_settings, __VA_ARGS__)

static const struct vt_setting keys[] = {
    KEY(url, "url", VT_T_STRING, 0, "", "0..150",
        "Public http[s]://host:port of this API, with which the node registers "
        "as a data node; empty keeps no files.",
        "0.2"),
    KEY(capacity_bytes, "capacity", VT_T_BYTES, 0, "10GiB", NULL,
        "Total size of the files that it keeps for all chains.", "0.2"),
    KEY(dir, "folder", VT_T_PATH, 0, "", NULL,
        "Folder for these files; empty is files.d in [node] data.", "0.2"),
    KEY(token_file, "token_file", VT_T_PATH, 0, "", NULL,
        "File with the API token that it presents to other data nodes.", "0.2"),
};

const struct vt_node_section vt_hosting_settings = {"hosting", VT_TAB(keys)};
