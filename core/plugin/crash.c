/* SPDX-License-Identifier: Apache-2.0
 *
 * crash.c - see crash.h. The handler calls nothing but write, and reads what
 * was noted before.
 */
#include "config.h"

#include "plugin/crash.h"

#include "plugin/loans.h"

#include <link.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#ifdef VT_SANITIZER
#define IS_INSTRUMENTED 1
#else
#define IS_INSTRUMENTED 0
#endif
#define IMAGES_MAX 64u
#define STACK_WORDS 512u /* looked at for who called the C library */

static struct image {
    uintptr_t first, last;
    char stem[40];
} images[IMAGES_MAX];
static _Atomic uint32_t image_count;

/* ---- which files there are ------------------------------------------------
 */

static int find_image(struct dl_phdr_info *info, size_t size, void *ctx)
{
    struct image *image = ctx;
    const uintptr_t inside = image->first;
    uintptr_t first = UINTPTR_MAX;
    uintptr_t last = 0;

    (void)size;
    for (int i = 0; i < info->dlpi_phnum; i++) {
        const ElfW(Phdr) *ph = &info->dlpi_phdr[i];
        const uintptr_t low = info->dlpi_addr + ph->p_vaddr;

        if (ph->p_type == PT_LOAD) {
            first = low < first ? low : first;
            last = low + ph->p_memsz > last ? low + ph->p_memsz : last;
        }
    }
    if (inside < first || inside >= last) {
        return 0;
    }
    image->first = first;
    image->last = last;
    return 1;
}

void vt_crash_note(const char *stem, const void *inside)
{
    const uint32_t count = atomic_load(&image_count);
    struct image image = {.first = (uintptr_t)inside};

    if (count < IMAGES_MAX && dl_iterate_phdr(find_image, &image) != 0) {
        (void)snprintf(image.stem, sizeof image.stem, "%s", stem);
        images[count] = image;
        atomic_store(&image_count, count + 1);
    }
}

/* ---- the last line ----------------------------------------------------------
 */

static const char *owner_of(uintptr_t address)
{
    for (uint32_t i = 0; i < atomic_load(&image_count); i++) {
        if (address >= images[i].first && address < images[i].last) {
            return images[i].stem;
        }
    }
    return NULL;
}

static void where_was_it(const ucontext_t *u, uintptr_t *code, uintptr_t *stack)
{
    *code = 0;
    *stack = 0;
#if defined(__x86_64__)
    *code = (uintptr_t)u->uc_mcontext.gregs[REG_RIP];
    *stack = (uintptr_t)u->uc_mcontext.gregs[REG_RSP];
#elif defined(__aarch64__)
    *code = (uintptr_t)u->uc_mcontext.pc;
    *stack = (uintptr_t)u->uc_mcontext.sp;
#else
    (void)u;
#endif
}

/* The plugin it was in, or the last that called what it was in. */
static const char *culprit(const ucontext_t *u)
{
    uintptr_t code, stack;
    const char *stem;

    where_was_it(u, &code, &stack);
    stem = owner_of(code);
    for (uint32_t i = 0; stem == NULL && stack != 0 && i < STACK_WORDS; i++) {
        stem = owner_of(((const uintptr_t *)stack)[i]);
    }
    return stem;
}

static void put(const char *text)
{
    (void)!write(STDERR_FILENO, text, strlen(text));
}

static void on_crash(int signal_number, siginfo_t *info, void *context)
{
    const char *stem = culprit(context);
    char thread[17] = "";

    (void)prctl(PR_GET_NAME, thread);
    put("fatal: this process crashes (");
    put(signal_number == SIGSEGV  ? "SIGSEGV"
        : signal_number == SIGBUS ? "SIGBUS"
        : signal_number == SIGILL ? "SIGILL"
        : signal_number == SIGFPE ? "SIGFPE"
                                  : "SIGABRT");
    put(") in ");
    put(stem == NULL ? "code of its own" : "the plugin ");
    put(stem == NULL ? "" : stem);
    put(", thread ");
    put(thread);
    if (vt_loans_has(info->si_addr)) {
        put(", which uses what an earlier call had lent it (R27)");
    }
    put(stem == NULL ? "\n"
                     : "; with [chain] isolation = process a consensus or "
                       "settlement plugin cannot crash the node\n");
    if (info->si_code <= 0) { /* somebody sent it: it does not happen again */
        (void)raise(signal_number);
    }
}

void vt_crash_watch(void)
{
    static const int signals[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT};
    const struct sigaction action = {
        .sa_sigaction = on_crash,
        .sa_flags = (int)(SA_SIGINFO | SA_RESETHAND | SA_NODEFER)};

    for (size_t i = 0; i < sizeof signals / sizeof signals[0]; i++) {
        if (!IS_INSTRUMENTED) {
            (void)sigaction(signals[i], &action, NULL);
        }
    }
}
