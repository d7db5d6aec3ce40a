/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_exit_save.c - exit save: keeps a file of proofs current.
 */
#include "cli/commands.h"
#include "cli/send.h"
#include "cli/table.h"
#include "modules/moves/cli/exit_source.h"

#define FOLLOW_MS 1000u

struct saver {
    struct vt_address owners[VT_CLI_ARGS_MAX];
    size_t count;
    int has_saved, is_final;
    uint64_t height, later_from;
};

static int write_proofs(struct vt_cli *cli, const struct vt_exit_info *info,
                        const struct saver *s)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_EXIT_FILE_MAX);
    SCOPED_JSON file = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_exit_gather(cli, info, s->owners, s->count, &file) != 0) {
        return cli->exit_code;
    }
    (void)vt_json_print(file, 1, &text);
    return vt_cli_check(
        cli, vt_file_replace(vt_cli_text(cli, "out"), &text, 0644, &err), &err);
}

/* Replaces the file if the parent has accepted a newer state. */
static int refresh(struct vt_cli *cli, struct saver *s)
{
    struct vt_exit_info info;
    int code = vt_cli_exit_info(cli, &info);

    if (code == 0 && (!s->has_saved || info.height != s->height ||
                      info.later_from != s->later_from)) {
        code = write_proofs(cli, &info, s);
    }
    if (code == 0) {
        s->has_saved = 1;
        s->height = info.height;
        s->later_from = info.later_from;
        s->is_final = vt_json_text_is(info.json, "phase", "closed");
    }
    vt_json_free(info.json);
    return code;
}

/* A failure keeps the last file, and is reported once until a success. */
static void follow(struct vt_cli *cli, struct saver *s)
{
    int is_failing = 0;

    vt_catch_interrupts(0);
    while (!s->is_final && !vt_interrupted) {
        const int was_failing = is_failing;

        vt_sleep_ms(FOLLOW_MS);
        is_failing = refresh(cli, s) != 0;
        if (is_failing && !was_failing) {
            (void)fprintf(stderr, "warning: the proofs may be outdated: %s\n",
                          cli->message);
        }
        vt_cli_forget_error(cli);
    }
}

static int vt_cmd_exit_save(struct vt_cli *cli)
{
    struct saver s = {.count = 0};
    int code = 0;

    for (; code == 0 && s.count + 1 < cli->arg_count; s.count++) {
        code = vt_cli_key_or_address(cli, vt_cli_arg(cli, s.count + 1),
                                     &s.owners[s.count]);
    }
    if (code != 0 || refresh(cli, &s) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_flag(cli, "follow")) {
        follow(cli, &s);
    }
    return vt_cli_say(
        cli,
        vt_cli_object(cli, AS_TEXT("file", vt_cli_text(cli, "out")),
                      AS_NUMBER("height", s.height),
                      AS_BOOL("final", s.is_final)),
        s.is_final
            ? "{file} has the proofs for the exit root, block {height}.\n"
            : "{file} has the proofs for block {height}. They count "
              "until a later block is attested.\n");
}

const struct vt_cli_command vt_cli_exit_save_commands[] = {
    {.path = "exit save",
     .summary = "save the proofs with which accounts claim from a subchain",
     .details = "Only proofs for the last attested state count, so keep the "
                "file current with --follow. It holds no secret.",
     .args = {EXIT_SUBCHAIN,
              ARGS("ACCOUNT", "an address, or the name of a key")},
     .options = {CHAIN, KEYS, REQUIRED_FILE("out", "the file to replace"),
                 EXIT_SOURCES,
                 FLAG("follow", "keep the file current until the subchain is "
                                "closed"),
                 PLUGINS},
     .example = "vtchain exit save gold bob --out bob.exit",
     .run = vt_cmd_exit_save,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};
