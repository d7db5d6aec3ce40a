/* SPDX-License-Identifier: Apache-2.0
 *
 * probe.c - runs code outside of a ledger, which would need its interface
 * first. The host offers just enough for a call that describes the contract.
 */
#include "base/bytes.h"
#include "base/list.h"
#include "modules/contracts/cli/package.h"
#include "modules/contracts/cli/target.h"

enum { OP_INPUT = 0, OP_RETURN = 1, OP_FAIL = 2, OP_LOG = 17 };

struct probe {
    struct vt_vm_frame frame;
    int has_returned;
    struct vt_buf *output; /* the result, or why there is none */
};

static vt_status finish(struct vt_vm_frame *frame, uint32_t outcome,
                        struct vt_view output)
{
    const struct probe *p = VT_CONTAINER(frame, struct probe, frame);

    if (p->output->len == 0) {
        (void)vt_buf_put(p->output, output.ptr, output.len);
    }
    if (p->output->len == 0) {
        (void)vt_buf_printf(p->output, "%s", vt_outcome_text(outcome));
    }
    return VT_E_STATE;
}

static vt_status request(struct vt_vm_frame *frame, uint32_t operation,
                         struct vt_view text, uint32_t *verdict,
                         struct vt_view *answer)
{
    struct probe *p = VT_CONTAINER(frame, struct probe, frame);

    *verdict = VT_GOOD;
    if (operation == OP_INPUT) {
        *answer = frame->input;
    } else if (operation == OP_LOG) {
        *answer = vt_view_str("null");
    } else if (operation == OP_RETURN || operation == OP_FAIL) {
        p->has_returned = operation == OP_RETURN;
        (void)vt_buf_put(p->output, text.ptr, text.len);
        return VT_E_STATE;
    } else {
        *verdict = VT_BAD;
        *answer = vt_view_str("[\"NotAllowed\",\"only a method can use the "
                              "chain, not the code around it\"]");
    }
    return VT_OK;
}

static int read_interface(struct vt_cli *cli, const char *name,
                          const struct probe *p, struct vt_buf *interface)
{
    SCOPED_JSON json = NULL;
    const char *place;
    int code = 0;

    (void)vt_json_parse(vt_buf_view(p->output), VT_VM_TEXT_MAX, &json, NULL);
    place = vt_json_text_or(vt_json_item(json, 2), "", "");
    if (p->has_returned && vt_json_item(json, 0) != NULL) {
        (void)vt_json_print(vt_json_item(json, 0), 0, interface);
    } else if (vt_json_count(json) == 3) {
        code = vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "build_failed", "%s: %s: %s",
                           place[0] != '\0' ? place : name,
                           vt_json_text_or(vt_json_item(json, 0), "", ""),
                           vt_json_text_or(vt_json_item(json, 1), "", ""));
    } else {
        code = vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "build_failed",
                           "%s: the code does not describe its interface: %s",
                           name, vt_buf_text(p->output));
    }
    return code;
}

static int ask_interface(struct vt_cli *cli, const char *name,
                         const struct vt_machine *m, struct vt_code *code,
                         struct vt_buf *interface)
{
    static const struct vt_vm_host host = {
        .size = sizeof host, .finish = finish, .request = request};
    SCOPED_BUF output = VT_BUF_INIT(VT_VM_TEXT_MAX + 1);
    struct probe p = {.frame = {.size = sizeof p.frame,
                                .kind = VT_CALL_PLAIN,
                                .flags = VT_VM_READ_ONLY | VT_VM_INTERPRET,
                                .gas = VT_CONTRACT_BLOCK_GAS,
                                .input = vt_view_str("[\"$interface\"]")},
                      .output = &output};
    const vt_status status = m->stable->execute(m->vm, code, &host, &p.frame);
    const int exit_code =
        status == VT_OK ? read_interface(cli, name, &p, interface)
                        : vt_cli_failed(cli, "the virtual machine failed: %s",
                                        vt_status_text(status));

    return exit_code;
}

static int load(struct vt_cli *cli, const char *name,
                const struct vt_machine *m, struct vt_vm_program *program,
                struct vt_code **out)
{
    struct vt_vm_loaded loaded = {.size = sizeof loaded};
    struct vt_err err = VT_ERR_INIT;

    if (m->stable->load(m->vm, program, &loaded, &err) != VT_OK) {
        return vt_cli_failed(cli, "the virtual machine failed: %s", err.text);
    }
    if (loaded.outcome == VT_OUT_NO_GAS) {
        return vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "bad_code",
                           "%s: loading the code takes more than the %u gas of "
                           "a block; do less outside of its methods",
                           name, VT_CONTRACT_BLOCK_GAS);
    }
    if (loaded.outcome != VT_OUT_DONE) {
        return vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "bad_code",
                           "%s: the virtual machine rejects the %s: %s", name,
                           program->is_runtime ? "runtime" : "code", err.text);
    }
    program->gas -= loaded.gas_used;
    *out = loaded.code;
    return 0;
}

static int probe(struct vt_cli *cli, const char *name,
                 const struct vt_machine *m, const struct vt_view files[2],
                 struct vt_buf *interface)
{
    struct vt_vm_program program = {.size = sizeof program,
                                    .is_runtime = 1,
                                    .revision = m->revision,
                                    .gas = VT_CONTRACT_BLOCK_GAS,
                                    .code = files[0]};
    struct vt_code *loaded = NULL;
    int code =
        files[0].len == 0 ? 0 : load(cli, name, m, &program, &program.runtime);

    program.is_runtime = 0;
    program.code = files[1];
    if (code == 0) {
        code = load(cli, name, m, &program, &loaded);
    }
    if (code == 0 && interface->len == 0) {
        code = ask_interface(cli, name, m, loaded, interface);
    }
    if (loaded != NULL) {
        m->stable->release(m->vm, loaded);
    }
    if (program.runtime != NULL) {
        m->stable->release(m->vm, program.runtime);
    }
    return code;
}

int vt_cli_probe(struct vt_cli *cli, const char *name, struct vt_view runtime,
                 struct vt_view code, struct vt_buf *interface)
{
    const struct vt_view files[2] = {runtime, code};
    struct vt_target *chain = NULL;
    int exit_code = vt_local_open(cli, &chain);

    if (exit_code == 0) {
        const struct vt_machine *m = vt_machines_find(
            vt_rules_machines(chain->rules), vt_view_str(VT_SDK_BYTECODE));

        exit_code = m != NULL && m->stable != NULL
                        ? probe(cli, name, m, files, interface)
                        : vt_cli_failed(cli, "the plugin " VT_SDK_BYTECODE
                                             " does not run packages");
    }
    vt_target_close(chain);
    return exit_code;
}
