/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_file.c - the file before it is loaded, and whether it can be: what it
 * asks of the dynamic loader, what it exports and imports, what it says of
 * itself.
 */
#include "conform/elf.h"

#include "base/status.h"
#include "conform/trial.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define LOAD_CPU_MS_MAX 100u
#define LOAD_DEADLINE_MS 10000u /* for a plugin that waits for something */

/* It stays open: each test has a process of its own. */
static const struct vt_elf *open_file(struct vt_trial *t)
{
    static struct vt_elf elf;
    struct vt_err err = VT_ERR_INIT;

    vt_trial_note(t, "reading the file");
    VT_EXPECT(t, vt_elf_open(t->file, &elf, &err) == VT_OK, "%s", err.text);
    return &elf;
}

/* ---- exports ------------------------------------------------------------- */

struct exports {
    uint32_t count;
    char wanted[80], other[80];
    int found;
};

static int note_export(void *ctx, const char *name, const ElfW(Sym) * s)
{
    struct exports *e = ctx;
    unsigned bind = ELF64_ST_BIND(s->st_info);

    if (s->st_shndx == SHN_UNDEF || s->st_shndx == SHN_ABS ||
        (bind != STB_GLOBAL && bind != STB_WEAK && bind != STB_GNU_UNIQUE)) {
        return 0;
    }
    e->count++;
    if (strcmp(name, e->wanted) == 0) {
        e->found = 1;
    } else {
        (void)snprintf(e->other, sizeof e->other, "%.79s", name);
    }
    return 0;
}

static void exports_one_symbol(struct vt_trial *t)
{
    struct exports e = {0};
    const struct vt_elf *elf = open_file(t);

    (void)snprintf(e.wanted, sizeof e.wanted, "%s_LTX_vt_plugin_v1", t->stem);
    VT_EXPECT(t, vt_elf_symbols(elf, SHT_DYNSYM, note_export, &e),
              "no table of dynamic symbols: do not strip section headers");
    VT_EXPECT(t, e.found, "does not export %s", e.wanted);
    VT_EXPECT(t, e.count == 1,
              "exports %u symbols, %s among them; only %s may be seen: build "
              "with -fvisibility=hidden, and in C++ with "
              "-Wl,--version-script=$(pkg-config --variable=exports "
              "vtchain-1)",
              e.count, e.other, e.wanted);
}

/* ---- how it is linked ---------------------------------------------------- */

static int has_flag(const struct vt_elf *elf, ElfW(Sxword) tag, uint64_t bit)
{
    ElfW(Xword) value = 0;

    return vt_elf_dynamic(elf, tag, &value) && (value & bit) != 0;
}

static void is_bound_when_loaded(struct vt_trial *t)
{
    const struct vt_elf *elf = open_file(t);
    ElfW(Xword) unused;

    VT_EXPECT(t,
              has_flag(elf, DT_FLAGS, DF_BIND_NOW) ||
                  has_flag(elf, DT_FLAGS_1, DF_1_NOW) ||
                  vt_elf_dynamic(elf, DT_BIND_NOW, &unused),
              "is bound lazily: link with -Wl,-z,now");
    VT_EXPECT(t, vt_elf_segment(elf, PT_GNU_RELRO) != NULL,
              "its relocated pointers stay writable: link with -Wl,-z,relro");
}

static void stays_mapped(struct vt_trial *t)
{
    const struct vt_elf *elf = open_file(t);

    VT_EXPECT(t, has_flag(elf, DT_FLAGS_1, DF_1_NODELETE),
              "may be unmapped: link with -Wl,-z,nodelete");
}

static void has_no_text_relocations(struct vt_trial *t)
{
    const struct vt_elf *elf = open_file(t);
    ElfW(Xword) unused;

    VT_EXPECT(t,
              !has_flag(elf, DT_FLAGS, DF_TEXTREL) &&
                  !vt_elf_dynamic(elf, DT_TEXTREL, &unused),
              "its code is changed when loaded: compile with -fPIC");
}

static void has_no_executable_data(struct vt_trial *t)
{
    const ElfW(Phdr) * stack;
    const struct vt_elf *elf = open_file(t);

    stack = vt_elf_segment(elf, PT_GNU_STACK);
    VT_EXPECT(t, stack != NULL && (stack->p_flags & PF_X) == 0,
              "wants an executable stack: link with -Wl,-z,noexecstack");
    for (size_t i = 0; i < elf->segment_count; i++) {
        VT_EXPECT(t,
                  elf->segments[i].p_type != PT_LOAD ||
                      (elf->segments[i].p_flags & (PF_W | PF_X)) !=
                          (PF_W | PF_X),
                  "has a segment that can be written and executed");
    }
}

/* ---- code before the verdict --------------------------------------------- */

struct owner {
    uint64_t address;
    char name[80];
    int instrumented;
};

static int note_owner(void *ctx, const char *name, const ElfW(Sym) * s)
{
    struct owner *o = ctx;

    if (ELF64_ST_TYPE(s->st_info) == STT_FUNC && s->st_value == o->address) {
        (void)snprintf(o->name, sizeof o->name, "%.79s", name);
    }
    return 0;
}

static int note_sanitizer(void *ctx, const char *name, const ElfW(Sym) * s)
{
    static const char *const brings[] = {"__asan_", "__tsan_", "__ubsan_",
                                         "__gcov_", "__llvm_profile"};
    struct owner *o = ctx;

    (void)s;
    for (size_t i = 0; i < sizeof brings / sizeof brings[0]; i++) {
        o->instrumented |= strncmp(name, brings[i], strlen(brings[i])) == 0;
    }
    return 0;
}

/* The compiler's start files bring one constructor and one function _init;
 * whose they are is seen only while the file has its table of symbols. */
static void expect_owner(struct vt_trial *t, const struct vt_elf *elf,
                         uint64_t address, const char *own, const char *what)
{
    struct owner o = {.address = address};

    if (address != 0 && vt_elf_symbols(elf, SHT_SYMTAB, note_owner, &o) &&
        o.name[0] != '\0') {
        VT_EXPECT(t, strstr(own, o.name) != NULL,
                  "runs %s() when it is loaded (%s)", o.name, what);
    }
}

static void runs_no_code_when_loaded(struct vt_trial *t)
{
    ElfW(Xword) at = 0;
    ElfW(Xword) size = 0;
    struct owner o = {0};
    const struct vt_elf *elf = open_file(t);

    (void)vt_elf_symbols(elf, SHT_DYNSYM, note_sanitizer, &o);
    if (o.instrumented) {
        vt_trial_skip(t, "built with a sanitizer, which has constructors");
    }
    if (vt_elf_dynamic(elf, DT_INIT_ARRAY, &at) &&
        vt_elf_dynamic(elf, DT_INIT_ARRAYSZ, &size)) {
        VT_EXPECT(t, size <= sizeof(ElfW(Addr)),
                  "has %zu constructors, one of them the compiler's: nothing "
                  "of a plugin may run before it was judged",
                  (size_t)(size / sizeof(ElfW(Addr))));
        expect_owner(t, elf, vt_elf_pointer(elf, at), "frame_dummy __do_init",
                     "constructor");
    }
    if (vt_elf_dynamic(elf, DT_INIT, &at)) {
        expect_owner(t, elf, at, "_init", "DT_INIT");
    }
}

/* ---- imports ------------------------------------------------------------- */

/* Of the process, not of a plugin. */
static const char *const process_calls[] = {
    "exit",         "_exit",         "quick_exit", "_Exit",   "setlocale",
    "chdir",        "fchdir",        "umask",      "signal",  "sigaction",
    "atexit",       "fork",          "vfork",      "execv",   "execve",
    "execvp",       "system",        "setenv",     "putenv",  "unsetenv",
    "printf",       "vprintf",       "puts",       "putchar", "fputs",
    "__printf_chk", "__vprintf_chk", "dlopen",     "perror",  NULL};

/* All that a deterministic engine may call. */
static const char *const engine_calls[] = {
    "malloc",        "calloc",         "realloc",         "free",
    "memcpy",        "memmove",        "memset",          "memcmp",
    "memchr",        "strlen",         "strnlen",         "strcmp",
    "strncmp",       "strchr",         "strrchr",         "qsort",
    "bsearch",       "abort",          "snprintf",        "vsnprintf",
    "bcmp",          "stpcpy",         "__memcpy_chk",    "__memmove_chk",
    "__memset_chk",  "__snprintf_chk", "__vsnprintf_chk", "__stack_chk_fail",
    "__assert_fail", "__cxa_finalize", "__gmon_start__",  NULL};

/* What even a virtual machine with VT_PF_NATIVE_CODE has no use for. */
static const char *const network_and_random_calls[] = {"socket",
                                                       "connect",
                                                       "bind",
                                                       "listen",
                                                       "accept",
                                                       "accept4",
                                                       "sendto",
                                                       "getaddrinfo",
                                                       "gethostbyname",
                                                       "getrandom",
                                                       "getentropy",
                                                       "rand",
                                                       "rand_r",
                                                       "random",
                                                       "drand48",
                                                       "lrand48",
                                                       "arc4random",
                                                       "arc4random_buf",
                                                       "arc4random_uniform",
                                                       NULL};

struct imports {
    const char *const *list;
    int is_allowlist;
    int allows_mutexes, allows_arithmetic;
    char first[80];
    uint32_t count;
};

static int is_in(const char *const *list, const char *name)
{
    for (; *list != NULL; list++) {
        if (strcmp(*list, name) == 0) {
            return 1;
        }
    }
    return 0;
}

static int is_compilers(const char *name)
{
    return strncmp(name, "_ITM_", 5) == 0 || strncmp(name, "__asan_", 7) == 0 ||
           strncmp(name, "__tsan_", 7) == 0 ||
           strncmp(name, "__ubsan_", 8) == 0 ||
           strncmp(name, "__sanitizer_", 12) == 0 ||
           strncmp(name, "__gcov_", 7) == 0 ||
           strncmp(name, "__interceptor_", 14) == 0;
}

/* new, delete, and what the C++ library calls when there is no memory or an
 * index is too large. Static objects register with the process, which is no
 * engine's. */
static int is_cxx_memory(const char *name)
{
    static const char *const names[] = {"__cxa_begin_catch",
                                        "__cxa_end_catch",
                                        "__cxa_rethrow",
                                        "__cxa_throw",
                                        "__cxa_pure_virtual",
                                        "__gxx_personality_v0",
                                        "__cxa_allocate_exception",
                                        "__cxa_free_exception",
                                        "_Unwind_Resume",
                                        "__cxa_throw_bad_array_new_length",
                                        "_ZSt7nothrow",
                                        NULL};

    return strncmp(name, "_Znw", 4) == 0 || strncmp(name, "_Zna", 4) == 0 ||
           strncmp(name, "_Zdl", 4) == 0 || strncmp(name, "_Zda", 4) == 0 ||
           (strncmp(name, "_ZSt", 4) == 0 &&
            strstr(name, "__throw_") != NULL) ||
           is_in(names, name);
}

/* The parts of libsecp256k1, GMP and OpenSSL that precompiled contracts need,
 * and the jumps with which they abandon a computation. Their results depend
 * only on their arguments. */
static int is_arithmetic(const char *name)
{
    static const char *const prefixes[] = {
        "secp256k1_", "__gmpn_",    "BN_",          "EC_GROUP_",
        "EC_POINT_",  "EVP_Digest", "EVP_sha256",   "ERR_clear_error",
        "_setjmp",    "longjmp",    "__longjmp_chk"};

    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++) {
        if (strncmp(name, prefixes[i], strlen(prefixes[i])) == 0) {
            return strstr(name, "rand") == NULL &&
                   strstr(name, "prime") == NULL;
        }
    }
    return 0;
}

static int note_import(void *ctx, const char *name, const ElfW(Sym) * s)
{
    struct imports *i = ctx;

    if (s->st_shndx != SHN_UNDEF || name[0] == '\0' || is_compilers(name)) {
        return 0;
    }
    if (i->is_allowlist && is_cxx_memory(name)) {
        return 0;
    }
    if (i->allows_mutexes && strncmp(name, "pthread_mutex_", 14) == 0) {
        return 0;
    }
    if (i->allows_arithmetic && i->is_allowlist && is_arithmetic(name)) {
        return 0;
    }
    if (is_in(i->list, name) != i->is_allowlist) {
        i->count++;
        (void)snprintf(i->first, sizeof i->first, "%.79s", name);
    }
    return 0;
}

static void leaves_the_process_alone(struct vt_trial *t)
{
    struct imports i = {.list = process_calls};
    const struct vt_elf *elf = open_file(t);

    VT_EXPECT(t, vt_elf_symbols(elf, SHT_DYNSYM, note_import, &i),
              "no table of dynamic symbols");
    VT_EXPECT(t, i.count == 0,
              "imports %s(): that is the process's, which it shares with other "
              "chains",
              i.first);
}

static void imports_only_memory_and_strings(struct vt_trial *t)
{
    const int compiles = (t->module->desc.flags & VT_PF_NATIVE_CODE) != 0;
    struct imports i = {.list =
                            compiles ? network_and_random_calls : engine_calls,
                        .is_allowlist = !compiles,
                        .allows_mutexes = t->module->vm != NULL,
                        .allows_arithmetic = t->module->vm != NULL &&
                                             t->module->vm->transact != NULL};
    const struct vt_elf *elf = open_file(t);

    if ((t->module->desc.flags & VT_PF_DETERMINISTIC) == 0) {
        vt_trial_fail(t, "an engine's descriptor must say "
                         "VT_PF_DETERMINISTIC");
    }
    VT_EXPECT(t, vt_elf_symbols(elf, SHT_DYNSYM, note_import, &i),
              "no table of dynamic symbols");
    VT_EXPECT(t, i.count == 0 || !compiles,
              "imports %s(): VT_PF_NATIVE_CODE permits a thread, files and a "
              "compiler, but no network or random numbers",
              i.first);
    VT_EXPECT(t, i.count == 0,
              "imports %s()%s: an engine calls memory and strings only, time "
              "and chance come with its events",
              i.first, i.count > 1 ? " and others" : "");
}

/* ---- loading ------------------------------------------------------------- */

static void can_be_loaded(struct vt_trial *t)
{
    vt_trial_load(t);
}

static uint64_t processor_ms(void)
{
    struct timespec used;

    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
    return (uint64_t)used.tv_sec * 1000 + (uint64_t)used.tv_nsec / 1000000;
}

static void is_loaded_quickly(struct vt_trial *t)
{
    const uint64_t deadline_ms = vt_trial_own_ms() + LOAD_DEADLINE_MS;
    const uint64_t before_ms = processor_ms();
    uint64_t used_ms;

    vt_trial_load(t);
    used_ms = processor_ms() - before_ms;
    if (vt_trial_is_instrumented()) {
        vt_trial_skip(t, "this program is built with a sanitizer");
    }
    VT_EXPECT(t, used_ms <= LOAD_CPU_MS_MAX,
              "takes %" PRIu64
              " ms of processor time to load and test itself, at most %u",
              used_ms, LOAD_CPU_MS_MAX);
    VT_EXPECT(t, vt_trial_own_ms() <= deadline_ms,
              "waits for more than %u ms while it loads and tests itself",
              LOAD_DEADLINE_MS);
}

static int is_version(const char *text)
{
    return text[0] >= '0' && text[0] <= '9' &&
           strspn(text, "0123456789.abcdefghijklmnopqrstuvwxyz"
                        "ABCDEFGHIJKLMNOPQRSTUVWXYZ+-~") == strlen(text);
}

static void describes_itself(struct vt_trial *t)
{
    const struct vt_plugin *d = &t->module->desc;

    VT_EXPECT(t, is_version(d->version),
              "the version must begin with a digit and have only letters, "
              "digits and .+-~, but is \"%.40s\"",
              d->version);
    VT_EXPECT(t, d->vendor[0] != '\0', "the descriptor must name a vendor");
    VT_EXPECT(t, d->license[0] != '\0', "no SPDX license expression");
    VT_EXPECT(t, strchr(d->id, '.') != NULL && d->id[0] != '.',
              "id \"%.60s\" is not reverse DNS", d->id);
    VT_EXPECT(t, (d->flags & ~(VT_PF_DETERMINISTIC | VT_PF_NATIVE_CODE)) == 0,
              "unknown flags %#x in the descriptor: write 0", d->flags);
    VT_EXPECT(t,
              (d->flags & VT_PF_NATIVE_CODE) == 0 ||
                  vt_module_kind(t->module) == VT_KIND_ENGINE,
              "VT_PF_NATIVE_CODE is only for virtual machines");
    for (uint32_t i = 0; i < d->keys.count; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, d->keys, i);
        size_t len = strlen(key->doc);

        VT_EXPECT(t, len > 3 && strchr(key->doc, '\n') == NULL,
                  "option %s: its doc is not one sentence", key->name);
    }
}

const struct vt_conform_test vt_tests_file[] = {
    VT_TEST(exports_one_symbol, "R1", 3, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(can_be_loaded, "R5", 3, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(describes_itself, "R5", 3, VT_FOR_ANY, 0, 0),
    VT_TEST(is_loaded_quickly, "R60", 5, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(runs_no_code_when_loaded, "R4", 3, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(is_bound_when_loaded, "R55", 5, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(stays_mapped, "R55", 5, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(has_no_text_relocations, "R55", 5, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(has_no_executable_data, "R55", 5, VT_FOR_ANY, VT_TEST_UNLOADED, 0),
    VT_TEST(leaves_the_process_alone, "R21", 5, VT_FOR_ANY, VT_TEST_UNLOADED,
            0),
    VT_TEST(imports_only_memory_and_strings, "R38", 5,
            VT_FOR(VT_KIND_CONSENSUS) | VT_FOR(VT_KIND_ENGINE), 0, 0),
    {0}};
