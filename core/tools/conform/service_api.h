/* SPDX-License-Identifier: Apache-2.0
 *
 * service_api.h - the node's API for a service under test. It sends requests,
 * checks the responses, and completes every call with an error. A violation
 * fails the test. Thread: the test's; the plugin may use `abi` from any.
 */
#ifndef VT_CONFORM_SERVICE_API_H
#define VT_CONFORM_SERVICE_API_H

#include <vt/extension.h>

#include "conform/trial.h"

#include <pthread.h>

struct vt_mock_api {
    struct vt_sv_api abi; /* first, so that the plugin's pointer leads here */
    struct vt_trial *t;
    const struct vt_extension *table; /* NULL if the plugin uses no API */
    struct vt_sv *sv;
    _Atomic int is_destroyed; /* The owner sets it. */
    pthread_mutex_t lock;     /* of what follows */
    int is_closed;
    uint64_t tags[VT_SV_OPEN_MAX]; /* of open calls */
    uint32_t call_count;
    /* One request is open at a time: the last, if `open` is set. */
    uint64_t last_id;
    const struct vt_sv_endpoint *open;
};

/* `api` is zeroed. For a plugin without start, these functions do nothing. */
void vt_mock_api_start(struct vt_mock_api *api, struct vt_trial *t,
                       struct vt_sv *sv);
/* Sends each endpoint a few ordinary and malformed inputs. It either awaits
 * each response, or cancels each request at once. */
void vt_mock_api_exercise(struct vt_mock_api *api, int awaits);
/* Completes the open calls and refuses further ones, as before destroy. */
void vt_mock_api_stop(struct vt_mock_api *api);

#endif
