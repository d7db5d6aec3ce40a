/* SPDX-License-Identifier: Apache-2.0
 *
 * holders.c - which copies of a file exist. The chain learns of a lost copy
 * only after a whole period, so the holders are asked too.
 */
#include "modules/hosting/cli/data_nodes.h"

#include "base/bytes.h"
#include "cli/status/doctor.h"
#include "modules/hosting/cli/files_inside.h"

#define ANSWER_MS 5000u

/* Returns registered_count if the node is not registered. */
static size_t index_of(const struct vt_cli_hosting *hosting,
                       const struct vt_address *node)
{
    size_t index = 0;

    while (index < hosting->registered_count &&
           !vt_address_eq(&hosting->nodes[index].account, node)) {
        index++;
    }
    return index;
}

/* ---- asking the holders -------------------------------------------------- */

static void note_losses(struct vt_cli_hosting *hosting, size_t node,
                        const struct vt_json *service)
{
    VT_JSON_FOR (id, vt_json_at(service, "lost_ids")) {
        if (hosting->lost_count < VT_LOST_SHOWN_MAX &&
            vt_json_get_hash(id, "", &hosting->lost[hosting->lost_count].file,
                             NULL) == VT_OK) {
            hosting->lost[hosting->lost_count++].node = node;
        }
    }
}

/* Returns false if the answer is that of another node's service. */
static bool may_be_of(const struct vt_json *service,
                      const struct vt_address *node)
{
    const char *text = vt_json_text_or(service, "account", "");
    struct vt_address account;

    return service == nullptr ||
           (vt_address_parse(text, &account, nullptr) == VT_OK &&
            vt_address_eq(&account, node));
}

/* A node that refuses this client, or that it does not trust, is there. */
static void ask_holder(struct vt_cli *cli, struct vt_cli_hosting *hosting,
                       size_t node)
{
    const struct vt_file_server *server = &hosting->nodes[node];
    const struct vt_client_args args = {.endpoint = server->url,
                                        .connect_timeout_ms = ANSWER_MS,
                                        .total_timeout_ms = ANSWER_MS};
    struct vt_err err = VT_ERR_INIT;
    struct vt_client *client = nullptr;
    SCOPED_JSON params = nullptr;
    SCOPED_JSON service = nullptr;
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    if (vt_json_end(&m, &params) != VT_OK ||
        vt_cli_connect(cli, args, &client) != 0) {
        vt_cli_forget_error(cli);
        return;
    }
    hosting->is_unreachable[node] =
        (vt_client_call(client, "chain.data_service", params, 0, &service,
                        &err) == VT_E_IO &&
         vt_client_http_status(client) == 0 &&
         !vt_client_certificate_failed(client)) ||
        !may_be_of(service, &server->account);
    note_losses(hosting, node, service);
    vt_client_free(client);
}

/* The command's own node may accept its token only at the command's address. */
static bool ask_own_node(struct vt_cli *cli, struct vt_cli_hosting *hosting,
                         size_t node)
{
    SCOPED_JSON service = vt_cli_peek(cli, "chain.data_service", NO_MEMBERS);

    if (service == nullptr ||
        !may_be_of(service, &hosting->nodes[node].account)) {
        return false;
    }
    note_losses(hosting, node, service);
    return true;
}

void vt_cli_ask_holders(struct vt_cli *cli, struct vt_cli_hosting *hosting,
                        const struct vt_hosted_file *file)
{
    for (uint32_t i = 0; i < file->holder_count; i++) {
        const struct vt_address *account = &file->holders[i].node;
        const size_t node = index_of(hosting, account);

        if (vt_cli_holder_state(hosting, file, account) == VT_HOLDER_CURRENT &&
            !hosting->is_asked[node]) {
            hosting->is_asked[node] = true;
            if (!ask_own_node(cli, hosting, node)) {
                ask_holder(cli, hosting, node);
            }
        }
    }
}

/* ---- counting ------------------------------------------------------------ */

static enum vt_holder_state state_of_copy(const struct vt_cli_hosting *hosting,
                                          const struct vt_hosted_file *file,
                                          size_t node)
{
    if (hosting->is_unreachable[node]) {
        return VT_HOLDER_UNREACHABLE;
    }
    for (size_t i = 0; i < hosting->lost_count; i++) {
        if (hosting->lost[i].node == node &&
            vt_hash_eq(&hosting->lost[i].file, &file->id)) {
            return VT_HOLDER_LOST;
        }
    }
    return VT_HOLDER_CURRENT;
}

enum vt_holder_state vt_cli_holder_state(const struct vt_cli_hosting *hosting,
                                         const struct vt_hosted_file *file,
                                         const struct vt_address *node)
{
    const size_t index = index_of(hosting, node);

    for (uint32_t i = 0;
         i < file->holder_count && index < hosting->registered_count; i++) {
        if (!vt_address_eq(&file->holders[i].node, node)) {
            continue;
        }
        if (index >= hosting->node_count) {
            return VT_HOLDER_UNCERTIFIED;
        }
        return vt_holder_has_lapsed(&file->holders[i], &hosting->period)
                   ? VT_HOLDER_LAPSED
                   : state_of_copy(hosting, file, index);
    }
    return VT_HOLDER_NONE;
}

size_t vt_cli_holders(const struct vt_cli_hosting *hosting,
                      const struct vt_hosted_file *file,
                      enum vt_holder_state kind, struct vt_file_server *out)
{
    const size_t end = kind == VT_HOLDER_UNCERTIFIED ? hosting->registered_count
                                                     : hosting->node_count;
    size_t count = 0;

    for (size_t i = 0; i < end; i++) {
        if (vt_cli_holder_state(hosting, file, &hosting->nodes[i].account) ==
            kind) {
            out[count++] = hosting->nodes[i];
        }
    }
    vt_file_servers_rank(&file->id, out, count);
    return count;
}

uint32_t vt_cli_copy_count(const struct vt_cli_hosting *hosting,
                           const struct vt_hosted_file *file)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < file->holder_count; i++) {
        count += vt_cli_holder_state(hosting, file, &file->holders[i].node) ==
                 VT_HOLDER_CURRENT;
    }
    return count;
}

/* ---- for `vtchain doctor` ------------------------------------------------ */

struct tally {
    size_t count;
    const char *first; /* a file's id */
};

/* The first tally has the files without a copy, and the second those with too
 * few. A file that never had a holder is still being uploaded. */
static void count_file(struct vt_cli *cli, struct vt_cli_hosting *hosting,
                       const struct vt_json *item, struct tally tallies[2])
{
    struct vt_hosted_file file;
    uint32_t held;

    if (vt_cli_hosted_file_parse(cli, item, hosting->rules.gas_decimals,
                                 &file) != 0 ||
        file.holder_count == 0 ||
        vt_rent_state(&hosting->rules, &file, hosting->time_ms) >=
            VT_RENT_SUSPENDED) {
        return;
    }
    vt_cli_ask_holders(cli, hosting, &file);
    held = vt_cli_copy_count(hosting, &file);
    if (held < file.copies && tallies[held > 0].count++ == 0) {
        tallies[held > 0].first = vt_json_text_or(item, "id", "");
    }
}

void vt_cli_examine_files(struct vt_doctor *doctor, const char *chain)
{
    const struct vt_finding findings[] = {
        {"files_unavailable",
         "Start the holders that `vtchain file show` lists, or run `vtchain "
         "file put` again with the owner's key.",
         chain, 0},
        {"files_lack_copies",
         "Start the holders that `vtchain file show` lists, or add a data "
         "node.",
         chain, 1}};
    struct vt_cli *cli = doctor->cli;
    struct vt_cli_each turn = {.chain = chain};
    struct vt_cli_hosting hosting;
    struct tally tallies[2] = {};
    SCOPED_JSON files = nullptr;

    cli->each = &turn;
    if (vt_cli_scan(cli, "hosting.files", &files, NO_MEMBERS) == 0 &&
        vt_json_count(files) > 0 && vt_cli_hosting_ask(cli, &hosting) == 0) {
        VT_JSON_FOR (file, files) {
            count_file(cli, &hosting, file, tallies);
        }
    }
    cli->each = nullptr;
    /* The chain may host no files, or hide them from this caller. */
    vt_cli_forget_error(cli);
    for (size_t i = 0; i < 2; i++) {
        if (tallies[i].count > 0) {
            vt_doctor_add(doctor, findings[i],
                          "hosted files with %s in reach: %zu, such as %s",
                          i == 0 ? "no copy" : "too few copies",
                          tallies[i].count, tallies[i].first);
        }
    }
}
