/* SPDX-License-Identifier: Apache-2.0
 *
 * password.c - reads one line without leaving it in a buffer of stdio.
 */
#include "identity/password.h"

#include "base/bytes.h"
#include "base/file_access.h"
#include "base/log.h"
#include "base/text.h"
#include "identity/pem_file.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

/* Holds the longest password in UTF-32, with a mark and a line end. */
#define RAW_MAX (4 * ((size_t)VT_PASSWORD_MAX + 3))

static volatile sig_atomic_t interrupted;

static void on_signal(int number)
{
    (void)number;
    interrupted = 1;
}

/* Waits for input with the signals of `unblocked` let in, and only then: one
 * that comes between two reads is not lost. Returns 0, or an errno. */
static int wait_input(int fd, const sigset_t *unblocked)
{
    struct pollfd input = {.fd = fd, .events = POLLIN};

    while (!interrupted && ppoll(&input, 1, NULL, unblocked) < 0) {
        if (errno != EINTR) {
            return errno;
        }
    }
    return interrupted ? EINTR : 0;
}

/* Bytes up to the end of the line. Returns 0, or an errno. */
static int read_line(int fd, const sigset_t *unblocked, struct vt_secret *out)
{
    char c = 0;

    out->len = 0;
    for (;;) {
        int why = wait_input(fd, unblocked);
        ssize_t n = why == 0 ? read(fd, &c, 1) : 0;

        if (why != 0 || n < 0) {
            if (why == 0 && errno == EINTR) {
                continue;
            }
            return why != 0 ? why : errno;
        }
        if (n == 0 || c == '\n') {
            break;
        }
        if (out->len == out->size) {
            return ENOSPC;
        }
        out->bytes[out->len++] = (uint8_t)c;
    }
    if (out->len > 0 && out->bytes[out->len - 1] == '\r') {
        out->len--;
    }
    out->bytes[out->len] = '\0';
    return 0;
}

static vt_status judge(int why, const char *source, const struct vt_secret *p,
                       struct vt_err *err)
{
    if (interrupted) {
        return vt_err_set(err, VT_E_STATE, "interrupted, nothing was done");
    }
    if (why == ENOSPC) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: a password has at most %u bytes", source,
                          VT_PASSWORD_MAX);
    }
    if (why != 0) {
        return vt_err_set(err, VT_E_IO, "%s: %s", source, strerror(why));
    }
    return p->len > 0
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID, "%s: password is empty", source);
}

int vt_password_opens_pem(const void *path, struct vt_view password)
{
    EVP_PKEY *key = NULL;
    const vt_status status = vt_pem_read_shared_key(path, password, &key, NULL);

    EVP_PKEY_free(key);
    return status == VT_OK;
}

/* A pipe may stay open or carry more passwords, so it is read only to the end
 * of its first line, unless that line is UTF-16 or UTF-32, in which a byte 0x0a
 * need not be a line end. Returns 0, or an errno. */
static int read_raw(int fd, int is_regular, struct vt_secret *raw)
{
    int is_wide = 0;

    for (raw->len = 0; raw->len < raw->size;) {
        uint8_t *c = raw->bytes + raw->len;
        const ssize_t n = read(fd, c, 1);

        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            return n < 0 ? errno : 0;
        }
        is_wide |= *c == 0 || (raw->len == 0 && *c >= 0xfe);
        raw->len++;
        if (*c == '\n' && !is_regular && !is_wide) {
            break;
        }
    }
    return 0;
}

static struct vt_view first_line(struct vt_view text)
{
    struct vt_view line = text;

    (void)vt_text_next_line(&text, &line);
    line.len -= line.len > 0 && line.ptr[line.len - 1] == '\r';
    return line;
}

/* Earlier releases encrypted keys with the raw bytes of the first line, or with
 * its text in a wide encoding without a mark. Only the key can tell which. */
static int find_stored_reading(const struct vt_password_args *args,
                               struct vt_view raw, struct vt_secret *text,
                               struct vt_view *out)
{
    static const char *const wide[] = {"UTF-32LE", "UTF-32BE", "UTF-16LE",
                                       "UTF-16BE"};

    *out = first_line(raw);
    for (size_t i = 0; !args->opens(args->key, *out); i++) {
        if (i == sizeof wide / sizeof wide[0] ||
            memchr(raw.ptr, 0, raw.len) == NULL) {
            return 0;
        }
        text->len = text->size;
        (void)vt_text_decode_into("", raw, wide[i], 0, text->bytes, &text->len,
                                  NULL);
        *out = first_line(vt_secret_view(text));
    }
    return 1;
}

static vt_status keep(const char *path, struct vt_view line,
                      struct vt_secret *out, struct vt_err *err)
{
    out->len = line.len > out->size ? 0 : line.len;
    memcpy(out->bytes, line.ptr, out->len);
    out->bytes[out->len] = '\0';
    return judge(line.len > out->size ? ENOSPC : 0, path, out, err);
}

static vt_status decode(const struct vt_password_args *args, const char *path,
                        struct vt_view raw, struct vt_secret *text,
                        struct vt_secret *out, struct vt_err *err)
{
    vt_status status =
        vt_text_decode_into(path, raw, NULL, 0, text->bytes, &text->len, err);
    struct vt_view line = first_line(vt_secret_view(text));
    const int is_padded = vt_text_trim(line).len != line.len;
    const int is_obvious = !is_padded && vt_view_eq(line, first_line(raw));

    /* Later lines need not be text, unless they show a wide encoding. */
    if (status == VT_OK ||
        (line.len < text->len && memchr(raw.ptr, 0, raw.len) == NULL)) {
        status = keep(path, line, out, err);
    }
    if (args->opens == NULL ||
        (status == VT_OK && (is_obvious || args->opens(args->key, line)))) {
        return status;
    }
    if (find_stored_reading(args, raw, text, &line)) {
        vt_log("identity", VT_LOG_WARN,
               "%s: the key was encrypted with the raw bytes of this file or "
               "another reading of them, so keep the file unchanged; `vtchain "
               "key password` or `openssl pkey` gives a key a new password",
               path);
        return keep(path, line, out, err);
    }
    if (status == VT_OK && is_padded) {
        vt_log("identity", VT_LOG_WARN,
               "%s: the spaces around the first line are part of the "
               "password; remove them if they should not be",
               path);
    }
    return status;
}

static vt_status read_file(const struct vt_password_args *args,
                           const char *path, int fd, int is_regular,
                           struct vt_secret *out, struct vt_err *err)
{
    struct vt_secret *raw = vt_secret_new(RAW_MAX);
    struct vt_secret *text = vt_secret_new(2 * RAW_MAX);
    const int why =
        raw == NULL || text == NULL ? ENOMEM : read_raw(fd, is_regular, raw);
    const vt_status status =
        why == 0 ? decode(args, path, vt_secret_view(raw), text, out, err)
                 : judge(why, path, out, err);

    vt_secret_free(raw);
    vt_secret_free(text);
    return status;
}

static vt_status from_file(const struct vt_password_args *args,
                           const char *path, struct vt_secret *out,
                           struct vt_err *err)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct stat st;
    vt_status status;

    if (fd < 0 || fstat(fd, &st) != 0) {
        int why = errno;

        if (fd >= 0) {
            (void)close(fd);
        }
        return vt_err_set(err, VT_E_IO, "password file %s: %s", path,
                          strerror(why));
    }
    if (S_ISREG(st.st_mode) && vt_file_is_exposed(path, &st, VT_FILE_SECRET)) {
        (void)close(fd);
        return vt_err_set(err, VT_E_DENIED,
                          "%s: others may read this password (mode %04o): "
                          "chmod 600 %s",
                          path, (unsigned)(st.st_mode & 07777), path);
    }
    status = read_file(args, path, fd, S_ISREG(st.st_mode), out, err);
    (void)close(fd);
    return status;
}

static void say(int tty, const char *text)
{
    ssize_t n = write(tty, text, strlen(text));

    (void)n; /* a terminal that is gone shows in the read that follows */
}

/* A terminal with echo off, and the signals that may interrupt the waiting. */
struct terminal {
    int fd;
    sigset_t unblocked;
};

static vt_status ask_once(const struct terminal *tty, const char *prompt,
                          const char *tail, struct vt_secret *out,
                          struct vt_err *err)
{
    int why;

    say(tty->fd, prompt);
    say(tty->fd, tail);
    why = read_line(tty->fd, &tty->unblocked, out);
    say(tty->fd, "\n");
    return judge(why, "terminal", out, err);
}

static vt_status ask_twice(const struct terminal *tty,
                           const struct vt_password_args *args,
                           struct vt_secret *out, struct vt_err *err)
{
    struct vt_secret *again = vt_secret_new(VT_PASSWORD_MAX);
    vt_status status;

    if (again == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a password");
    }
    status = ask_once(tty, args->prompt, ": ", out, err);
    if (status == VT_OK) {
        status = ask_once(tty, args->prompt, ", once more: ", again, err);
    }
    if (status == VT_OK && (again->len != out->len ||
                            memcmp(again->bytes, out->bytes, out->len) != 0)) {
        status = vt_err_set(err, VT_E_INVALID,
                            "the two passwords differ, nothing was done");
    }
    vt_secret_free(again);
    return status;
}

/* Echo comes back whatever happens: the signals that end a program are only
 * noted meanwhile. */
static vt_status ask(int fd, const struct vt_password_args *args,
                     struct vt_secret *out, struct vt_err *err)
{
    static const int signals[3] = {SIGINT, SIGTERM, SIGHUP};
    struct sigaction note = {.sa_handler = on_signal};
    struct sigaction old[3];
    struct terminal tty = {.fd = fd};
    struct termios loud;
    struct termios quiet;
    sigset_t blocked;
    vt_status status;

    if (tcgetattr(fd, &loud) != 0) {
        return vt_err_set(err, VT_E_IO, "terminal: %s", strerror(errno));
    }
    quiet = loud;
    quiet.c_lflag &= ~(tcflag_t)ECHO;
    interrupted = 0;
    (void)sigemptyset(&blocked);
    for (size_t i = 0; i < 3; i++) {
        (void)sigaddset(&blocked, signals[i]);
    }
    (void)pthread_sigmask(SIG_BLOCK, &blocked, &tty.unblocked);
    for (size_t i = 0; i < 3; i++) {
        (void)sigaction(signals[i], &note, &old[i]);
    }
    (void)tcsetattr(fd, TCSAFLUSH, &quiet);
    status = args->confirm ? ask_twice(&tty, args, out, err)
                           : ask_once(&tty, args->prompt, ": ", out, err);
    (void)tcsetattr(fd, TCSAFLUSH, &loud);
    for (size_t i = 0; i < 3; i++) {
        (void)sigaction(signals[i], &old[i], NULL);
    }
    (void)pthread_sigmask(SIG_SETMASK, &tty.unblocked, NULL);
    return status;
}

static vt_status read_into(const struct vt_password_args *args,
                           struct vt_secret *out, struct vt_err *err)
{
    const int uses_environment = !args->ignore_environment && !args->is_pin;
    const char *what = args->ignore_environment ? "new password" : "password";
    const char *file = args->file;
    vt_status status;
    int tty;

    if ((file == NULL || file[0] == '\0') && uses_environment) {
        file = secure_getenv("VTCHAIN_PASSWORD_FILE");
    }
    if (file != NULL && file[0] != '\0') {
        return from_file(args, file, out, err);
    }
    tty = open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
    if (tty < 0) {
        return vt_err_set(
            err, VT_E_NOTFOUND, "no terminal to ask for the %s: give %s FILE%s",
            args->is_pin ? "PIN" : what,
            args->option == NULL ? "--password-file" : args->option,
            uses_environment ? " or set VTCHAIN_PASSWORD_FILE" : "");
    }
    status = ask(tty, args, out, err);
    (void)close(tty);
    return status;
}

vt_status vt_password_read(const struct vt_password_args *args,
                           struct vt_secret **out, struct vt_err *err)
{
    struct vt_secret *password = vt_secret_new(VT_PASSWORD_MAX);
    vt_status status;

    if (password == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a password");
    }
    status = read_into(args, password, err);
    if (status != VT_OK) {
        vt_secret_free(password);
        return status;
    }
    *out = password;
    return VT_OK;
}
