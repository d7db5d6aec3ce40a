/* SPDX-License-Identifier: Apache-2.0
 *
 * contract_test.c - the fuzz target for contracts' test files and their words.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "fuzz/targets.h"
#include "ledger/rules.h"
#include "modules/contracts/cli/script.h"
#include "modules/contracts/cli/values.h"

static const struct vt_rules rules = {.token_name = "BVC", .gas_name = "BVG"};
static const struct vt_type address = {.kind = VT_TYPE_ADDRESS};
static const struct vt_type addresses = {.kind = VT_TYPE_LIST,
                                         .item = &address};
static const struct vt_type string = {.kind = VT_TYPE_STRING};

static int find_nothing(void *ctx, const char *name, struct vt_address *out)
{
    (void)ctx;
    (void)name;
    (void)out;
    return 0;
}

static void check_word(const char *word)
{
    const struct vt_word_reader shell = {find_nothing, NULL, 0, NULL};
    struct vt_buf json = VT_BUF_INIT(8 * (size_t)VT_SCRIPT_MAX);
    struct vt_buf checked = VT_BUF_INIT(8 * (size_t)VT_SCRIPT_MAX);
    struct vt_err err = VT_ERR_INIT;

    vt_word_to_json(&shell, &string, word, &json);
    vt_fuzz_must(json.len > 65536 ||
                     vt_value_check(&rules, &string, vt_buf_view(&json),
                                    &checked, &err) == VT_OK,
                 "every word is a string");
    vt_buf_clear(&json);
    vt_word_to_json(&shell, &addresses, word, &json);
    vt_fuzz_must(word[0] != '[' ||
                     vt_view_eq(vt_buf_view(&json), vt_view_str(word)),
                 "JSON without names is copied as it is");
    vt_buf_fini(&json);
    vt_buf_fini(&checked);
}

/* The text of a step is a file with the same step. */
static void check_step(const struct vt_step *step, struct vt_arena *arena)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_step *again = NULL;

    vt_fuzz_must(vt_script_parse("f", vt_view_str(step->text), arena, &again,
                                 &err) == VT_OK &&
                     again != NULL && again->next == NULL &&
                     again->verb == step->verb && again->count == step->count,
                 "a step's text parses to the same step");
    for (size_t i = 0; i < step->count; i++) {
        check_word(step->words[i]);
    }
}

void vt_fuzz_contract_test(const struct vt_fuzz_target *self,
                           struct vt_view bytes)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_buf text = VT_BUF_INIT(2 * bytes.len);
    struct vt_step *step = NULL;
    struct vt_arena arena;

    (void)self;
    vt_arena_init(&arena, 256u << 20);
    if (vt_text_decode("f", bytes, 0, &text, &err) != VT_OK ||
        vt_script_parse("f", vt_buf_view(&text), &arena, &step, &err) !=
            VT_OK) {
        vt_fuzz_must(strncmp(err.text, "f:", 2) == 0, "a refusal has a place");
        step = NULL;
    }
    for (; step != NULL; step = step->next) {
        if (step->verb != VT_VERB_TEST) {
            check_step(step, &arena);
        }
    }
    vt_arena_fini(&arena);
    vt_buf_fini(&text);
}
