/* SPDX-License-Identifier: Apache-2.0
 *
 * run_precompile.c - lets scripts call the precompiles. For each line
 *
 *     FORK ADDRESS GAS REPEATS INPUT
 *
 * it prints "OUTCOME GAS_LEFT NANOSECONDS OUTPUT". FORK is 0 for Cancun and 1
 * for Osaka, the bytes are hexadecimal, and the time is that of all repeats.
 */
#include "precompile_caller.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

static uint64_t cpu_ns(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

/* Decodes in place. */
static struct vt_view from_hex(char *text)
{
    size_t len = 0;

    for (; text[2 * len] > ' '; len++) {
        const char digits[] = {text[2 * len], text[2 * len + 1], '\0'};

        text[len] = (char)strtoul(digits, NULL, 16);
    }
    return (struct vt_view){(const uint8_t *)text, len};
}

static vt_status serve(char *line)
{
    const enum evm_fork fork =
        strtoul(line, &line, 10) ? EVM_OSAKA : EVM_CANCUN;
    const unsigned number = (unsigned)strtoul(line, &line, 10);
    const uint64_t gas = strtoull(line, &line, 10);
    const uint64_t repeats = strtoull(line, &line, 10);
    const struct vt_view input = from_hex(line + 1);
    const uint64_t start = cpu_ns();
    struct evm_precompiles *p;
    struct answer answer = {.status = evm_precompiles_new(fork, &p)};

    for (uint64_t i = 0; i < repeats && answer.status == VT_OK; i++) {
        free(answer.output);
        answer = call_precompile(p, number, input, gas);
    }
    printf("%" PRIu32 " %" PRIu64 " %" PRIu64 " ", answer.outcome,
           answer.gas_left, cpu_ns() - start);
    for (size_t i = 0; i < answer.len; i++) {
        printf("%02x", answer.output[i]);
    }
    free(answer.output);
    evm_precompiles_free(p);
    return answer.status;
}

int main(void)
{
    char *line = NULL;
    size_t size = 0;
    vt_status status = VT_OK;

    while (status == VT_OK && getline(&line, &size, stdin) > 0) {
        status = serve(line);
        puts(status == VT_OK ? "" : " the node's fault");
        (void)fflush(stdout);
    }
    free(line);
    return status != VT_OK;
}
