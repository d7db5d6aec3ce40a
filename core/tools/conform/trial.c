/* SPDX-License-Identifier: Apache-2.0
 *
 * trial.c - a process for each test: born with a page it shares with its
 * parent, its output caught, its time and memory limited.
 */
#include "conform/trial.h"

#include "base/alloc.h"
#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "config/ini.h"
#include "config/value.h"
#include "conform/calls.h"
#include "conform/driver.h"
#include "plugin/loans.h"

#include <errno.h>
#include <fcntl.h>
#include <malloc.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define MEMORY_MAX (UINT64_C(4) << 30)
#define ROWS_MAX 8192u
#define SLOWER 5u /* with a sanitizer, or among other programs */

/* ---- how a test ends ----------------------------------------------------- */

__attribute__((format(printf, 3, 0))) static void say(struct vt_trial *t,
                                                      uint32_t outcome,
                                                      const char *fmt,
                                                      va_list args)
{
    (void)vsnprintf(t->page->text, sizeof t->page->text, fmt, args);
    t->page->outcome = outcome;
}

void vt_trial_fail(struct vt_trial *t, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    say(t, VT_CONFORM_FAIL, fmt, args);
    va_end(args);
    _exit(1);
}

void vt_trial_skip(struct vt_trial *t, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    say(t, VT_CONFORM_SKIP, fmt, args);
    va_end(args);
    _exit(0);
}

void vt_trial_note(struct vt_trial *t, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(t->page->note, sizeof t->page->note, fmt, args);
    va_end(args);
}

uint32_t vt_trial_rounds(const struct vt_trial *t)
{
    return t->args->level >= VT_CONFORM_SOAK     ? 20
           : t->args->level >= VT_CONFORM_PUBLIC ? 4
                                                 : 1;
}

int vt_trial_is_instrumented(void)
{
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    return 1;
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
    return 1;
#else
    return 0;
#endif
#else
    return 0;
#endif
}

/* ---- loading ------------------------------------------------------------- */

static vt_status take_row(void *ctx, const char *section, const char *key,
                          const char *value, const char *where,
                          struct vt_err *err)
{
    static const char prefix[] = "ledger.";
    static const char signer[] = "signer.";
    const struct vt_trial *t = ctx;

    (void)section;
    if (strncmp(key, signer, sizeof signer - 1) == 0) {
        return vt_options_set_typed(t->signer, key + sizeof signer - 1, value,
                                    where, err);
    }
    return strncmp(key, prefix, sizeof prefix - 1) == 0
               ? vt_options_set_typed(t->ledger, key + sizeof prefix - 1, value,
                                      where, err)
               : vt_options_set_typed(t->options, key, value, where, err);
}

static vt_status set_rows(struct vt_trial *t, const char *rows,
                          struct vt_err *err)
{
    char text[ROWS_MAX];
    int len = snprintf(text, sizeof text, "[options]\n%s\n",
                       rows == NULL ? "" : rows);

    if (len < 0 || (size_t)len >= sizeof text) {
        return vt_err_set(err, VT_E_LIMIT, "options: too long");
    }
    return vt_ini_read_text("options", text, (size_t)len, take_row, t, err);
}

/* A value for a required key that nobody gave: the test needs some. */
static const char *some_value(const struct vt_key *key)
{
    static const char zeros[] = "0000000000000000000000000000000000000000"
                                "000000000000000000000000";
    int64_t least = 0;

    switch (key->type) {
    case VT_T_STRING: /* zeros are also a hash */
        if (key->range != NULL) {
            least = strtoll(key->range, NULL, 10);
        }
        return least > 7 && least < (int64_t)sizeof zeros
                   ? zeros + sizeof zeros - 1 - least
                   : "conform";
    case VT_T_PATH:
        return "/dev/null";
    case VT_T_HEX:
        return "00";
    default:
        return "1";
    }
}

static void fill_required(struct vt_trial *t)
{
    for (uint32_t i = 0; i < t->module->desc.keys.count; i++) {
        const struct vt_key *key =
            VT_AT(struct vt_key, t->module->desc.keys, i);

        if ((key->flags & VT_KF_REQUIRED) != 0 &&
            strcmp(vt_options_origin(t->options, i), "default") == 0) {
            (void)vt_options_set(t->options, key->name, some_value(key),
                                 "conform", NULL);
        }
    }
}

void vt_trial_load(struct vt_trial *t)
{
    struct vt_registry_policy policy = {.path = t->dir, .trust_any_owner = 1};
    struct vt_err err = VT_ERR_INIT;

    vt_trial_note(t, "loading the file");
    if (vt_registry_new(&policy, &t->registry, &err) != VT_OK ||
        vt_registry_load_file(t->registry, t->file, &t->module, &err) !=
            VT_OK) {
        vt_trial_fail(t, "%s", err.text);
    }
    if (vt_options_new(t->stem, t->module->desc.keys, "/", &t->options, &err) !=
            VT_OK ||
        vt_options_new("ledger", vt_driver_keys, "/", &t->ledger, &err) !=
            VT_OK ||
        vt_options_new("signer", vt_signer_test_keys, "/", &t->signer, &err) !=
            VT_OK ||
        set_rows(t, t->args->options, &err) != VT_OK) {
        vt_trial_fail(t, "options: %s", err.text);
    }
    fill_required(t);
    vt_options_cfg(t->options, &t->cfg);
    t->own = t->module;
    vt_calls_watch(t);
}

enum vt_plugin_kind vt_trial_kind(const struct vt_trial *t)
{
    return vt_module_kind(t->module);
}

/* ---- processes ----------------------------------------------------------- */

void *vt_trial_alloc(struct vt_trial *t, size_t size)
{
    void *p = vt_alloc(size);

    VT_EXPECT(t, p != NULL, "no memory for the test");
    return p;
}

void *vt_trial_shared(struct vt_trial *t, size_t size)
{
    void *p = mmap(NULL, size, PROT_READ | PROT_WRITE,
                   MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

    VT_EXPECT(t, p != MAP_FAILED, "no memory for the test: %s",
              strerror(errno));
    return p;
}

/* What it was, in words. */
static void tell_death(const struct vt_trial *t, int status, char *out,
                       size_t size)
{
    char said[160] = "";
    ssize_t n = pread(t->output, said, sizeof said - 1, 0);
    int signal_number = WIFSIGNALED(status) ? WTERMSIG(status) : 0;

    said[n > 0 ? n : 0] = '\0';
    said[strcspn(said, "\n")] = '\0';
    if (signal_number == SIGALRM || signal_number == SIGXCPU) {
        (void)snprintf(out, size, "not done within its time limit, at: %s",
                       t->page->note);
    } else if (signal_number != 0) {
        (void)snprintf(out, size, "died of signal %d (%s), at: %s%s%s",
                       signal_number, strsignal(signal_number), t->page->note,
                       said[0] == '\0' ? "" : "; it said: ", said);
    } else {
        (void)snprintf(out, size, "ended the process with %d, at: %s%s%s",
                       WEXITSTATUS(status), t->page->note,
                       said[0] == '\0' ? "" : "; it said: ", said);
    }
}

void vt_trial_apart(struct vt_trial *t, void (*fn)(struct vt_trial *, void *),
                    void *ctx)
{
    char why[VT_TRIAL_TEXT];
    int status = 0;
    pid_t child = fork();

    VT_EXPECT(t, child >= 0, "no process for the test: %s", strerror(errno));
    if (child == 0) {
        (void)prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
        fn(t, ctx);
        _exit(0);
    }
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (t->page->outcome != VT_TRIAL_OPEN) {
        _exit(0); /* it has said why */
    }
    if (status != 0) {
        tell_death(t, status, why, sizeof why);
        vt_trial_fail(t, "%s", why);
    }
}

struct elsewhere {
    uint32_t number;
    void (*fn)(struct vt_trial *, void *);
    void *ctx;
};

static uintptr_t take_room(struct vt_trial *t, size_t size)
{
    void *p = mmap(NULL, size, PROT_NONE,
                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

    VT_EXPECT(t, p != MAP_FAILED, "no room for a hole");
    return (uintptr_t)p;
}

/* A hole, and then every gap above it that a file might fit in: what is mapped
 * from now on lies below. The hole has no size that is a multiple of anything a
 * plugin may make of an address. */
static void make_hole(struct vt_trial *t, uint32_t number)
{
    const uintptr_t hole =
        take_room(t, number * (((size_t)37 << 20) + ((size_t)41 << 12)));

    for (size_t size = (size_t)1 << 20; size >= ((size_t)1 << 14); size >>= 2) {
        while (take_room(t, size) > hole) {
        }
    }
}

static void load_elsewhere(struct vt_trial *t, void *ctx)
{
    const struct elsewhere *e = ctx;

    (void)mallopt(M_PERTURB, 0x5a + (int)e->number);
    if (e->number > 0) {
        make_hole(t, e->number);
        for (size_t i = 1; i < 200; i++) {
            (void)vt_trial_alloc(t, i * 24);
        }
    }
    vt_trial_load(t);
    if ((t->test->kinds & VT_FOR(vt_trial_kind(t))) == 0) {
        vt_trial_skip(t, "of another kind");
    }
    e->fn(t, e->ctx);
}

void vt_trial_elsewhere(struct vt_trial *t, uint32_t number,
                        void (*fn)(struct vt_trial *, void *), void *ctx)
{
    struct elsewhere e = {number, fn, ctx};

    vt_trial_apart(t, load_elsewhere, &e);
}

static void limit_memory(void)
{
    /* Not the address space, of which a store that maps its files reserves
     * far more than it uses. */
    struct rlimit data = {MEMORY_MAX, MEMORY_MAX};
    struct rlimit core = {0, 0};

    (void)setrlimit(RLIMIT_CORE, &core);
    if (!vt_trial_is_instrumented()) {
        (void)setrlimit(RLIMIT_DATA, &data);
    }
}

/* Processor time, so that a busy machine fails nobody; and much more of the
 * wall's, for what sleeps. */
static void limit_time(const struct vt_trial *t)
{
    uint32_t limit_s =
        (t->test->limit_s == 0 ? VT_TRIAL_LIMIT_S : t->test->limit_s) *
        vt_trial_rounds(t) * (vt_trial_is_instrumented() ? SLOWER : 1);
    struct rlimit cpu = {limit_s, limit_s + 5};

    (void)setrlimit(RLIMIT_CPU, &cpu);
    (void)alarm(limit_s * SLOWER);
}

/* The validating host says what is wrong in its log. */
static void on_log(void *ctx, uint32_t level, const char *subsystem,
                   const char *line)
{
    (void)subsystem;
    if (level == VT_LOG_PLUGIN_MISBEHAVING) {
        vt_trial_fail(ctx, "%s", line);
    }
}

static struct vt_trial *of_child;

/* A fault where the validating host lends things has a name. */
static void on_fault(int signal_number, siginfo_t *info, void *context)
{
    (void)context;
    if (vt_loans_has(info->si_addr)) {
        vt_trial_fail(of_child,
                      "R27: uses what an earlier call had lent it, at: %s",
                      of_child->page->note);
    }
    (void)signal(signal_number, SIG_DFL); /* and again */
}

static void watch_faults(struct vt_trial *t)
{
    const struct sigaction action = {.sa_sigaction = on_fault,
                                     .sa_flags = SA_SIGINFO};

    of_child = t;
    if (!vt_trial_is_instrumented()) {
        (void)sigaction(SIGSEGV, &action, NULL);
    }
}

_Noreturn static void be_child(struct vt_trial *t)
{
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
    (void)dup2(t->output, 1);
    (void)dup2(t->output, 2);
    (void)vt_log_set_levels("fatal", NULL);
    vt_log_set_sink(on_log, t);
    limit_memory();
    limit_time(t);
    watch_faults(t);
    if ((t->test->flags & VT_TEST_UNLOADED) == 0) {
        vt_trial_load(t);
        if ((t->test->kinds & VT_FOR(vt_trial_kind(t))) == 0) {
            vt_trial_skip(t, "of another kind");
        }
    }
    t->test->run(t);
    if (t->page->outcome == VT_TRIAL_OPEN) {
        t->page->outcome = VT_CONFORM_PASS;
    }
    _exit(0); /* no destructor of a plugin's library runs */
}

uint64_t vt_trial_mono_ns(void *ctx)
{
    struct timespec now;

    (void)ctx;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * UINT64_C(1000000000) + (uint64_t)now.tv_nsec;
}

uint64_t vt_trial_own_ms(void)
{
    const int fd = open("/proc/thread-self/schedstat", O_RDONLY | O_CLOEXEC);
    char text[80] = ""; /* "RUNNING_NS WAITING_NS TIMES" */
    const char *waiting = NULL;

    if (fd >= 0) {
        waiting =
            read(fd, text, sizeof text - 1) > 0 ? strchr(text, ' ') : NULL;
        (void)close(fd);
    }
    return (vt_trial_mono_ns(NULL) -
            (waiting == NULL ? 0 : strtoull(waiting, NULL, 10))) /
           1000000;
}

static void judge(const struct vt_trial *t, int status, char *text,
                  struct vt_conform_result *r)
{
    text[0] = '\0';
    if (t->page->outcome == VT_TRIAL_OPEN ||
        (t->page->outcome != VT_CONFORM_FAIL && status != 0)) {
        r->outcome = VT_CONFORM_FAIL;
        tell_death(t, status, text, VT_TRIAL_TEXT + 256);
        return;
    }
    r->outcome = (enum vt_conform_outcome)t->page->outcome;
    (void)snprintf(text, VT_TRIAL_TEXT, "%s", t->page->text);
}

static vt_status make_work(struct vt_trial *t)
{
    const char *where = getenv("TMPDIR");

    (void)snprintf(t->work, sizeof t->work, "%.30s/vt-conform-XXXXXX",
                   where == NULL || strlen(where) > 30 ? "/tmp" : where);
    return mkdtemp(t->work) == NULL ? VT_E_IO : VT_OK;
}

vt_status vt_trial_run(struct vt_trial *t, char text[VT_TRIAL_TEXT + 256],
                       struct vt_conform_result *r)
{
    uint64_t start = vt_trial_mono_ns(NULL);
    int status = 0;
    pid_t child;

    memset(t->page, 0, sizeof *t->page);
    t->page->outcome = VT_TRIAL_OPEN;
    t->output = memfd_create("conform", MFD_CLOEXEC);
    if (t->output < 0 || make_work(t) != VT_OK) {
        return VT_E_IO;
    }
    (void)fflush(NULL);
    child = fork();
    if (child == 0) {
        be_child(t);
    }
    while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (child > 0) {
        judge(t, status, text, r);
    }
    (void)close(t->output);
    vt_dir_remove(t->work);
    r->text = text;
    r->took_ms = (vt_trial_mono_ns(NULL) - start) / 1000000;
    return child > 0 ? VT_OK : VT_E_NOMEM;
}
