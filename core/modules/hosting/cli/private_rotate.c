/* SPDX-License-Identifier: Apache-2.0
 *
 * private_rotate.c - the private files of an account whose key is replaced.
 *
 * Nobody else can renew the grant of a file's owner or subject, and only the
 * old key opens it.
 */
#include "base/bytes.h"
#include "cli/request_id.h"
#include "cli/send.h"
#include "modules/hosting/cli/private.h"

#define IDS_BYTES_MAX (1U << 28)

static bool names(const struct vt_json *file, const char *role,
                  const struct vt_address *account)
{
    struct vt_address party;

    return vt_address_parse(vt_json_text_or(file, role, ""), &party, NULL) ==
               VT_OK &&
           vt_address_eq(&party, account);
}

/* Appends the ids of the private files that the account owns or is the subject
 * of. Returns false if the node does not list them all. A chain that lags must
 * not delay the replacement of a stolen key, so this does not wait. */
static bool list_own_files(struct vt_cli *cli, const struct vt_address *account,
                           struct vt_buf *ids)
{
    struct vt_json *page = vt_cli_peek(cli, "hosting.files", NO_MEMBERS);

    while (page != NULL) {
        SCOPED_JSON current = page;
        const char *next = vt_json_text_or(current, "next", NULL);

        VT_JSON_FOR (file, vt_json_at(current, "items")) {
            struct vt_hash id;

            if (vt_json_bool_or(file, "is_private", 0) &&
                vt_json_u64_or(file, "copies", 0) > 0 &&
                (names(file, "owner", account) ||
                 names(file, "subject", account)) &&
                vt_json_get_hash(file, "id", &id, NULL) == VT_OK) {
                (void)vt_buf_put(ids, id.b, sizeof id.b);
            }
        }
        if (next == NULL) {
            return ids->failed == VT_OK;
        }
        page = vt_cli_peek(cli, "hosting.files", AS_TEXT("after", next));
    }
    return false;
}

static void find_own_files(struct vt_cli *cli, const struct vt_address *account,
                           struct vt_buf *ids)
{
    if (!list_own_files(cli, account, ids)) {
        vt_cli_notice(
            cli,
            "the node does not list the files of %s; keep the old key "
            "if the account has private files there",
            vt_cli_chain(cli));
    }
}

const char *vt_cli_files_need_old_key(struct vt_cli *cli,
                                      const struct vt_address *account,
                                      bool has_both_keys)
{
    SCOPED_BUF ids = VT_BUF_INIT(IDS_BYTES_MAX);

    if (!has_both_keys) {
        find_own_files(cli, account, &ids);
    }
    return ids.len == 0 ? NULL
                        : "only the old key opens the account's private files, "
                          "until this command has run with both keys, or "
                          "`vtchain file grant --old-key` for each file";
}

struct handover {
    struct vt_cli_key old_key, new_key;
    struct vt_cli_keyring old, new;
};

/* A grant that the old key does not open has moved already, or is useless. */
static int carry_file(struct vt_cli *cli, struct handover *h,
                      const struct vt_hash *id)
{
    SCOPED_BUF stored = VT_BUF_INIT(VT_TX_MAX);
    struct vt_age_header header;
    const struct vt_tx_read_grant grant = {
        .file = *id,
        .reader = h->new.self.account,
        .wrapped_key = {header.b, sizeof header.b}};
    char step[2 * VT_HASH_LEN + 1];
    struct vt_age_file_key key;
    enum vt_grant_state state;
    int code = vt_cli_grant_find(cli, id, &h->new.self, &state, &stored);

    if (code != 0 ||
        vt_age_unwrap(vt_buf_view(&stored), h->old.identity, &key) != VT_OK) {
        return code;
    }
    code = vt_cli_grant_wrap(cli, &key, &h->new.self, &header);
    vt_wipe(&key, sizeof key);
    if (code != 0) {
        return code;
    }
    vt_hex_encode(id->b, VT_HASH_LEN, step);
    vt_cli_note(cli, "moving the private file %s to the new key", step);
    vt_cli_name_step(cli, step);
    return vt_cli_send_step(cli, &h->new_key, VT_TX_READ_GRANT, &grant, 1);
}

int vt_cli_files_carry_over(struct vt_cli *cli,
                            const struct vt_address *account)
{
    SCOPED_BUF ids = VT_BUF_INIT(IDS_BYTES_MAX);
    struct handover h = {0};
    int code;

    find_own_files(cli, account, &ids);
    if (ids.len == 0) {
        return 0;
    }
    code = vt_cli_keyring_open(cli, "key", &h.old_key, &h.old);
    if (code == 0) {
        code = vt_cli_keyring_open(cli, "to", &h.new_key, &h.new);
    }
    h.new_key.account = h.new.self.account = *account;
    (void)vt_address_format("vt", account, h.new.self.address);
    for (size_t at = 0; at < ids.len && code == 0; at += VT_HASH_LEN) {
        struct vt_hash id;

        memcpy(id.b, vt_buf_view(&ids).ptr + at, sizeof id.b);
        code = carry_file(cli, &h, &id);
    }
    vt_cli_keyring_free(&h.old);
    vt_cli_keyring_free(&h.new);
    vt_cli_key_free(&h.old_key);
    vt_cli_key_free(&h.new_key);
    return code;
}
