/* SPDX-License-Identifier: Apache-2.0
 *
 * probe.c - steps of the ledger simulation which check that the ledger accepts
 * and refuses the requests and upgrades that docs/contract-abi.md says it does.
 * They use Carol's till, the probe, which no other step pauses or retires.
 */
#include "modules/contracts/sim/part.h"

#include "modules/certificates/sim/part.h"
#include "modules/contracts/files.h"
#include "modules/contracts/interface.h"
#include "modules/contracts/sim/model.h"

#define TAKES_REQUEST ",'params':[{'name':'request','type':'string'}]}"
#define HASH                                                                   \
    "0x00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
#define ACCOUNT "0100112233445566778899aabbccddeeff00112233"

/* The till's code needs methods whose names have three letters. */
static const char interface[] =
    "{'name':'Probe','types':[{'name':'Side','values':['buy','sell']},"
    "{'name':'Deal','fields':[{'name':'sides','type':'Side[]'}]}],"
    "'storage':[{'name':'notes','key':['int'],'value':'int'},"
    "{'name':'deals','key':['string'],'value':'Deal'}],"
    "'events':[{'name':'Noted','fields':[{'name':'note','type':'int'}]}],"
    "'methods':[{'name':'init'},{'name':'run','payable':true" TAKES_REQUEST
    ",{'name':'see','view':true" TAKES_REQUEST
    ",{'name':'own','internal':true,'reentrant':true" TAKES_REQUEST
    ",{'name':'get','returns':'int'" TAKES_REQUEST "]}";

/* ---- packages ------------------------------------------------------------ */

static const struct change {
    const char *name;
    const char *old, *next; /* in the interface; NULL keeps it */
    int is_allowed;
} changes[] = {
    {"nothing", NULL, NULL, 1},
    {"migration", "'init'", "'migrate'", 1},
    {"lost-method", "'get'", "'got'", 0},
    {"lost-view", "'view'", "'payable'", 0},
    {"other-result", "'returns':'int'", "'returns':'bool'", 0},
    {"longer-key", "['int']", "['int','int']", 0},
    {"lost-value", "'buy',", "", 0},
    {"new-field", "'Side[]'}", "'Side[]'},{'name':'at','type':'int'}", 0},
    {"bad-interface", "'Probe'", "7", 0},
    {"bad-code", NULL, NULL, 0},
    {"bad-hash", NULL, NULL, 0},
    {"no-package", NULL, NULL, 0},
    {"no-machine", NULL, NULL, 0},
    {"no-runtime", NULL, NULL, 0},
    /* These three are refused before rule version 3. */
    {"image", NULL, NULL, 1},
    {"bad-image", NULL, NULL, 0},
    {"large-file", NULL, NULL, 1}};

/* It has no source, and changes nothing: one page, and three empty lists. */
static const uint8_t image[29] = {'V', 'T', 'I', '1', [8] = 16, [12] = 16, 1};

static int is_change(const struct change *change, const char *name)
{
    return strcmp(change->name, name) == 0;
}

static void put_interface(const struct change *change, struct vt_buf *out)
{
    const char *at =
        change->old == NULL ? NULL : strstr(interface, change->old);

    if (at == NULL) {
        (void)vt_buf_printf(out, "%s", interface);
    } else {
        (void)vt_buf_printf(out, "%.*s%s%s", (int)(at - interface), interface,
                            change->next, at + strlen(change->old));
    }
    for (size_t i = 0; i < out->len; i++) {
        out->data[i] = out->data[i] == '\'' ? '"' : out->data[i];
    }
}

static struct vt_hash store_runtime(struct vt_lsim_chain *c)
{
    struct vt_buf runtime = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_upload p = {0};

    vt_till_runtime(&runtime);
    p.data = vt_buf_view(&runtime);
    p.size = (uint32_t)runtime.len;
    vt_hash_plain(runtime.data, runtime.len, &p.file);
    (void)vt_lsim_send(c, VT_GRACE, VT_TX_UPLOAD, &p);
    vt_buf_fini(&runtime);
    return p.file;
}

static void put_package(struct vt_lsim_chain *c, const struct change *change,
                        struct vt_buf *out)
{
    struct vt_buf text = VT_BUF_INIT(VT_INTERFACE_MAX);
    struct vt_package package = {
        .magic = VT_PACKAGE_MAGIC,
        .bytecode =
            vt_view_str(is_change(change, "no-machine") ? "z80" : "wasm"),
        .code = vt_till_code()};

    put_interface(change, &text);
    package.interface = vt_buf_view(&text);
    package.runtime.b[0] = (uint8_t)is_change(change, "no-runtime");
    package.code.len -= (size_t)is_change(change, "bad-code");
    if (is_change(change, "image") || is_change(change, "bad-image")) {
        package.runtime = store_runtime(c);
        package.code = vt_view_of(
            image, sizeof image - (size_t)is_change(change, "bad-image"));
    }
    (void)vt_package_encode(&package, out);
    out->len -= (size_t)is_change(change, "no-package");
    vt_buf_fini(&text);
}

/* Uploads the package in two pieces, and returns the id of its file. */
static struct vt_hash store(struct vt_lsim_chain *c,
                            const struct change *change)
{
    struct vt_buf package = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_upload p = {0};

    put_package(c, change, &package);
    p.size = (uint32_t)package.len;
    vt_hash_plain(package.data, package.len, &p.file);
    p.file.b[0] ^= (uint8_t)is_change(change, "bad-hash");
    p.data = vt_view_of(package.data, p.size / 2);
    (void)vt_lsim_send(c, VT_GRACE, VT_TX_UPLOAD, &p);
    p.offset = p.size / 2;
    p.data = vt_view_of(package.data + p.offset, p.size - p.offset);
    (void)vt_lsim_send(c, VT_GRACE, VT_TX_UPLOAD, &p);
    vt_buf_fini(&package);
    return p.file;
}

/* Returns 0 if there is no probe, and it cannot be deployed. */
static int find_probe(struct vt_lsim_chain *c, struct vt_address *out)
{
    if (vt_till_newest(c, VT_CAROL) == NULL) {
        const struct vt_tx_invoke p = {.act = VT_INVOKE_DEPLOY,
                                       .code = store(c, &changes[0])};

        if (vt_lsim_send(c, VT_CAROL, VT_TX_INVOKE, &p) != VT_TX_DONE) {
            return 0;
        }
    }
    *out = vt_till_of(c, VT_CAROL);
    return 1;
}

int vt_till_has_failed(uint32_t code)
{
    return code == VT_TX_RUN_REVERTED || code == VT_TX_RUN_FAILED ||
           code == VT_TX_INCOMPATIBLE || code == VT_TX_BAD_MIGRATION ||
           code == VT_TX_BAD_CODE || code == VT_TX_BAD_PAYLOAD;
}

/* Other codes mean that the chain has closed, or refuses the fee or the size.
 */
static void judge(struct vt_lsim_chain *c, uint32_t code, int is_allowed,
                  const char *what)
{
    if (is_allowed ? vt_till_has_failed(code) : code == VT_TX_DONE) {
        vt_lsim_violation(c, "wrong verdict: %s %s %.100s", c->name,
                          is_allowed ? "refuses" : "accepts", what);
    }
}

/* Only the first piece is sent, which the garbage collector takes away. */
static uint32_t begin_large_file(struct vt_lsim_chain *c)
{
    const struct vt_tx_upload p = {
        .size = VT_CODE_FILE_MAX + 1,
        .data = vt_view_of(interface, VT_CODE_PIECE_MIN)};

    return vt_lsim_send(c, VT_GRACE, VT_TX_UPLOAD, &p);
}

static void try_change(struct vt_lsim_chain *c, const struct change *change)
{
    const int is_large = is_change(change, "large-file");
    const int is_new = is_large || is_change(change, "image");
    const int migrates = is_change(change, "migration");
    const int repeats = migrates && vt_tills_of(c)->has_probe_migrated;
    const uint32_t rules = vt_rules_version(c->rules);
    struct vt_tx_invoke p = {.act = VT_INVOKE_UPGRADE};
    uint32_t code;

    if (is_large) {
        code = begin_large_file(c);
    } else if (find_probe(c, &p.contract)) {
        p.code = store(c, change);
        code = vt_lsim_send(c, VT_CAROL, VT_TX_INVOKE, &p);
    } else {
        return;
    }
    vt_tills_of(c)->has_probe_migrated |= migrates && code == VT_TX_DONE;
    if (!(is_new || repeats) || rules == vt_rules_version(c->rules)) {
        judge(c, code,
              change->is_allowed && (!is_new || rules >= VT_RULES_IMAGES) &&
                  (!repeats || rules < VT_RULES_CONTRACT_DATA),
              change->name);
    }
}

void vt_probe_upgrade(struct vt_lsim_chain *c)
{
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        if (vt_lsim_is(c, "change", changes[i].name)) {
            try_change(c, &changes[i]);
        }
    }
}

/* ---- requests ------------------------------------------------------------ */

/* A request is written as for vt_till_call(). In it, $ stands for the probe, &
 * for Dave's till, @ for Carol, # for the ledger and % for the relay. */
static const struct call {
    const char *topic, *method, *request;
    int is_allowed;
} calls[] = {
    {"storage", "run", "e['deals','a',{'sides':['buy']}]", 1},
    {"storage", "see", "d['deals','a']", 1},
    {"storage", "see", "f['deals',[],null,5]", 1},
    {"storage", "run", "e['deals','a',null]", 1},
    {"bad-storage", "run", "e['deals','a',{'sides':['hold']}]", 0},
    {"bad-storage", "run", "d['notes']", 0},
    {"bad-storage", "run", "d['notes','one']", 0},
    {"bad-storage", "run", "d['cellar']", 0},
    {"bad-storage", "run", "f['notes',[],null,257]", 0},
    {"bad-storage", "run", "f['notes',1,null,5]", 0},
    {"bad-storage", "run", "d['deals','" HASH HASH HASH HASH "']", 0},
    {"bad-storage", "run", "f['deals',null,null,'five']", 0},
    {"bad-storage", "run", "e['notes',1]", 0},
    {"context", "see", "g[]", 1},
    {"context", "see", "i['nobody',null]", 0},
    {"context", "see", "q['nobody']", 0},
    {"context", "see", "r[7]", 0},
    {"context", "see", "h[]", 1},
    {"context", "see", "i['@',null]", 1},
    {"context", "see", "q['@']", 1},
    {"context", "see", "r['text']", 1},
    {"context", "see", "s[]", 1},
    {"results", "get", "b[7]", 1},
    {"results", "run", "b[]", 1},
    {"results", "run", "b[7]", 0},
    {"results", "run", "c[]", 0},
    {"results", "run", "l['Unknown']", 0},
    {"results", "get", "b['seven']", 0},
    {"results", "run", "c['Refused','on purpose','probe']", 0},
    {"results", "run", "l['Noted',7]", 1},
    {"results", "run", "l['Noted','seven']", 0},
    {"cryptography", "see", "o['sha256','0x00']", 1},
    {"cryptography", "see", "o['keccak256','0x00']", 1},
    {"cryptography", "see", "o['md5','0x00']", 0},
    {"cryptography", "see", "o[7]", 0},
    {"cryptography", "see", "o['sha256','text']", 0},
    {"cryptography", "see", "p['ed25519','text']", 0},
    {"cryptography", "see", "p['ed25519','" HASH "','" HASH "','0x00']", 1},
    {"cryptography", "see", "p['ed25519','0x00','0x00','0x00']", 0},
    {"admission", "see", "e['notes',1,1]", 0},
    {"admission", "own", "g[]", 0},
    {"admission", "nop", "g[]", 0},
    {"admission", "run", "z[]", 0},
    {"admission", "run", "g{}", 0},
    {"calls", "run", "k['&',['run','e[`notes`,1,1]']]", 1},
    {"calls", "run", "k['$',['own','l[`Noted`,7]'],null,null,9000000]", 1},
    {"calls", "run", "k['$',['run','g[]']]", 0},
    {"calls", "run", "k['$',['init']]", 0},
    {"calls", "see", "k['&',['run','e[`notes`,1,1]']]", 0},
    {"calls", "run", "k['&',['run','g[]'],null,null,1]", 0},
    {"calls", "run", "k['@',['run','']]", 0},
    {"calls", "run", "k['&','0x00']", 0},
    {"calls", "run", "k['nobody',['run','']]", 0},
    {"calls", "run", "k['&',7]", 0},
    {"calls", "run", "k['&',['run',''],'much']", 0},
    {"calls", "run", "k['&',['run',''],null,null,'much']", 0},
    {"draft", "run", "k['%','0x00']", 1},
    {"draft", "run", "k['%','0x00',null,null,1]", 0},
    {"draft", "run", "k['%','0x" ACCOUNT "01']", 0},
    {"draft", "see", "k['%','0x" ACCOUNT "00']", 0},
    {"payments", "run", "j['@','5',null]", 0},
    {"payments", "run", "j['@','much',null]", 0},
    {"payments", "run", "j['#','5',null]", 0},
    {"payments", "run", "k['&',['run',''],'5']", 0},
    {"payments", "see", "k['&',['run',''],'5']", 0},
    {"payments", "run", "k['#',['transfer'],'5']", 0},
    {"payments", "see", "k['#',['transfer']]", 0},
    {"payments", "run", "k['#',['switch']]", 0},
    {"payments", "run", "k['#',['pay','@',null,'5',null,'5','memo']]", 0},
    {"payments", "run", "k['#',['pay','@',null,'5',null,'5',7]]", 0},
    {"timers", "run", "m[1,['run',''],900000]", 0},
    {"timers", "run", "m[1,['run',''],900000000]", 0},
    {"timers", "run", "m[1,['nop',''],900000]", 0},
    {"timers", "run", "m['soon',['run',''],900000]", 0},
    {"timers", "run", "n[999999]", 1}};

static void put_input(struct vt_lsim_chain *c, const struct call *call,
                      const struct vt_address *addresses, struct vt_buf *out)
{
    static const char marks[] = "$&@#%";

    (void)vt_buf_printf(out, "[\"%s\",\"", call->method);
    for (const char *at = call->request; *at != '\0'; at++) {
        const char *mark = strchr(marks, *at);

        (void)(mark == NULL ? vt_buf_put(out, at, 1)
                            : vt_buf_printf(out, "%s",
                                            vt_till_address_text(
                                                c, &addresses[mark - marks])));
    }
    (void)vt_buf_printf(out, "\"]");
}

/* The probe never has funds, so it can pay for nothing. */
void vt_probe_requests(struct vt_lsim_chain *c)
{
    const struct vt_address *relay = vt_relay_of(c);
    struct vt_address addresses[] = {{{0}},
                                     vt_till_of(c, VT_DAVE),
                                     c->actors[VT_CAROL],
                                     vt_address_ledger,
                                     {{0}}};

    if (relay == NULL || vt_till_newest(c, VT_DAVE) == NULL ||
        !find_probe(c, &addresses[0])) {
        return;
    }
    addresses[4] = *relay;
    vt_lsim_certify(c, VT_CAROL); /* She has a role to ask for. */
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++) {
        struct vt_tx_invoke p = {.act = VT_INVOKE_CALL,
                                 .contract = addresses[0]};
        struct vt_buf input = VT_BUF_INIT(VT_TX_MAX);

        if (vt_lsim_is(c, "topic", calls[i].topic)) {
            put_input(c, &calls[i], addresses, &input);
            p.input = vt_buf_view(&input);
            judge(c, vt_lsim_send(c, VT_CAROL, VT_TX_INVOKE, &p),
                  calls[i].is_allowed, calls[i].request);
        }
        vt_buf_fini(&input);
    }
}
