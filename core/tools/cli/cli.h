/* SPDX-License-Identifier: Apache-2.0
 *
 * cli.h - what a command of `vtchain` sees: its row in the table, its parsed
 * arguments, and how it answers.
 *
 * A command is one row of a group (commands.h) and one function. It prints its
 * result with vt_cli_emit (--json) or as text, and says why it failed with
 * vt_cli_fail; it never prints errors itself. Thread: main.
 */
#ifndef VT_CLI_CLI_H
#define VT_CLI_CLI_H

#include "base/status.h"
#include "cli/common.h"
#include "config/option.h"
#include "json/json.h"

#include <stdio.h>

#define VT_CLI_ARGS_MAX 64u    /* given on one command line */
#define VT_CLI_ROW_ARGS_MAX 4u /* declared by one row */
#define VT_CLI_ROW_OPTIONS_MAX 36u

/* Exit codes, stable. */
enum vt_cli_exit {
    VT_EXIT_OK = 0,
    VT_EXIT_FAILED = 1,      /* refused by the chain, or did not work */
    VT_EXIT_USAGE = 2,       /* the command line itself is wrong */
    VT_EXIT_UNREACHABLE = 3, /* no node answered */
    VT_EXIT_BAD_INPUT = 4,   /* a file, address, amount ... is wrong */
    VT_EXIT_PENDING = 5,     /* not decided yet, or the outcome is unknown */
    VT_EXIT_DUPLICATE = 6    /* the transaction was submitted before */
};

/* What Tab offers for a value. */
enum vt_cli_complete {
    VT_COMPLETE_NONE = 0,
    VT_COMPLETE_FILE,
    VT_COMPLETE_DIR,
    VT_COMPLETE_STEM,    /* plugins */
    VT_COMPLETE_SCHEME,  /* signature plugins */
    VT_COMPLETE_KEY,     /* names in the keys folder */
    VT_COMPLETE_CHAIN,   /* asks the node */
    VT_COMPLETE_SECTION, /* INI sections and stems */
    VT_COMPLETE_COMMAND,
    VT_COMPLETE_SHELL,
    VT_COMPLETE_CONSENSUS, /* plugins of one kind */
    VT_COMPLETE_STORAGE,
    VT_COMPLETE_ADAPTER
};

/* key has name, type, default, range and help, as an INI option has; '_' in
 * the name is '-' on the command line. value is what help calls the value,
 * NULL for a flag (VT_T_BOOL). */
struct vt_cli_option {
    struct vt_key key;
    const char *value;
    enum vt_cli_complete complete;
};

#define VT_ARG_OPTIONAL 1u
#define VT_ARG_MANY 2u  /* the last one, may be repeated */
#define VT_ARG_CHAIN 4u /* the first one, takes the place of --chain */
struct vt_cli_arg {
    const char *name; /* "FILE"; NULL ends the list */
    const char *help;
    unsigned flags;
    enum vt_cli_complete complete;
};

struct vt_cli;

#define VT_CLI_NEEDS_NODE 1u  /* asks a node */
#define VT_CLI_FOR_EACH 4u    /* --chain may name several */
#define VT_CLI_HIDDEN 2u      /* for scripts of ours: not in help */
#define VT_CLI_SIGNED_ARGS 8u /* "-5" is an argument, not an option */
#define VT_CLI_ANY_STATE 16u  /* also works with a node that lags */
struct vt_cli_command {
    const char *path;    /* "key new"; no path begins another; NULL = end */
    const char *summary; /* one line, no full stop */
    const char *details; /* NULL or a paragraph */
    struct vt_cli_arg args[VT_CLI_ROW_ARGS_MAX + 1];
    struct vt_cli_option options[VT_CLI_ROW_OPTIONS_MAX + 1];
    const char *example; /* runs as it stands */
    int (*run)(struct vt_cli *cli);
    unsigned flags;
};

/* The row after this one in the order of help: the first after NULL, and NULL
 * after the last. */
const struct vt_cli_command *vt_cli_next(const struct vt_cli_command *previous);
/* The options that every command has. */
extern const struct vt_cli_option vt_cli_globals[];

/* The chain whose turn it is, and what vt_cli_emit() was given for it. */
struct vt_cli_each {
    const char *chain;
    struct vt_json *answer;
};

/* What request_id.c knows about this invocation. */
struct vt_cli_attempt {
    const char *step;           /* the name of the next one, or NULL */
    struct vt_hash sent;        /* the last request id that was signed */
    struct vt_buf first;        /* the last result of vt_cli_request_first */
    struct vt_hash first_chain; /* its chain id, if has_first */
    int has_first, has_missed, is_repeated;
    int wants_nonces; /* for all steps; the command sets this */
    int has_queued;   /* Nothing has waited for the last step. */
};

/* One invocation. What only some commands need is passed as a parameter. */
struct vt_cli {
    const struct vt_cli_command *command; /* NULL until parsed */
    struct vt_options *options, *globals;
    const char *args[VT_CLI_ARGS_MAX];
    size_t arg_count;
    int json, quiet, verbose;
    /* how it ended */
    int exit_code;
    const char *pending; /* NULL, or see vt_cli_pending */
    char code[32];
    char message[1024];
    struct vt_json *details;  /* more about the error, an object or NULL */
    struct vt_cli_each *each; /* NULL unless --chain names several */
    struct vt_client *client;
    char
        fresh_chains[256]; /* a list of those on which the node has caught up */
    uint64_t catch_up_end_ns; /* 0 until a node has lagged */
    int is_service;           /* It works in rounds until it is stopped. */
    struct vt_cli_attempt request;
    /* The last key whose account acting.c has asked for, and the answer. */
    struct vt_address asked_key, asked_account;
};

/* ---- each.c -------------------------------------------------------------- */

/* Does --chain name several, of a command that may be for them? */
int vt_cli_is_for_each(const struct vt_cli *cli);
/* Runs it for one after the other. Returns 0 when all took it. */
int vt_cli_run_for_each(struct vt_cli *cli);

/* ---- parsing (parse.c) --------------------------------------------------- */

/* Fills cli from the command line. Returns 0, or an exit code with the
 * message set. */
int vt_cli_parse(struct vt_cli *cli, int argc, char **argv);
/* The same for a command that this program runs itself. Both lists end with
 * NULL. `plugins` is the value of --plugins, or "" for none. */
int vt_cli_parse_words(struct vt_cli *cli, const char *const *words,
                       const char *const *options, const char *plugins);
void vt_cli_fini(struct vt_cli *cli);
/* Row of exactly this path of count words; NULL when there is none. */
const struct vt_cli_command *vt_cli_find(const char *const *words,
                                         size_t count);
/* Is the command visible, and do these words begin its path? */
int vt_cli_is_under(const struct vt_cli_command *command,
                    const char *const *words, size_t count);
/* Do these words begin the path of a visible row? 1 or 0. */
int vt_cli_is_group(const char *const *words, size_t count);
/* A few words: what may stand at one place of the command line. */
#define VT_CLI_WORD_SIZE 48u
struct vt_cli_words {
    size_t count;
    char word[128][VT_CLI_WORD_SIZE];
};
/* Adds a word unless the list has it already. */
void vt_cli_add_word(struct vt_cli_words *out, const char *word);
/* An option's name as it is typed: "--no-password". */
const char *vt_cli_dashed(const char *name, char out[VT_CLI_WORD_SIZE]);
/* The option with this typed name, or NULL. */
const struct vt_cli_option *vt_cli_find_option(
    const struct vt_cli_option *options, const char *typed);
/* Words that may follow these in the path of a visible row. */
void vt_cli_next_words(const char *const *words, size_t count,
                       struct vt_cli_words *out);
/* "--name" of the row's options (NULL: none) and the global ones. */
void vt_cli_option_words(const struct vt_cli_command *command,
                         struct vt_cli_words *out);
/* The one at most three edits away, NULL when none is. */
const char *vt_cli_nearest(const char *word, const struct vt_cli_words *among);

/* Values of this command's options; name as in the row, which must have it. */
const char *vt_cli_text(const struct vt_cli *cli, const char *name);
/* --options, where rows are typed with "; " between them, as lines of an INI.
 * Good until the next call. Thread: main. */
const char *vt_cli_rows(const struct vt_cli *cli);
uint64_t vt_cli_u64(const struct vt_cli *cli, const char *name);
int vt_cli_flag(const struct vt_cli *cli, const char *name);
/* Was it given on the command line? */
int vt_cli_given(const struct vt_cli *cli, const char *name);
/* Positional argument, NULL when it was not given. */
const char *vt_cli_arg(const struct vt_cli *cli, size_t index);

/* ---- answering (out.c) --------------------------------------------------- */

/* Remember why the command fails; the last layer to know calls it. Returns
 * exit_code. */
int vt_cli_fail(struct vt_cli *cli, int exit_code, const char *code,
                const char *fmt, ...) __attribute__((format(printf, 4, 5)));
/* The same from an error of the rooms below: what is wrong with foreign input
 * is VT_EXIT_BAD_INPUT, all else VT_EXIT_FAILED. */
int vt_cli_fail_err(struct vt_cli *cli, const struct vt_err *err);
int vt_cli_no_memory(struct vt_cli *cli);
/* For a command that goes on after a failure. */
void vt_cli_forget_error(struct vt_cli *cli);
/* Returns 0 for VT_OK, else what vt_cli_fail_err returns. */
int vt_cli_check(struct vt_cli *cli, vt_status status,
                 const struct vt_err *err);
/* vt_cli_fail with an exit code and its usual name. */
#define vt_cli_failed(cli, ...)                                                \
    vt_cli_fail(cli, VT_EXIT_FAILED, "failed", __VA_ARGS__)
#define vt_cli_usage(cli, ...)                                                 \
    vt_cli_fail(cli, VT_EXIT_USAGE, "usage", __VA_ARGS__)
#define vt_cli_bad_input(cli, ...)                                             \
    vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "bad_input", __VA_ARGS__)
#define vt_cli_time_over(cli, ...)                                             \
    vt_cli_fail(cli, VT_EXIT_PENDING, "time_over", __VA_ARGS__)
/* What was asked for has not happened yet. The command goes on and answers as
 * usual, but exits with VT_EXIT_PENDING in place of 0. `why` is a constant. */
void vt_cli_pending(struct vt_cli *cli, const char *why);

/* Print the JSON value (given, also when NULL: out of memory) as the answer.
 * Returns the exit code. */
int vt_cli_emit(struct vt_cli *cli, struct vt_json *given);
/* m's value, ended, as the answer. */
int vt_cli_emit_made(struct vt_cli *cli, struct vt_json_maker *m);
/* Ends m. Returns its value, or NULL with the command's error set. */
struct vt_json *vt_cli_made(struct vt_cli *cli, struct vt_json_maker *m);
/* An object with the members of json_members.h, or NULL as above. */
#define vt_cli_object(cli, ...) vt_cli_object_of(cli, VT_JSON_LIST(__VA_ARGS__))
struct vt_json *vt_cli_object_of(struct vt_cli *cli,
                                 const struct vt_json_entry *list);
/* Such an object as the answer. */
#define vt_cli_emit_object(cli, ...)                                           \
    vt_cli_show(cli, vt_cli_object(cli, __VA_ARGS__), NULL)
/* Emits the value with --json, else passes it to print; frees it. NULL means
 * that the command's error is set already. Returns the exit code. */
int vt_cli_show(struct vt_cli *cli, struct vt_json *given,
                void (*print)(const struct vt_json *answer));
/* Prints text and ends its line; with --json, emits {key: text}. */
int vt_cli_show_text(struct vt_cli *cli, const char *key, const char *text);
/* For a command that has printed its text already: m becomes the JSON answer
 * if code is 0, else the details of the error. Returns the exit code. */
int vt_cli_report(struct vt_cli *cli, int code, struct vt_json_maker *m);
/* A line for people on stderr, not with --quiet or --json. */
void vt_cli_note(const struct vt_cli *cli, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* The same, but also with --json, for what the JSON answer cannot tell. */
void vt_cli_notice(const struct vt_cli *cli, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Asks on stderr and reads the answer from stdin. Returns 0 for yes, or the
 * exit code of the error that nothing was sent. */
int vt_cli_confirm(struct vt_cli *cli, const char *question);
/* Comes before a command replaces what the user may not have meant. It says so,
 * or with --no-replace fails with the code `would_replace`. */
int vt_cli_announce_replacement(struct vt_cli *cli, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Only with --verbose. */
void vt_cli_trace(const struct vt_cli *cli, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* The error, if any, as text on stderr or JSON on stdout; flushes stdout.
 * Returns the exit code. */
int vt_cli_finish(struct vt_cli *cli);

#endif
