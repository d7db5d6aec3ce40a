/* SPDX-License-Identifier: Apache-2.0
 *
 * net_rows.h - the commands that set up a network on several machines. Included
 * once, inside the table of commands.c.
 */
#ifndef VT_CLI_NET_ROWS_H
#define VT_CLI_NET_ROWS_H

#define NET_OUT(help)                                                          \
    OPTION("out", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "DIR",                \
           VT_COMPLETE_DIR, help)
#define NET_HOSTS                                                              \
    TEXT("hosts", "", "LIST", VT_COMPLETE_NONE,                                \
         "[NAME=]ADDRESS[:PORT[:API_PORT]], separated by commas"),             \
        TEXT("requests", "", "FILES", VT_COMPLETE_FILE,                        \
             "files from `net request`, separated by commas"),                 \
        ORGANISATION, VALID("365d", "how long the certificates are valid")

{.path = "net init",
 .summary = "write one ready folder for each host of a new network",
 .details = "Every host validates the chain `main` and serves its API over "
            "HTTPS. The CA, the governor's key and the API token go to "
            "DIR/admin, which stays off the hosts. Nothing is overwritten.",
 .options = {NET_HOSTS, NET_OUT("where to create the folders"),
             TEXT("consensus", "universal", "PLUGIN", VT_COMPLETE_STEM,
                  "consensus plugin"),
             FLAG(
                 "listed",
                 "only validators and clients with a token may read the chain"),
             TEXT("governors", "", "LIST", VT_COMPLETE_NONE,
                  "addresses of further governors"),
             TEXT("name", "network", "NAME", VT_COMPLETE_NONE,
                  "name of the CA"),
             PASSWORD_FILE, NO_PASSWORD, PLUGINS},
 .example = "vtchain net init --hosts a,b,c,d --out nodes --no-password",
 .run = vt_cmd_net_init},
    {.path = "net add",
     .summary = "write the folder for another host of a network",
     .details = "Prints the commands that admit the node to a listed chain and "
                "make it a validator. The other hosts need no change.",
     .options = {NET_HOSTS, NET_OUT("the folder that `net init` wrote"),
                 CA_PASSWORD, PLUGINS},
     .example = "vtchain net add --hosts e --out nodes",
     .run = vt_cmd_net_add},
    {.path = "net request",
     .summary = "generate a host's keys and a request to join a network",
     .details = "For an organisation that keeps its own keys. The network's "
                "operator passes the request to `net init` or `net add` and "
                "sends back the rest of the folder.",
     .args = {{"HOST", "[NAME=]ADDRESS[:PORT[:API_PORT]]", 0,
               VT_COMPLETE_NONE}},
     .options = {NET_OUT("where to create the host's folder"), ORGANISATION,
                 PLUGINS},
     .example = "vtchain net request bank=192.0.2.7 --out nodes",
     .run = vt_cmd_net_request},

#endif
