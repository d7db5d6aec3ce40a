/* SPDX-License-Identifier: Apache-2.0
 *
 * probe.c - runs code outside of a ledger, which would need its interface
 * first. The host offers just enough for a call that describes the contract.
 */
#include "base/bytes.h"
#include "base/list.h"
#include "modules/contracts/cli/package.h"
#include "modules/contracts/cli/target.h"

#include <inttypes.h>

/* For evaluating the source of an image: a minute or two in the interpreter. */
#define BUILD_GAS INT64_C(100000000000)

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
                                .gas = BUILD_GAS,
                                .input = vt_view_str("[\"$interface\"]")},
                      .output = &output};
    const vt_status status = m->stable->execute(m->vm, code, &host, &p.frame);
    const int exit_code =
        status == VT_OK ? read_interface(cli, name, &p, interface)
                        : vt_cli_failed(cli, "the virtual machine failed: %s",
                                        vt_status_text(status));

    return exit_code;
}

struct loader {
    struct vt_cli *cli;
    const struct vt_machine *machine;
    struct vt_cli_probe *probe;
    struct vt_vm_loaded runtime, contract;
};

static int too_slow(const struct loader *l, int64_t gas)
{
    return gas == BUILD_GAS
               ? vt_cli_fail(
                     l->cli, VT_EXIT_BAD_INPUT, "bad_code",
                     "%s: evaluating the source takes more than %" PRId64
                     " gas; look for an endless loop outside of its methods",
                     l->probe->name, gas)
               : vt_cli_fail(
                     l->cli, VT_EXIT_BAD_INPUT, "bad_code",
                     "%s: loading the code takes more than the %u gas of "
                     "a block; do less outside of its methods",
                     l->probe->name, VT_CONTRACT_BLOCK_GAS);
}

static int load(struct loader *l, struct vt_view code, struct vt_sink *image,
                struct vt_vm_loaded *out)
{
    const struct vt_machine *m = l->machine;
    const struct vt_vm_program program = {
        .size = sizeof program,
        .is_runtime = out == &l->runtime,
        .revision = m->revision,
        .gas = image != NULL ? BUILD_GAS
                             : VT_CONTRACT_BLOCK_GAS - l->runtime.gas_used,
        .code = code,
        .runtime = l->runtime.code,
        .rules = VT_RULES_NEWEST,
        .image = image};
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    *out = (struct vt_vm_loaded){.size = sizeof *out};
    status = m->stable->load(m->vm, &program, out, &err);
    if (status != VT_OK) {
        return vt_cli_failed(l->cli, "the virtual machine failed: %s",
                             err.text[0] != '\0' ? err.text
                                                 : vt_status_text(status));
    }
    if (out->outcome == VT_OUT_NO_GAS) {
        return too_slow(l, program.gas);
    }
    return out->outcome == VT_OUT_DONE
               ? 0
               : vt_cli_fail(l->cli, VT_EXIT_BAD_INPUT, "bad_code",
                             "%s: the virtual machine rejects the %s: %s",
                             l->probe->name,
                             program.is_runtime ? "runtime" : "code", err.text);
}

static void unload(const struct loader *l, struct vt_vm_loaded *loaded)
{
    if (loaded->code != NULL) {
        l->machine->stable->release(l->machine->vm, loaded->code);
        loaded->code = NULL;
    }
}

static int load_contract(struct loader *l)
{
    struct vt_cli_probe *p = l->probe;
    struct vt_view code = p->code;
    struct vt_sink image;

    if (p->runtime.len > 0) {
        vt_buf_sink(p->image, &image);
        if (load(l, p->runtime, NULL, &l->runtime) != 0 ||
            load(l, code, &image, &l->contract) != 0) {
            return l->cli->exit_code;
        }
        unload(l, &l->contract);
        code = p->image->len > 0 ? vt_buf_view(p->image) : code;
    }
    return load(l, code, NULL, &l->contract);
}

static int examine(struct loader *l)
{
    struct vt_cli_probe *p = l->probe;
    int code = load_contract(l);

    if (code == 0 && p->interface->len == 0) {
        code = ask_interface(l->cli, p->name, l->machine, l->contract.code,
                             p->interface);
    }
    unload(l, &l->contract);
    unload(l, &l->runtime);
    return code;
}

int vt_cli_probe(struct vt_cli *cli, struct vt_cli_probe *probe)
{
    struct loader l = {.cli = cli, .probe = probe};
    struct vt_target *chain = NULL;
    int code = vt_local_open(cli, &chain);

    if (code == 0) {
        l.machine = vt_machines_find(vt_rules_machines(chain->rules),
                                     vt_view_str(VT_SDK_BYTECODE));
        code = l.machine != NULL && l.machine->stable != NULL
                   ? examine(&l)
                   : vt_cli_failed(cli, "the plugin " VT_SDK_BYTECODE
                                        " does not run packages");
    }
    vt_target_close(chain);
    return code;
}
