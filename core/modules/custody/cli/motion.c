/* SPDX-License-Identifier: Apache-2.0
 *
 * motion.c - sends a governor's approval, and says what has to happen next. Its
 * receipt only shows that the vote counts.
 */
#include "modules/custody/cli/motion.h"

#include "cli/send.h"
#include "net/loop.h"

#define TEXT_SIZE 800u

enum vt_motion_stage vt_cli_stage_of(const struct vt_json *proposal,
                                     struct vt_buf *text)
{
    if (vt_cli_objection(proposal) == NULL) {
        return VT_MOTION_CHECKING;
    }
    vt_json_expand(vt_cli_objection(proposal), " {account} objects: {problem}",
                   text);
    return VT_MOTION_REFUSED;
}

static int find_stage(struct vt_cli *cli, const struct vt_cli_motion *motion,
                      const struct vt_json *outcome, struct vt_buf *text,
                      enum vt_motion_stage *stage)
{
    int code = 0;

    vt_buf_clear(text);
    *stage = VT_MOTION_VOTING;
    if (vt_json_bool_or(outcome, "took_effect", 1)) {
        code = motion->report(cli, motion, text, stage);
    }
    if (*stage == VT_MOTION_VOTING) {
        (void)vt_buf_printf(text, "Nothing changes until enough governors have "
                                  "approved the same.");
    }
    return code;
}

int vt_cli_send_motion(struct vt_cli *cli, struct vt_cli_motion *motion)
{
    static const char *const names[] = {"voting", "checking", "refused",
                                        "open"};
    SCOPED_BUF text = VT_BUF_INIT(TEXT_SIZE);
    SCOPED_JSON outcome = NULL;
    const struct vt_cli_send send = {
        .kind = motion->kind, .is_step = cli->json, .outcome = &outcome};
    enum vt_motion_stage stage;
    int code;

    if (vt_cli_has_no_outcome(cli)) {
        return vt_cli_send(cli, motion->kind, motion->record);
    }
    if (vt_cli_send_as(cli, send, motion->record) != 0) {
        return cli->exit_code;
    }
    (void)fflush(stdout);
    motion->has_passed = vt_json_bool_or(outcome, "took_effect", 0);
    code = find_stage(cli, motion, outcome, &text, &stage);
    if (code == 0 && motion->follows && stage == VT_MOTION_CHECKING) {
        vt_cli_note(cli, "%s", vt_buf_text(&text));
    }
    while (code == 0 && motion->follows && stage == VT_MOTION_CHECKING) {
        motion->has_passed = 1;
        vt_sleep_ms(VT_CUSTODY_POLL_MS);
        code = find_stage(cli, motion, outcome, &text, &stage);
    }
    if (motion->follows && stage != VT_MOTION_OPEN) {
        return code != 0
                   ? code
                   : vt_cli_failed(cli, "the approval is on the chain. %s",
                                   vt_buf_text(&text));
    }
    /* The approval has counted, even if the node can say no more. */
    vt_cli_forget_error(cli);
    if (code == 0) {
        vt_cli_note(cli, "%s", vt_buf_text(&text));
    }
    return !cli->json
               ? 0
               : vt_cli_emit_object(
                     cli, MEMBERS_OF(outcome),
                     AS_TEXT(code == 0 ? "set_up" : NULL, names[stage]),
                     AS_TEXT(code == 0 ? "next" : NULL, vt_buf_text(&text)));
}
