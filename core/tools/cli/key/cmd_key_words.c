/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_key_words.c - makes recovery words, and restores a key from them.
 */
#include "base/bytes.h"
#include "base/hash.h"
#include "cli/commands.h"
#include "cli/keys.h"
#include "identity/mnemonic.h"

#include <string.h>
#include <unistd.h>

struct new_words {
    uint8_t entropy[32];
    struct vt_mnemonic mnemonic;
    char text[VT_MNEMONIC_TEXT_SIZE];
};

static int write_words(struct vt_cli *cli, const char *path,
                       struct new_words *words)
{
    const int is_long = strcmp(vt_cli_text(cli, "count"), "24") == 0;
    const int is_chinese = strcmp(vt_cli_text(cli, "language"), "chinese") == 0;
    const struct vt_view entropy =
        vt_view_of(words->entropy, is_long ? 32 : 16);
    size_t len;
    int error;

    if (vt_random(words->entropy, sizeof words->entropy) != VT_OK ||
        vt_mnemonic_from_entropy(
            entropy, is_chinese ? VT_MNEMONIC_CHINESE : VT_MNEMONIC_ENGLISH,
            &words->mnemonic) != VT_OK) {
        return vt_cli_failed(cli, "the system gives no random numbers");
    }
    len = vt_mnemonic_format(&words->mnemonic, words->text);
    words->text[len] = '\n';
    error = vt_file_create(path, vt_view_of(words->text, len + 1), 0600);
    return error == 0 ? 0 : vt_cli_failed(cli, "%s: %s", path, strerror(error));
}

static int vt_cmd_key_words(struct vt_cli *cli)
{
    const char *path = vt_cli_text(cli, "out");
    struct new_words words;
    const int code = write_words(cli, path, &words);

    vt_wipe(&words, sizeof words);
    if (code != 0) {
        return code;
    }
    vt_cli_note(cli,
                "%s holds the recovery words: anyone who has them can spend "
                "from all their accounts. Copy them to paper, make a key with "
                "`vtchain key restore`, and delete the file.",
                path);
    return cli->json ? vt_cli_show_text(cli, "file", path) : VT_EXIT_OK;
}

static int read_words(struct vt_cli *cli, struct vt_mnemonic *out)
{
    struct vt_secret *text = vt_secret_new(VT_MNEMONIC_INPUT_MAX);
    const char *path = vt_cli_text(cli, "words_file");
    struct vt_err err = VT_ERR_INIT;
    int code;

    if (strcmp(path, "-") == 0 && isatty(STDIN_FILENO)) {
        vt_cli_note(cli, "Type the recovery words, then Enter and Ctrl-D.");
    }
    code = text == NULL ? vt_cli_no_memory(cli)
                        : vt_cli_read_secret(cli, path, text);
    if (code == 0 &&
        vt_mnemonic_parse(vt_secret_view(text), out, &err) != VT_OK) {
        code = vt_cli_bad_input(cli, "%s: %s", path, err.text);
    }
    vt_secret_free(text);
    return code;
}

static int restore_seed(struct vt_cli *cli, const struct vt_signature *scheme,
                        struct vt_secret **out)
{
    struct vt_secret *seed = vt_secret_new(VT_MNEMONIC_KEY_BYTES);
    const char *stem = vt_cli_text(cli, "scheme");
    struct vt_mnemonic mnemonic;
    int code;

    (void)scheme;
    if (seed == NULL) {
        return vt_cli_no_memory(cli);
    }
    code = read_words(cli, &mnemonic);
    if (code == 0 && vt_mnemonic_account(&mnemonic, stem,
                                         (uint32_t)vt_cli_u64(cli, "account"),
                                         seed->bytes) != VT_OK) {
        code = vt_cli_bad_input(cli,
                                "recovery words give no %s key; use --scheme "
                                "schnorr or ed25519",
                                stem);
    }
    vt_wipe(&mnemonic, sizeof mnemonic);
    if (code != 0) {
        vt_secret_free(seed);
        return code;
    }
    *out = seed;
    return 0;
}

static int vt_cmd_key_restore(struct vt_cli *cli)
{
    return vt_cli_key_create(cli, vt_cli_arg(cli, 0), restore_seed);
}

const struct vt_cli_command vt_cli_key_words_commands[] = {
    {.path = "key words",
     .summary = "write new recovery words to a new file",
     .details = "The words follow BIP 39. `key restore` and the wallet derive "
                "the same accounts from them.",
     .options = {REQUIRED_FILE("out", "new file, mode 0600"),
                 OPTION("language", VT_T_ENUM, 0, "english", "english|chinese",
                        "NAME", VT_COMPLETE_NONE, "language of the words"),
                 OPTION("count", VT_T_ENUM, 0, "12", "12|24", "N",
                        VT_COMPLETE_NONE, "number of words")},
     .example = "vtchain key words --out recovery.txt",
     .run = vt_cmd_key_words},
    {.path = "key restore",
     .summary = "create a key file from recovery words",
     .details = "Reads BIP 39 words in English or Chinese. Case, spacing and "
                "numbering do not matter. The key is m/44'/22100'/ACCOUNT' of "
                "SLIP-0010.",
     .args = {ARG("NAME", "name of the new key, or a path with a slash")},
     .options = {OPTION("words_file", VT_T_STRING, 0, "-", NULL, "FILE",
                        VT_COMPLETE_FILE, "file with the words; - is stdin"),
                 COUNT("account", "0", "0..2147483647",
                       "number of the account; the wallet's first is 0"),
                 SCHEME, KEYS, PASSWORD_FILE, NO_PASSWORD, PLUGINS},
     .example = "vtchain key restore savings --words-file recovery.txt "
                "--no-password",
     .run = vt_cmd_key_restore},
    {0}};
