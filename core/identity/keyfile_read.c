/* SPDX-License-Identifier: Apache-2.0
 *
 * keyfile_read.c - from a file to its clear part, from a password to the key.
 *
 * The reader takes exactly the lines keyfile.c writes, in their order: what is
 * authenticated is then the bytes themselves, once tidy() has undone what an
 * editor or a mail program adds.
 */
#include "identity/keyfile.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file_access.h"
#include "base/status.h"
#include "base/text.h"
#include "identity/keyfile_form.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* The first fault stays in status and err; every read after it does nothing. */
struct lines {
    const char *path;
    const char *at; /* start of the next line */
    unsigned number;
    vt_status status;
    struct vt_err *err;
};

/* Returns whether all is well so far. */
static int expect(struct lines *in, int is_good, const char *wanted)
{
    if (in->status == VT_OK && !is_good) {
        in->status =
            vt_err_set(in->err, VT_E_CORRUPT,
                       "%s:%u: `%s` expected: not a key file or changed by "
                       "hand, restore it from a copy",
                       in->path, in->number, wanted);
    }
    return in->status == VT_OK;
}

/* The line "<key> = <value>"; returns what stands between. */
static struct vt_view read_line(struct lines *in, const char *key)
{
    size_t key_len = strlen(key);
    const char *line = in->at;
    const char *end = strchr(line, '\n');

    in->number++;
    if (!expect(in,
                end != NULL && strncmp(line, key, key_len) == 0 &&
                    strncmp(line + key_len, " = ", 3) == 0,
                key)) {
        return vt_view_str("");
    }
    in->at = end + 1;
    return vt_view_of(line + key_len + 3, (size_t)(end - line) - key_len - 3);
}

static void read_exact(struct lines *in, const char *line)
{
    size_t len = strlen(line);

    in->number++;
    if (expect(in, strncmp(in->at, line, len) == 0 && in->at[len] == '\n',
               line)) {
        in->at += len + 1;
    }
}

/* Lower-case hex of 1..max bytes into out. Returns how many. */
static size_t read_hex(struct lines *in, const char *key, uint8_t *out,
                       size_t max)
{
    const struct vt_view value = read_line(in, key);
    const char *text = (const char *)value.ptr;
    const int is_good = value.len > 0 && value.len % 2 == 0 &&
                        value.len / 2 <= max &&
                        strspn(text, "0123456789abcdef") == value.len &&
                        vt_hex_decode(text, value.len, out, value.len / 2) == 0;

    return expect(in, is_good, key) ? value.len / 2 : 0;
}

static void read_word(struct lines *in, const char *key, char *out, size_t size)
{
    const struct vt_view value = read_line(in, key);

    if (expect(in, value.len > 0 && value.len < size, key)) {
        memcpy(out, value.ptr, value.len);
        out[value.len] = '\0';
    }
}

static void read_identity(struct lines *in, struct vt_keyfile *file)
{
    struct vt_address fits;
    char text[96] = "";
    char again[96] = "";

    read_word(in, "scheme", file->scheme, sizeof file->scheme);
    file->pk_len =
        (uint32_t)read_hex(in, "public_key", file->pk, sizeof file->pk);
    read_word(in, "address", text, sizeof text);
    if (in->status == VT_OK &&
        vt_address_parse(text, &file->address, in->err) != VT_OK) {
        (void)vt_err_wrap(in->err, "%s:%u", in->path, in->number);
        in->status = VT_E_CORRUPT;
    }
    vt_address_from_key(file->address.b[0], vt_view_of(file->pk, file->pk_len),
                        &fits);
    (void)expect(in,
                 memcmp(&fits, &file->address, sizeof fits) == 0 &&
                     vt_address_format("vt", &fits, again) == VT_OK &&
                     strcmp(text, again) == 0,
                 "address = that of public_key");
}

static void read_protection(struct lines *in, struct vt_keyfile *file,
                            struct vt_key_seal *seal)
{
    char word[32] = "";
    size_t len;

    read_word(in, "protection", word, sizeof word);
    file->is_plain = strcmp(word, VT_KEY_PLAIN) == 0;
    if (file->is_plain) {
        return;
    }
    file->is_plain = strcmp(word, VT_KEY_SIGNER) == 0;
    if (file->is_plain || strcmp(word, VT_KEY_SIGNER_PIN) == 0) {
        read_word(in, "signer", file->signer, sizeof file->signer);
        return;
    }
    (void)expect(in, strcmp(word, VT_KEY_SEALED) == 0,
                 "protection = " VT_KEY_SEALED);
    len = read_hex(in, "salt", seal->salt, sizeof seal->salt);
    (void)expect(in, len == sizeof seal->salt, "salt = 32 digits");
    len = read_hex(in, "nonce", seal->nonce, sizeof seal->nonce);
    (void)expect(in, len == sizeof seal->nonce, "nonce = 24 digits");
}

/* All lines of the file. The secret, sealed or plain, goes into seal. */
static vt_status read_lines(struct vt_keyfile *file, struct vt_key_seal *seal,
                            struct vt_err *err)
{
    const char *start = (const char *)file->text->bytes;
    struct lines in = {.path = file->path, .at = start, .err = err};
    size_t tag_len = sizeof seal->tag;

    read_exact(&in, VT_KEY_HEAD);
    read_exact(&in, "[key]");
    read_exact(&in, "version = 1");
    read_identity(&in, file);
    read_protection(&in, file, seal);
    file->clear_len = (size_t)(in.at - start);
    if (file->signer[0] == '\0') {
        seal->secret_len =
            read_hex(&in, "secret", seal->secret, sizeof seal->secret);
        if (!file->is_plain) {
            tag_len = read_hex(&in, "tag", seal->tag, sizeof seal->tag);
        }
    }
    in.number++;
    (void)expect(
        &in, tag_len == sizeof seal->tag && in.at == start + file->text->len,
        "end of file");
    return in.status;
}

static vt_status check_access(const char *path, const struct stat *st,
                              struct vt_err *err)
{
    if (vt_file_is_exposed(path, st, VT_FILE_SECRET)) {
        return vt_err_set(err, VT_E_DENIED,
                          "%s: others may use this key (mode %04o): chmod 600 "
                          "%s",
                          path, (unsigned)(st->st_mode & 07777), path);
    }
    if (geteuid() != 0 && st->st_uid != 0 && st->st_uid != geteuid()) {
        return vt_err_set(err, VT_E_DENIED,
                          "%s: belongs to user %lu, not to you: copy it with "
                          "`vtchain key import`",
                          path, (unsigned long)st->st_uid);
    }
    return VT_OK;
}

/* Trims each line, makes each space in it an ASCII one, drops empty lines and
 * ends the last one. */
static void tidy(struct vt_secret *text)
{
    struct vt_view rest = vt_secret_view(text);
    struct vt_view line;

    text->len = 0;
    while (vt_text_next_line(&rest, &line)) {
        line = vt_text_trim(line);
        for (size_t at = 0; at < line.len;) {
            const size_t space =
                vt_text_space(vt_view_of(line.ptr + at, line.len - at));

            text->bytes[text->len++] = space > 0 ? ' ' : line.ptr[at];
            at += space > 0 ? space : 1;
        }
        if (line.len > 0) {
            text->bytes[text->len++] = '\n';
        }
    }
    vt_wipe(text->bytes + text->len, text->size - text->len);
}

/* The advice to change a mode is for key files only: this is looked at before
 * the mode. */
static vt_status read_text(int fd, const char *path, struct vt_secret *text,
                           struct vt_err *err)
{
    const vt_status status = vt_secret_read_text(fd, path, text, err);
    const int is_text = status == VT_OK && text->len < text->size;

    if (status == VT_E_IO || status == VT_E_NOMEM) {
        return status;
    }
    if (is_text) {
        tidy(text);
    }
    if (!is_text || strncmp((const char *)text->bytes, VT_KEY_HEAD,
                            strlen(VT_KEY_HEAD)) != 0) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "%s: not a key file; `vtchain key new` makes one",
                          path);
    }
    return VT_OK;
}

static vt_status open_failed(const char *path, int why, struct vt_err *err)
{
    if (why == ENOENT) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "%s: no such key file; `vtchain key new` makes one",
                          path);
    }
    return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(why));
}

static vt_status read_file(struct vt_keyfile *file, struct vt_err *err)
{
    int fd = open(file->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    struct stat st;
    vt_status status;

    if (fd < 0) {
        return open_failed(file->path, errno, err);
    }
    if (fstat(fd, &st) != 0) {
        status =
            vt_err_set(err, VT_E_IO, "%s: %s", file->path, strerror(errno));
    } else if (!S_ISREG(st.st_mode)) {
        status =
            vt_err_set(err, VT_E_INVALID, "%s: not a regular file", file->path);
    } else {
        status = read_text(fd, file->path, file->text, err);
    }
    if (status == VT_OK) {
        status = check_access(file->path, &st, err);
    }
    (void)close(fd);
    return status;
}

vt_status vt_keyfile_read(const char *path, struct vt_keyfile **out,
                          struct vt_err *err)
{
    struct vt_keyfile *file = vt_alloc(sizeof *file);
    struct vt_secret *seal = vt_secret_new(sizeof(struct vt_key_seal));
    vt_status status = VT_OK;

    if (file != NULL) {
        file->path = vt_strdup(path);
        file->text = vt_secret_new(VT_KEY_TEXT_MAX);
    }
    if (file == NULL || seal == NULL || file->path == NULL ||
        file->text == NULL) {
        status = vt_err_set(err, VT_E_NOMEM, "%s: out of memory", path);
    }
    if (status == VT_OK) {
        status = read_file(file, err);
    }
    if (status == VT_OK) {
        status = read_lines(file, (void *)seal->bytes, err);
    }
    vt_secret_free(seal);
    if (status != VT_OK) {
        vt_keyfile_free(file);
        return status;
    }
    *out = file;
    return VT_OK;
}

void vt_keyfile_free(struct vt_keyfile *file)
{
    if (file != NULL) {
        vt_free(file->path);
        vt_secret_free(file->text);
        vt_free(file);
    }
}

static vt_status open_seal(const struct vt_keyfile *file,
                           const struct vt_key_seal *seal,
                           struct vt_view password, struct vt_secret *seed,
                           struct vt_err *err)
{
    struct vt_secret *key;
    vt_status status;

    if (file->is_plain) {
        memcpy(seed->bytes, seal->secret, seed->len);
        return VT_OK;
    }
    key = vt_secret_new(32);
    if (key == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", file->path);
    }
    status = vt_scrypt((const char *)password.ptr, password.len, seal->salt,
                       key->bytes);
    if (status == VT_OK) {
        status = vt_unseal(key->bytes, seal->nonce,
                           vt_view_of(file->text->bytes, file->clear_len),
                           vt_view_of(seal->secret, seal->secret_len),
                           seal->tag, seed->bytes);
    }
    vt_secret_free(key);
    if (status == VT_E_DENIED) {
        return vt_err_set(err, status,
                          "%s: wrong password (or the file was changed)",
                          file->path);
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "%s: cannot be decrypted: %s",
                            file->path, vt_status_text(status));
}

/* The pair made of the seed, compared with the file's public key. */
static vt_status make_pair(const struct vt_keyfile *file,
                           const struct vt_signature *scheme,
                           const struct vt_secret *seed, struct vt_secret *sk,
                           struct vt_err *err)
{
    uint8_t pk[VT_TX_LARGE_PK_MAX] = {0};

    if (seed->len != scheme->seed_len || scheme->pk_len != file->pk_len ||
        scheme->code != file->address.b[0] ||
        scheme->keypair(seed->bytes, sk->bytes, pk) != VT_OK ||
        memcmp(pk, file->pk, file->pk_len) != 0) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "%s: the secret does not give this public key: "
                          "restore the file from a copy",
                          file->path);
    }
    return VT_OK;
}

static vt_status read_seed(const struct vt_keyfile *file,
                           struct vt_view password, struct vt_secret *seed,
                           struct vt_err *err)
{
    struct vt_secret *box = vt_secret_new(sizeof(struct vt_key_seal));
    struct vt_keyfile again = *file; /* the lines were good when it was read */
    struct vt_key_seal *seal;
    vt_status status;

    if (box == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", file->path);
    }
    seal = (void *)box->bytes;
    status = read_lines(&again, seal, err);
    if (status == VT_OK) {
        seed->len = seal->secret_len;
        status = open_seal(file, seal, password, seed, err);
    }
    vt_secret_free(box);
    return status;
}

int vt_keyfile_opens(const void *file, struct vt_view password)
{
    struct vt_secret *seed = vt_secret_new(VT_KEY_SEED_MAX);
    /* Only a signer can check its PIN, and wrong guesses may lock it. */
    const int opens =
        ((const struct vt_keyfile *)file)->signer[0] != '\0' ||
        (seed != NULL && read_seed(file, password, seed, NULL) == VT_OK);

    vt_secret_free(seed);
    return opens;
}

/* Both halves; each may be dropped by the caller. */
static vt_status unlock(const struct vt_keyfile *file, struct vt_view password,
                        const struct vt_signature *scheme,
                        struct vt_secret *seed, struct vt_secret *sk,
                        struct vt_err *err)
{
    vt_status status;

    if (file->signer[0] != '\0') {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "%s: this needs the secret, which an external signer "
                          "holds; use a key that is stored in a file",
                          file->path);
    }
    if (seed == NULL || sk == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", file->path);
    }
    status = read_seed(file, password, seed, err);
    return status == VT_OK ? make_pair(file, scheme, seed, sk, err) : status;
}

static vt_status unlock_one(const struct vt_keyfile *file,
                            struct vt_view password,
                            const struct vt_signature *scheme, int want_seed,
                            struct vt_secret **out, struct vt_err *err)
{
    struct vt_secret *seed = vt_secret_new(VT_KEY_SEED_MAX);
    struct vt_secret *sk = vt_secret_new(scheme->sk_len);
    vt_status status = unlock(file, password, scheme, seed, sk, err);

    if (status == VT_OK) {
        *out = want_seed ? seed : sk;
        vt_secret_free(want_seed ? sk : seed);
        return VT_OK;
    }
    vt_secret_free(seed);
    vt_secret_free(sk);
    return status;
}

vt_status vt_keyfile_seed(const struct vt_keyfile *file,
                          struct vt_view password,
                          const struct vt_signature *scheme,
                          struct vt_secret **out, struct vt_err *err)
{
    return unlock_one(file, password, scheme, 1, out, err);
}

vt_status vt_keyfile_unlock(const struct vt_keyfile *file,
                            struct vt_view password,
                            const struct vt_signature *scheme,
                            struct vt_secret **out, struct vt_err *err)
{
    return unlock_one(file, password, scheme, 0, out, err);
}
