/* SPDX-License-Identifier: Apache-2.0
 *
 * private_grants.c - reader keys and grants, as the chain lists them.
 */
#include "base/bytes.h"
#include "cli/multisig/multisig.h"
#include "cli/tx.h"
#include "modules/hosting/cli/private.h"

_Static_assert(VT_AGE_HEADER_BYTES <= VT_WRAPPED_KEY_MAX, "a grant's size");

/* ---- readers ------------------------------------------------------------- */

int vt_cli_reader_parse(struct vt_cli *cli, const char *text,
                        struct vt_cli_reader *out)
{
    memset(out, 0, sizeof *out);
    if (vt_cli_key_or_address(cli, text, &out->account) != 0) {
        char why[sizeof cli->message];

        memcpy(why, cli->message, sizeof why);
        return vt_cli_bad_input(
            cli, "reader '%.80s' is no key's name and no address: %.800s", text,
            why);
    }
    (void)vt_address_format("vt", &out->account, out->address);
    return 0;
}

int vt_cli_reader_find_key(struct vt_cli *cli, struct vt_cli_reader *reader)
{
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON entry = NULL;

    if (vt_cli_look_up(cli, "hosting.reader_key", &entry,
                       AS_TEXT("account", reader->address)) != 0) {
        return cli->exit_code;
    }
    if (entry == NULL) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_reader_key",
                           "%s has no reader key; its holder must run `vtchain "
                           "file reader-key publish --chain %s --key NAME`",
                           reader->address, vt_cli_chain(cli));
    }
    return vt_json_get_hash(entry, "key", &reader->key, &err) == VT_OK
               ? 0
               : vt_cli_bad_answer(cli, "hosting.reader_key", &err);
}

int vt_cli_keyring_open(struct vt_cli *cli, const char *option,
                        struct vt_cli_key *key, struct vt_cli_keyring *out)
{
    const char *name = vt_cli_text(cli, option);
    uint8_t pk[VT_TX_LARGE_PK_MAX];
    struct vt_secret *seed;
    int has_failed;

    memset(out, 0, sizeof *out);
    if (vt_cli_account_exists(cli, name)) {
        return vt_cli_bad_input(cli,
                                "'%.60s' is a multisig account, which has no "
                                "secret to decrypt with; use a member's key",
                                name);
    }
    if (vt_cli_key_open(cli, name, 1, key) != 0) {
        return cli->exit_code;
    }
    seed = key->secret;
    key->secret = vt_secret_new(key->scheme->sk_len);
    out->memory = vt_secret_new(sizeof *out->identity);
    out->identity = out->memory == NULL ? NULL : (void *)out->memory->bytes;
    /* Opening the file has shown that its seed gives a pair of this size. */
    has_failed =
        key->secret == NULL || out->identity == NULL ||
        key->scheme->keypair(seed->bytes, key->secret->bytes, pk) != VT_OK ||
        vt_age_identity_derive(vt_secret_view(seed), out->identity) != VT_OK;
    vt_secret_free(seed);
    if (has_failed) {
        return vt_cli_no_memory(cli);
    }
    out->self.account = key->account;
    out->self.key = out->identity->public_key;
    (void)vt_address_format("vt", &out->self.account, out->self.address);
    return 0;
}

void vt_cli_keyring_free(struct vt_cli_keyring *keyring)
{
    vt_secret_free(keyring->memory);
    memset(keyring, 0, sizeof *keyring);
}

/* ---- grants -------------------------------------------------------------- */

struct vt_address vt_cli_grant_reader(const struct vt_json *grant)
{
    struct vt_address reader = {0};

    (void)!vt_address_parse(vt_json_text_or(grant, "reader", ""), &reader,
                            NULL);
    return reader;
}

enum vt_grant_state vt_cli_grant_state(const struct vt_json *grant)
{
    const char *ended_by = vt_json_text_or(grant, "ended_by", NULL);

    return ended_by == NULL                   ? VT_GRANT_VALID
           : strcmp(ended_by, "grantor") == 0 ? VT_GRANT_ENDED_BY_GRANTOR
                                              : VT_GRANT_ENDED_BY_READER;
}

int vt_cli_grant_find(struct vt_cli *cli, const struct vt_hash *file,
                      const struct vt_cli_reader *reader,
                      enum vt_grant_state *state, struct vt_buf *out)
{
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON grant = NULL;
    const int code =
        vt_cli_look_up(cli, "hosting.grant", &grant, AS_HASH("file", file),
                       AS_TEXT("reader", reader->address));

    *state = vt_cli_grant_state(grant);
    return grant == NULL ||
                   vt_json_get_hex(grant, "wrapped_key", out, &err) == VT_OK
               ? code
               : vt_cli_bad_answer(cli, "hosting.grant", &err);
}

int vt_cli_grant_wrap(struct vt_cli *cli, const struct vt_age_file_key *key,
                      const struct vt_cli_reader *reader,
                      struct vt_age_header *out)
{
    const vt_status status = vt_age_wrap(key, &reader->key, NULL, out);

    if (status == VT_E_INVALID) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "bad_reader_key",
                           "the reader key of %s would let anybody decrypt; "
                           "its holder must run `vtchain file reader-key "
                           "publish --chain %s --key NAME`",
                           reader->address, vt_cli_chain(cli));
    }
    return status == VT_OK ? 0
                           : vt_cli_failed(cli, "cannot make a grant: %s",
                                           vt_status_text(status));
}

static int explain_no_grant(struct vt_cli *cli,
                            const struct vt_hosted_file *file,
                            const struct vt_cli_reader *self)
{
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(file->id.b, VT_HASH_LEN, id);
    return vt_file_is_party(file, &self->account)
               ? vt_cli_fail(cli, VT_EXIT_FAILED, "no_grant",
                             "file %s has no grant for %s: its owner's "
                             "`vtchain file put` "
                             "did not finish and must be repeated",
                             id, self->address)
               : vt_cli_fail(cli, VT_EXIT_FAILED, "no_grant",
                             "%s has no grant for this file; its %s can run "
                             "`vtchain file grant %s %s --chain %s --key NAME`",
                             self->address,
                             vt_file_has_subject(file) ? "subject" : "owner",
                             id, self->address, vt_cli_chain(cli));
}

static int explain_bad_grant(struct vt_cli *cli,
                             const struct vt_hosted_file *file,
                             const struct vt_cli_reader *self)
{
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(file->id.b, VT_HASH_LEN, id);
    return vt_file_is_party(file, &self->account)
               ? vt_cli_fail(cli, VT_EXIT_FAILED, "bad_grant",
                             "the grant for %s is damaged or was made for "
                             "another key; after a rotation, run `vtchain file "
                             "grant %s %s --chain %s --key NEW --old-key OLD`",
                             self->address, id, self->address,
                             vt_cli_chain(cli))
               : vt_cli_fail(cli, VT_EXIT_FAILED, "bad_grant",
                             "the grant for %s is damaged or was made for "
                             "another reader key; run `vtchain file reader-key "
                             "publish`, and ask the owner for a new grant",
                             self->address);
}

int vt_cli_grant_unwrap(struct vt_cli *cli, const struct vt_hosted_file *file,
                        const struct vt_cli_keyring *keyring,
                        struct vt_age_file_key *out)
{
    SCOPED_BUF grant = VT_BUF_INIT(VT_TX_MAX);
    enum vt_grant_state state;
    int code =
        vt_cli_grant_find(cli, &file->id, &keyring->self, &state, &grant);

    if (code == 0 && (grant.len == 0 || state == VT_GRANT_ENDED_BY_GRANTOR)) {
        code = explain_no_grant(cli, file, &keyring->self);
    } else if (code == 0 && vt_age_unwrap(vt_buf_view(&grant),
                                          keyring->identity, out) != VT_OK) {
        code = explain_bad_grant(cli, file, &keyring->self);
    }
    return code;
}
