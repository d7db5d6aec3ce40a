/* SPDX-License-Identifier: Apache-2.0
 *
 * harness.c - see harness.h. For legibility, ' stands for " in all JSON.
 */
#include "modules/contracts/tests/harness.h"

#include "base/status.h"
#include "ledger/module.h"

struct harness h;

const char usual_interface[] =
    "{'name':'Test','types':[{'name':'Row','fields':[{'name':'n','type':'int'},"
    "{'name':'note','type':'string?'}]}],"
    "'storage':[{'name':'count','value':'int'},"
    "{'name':'rows','key':['string','int'],'value':'Row'}],"
    "'methods':[{'name':'run','params':[{'name':'s','type':'int32'}],'returns':"
    "'int?'},"
    "{'name':'look','params':[{'name':'s','type':'int32'}],'view':true},"
    "{'name':'pay','params':[{'name':'s','type':'int32'}],'payable':true},"
    "{'name':'again','params':[{'name':'s','type':'int32'}],'reentrant':true},"
    "{'name':'tick','params':[{'name':'s','type':'int32'}],'internal':true}],"
    "'events':[{'name':'Paid','fields':[{'name':'to','type':'address'},"
    "{'name':'amount','type':'amount'}]}]}";

const char *expand(const char *text)
{
    static char rooms[8][4096];
    static size_t turn;
    char *out = rooms[turn++ % 8];
    size_t len = 0;

    for (; *text != '\0'; text++) {
        char address[91];

        ck_assert_uint_lt(len, sizeof rooms[0] - 100);
        if (*text != '$') {
            out[len++] = (char)(*text == '\'' ? '"' : *text);
            continue;
        }
        text++;
        (void)vt_address_format("vt",
                                *text >= 'A' ? &h.contracts[*text - 'A']
                                             : &h.box.people[*text - '0'],
                                address);
        len += (size_t)snprintf(out + len, 100, "\"%s\"", address);
    }
    out[len] = '\0';
    return out;
}

const char *output(void)
{
    static char text[VT_RUN_OUTPUT_MAX + 1];

    (void)snprintf(text, sizeof text, "%.*s", (int)h.run.output.len,
                   h.run.output.len == 0 ? "" : (const char *)h.run.output.ptr);
    return text;
}

/* ---- the VM -------------------------------------------------------------- */

static uint32_t operation_of(const char *line)
{
    static const char *const names[] = {
        "input",  "return", "fail",     "get",     "put",
        "scan",   "caller", "context",  "balance", "transfer",
        "call",   "emit",   "schedule", "cancel",  "hash",
        "verify", "roles",  "log",      "assets",  "range"};
    uint32_t i = 0;

    while (i < 20 && !vt_view_eq(vt_view_str(names[i]),
                                 vt_view_of(line, strcspn(line, " ")))) {
        i++;
    }
    return i;
}

static void run_script(const struct vt_vm_host *host, struct vt_vm_frame *frame,
                       const char *script)
{
    char text[4096];
    char *rest = NULL;

    (void)snprintf(text, sizeof text, "%s", expand(script));
    for (char *line = strtok_r(text, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        struct vt_view answer;
        uint32_t verdict;

        if (strcmp(line, "trap") == 0) {
            (void)host->finish(frame, VT_OUT_TRAP, vt_view_str("unreachable"));
            return;
        }
        if (host->request(frame, operation_of(line),
                          vt_view_str(strchr(line, ' ') + 1), &verdict,
                          &answer) != VT_OK) {
            return;
        }
        (void)vt_buf_printf(&h.answers, "%s%.*s\n",
                            verdict == VT_GOOD ? "" : "!", (int)answer.len,
                            answer.ptr);
    }
}

/* The arguments of a converter are a row, and name no script. */
static int is_conversion(struct vt_view input)
{
    static const char start[] = "[\"migrate_";

    return input.len >= sizeof start &&
           memcmp(input.ptr, start, sizeof start - 1) == 0;
}

static vt_status execute(struct vt_vm *vm, struct vt_code *code,
                         const struct vt_vm_host *host,
                         struct vt_vm_frame *frame)
{
    const struct vt_view input = frame->input;
    const char *script = NULL;

    (void)vm;
    (void)code;
    if (input.len > 0 && input.ptr[0] == '[' && !is_conversion(input)) {
        const uint8_t *comma = memchr(input.ptr, ',', input.len - 1);
        const size_t index = comma == NULL ? 0 : (size_t)comma[1] - '0';

        script = index < 4 ? h.scripts[index] : NULL;
    }
    if (script != NULL) {
        run_script(host, frame, script);
    } else if (h.raw != NULL) {
        h.raw(host, frame);
    }
    return VT_OK;
}

static vt_status load(struct vt_vm *vm, const struct vt_vm_program *program,
                      struct vt_vm_loaded *loaded, struct vt_err *err)
{
    (void)vm;
    h.loads++;
    if (program->gas < LOAD_GAS) {
        loaded->outcome = VT_OUT_NO_GAS;
    } else if (vt_view_eq(program->code, vt_view_str("bad"))) {
        loaded->outcome = VT_OUT_TRAP;
        (void)vt_err_set(err, VT_E_INVALID, "line 1: bad");
    } else {
        h.loaded++;
        loaded->gas_used = LOAD_GAS;
        loaded->footprint = h.weight > 0 ? h.weight : 1u << 20;
        loaded->weight = h.weight;
        loaded->code = (struct vt_code *)&h;
    }
    return VT_OK;
}

static void release(struct vt_vm *vm, struct vt_code *code)
{
    (void)vm;
    (void)code;
    h.loaded--;
}

static void destroy(struct vt_vm *vm)
{
    (void)vm;
}

/* A signature is good if it repeats the message. */
static vt_status verify(struct vt_view key, const uint8_t message[32],
                        struct vt_view signature, uint32_t *verdict)
{
    (void)key;
    *verdict =
        vt_view_eq(signature, vt_view_of(message, 32)) ? VT_GOOD : VT_BAD;
    return VT_OK;
}

void harness_begin(void)
{
    static const struct vt_signature scheme = {.scheme = "echo",
                                               .code = VT_SCHEME_SCHNORR,
                                               .pk_len = 32,
                                               .sig_max = 32,
                                               .verify = verify};
    static const struct vt_signature *const schemes[] = {&scheme};

    harness_begin_with(schemes, 1);
}

void harness_begin_with(const struct vt_signature *const *schemes,
                        uint32_t count)
{
    static const struct vt_vm_table table = {.size = sizeof table,
                                             .bytecode = "script",
                                             .destroy = destroy,
                                             .load = load,
                                             .release = release,
                                             .execute = execute,
                                             .runtime_max = VT_VM_CODE_MAX + 1};
    const struct vt_machine machine = {
        .stable = &table, .schemes = schemes, .scheme_count = count};

    h = (struct harness){.answers = VT_BUF_INIT(1u << 20),
                         .result = VT_BUF_INIT(VT_RUN_RESULT_MAX),
                         .machines = vt_machines_new()};
    vt_box_begin(&h.box, "governors", 3);
    h.box.rules->version = 2;
    h.box.gas_limit = 50000000;
    ck_assert_int_eq(vt_machines_add(h.machines, &machine), VT_OK);
    vt_rules_run_on(h.box.rules, h.machines);
    h.box.height = 249; /* The next block mints gas for account 0. */
    idle();
}

void harness_end(void)
{
    ck_assert_ptr_null(vt_ledger_violation(h.box.rules, h.box.state));
    vt_box_end(&h.box);
    vt_machines_free(h.machines);
    ck_assert_uint_eq(h.loaded, 0);
    vt_buf_fini(&h.answers);
    vt_buf_fini(&h.result);
}

/* ---- transactions -------------------------------------------------------- */

void idle(void)
{
    vt_buf_clear(&h.answers);
    vt_box_open(&h.box);
    vt_box_close(&h.box);
}

uint32_t submit(uint32_t who, uint16_t kind, const void *payload)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    ck_assert_int_eq(
        vt_record_encode(vt_tx_type_find(kind)->record, payload, &bytes),
        VT_OK);
    vt_buf_clear(&h.answers);
    vt_buf_clear(&h.result);
    vt_box_open(&h.box);
    vt_exec_trace(h.box.exec, h.trace);
    code = vt_box_say(&h.box, who, kind, vt_buf_view(&bytes));
    (void)vt_buf_put(&h.result, h.box.exec->result.data,
                     h.box.exec->result.len);
    vt_box_close(&h.box);
    h.run = (struct vt_run_result){0};
    ck_assert(h.result.len == 0 ||
              vt_run_result_decode(vt_buf_view(&h.result), &h.run) == VT_OK);
    vt_buf_fini(&bytes);
    return code;
}

uint32_t invoke(uint32_t who, enum vt_invoke_act act, int contract,
                const struct vt_hash *code, const char *input)
{
    struct vt_tx_invoke p = {
        .act = act, .asset = h.asset, .amount = vt_amount_u64(h.amount)};

    if (act == VT_INVOKE_DEPLOY) {
        vt_contract_address(&h.box.people[who], h.box.nonces[who],
                            &h.contracts[contract]);
    }
    p.contract = h.contracts[contract];
    p.input = vt_view_str(expand(input));
    if (code != NULL) {
        p.code = *code;
    }
    h.amount = 0;
    return submit(who, VT_TX_INVOKE, &p);
}

struct vt_hash upload(struct vt_view bytes)
{
    struct vt_tx_upload p = {.size = (uint32_t)bytes.len};

    vt_hash_plain(bytes.ptr, bytes.len, &p.file);
    for (; p.offset < p.size; p.offset += (uint32_t)p.data.len) {
        p.data =
            vt_view_of(bytes.ptr + p.offset,
                       p.size - p.offset < 60000 ? p.size - p.offset : 60000);
        ck_assert_uint_eq(submit(0, VT_TX_UPLOAD, &p), VT_TX_DONE);
    }
    return p.file;
}

struct vt_hash upload_package(const char *interface, const char *code)
{
    const struct vt_package package = {.magic = VT_PACKAGE_MAGIC,
                                       .bytecode = vt_view_str("script"),
                                       .interface =
                                           vt_view_str(expand(interface)),
                                       .code = vt_view_str(code)};
    struct vt_buf bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_hash id;

    ck_assert_int_eq(vt_package_encode(&package, &bytes), VT_OK);
    id = upload(vt_buf_view(&bytes));
    vt_buf_fini(&bytes);
    return id;
}

void deploy(int contract)
{
    const struct vt_hash code = upload_package(usual_interface, "code");

    ck_assert_uint_eq(invoke(0, VT_INVOKE_DEPLOY, contract, &code, ""),
                      VT_TX_DONE);
}

uint32_t make_immutable(int contract)
{
    return submit(0, VT_TX_CONTRACT,
                  &(struct vt_tx_contract){.act = VT_CONTRACT_SEAL,
                                           .contract = h.contracts[contract]});
}

uint32_t run(const char *script)
{
    h.scripts[0] = script;
    return invoke(0, VT_INVOKE_CALL, 0, NULL, "['run',0]");
}
