/* SPDX-License-Identifier: Apache-2.0
 *
 * node.h - asking the node a command is meant for, and what its refusals mean
 * here.
 */
#ifndef VT_CLI_NODE_H
#define VT_CLI_NODE_H

#include "api/client.h"
#include "cli/cli.h"

/* A new client of --node (an address, or a context's name), VTCHAIN_NODE, the
 * current context or 127.0.0.1:7201, with the credentials meant for it and the
 * timeouts in args. Returns 0 and *out (vt_client_free it), or an exit code.
 * With args.endpoint it is a client of that node, which gets the token only if
 * it is among them. Of a list of addresses it takes the first healthy node. */
int vt_cli_connect(struct vt_cli *cli, struct vt_client_args args,
                   struct vt_client **out);
/* The same for a node that another option names. It also gets the token of
 * --token-file. */
int vt_cli_connect_named(struct vt_cli *cli, const char *endpoint,
                         struct vt_client **out);

/* --node, or else VTCHAIN_NODE, or else "". */
const char *vt_cli_named_node(const struct vt_cli *cli);
struct vt_context;
/* Fills a zeroed context with the node to ask. It has a name only if it is a
 * saved one. Returns 0 or an exit code. */
int vt_cli_choose_node(struct vt_cli *cli, struct vt_context *context);
int vt_cli_has_node_list(struct vt_cli *cli);
/* Whether the command or --allow-stale accepts answers that are out of date. */
int vt_cli_allows_stale(const struct vt_cli *cli);
/* For a proof that lacks the newest block after its wait. Returns 0 if stale
 * answers are allowed, and otherwise fails the command. */
int vt_cli_check_unproven(struct vt_cli *cli);

/* Returns VT_OK, VT_E_STATE if the node is halted, cut off or behind on this
 * chain, or the failure of the request. */
vt_status vt_cli_check_health(struct vt_client *client, const char *chain,
                              struct vt_err *err);

/* Made at the first call; freed by vt_cli_fini. *out is borrowed. */
int vt_cli_client(struct vt_cli *cli, struct vt_client **out);

/* The wait_ms of a call that runs a contract. The node may first have to
 * compile the language's runtime, which takes long on a busy machine. */
#define VT_CLI_RUN_WAIT_MS 120000u

/*
 * One call. params may be NULL; it is ended here. Returns 0 and *out
 * (vt_json_free it), or an exit code with code and message of the failure:
 * code is the stable name the node gave for a refusal. Before its first read of
 * a chain's state, it waits for the node to catch up, or fails.
 */
int vt_cli_call(struct vt_cli *cli, const char *method,
                struct vt_json_maker *params, uint32_t wait_ms,
                struct vt_json **out);
/* Asks the command's chain, or the one that a parameter names, for something
 * that the command can do without. It waits for no catch-up and sets no error.
 * Returns the answer (vt_json_free it), or NULL. */
#define vt_cli_peek(cli, method, ...)                                          \
    vt_cli_peek_with(cli, method, VT_JSON_LIST(__VA_ARGS__))
struct vt_json *vt_cli_peek_with(struct vt_cli *cli, const char *method,
                                 const struct vt_json_entry *params);
/* Gives the origin of the node's pages, or else the web service's default. It
 * sets no error. */
#define VT_CLI_SITE_SIZE 256u
void vt_cli_site(struct vt_cli *cli, char out[VT_CLI_SITE_SIZE]);
/* vt_cli_call, but the list in the member `key` of the result is complete.
 * With "" the result itself is the list. */
int vt_cli_call_all(struct vt_cli *cli, const char *method,
                    struct vt_json_maker *params, const char *key,
                    struct vt_json **out);
/* Gives all `items` of a module's scan as one array. Ends `params`. */
int vt_cli_scan_all(struct vt_cli *cli, const char *method,
                    struct vt_json_maker *params, struct vt_json **out);
/* Reads all pages of a list into *out, and sets *is_mixed if they were not of
 * one height. Returns 0 or an exit code. */
typedef int vt_cli_list_reader(struct vt_cli *cli, void *context,
                               struct vt_json **out, int *is_mixed);
/* Gives the list as it was at one height, or fails if it keeps changing. */
int vt_cli_read_at_one_height(struct vt_cli *cli, vt_cli_list_reader *read,
                              void *context, struct vt_json **out);
/* The answer lacks something or has it in another form. Returns the exit
 * code. */
int vt_cli_bad_answer(struct vt_cli *cli, const char *method,
                      const struct vt_err *err);

struct vt_column;
/* Asks a method whose result is an array and prints it, as a table or with
 * --json as it is; `none` when it has no rows. params as in vt_cli_call.
 * Returns the exit code. */
int vt_cli_show_list(struct vt_cli *cli, const char *method,
                     struct vt_json_maker *params,
                     const struct vt_column *columns, size_t count,
                     const char *none);

/* The chain that the command is for: --chain, or its VT_ARG_CHAIN argument. */
const char *vt_cli_chain(const struct vt_cli *cli);
/* Params {chain: that}, open for more. */
void vt_cli_chain_params(const struct vt_cli *cli, struct vt_json_maker *m);
/* The same for any chain. */
void vt_cli_params(const char *chain, struct vt_json_maker *m);
/* Calls chain.status; returns as vt_cli_call. */
int vt_cli_chain_status(struct vt_cli *cli, const char *chain,
                        struct vt_json **out);

/* The node's time in Unix ms, by the answer of chain.status that the last call
 * gave. It does not depend on this machine's clock being right. */
uint64_t vt_cli_node_time_ms(const struct vt_cli *cli,
                             const struct vt_json *status);

/* Fails unless an expiry may count from that time. Returns 0 or an exit code.
 */
int vt_cli_check_node_time(struct vt_cli *cli, uint64_t node_ms);

/* Gives the id of a chain; returns as vt_cli_call. */
int vt_cli_chain_id(struct vt_cli *cli, const char *chain, struct vt_hash *out);

/* These call a method of the command's chain with the parameters of
 * json_members.h, and return as vt_cli_call. *out is NULL after an error. A
 * parameter "chain" names another chain. */
#define vt_cli_query(cli, method, out, ...)                                    \
    vt_cli_query_by(cli, VT_ASK_CALL, method, out, VT_JSON_LIST(__VA_ARGS__))
/* Gives the `value` of a module's look-up, or NULL if there is none. */
#define vt_cli_look_up(cli, method, out, ...)                                  \
    vt_cli_query_by(cli, VT_ASK_VALUE, method, out, VT_JSON_LIST(__VA_ARGS__))
/* Works as vt_cli_scan_all. */
#define vt_cli_scan(cli, method, out, ...)                                     \
    vt_cli_query_by(cli, VT_ASK_SCAN, method, out, VT_JSON_LIST(__VA_ARGS__))
enum vt_cli_query_kind { VT_ASK_CALL, VT_ASK_VALUE, VT_ASK_SCAN };
int vt_cli_query_by(struct vt_cli *cli, enum vt_cli_query_kind how,
                    const char *method, struct vt_json **out,
                    const struct vt_json_entry *params);

/* vt_cli_call for vt_cli_show: returns the answer, or NULL. */
struct vt_json *vt_cli_ask(struct vt_cli *cli, const char *method,
                           struct vt_json_maker *params);
/* The same for a method whose only parameter is the command's chain. */
struct vt_json *vt_cli_ask_chain(struct vt_cli *cli, const char *method);

#endif
