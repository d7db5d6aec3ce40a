/* SPDX-License-Identifier: Apache-2.0
 *
 * run_script.c - run_script CACHE SCRIPT... runs test scripts twice in step,
 * interpreted and precompiled. Each mode must give the expected outcome, and
 * both must use the same gas and leave the same memory. With "-" as CACHE,
 * nothing is compiled. If WASM_TRANSCRIPT is set, it prints every outcome.
 *
 * wast.mjs and differential.mjs write the scripts. A line is the line number in
 * the source, a command and its words. Bytes and names are "x" and hexadecimal
 * digits, values are hexadecimal, and instances are numbered from 0.
 *
 *   module BYTES OUTCOME          instantiates; OUTCOME is the rest of the line
 *   register INSTANCE NAME        offers an instance's exports for import
 *   invoke INSTANCE NAME VALUE... OUTCOME
 *   get INSTANCE NAME OUTCOME     reads an exported global
 *   gas AMOUNT                    sets the gas of each later command
 *   used AMOUNT                   checks the gas that the last command used
 *   snapshot INSTANCE, reset INSTANCE
 *
 * An OUTCOME is "=" and results, "!" and the start of a status text, "!" alone
 * for any trap, or "?" for anything that the modes agree on.
 */
#include "instance.h"

#include "support.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define INSTANCES_MAX 4096
#define MODES 2
/* Larger memories are compared only by size, to keep the run short. */
#define COMPARED_BYTES (4u * WASM_PAGE_BYTES)

struct outcome {
    enum wasm_status status;
    struct wasm_error error;
    const char *types;
    size_t count;
    uint64_t values[WASM_ARITY_MAX];
    uint64_t gas_used;
    const struct wasm_instance *instance;
};

struct mode {
    struct wasm_thread *thread;
    struct wasm_instance *instances[INSTANCES_MAX];
    struct wasm_provider providers[INSTANCES_MAX];
    struct outcome outcome;
};

struct script {
    const char *path;
    const char *line;
    char *rest; /* the words of the command that have not been read */
    struct wasm_limits limits;
    struct wasm_compiler *compiler;
    struct mode modes[MODES];
    struct wasm_snapshot *snapshot;
    size_t instance_count;
    size_t provider_count;
    uint64_t gas;
    unsigned commands;
    unsigned failures;
};

static void complain(struct script *s, const char *where, const char *problem)
{
    printf("%s:%s: %s: %s\n", s->path, s->line, where, problem);
    s->failures++;
}

static char *next_word(struct script *s)
{
    char *word = strsep(&s->rest, " ");

    if (word == NULL) {
        test_die(s->path, "a command is cut short");
    }
    return word;
}

/* Decodes the next word in place. */
static struct wasm_name next_bytes(struct script *s)
{
    char *word = next_word(s);
    size_t size = strlen(word) / 2;

    for (size_t i = 0; i < size; i++) {
        char digits[] = {word[1 + 2 * i], word[2 + 2 * i], '\0'};

        word[i] = (char)strtoul(digits, NULL, 16);
    }
    return (struct wasm_name){word, size};
}

static size_t next_instance(struct script *s)
{
    size_t index = strtoul(next_word(s), NULL, 10);

    if (index >= s->instance_count || s->modes[0].instances[index] == NULL) {
        (void)fprintf(stderr, "%s:%s: ", s->path, s->line);
        test_die("instance", "it does not exist, so the script cannot go on");
    }
    return index;
}

static bool value_matches(const char *word, size_t length, char type,
                          uint64_t value)
{
    uint64_t nan = type == 'f' ? 0x7fc00000u : 0x7ff8000000000000u;
    uint64_t sign = UINT64_C(1) << (type == 'f' ? 31 : 63);

    if (strncmp(word, "nan:canonical", length) == 0) {
        return (value & ~sign) == nan;
    }
    if (strncmp(word, "nan:arithmetic", length) == 0) {
        return (value & nan) == nan;
    }
    if (strncmp(word, "ref", length) == 0) {
        return value != 0;
    }
    return value == strtoull(word, NULL, 16);
}

static bool outcome_matches(const struct outcome *o, const char *expected)
{
    const char *text = wasm_status_text(o->status);
    size_t count = 0;

    if (expected[0] == '?') {
        return true;
    }
    if (strcmp(expected, "!") == 0) {
        return o->status > WASM_OUT_OF_GAS;
    }
    if (expected[0] == '!') {
        /* Either text may add a detail to the other. */
        return strstr(text, expected + 2) == text ||
               strstr(expected + 2, text) == expected + 2 ||
               strstr(o->error.text, expected + 2) == o->error.text;
    }
    for (const char *at = expected + 1; *at == ' '; count++) {
        size_t length = strcspn(++at, " ");

        if (count == o->count ||
            !value_matches(at, length, o->types[count], o->values[count])) {
            return false;
        }
        at += length;
    }
    return o->status == WASM_OK && count == o->count;
}

static bool memories_agree(const struct wasm_instance *a,
                           const struct wasm_instance *b)
{
    uint64_t size = a != NULL ? wasm_memory_size(a) : 0;

    if (size == 0) {
        return true;
    }
    return size == wasm_memory_size(b) &&
           wasm_memory_dirty(a) == wasm_memory_dirty(b) &&
           (size > COMPARED_BYTES ||
            memcmp(wasm_memory_read(a, 0, size), wasm_memory_read(b, 0, size),
                   (size_t)size) == 0);
}

static bool modes_agree(const struct outcome *a, const struct outcome *b)
{
    if (a->status != b->status || a->gas_used != b->gas_used) {
        return false;
    }
    for (size_t i = 0; i < a->count; i++) {
        if (a->types[i] != 'r' && a->values[i] != b->values[i]) {
            return false;
        }
    }
    return memories_agree(a->instance, b->instance);
}

static void transcribe(const struct script *s, const struct outcome *o)
{
    uint64_t size = o->instance != NULL ? wasm_memory_size(o->instance) : 0;
    uint8_t digest[32] = {0};

    if (size > 0 && size <= COMPARED_BYTES) {
        test_digest(wasm_memory_read(o->instance, 0, size), (size_t)size,
                    digest);
    }
    printf("= %s:%s: %s, gas %" PRIu64 ", memory ", s->path, s->line,
           wasm_status_text(o->status), o->gas_used);
    for (size_t i = 0; i < 8; i++) {
        printf("%02x", digest[i]);
    }
    for (size_t i = 0; i < o->count; i++) {
        printf(" %" PRIx64,
               o->types[i] == 'r' ? o->values[i] != 0 : o->values[i]);
    }
    printf("\n");
}

/* Compares the outcomes with the rest of the line and with each other. */
static void judge(struct script *s)
{
    static const char *const names[] = {"interpreted", "precompiled"};
    unsigned before = s->failures;

    if (getenv("WASM_TRANSCRIPT") != NULL) {
        transcribe(s, &s->modes[0].outcome);
    }
    for (size_t i = 0; i < MODES; i++) {
        if (!outcome_matches(&s->modes[i].outcome, s->rest)) {
            complain(s, names[i], "unexpected outcome");
        }
    }
    if (!modes_agree(&s->modes[0].outcome, &s->modes[1].outcome)) {
        complain(s, "the modes", "differ in outcome, gas or memory");
    }
    for (size_t i = 0; s->failures > before && i < MODES; i++) {
        const struct outcome *o = &s->modes[i].outcome;

        printf("  %s: %s %s, gas %" PRIu64 ",", names[i],
               wasm_status_text(o->status), o->error.text, o->gas_used);
        for (size_t j = 0; j < o->count; j++) {
            printf(" %" PRIx64, o->values[j]);
        }
        printf("; expected %s\n", s->rest);
    }
}

static struct outcome *begin(const struct script *s, struct mode *mode)
{
    struct outcome *o = &mode->outcome;

    o->status = WASM_OK;
    o->error.text[0] = '\0';
    o->count = 0;
    o->gas_used = 0;
    o->instance = NULL;
    wasm_gas_set(mode->thread, s->gas);
    return o;
}

static enum wasm_status ignore(const struct wasm_host_call *call)
{
    (void)call;
    return WASM_OK;
}

static void run_module(struct script *s)
{
    /* The rest of "spectest" is a module that wast.mjs puts first. */
    static const struct wasm_host_function prints[] = {
        {"spectest", "print", ":", ignore, NULL},
        {"spectest", "print_i32", "i:", ignore, NULL},
        {"spectest", "print_i64", "I:", ignore, NULL},
        {"spectest", "print_f32", "f:", ignore, NULL},
        {"spectest", "print_f64", "F:", ignore, NULL},
        {"spectest", "print_i32_f32", "if:", ignore, NULL},
        {"spectest", "print_f64_f64", "FF:", ignore, NULL}};
    struct wasm_name bytes = next_bytes(s);
    struct wasm_module *module;
    struct wasm_error error = {.text = ""};
    enum wasm_status loaded =
        wasm_module_load(bytes.text, bytes.size, &s->limits, &module, &error);

    for (struct mode *m = s->modes; m < s->modes + MODES; m++) {
        struct wasm_imports imports = {prints, sizeof prints / sizeof prints[0],
                                       m->providers + INSTANCES_MAX -
                                           s->provider_count,
                                       s->provider_count};
        struct wasm_instance **instance = &m->instances[s->instance_count];
        struct outcome *o = begin(s, m);

        o->error = error;
        o->status = loaded != WASM_OK ? loaded
                                      : wasm_instance_new(module, &imports,
                                                          instance, &o->error);
        if (o->status != WASM_OK) {
            continue;
        }
        if (s->compiler != NULL && module->ir_count > 0) {
            test_compile(s->compiler, module);
        }
        o->status = wasm_instance_start(m->thread, *instance);
        o->gas_used = s->gas - wasm_gas_left(m->thread);
        o->instance = *instance;
    }
    s->instance_count++;
    wasm_module_free(module);
    judge(s);
}

/* The list grows towards its start, so that the latest name wins. */
static void run_register(struct script *s)
{
    size_t index = next_instance(s);
    struct wasm_name name = next_bytes(s);

    s->provider_count++;
    for (struct mode *m = s->modes; m < s->modes + MODES; m++) {
        m->providers[INSTANCES_MAX - s->provider_count] =
            (struct wasm_provider){name, m->instances[index]};
    }
}

static void run_invoke(struct script *s)
{
    size_t index = next_instance(s);
    struct wasm_name name = next_bytes(s);

    for (size_t i = 0; s->rest != NULL && !strchr("=!?", s->rest[0]); i++) {
        uint64_t value = strtoull(next_word(s), NULL, 16);

        s->modes[0].outcome.values[i % WASM_ARITY_MAX] = value;
        s->modes[1].outcome.values[i % WASM_ARITY_MAX] = value;
    }
    for (struct mode *m = s->modes; m < s->modes + MODES; m++) {
        const struct wasm_function *function =
            wasm_instance_function(m->instances[index], name, NULL);
        struct outcome *o = begin(s, m);

        if (function == NULL || s->rest == NULL) {
            complain(s, "invoke", "no such function, or no outcome");
            return;
        }
        o->status = wasm_call(m->thread, function, o->values);
        o->types = function->type->results;
        o->count = o->status == WASM_OK ? function->type->result_count : 0;
        o->gas_used = s->gas - wasm_gas_left(m->thread);
        o->instance = m->instances[index];
    }
    judge(s);
}

static void run_get(struct script *s)
{
    size_t index = next_instance(s);
    struct wasm_name name = next_bytes(s);

    for (struct mode *m = s->modes; m < s->modes + MODES; m++) {
        struct outcome *o = begin(s, m);

        for (const char *type = "iIfFre"; *type != '\0'; type++) {
            const uint64_t *value =
                wasm_instance_global(m->instances[index], name, *type);

            if (value != NULL) {
                o->types = type;
                o->values[o->count++] = *value;
            }
        }
    }
    judge(s);
}

static void run_gas(struct script *s)
{
    s->gas = strtoull(next_word(s), NULL, 10);
}

static void run_used(struct script *s)
{
    uint64_t used = s->modes[0].outcome.gas_used;

    if (used != strtoull(next_word(s), NULL, 10)) {
        complain(s, "gas", "another amount was used");
        printf("  used %" PRIu64 "\n", used);
    }
}

/* Both modes are reset to the one snapshot of the interpreted instance. */
static void run_snapshot(struct script *s)
{
    size_t index = next_instance(s);

    wasm_snapshot_free(s->snapshot);
    if (wasm_snapshot_take(s->modes[0].instances[index], &s->snapshot) ||
        wasm_instance_reset(s->modes[1].instances[index], s->snapshot)) {
        test_die(s->path, "a snapshot failed");
    }
}

static void run_reset(struct script *s)
{
    size_t index = next_instance(s);

    for (struct mode *m = s->modes; m < s->modes + MODES; m++) {
        if (s->snapshot == NULL ||
            wasm_instance_reset(m->instances[index], s->snapshot) != WASM_OK) {
            test_die(s->path, "a reset failed");
        }
    }
}

static void run_line(struct script *s)
{
    static const struct {
        const char *name;
        void (*run)(struct script *s);
    } commands[] = {{"module", run_module},     {"register", run_register},
                    {"invoke", run_invoke},     {"get", run_get},
                    {"gas", run_gas},           {"used", run_used},
                    {"snapshot", run_snapshot}, {"reset", run_reset}};
    const char *name;

    if (s->instance_count == INSTANCES_MAX ||
        s->provider_count == INSTANCES_MAX) {
        test_die(s->path, "more than 4096 modules");
    }
    s->line = next_word(s);
    name = next_word(s);
    s->commands++;
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (strcmp(name, commands[i].name) == 0) {
            commands[i].run(s);
            return;
        }
    }
    complain(s, name, "unknown command");
}

static bool run_file(const char *path, struct wasm_compiler *compiler)
{
    struct script *s = calloc(1, sizeof *s);
    size_t size;
    char *text = (char *)test_read_file(path, &size);
    bool passed;

    if (s == NULL) {
        test_die(path, "out of memory");
    }
    s->path = path;
    s->compiler = compiler;
    s->gas = UINT64_C(1) << 36;
    s->limits = wasm_default_limits;
    s->limits.pages = 4096;
    s->limits.tables = 64;
    for (size_t i = 0; i < MODES; i++) {
        s->modes[i].thread = wasm_thread_new(&s->limits, NULL);
    }
    wasm_thread_interpret(s->modes[0].thread, true);
    for (char *left = text; left != NULL && left[0] != '\0';) {
        s->rest = strsep(&left, "\n");
        run_line(s);
    }
    passed = s->failures == 0 && s->commands > 0;
    printf("%s %s: %u commands, %u failures\n", passed ? "PASS" : "FAIL", path,
           s->commands, s->failures);
    (void)fflush(stdout);
    for (struct mode *m = s->modes; m < s->modes + MODES; m++) {
        for (size_t i = 0; i < s->instance_count; i++) {
            wasm_instance_free(m->instances[i]);
        }
        wasm_thread_free(m->thread);
    }
    wasm_snapshot_free(s->snapshot);
    free(text);
    free(s);
    return passed;
}

int main(int argc, char **argv)
{
    struct wasm_compiler *compiler = NULL;
    bool passed = true;

    if (argc < 3) {
        test_die("usage", "run_script CACHE|- SCRIPT...");
    }
    if (strcmp(argv[1], "-") != 0) {
        struct wasm_compiler_options options = test_compiler_options(argv[1]);

        compiler = test_compiler(&options);
    }
    for (int i = 2; i < argc; i++) {
        passed &= run_file(argv[i], compiler);
    }
    wasm_compiler_free(compiler);
    return passed ? EXIT_SUCCESS : EXIT_FAILURE;
}
