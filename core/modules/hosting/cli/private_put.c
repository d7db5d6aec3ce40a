/* SPDX-License-Identifier: Apache-2.0
 *
 * private_put.c - encrypts the file of `file put`, and grants it to its
 * readers. Whatever can be wrong with a reader is found before any rent is
 * paid.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/send.h"
#include "modules/hosting/cli/files_inside.h"
#include "modules/hosting/cli/private.h"

#include <limits.h>

#define READERS_MAX 64u /* besides the owner */

struct vt_cli_private_put {
    struct vt_cli_key *key;
    struct vt_cli_keyring keyring;
    struct vt_encryption *encryption;
    struct vt_address subject; /* zero for none */
    size_t count;
    struct vt_cli_reader readers[1 + READERS_MAX]; /* the owner is first */
    struct vt_age_header grants[1 + READERS_MAX];
};

static size_t index_of(const struct vt_cli_private_put *p,
                       const struct vt_address *account)
{
    size_t i = 0;

    while (i < p->count && !vt_address_eq(&p->readers[i].account, account)) {
        i++;
    }
    return i;
}

static int add_readers(struct vt_cli *cli, struct vt_cli_private_put *p)
{
    const char *list = vt_cli_text(cli, "readers");
    struct vt_cli_reader reader;
    char name[PATH_MAX];
    int is_empty = 1;

    p->readers[p->count++] = p->keyring.self;
    while (vt_item_copy(&list, name, sizeof name) > 0) {
        is_empty = 0;
        if (vt_cli_reader_parse(cli, name, &reader) != 0) {
            return cli->exit_code;
        }
        if (index_of(p, &reader.account) < p->count) {
            continue;
        }
        if (p->count > READERS_MAX) {
            return vt_cli_bad_input(cli,
                                    "--readers takes at most %u; add the "
                                    "others with `vtchain file grant`",
                                    READERS_MAX);
        }
        if (vt_cli_reader_find_key(cli, &reader) != 0) {
            return cli->exit_code;
        }
        p->readers[p->count++] = reader;
    }
    return is_empty && vt_cli_given(cli, "readers")
               ? vt_cli_bad_input(cli, "--readers is empty; use --private for "
                                       "a file that only its owner reads")
               : 0;
}

static int add_subject(struct vt_cli *cli, struct vt_cli_private_put *p)
{
    struct vt_cli_reader *subject = &p->readers[p->count];

    if (!vt_cli_given(cli, "subject")) {
        return 0;
    }
    if (vt_cli_reader_parse(cli, vt_cli_text(cli, "subject"), subject) != 0) {
        return cli->exit_code;
    }
    p->subject = subject->account;
    if (index_of(p, &subject->account) < p->count) {
        return 0;
    }
    p->count++;
    return vt_cli_reader_find_key(cli, subject);
}

/* Equal records about two people must not be one file, so the subject goes
 * into the keys with the chain's id. */
static struct vt_hash context_of(const struct vt_hash *chain_id,
                                 const struct vt_address *subject)
{
    const struct vt_view parts[] = {{chain_id->b, sizeof chain_id->b},
                                    {subject->b, sizeof subject->b}};
    struct vt_hash context = *chain_id;

    if (vt_subject_is_set(subject)) {
        vt_hash_tagged("VTC/privatesubject/1", parts, 2, &context);
    }
    return context;
}

static int encrypt_source(struct vt_cli *cli, struct vt_cli_file_put *put,
                          struct vt_cli_private_put *p)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_progress progress;
    struct vt_hash chain_id;
    struct vt_hash context;
    vt_status status;
    int code = vt_cli_chain_id(cli, vt_cli_chain(cli), &chain_id);

    if (code != 0) {
        return code;
    }
    context = context_of(&chain_id, &p->subject);
    status = vt_encryption_new(
        put->source, p->keyring.identity, &context,
        vt_cli_byte_progress(&progress, cli, "reading", put->source->size),
        &p->encryption, &err);
    vt_progress_end(&progress);
    if (status != VT_OK) {
        if (status == VT_E_LIMIT) {
            (void)vt_err_wrap(&err, "%.120s", put->name);
        }
        return vt_cli_fail_err(cli, &err);
    }
    put->source = &p->encryption->source;
    put->is_private = 1;
    put->subject = p->subject;
    p->grants[0] = p->encryption->header;
    for (size_t i = 1; i < p->count && code == 0; i++) {
        code = vt_cli_grant_wrap(cli, &p->encryption->key, &p->readers[i],
                                 &p->grants[i]);
    }
    return code;
}

int vt_cli_private_put_begin(struct vt_cli *cli, struct vt_cli_file_put *put,
                             struct vt_cli_private_put **out)
{
    struct vt_cli_private_put *p;

    if (vt_cli_given(cli, "subject") && vt_cli_given(cli, "readers")) {
        return vt_cli_usage(cli,
                            "give either --subject or --readers: a subject "
                            "chooses the readers with `vtchain file grant`");
    }
    if (!vt_cli_flag(cli, "private") && !vt_cli_given(cli, "readers") &&
        !vt_cli_given(cli, "subject")) {
        return vt_cli_key_open(cli, vt_cli_text(cli, "key"), 0, put->key);
    }
    *out = p = vt_alloc(sizeof *p);
    if (p == NULL) {
        return vt_cli_no_memory(cli);
    }
    p->key = put->key;
    return vt_cli_keyring_open(cli, "key", put->key, &p->keyring) != 0 ||
                   add_readers(cli, p) != 0 || add_subject(cli, p) != 0
               ? cli->exit_code
               : encrypt_source(cli, put, p);
}

/* The same content is the same file, so it may have grants already. */
static int find_granted(struct vt_cli *cli, const struct vt_cli_private_put *p,
                        const struct vt_hash *file, int *is_granted)
{
    SCOPED_JSON grants = NULL;
    const int code =
        vt_cli_scan(cli, "hosting.grants", &grants, AS_HASH("file", file));

    VT_JSON_FOR (grant, grants) {
        const char *address = vt_json_text_or(grant, "reader", "");
        const struct vt_address reader = vt_cli_grant_reader(grant);
        const size_t at = index_of(p, &reader);

        if (vt_cli_grant_state(grant) != VT_GRANT_VALID) {
            continue;
        }
        if (at < p->count) {
            is_granted[at] = 1;
        } else if (!vt_subject_is_set(&p->subject)) {
            vt_cli_note(cli,
                        "%s still has an earlier grant for this file; "
                        "`vtchain file revoke` withdraws it",
                        address);
        }
    }
    return code;
}

int vt_cli_private_put_grant(struct vt_cli *cli,
                             const struct vt_cli_private_put *p,
                             const struct vt_hash *file)
{
    int is_granted[1 + READERS_MAX] = {0};
    int code;

    if (p == NULL) {
        return 0;
    }
    code = find_granted(cli, p, file, is_granted);
    for (size_t i = 0; i < p->count && code == 0; i++) {
        struct vt_tx_read_grant grant = {
            .file = *file,
            .reader = p->readers[i].account,
            .wrapped_key = vt_view_of(p->grants[i].b, VT_AGE_HEADER_BYTES)};
        struct vt_tx_read_grant first;

        if (is_granted[i]) {
            continue;
        }
        /* The ledger answers a repeat with the first outcome, so a failure is
         * reported, and a grant that was revoked since is not restored. */
        if (vt_cli_request_first(cli, p->readers[i].address, VT_TX_READ_GRANT,
                                 &first)) {
            grant.wrapped_key = first.wrapped_key;
        } else {
            vt_cli_note(cli, "granting to %s", p->readers[i].address);
        }
        vt_cli_name_step(cli, p->readers[i].address);
        code = vt_cli_send_step(cli, p->key, VT_TX_READ_GRANT, &grant, 1);
    }
    if (code != 0) {
        vt_cli_note(cli,
                    "the file is stored, but grants are missing; repeat "
                    "the command to send them%s",
                    vt_cli_has_request_id(cli)
                        ? ", with a new --request-id if one failed in its block"
                        : "");
    }
    return code;
}

int vt_cli_grants_end(struct vt_cli *cli, struct vt_cli_key *owner,
                      const struct vt_hash *file)
{
    SCOPED_JSON grants = NULL;
    int code =
        vt_cli_scan(cli, "hosting.grants", &grants, AS_HASH("file", file));

    VT_JSON_FOR (grant, grants) {
        const char *address = vt_json_text_or(grant, "reader", "");
        const struct vt_tx_read_grant end = {
            .file = *file, .reader = vt_cli_grant_reader(grant)};
        char step[128];

        if (code == 0 && !vt_address_eq(&end.reader, &owner->account)) {
            vt_cli_note(cli, "withdrawing the erased file's grant from %s",
                        address);
            (void)snprintf(step, sizeof step, "withdraw %.100s", address);
            vt_cli_name_step(cli, step);
            code = vt_cli_send_step(cli, owner, VT_TX_READ_GRANT, &end, 1);
        }
    }
    return code;
}

void vt_cli_private_put_free(struct vt_cli_private_put *p)
{
    if (p != NULL) {
        vt_encryption_free(p->encryption);
        vt_cli_keyring_free(&p->keyring);
        vt_free(p);
    }
}
