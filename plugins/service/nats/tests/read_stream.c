/* SPDX-License-Identifier: Apache-2.0
 *
 * read_stream.c - prints what a JetStream stream holds, "SUBJECT ID" a line,
 * until nothing came for a second. With the STREAM "-" it prints "subscribed"
 * and then the live messages of a plain subscription, until it is killed.
 *
 *   read_stream URL STREAM SUBJECT
 */
#include <nats/nats.h>

#include <stdio.h>
#include <string.h>

static natsStatus subscribe_live(natsSubscription **sub, natsConnection *conn,
                                 const char *subject)
{
    natsStatus s = natsConnection_SubscribeSync(sub, conn, subject);

    if (s == NATS_OK) {
        s = natsConnection_Flush(conn);
    }
    if (s == NATS_OK) {
        (void)setvbuf(stdout, NULL, _IOLBF, 0);
        (void)puts("subscribed");
    }
    return s;
}

int main(int argc, char **argv)
{
    natsConnection *conn = NULL;
    natsSubscription *sub = NULL;
    jsCtx *js = NULL;
    natsMsg *msg = NULL;
    jsSubOptions opts;
    natsStatus s;
    int is_live;

    if (argc != 4) {
        return 2;
    }
    is_live = strcmp(argv[2], "-") == 0;
    s = natsConnection_ConnectTo(&conn, argv[1]);
    if (s == NATS_OK) {
        s = natsConnection_JetStream(&js, conn, NULL);
    }
    if (s == NATS_OK) {
        s = jsSubOptions_Init(&opts);
        opts.Stream = argv[2];
        opts.Ordered = true;
    }
    if (s == NATS_OK) {
        s = is_live ? subscribe_live(&sub, conn, argv[3])
                    : js_SubscribeSync(&sub, js, argv[3], NULL, &opts, NULL);
    }
    while (s == NATS_OK) {
        const char *id = "";

        s = natsSubscription_NextMsg(&msg, sub, is_live ? 600000 : 1000);
        if (s == NATS_OK) {
            (void)natsMsgHeader_Get(msg, "Nats-Msg-Id", &id);
            (void)printf("%s %s\n", natsMsg_GetSubject(msg), id);
        }
        natsMsg_Destroy(msg);
        msg = NULL;
    }
    natsSubscription_Destroy(sub);
    jsCtx_Destroy(js);
    natsConnection_Destroy(conn);
    if (s != NATS_TIMEOUT) {
        (void)fprintf(stderr, "read_stream: %s\n", natsStatus_GetText(s));
        return 1;
    }
    return 0;
}
