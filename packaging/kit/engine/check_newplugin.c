/* SPDX-License-Identifier: Apache-2.0
 *
 * check_newplugin.c - runs small contracts on a host with ten storage entries,
 * and checks the meaning of each word. The conformance tests check metering.
 */
#include <vt/plugin.h>
#include <vt/vm.h>

#include <stdio.h>
#include <string.h>

extern const struct vt_plugin VT_PLUGIN_SYMBOL(newplugin);

#define REFUSED 100u /* in place of an outcome: the code did not load */
#define NONE (-1)

static uint8_t storage[10][8];
static uint32_t outcome;
static int answer; /* the last byte of the output or of an event */

static vt_status get(struct vt_vm_frame *frame, struct vt_view key,
                     struct vt_view *value)
{
    (void)frame;
    value->ptr = storage[key.ptr[7] % 10];
    value->len = 8;
    return VT_OK;
}

static vt_status put(struct vt_vm_frame *frame, struct vt_view key,
                     struct vt_view value)
{
    (void)frame;
    memcpy(storage[key.ptr[7] % 10], value.ptr, 8);
    return VT_OK;
}

static vt_status event(struct vt_vm_frame *frame, struct vt_tab topics,
                       struct vt_view data)
{
    (void)frame;
    (void)topics;
    answer = data.ptr[7];
    return VT_OK;
}

static vt_status finish(struct vt_vm_frame *frame, uint32_t how,
                        struct vt_view output)
{
    (void)frame;
    outcome = how;
    answer = how <= VT_OUT_REVERTED ? output.ptr[7] : NONE;
    return VT_E_STATE;
}

/* The arguments are 3 and 4, and the height is 5. */
static vt_status run(const struct vt_vm_table *table, struct vt_vm *vm,
                     const char *text)
{
    static const uint8_t input[16] = {0, 0, 0, 0, 0, 0, 0, 3,
                                      0, 0, 0, 0, 0, 0, 0, 4};
    const struct vt_vm_host host = {.size = VT_UPTO(struct vt_vm_host, event),
                                    .finish = finish,
                                    .get = get,
                                    .put = put,
                                    .event = event};
    const struct vt_vm_program program = {
        .size = sizeof program,
        .revision = 1,
        .gas = 100000,
        .code = {(const uint8_t *)text, strlen(text)}};
    struct vt_vm_frame frame = {.size = sizeof frame,
                                .gas = 100000,
                                .height = 5,
                                .input = {input, sizeof input}};
    struct vt_vm_loaded loaded = {.size = sizeof loaded};
    struct vt_err err = {sizeof err, 0, ""};
    vt_status status = table->load(vm, &program, &loaded, &err);

    outcome = loaded.code == NULL ? REFUSED : (uint32_t)VT_OUT_DONE;
    answer = NONE;
    if (loaded.code != NULL) {
        status = table->execute(vm, loaded.code, &host, &frame);
        table->release(vm, loaded.code);
    }
    return status;
}

static const struct {
    const char *text;
    uint32_t outcome;
    int answer;
} cases[] = {
    {"0 load 0 arg + dup 0 store return # counts", VT_OUT_DONE, 3},
    {"0 load 0 arg + dup 0 store return", VT_OUT_DONE, 6},
    {"0 arg 1 arg < if 1 return then 2 return", VT_OUT_DONE, 1},
    {"1 arg 0 arg < if 1 return then 2 return", VT_OUT_DONE, 2},
    {"0 begin 1 + dup 9 = until return", VT_OUT_DONE, 9},
    {"1 7 2 drop swap - fail", VT_OUT_REVERTED, 6},
    {"height event", VT_OUT_DONE, 5},
    {"18446744073709551615 arg return", VT_OUT_DONE, 0},
    {"18446744073709551615 1 +", VT_OUT_TRAP, NONE},
    {"0 1 -", VT_OUT_TRAP, NONE},
    {"+", VT_OUT_TRAP, NONE},
    {"begin 1 0 until", VT_OUT_TRAP, NONE},
    {"begin 0 until", VT_OUT_NO_GAS, NONE},
    {"18446744073709551616", REFUSED, NONE},
    {"what", REFUSED, NONE},
    {"if", REFUSED, NONE},
    {"begin then", REFUSED, NONE},
};

int main(void)
{
    const struct vt_vm_table *table =
        (const struct vt_vm_table *)VT_AT(struct vt_iface,
                                          VT_PLUGIN_SYMBOL(newplugin).ifaces, 0)
            ->table;
    struct vt_vm *vm = NULL;
    int failures = 0;

    if (table->create(NULL, NULL, &vm, NULL) != VT_OK) {
        return 1;
    }
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        if (run(table, vm, cases[i].text) != VT_OK ||
            outcome != cases[i].outcome || answer != cases[i].answer) {
            (void)printf("FAIL: %s: outcome %u, answer %d\n", cases[i].text,
                         (unsigned)outcome, answer);
            failures++;
        }
    }
    table->destroy(vm);
    return failures > 0;
}
