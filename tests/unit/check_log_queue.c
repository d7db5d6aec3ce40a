/* SPDX-License-Identifier: Apache-2.0
 *
 * check_log_queue.c - logging while nobody reads.
 */
#include "unit/suite.h"

#include "base/log.h"
#include "base/log_queue.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define PREFIX "warn  test: "
#define GAP "warn  log: "

/* Logs numbered lines of about 100 bytes into a pipe, and returns its end. */
static FILE *log_unread(unsigned long count)
{
    int ends[2];

    ck_assert_int_eq(pipe(ends), 0);
    ck_assert_int_eq(dup2(ends[1], STDERR_FILENO), STDERR_FILENO);
    (void)close(ends[1]);
    vt_log_use_queue();
    for (unsigned long i = 0; i < count; i++) {
        vt_log("test", VT_LOG_WARN, "%090lu", i);
    }
    return fdopen(ends[0], "r");
}

/* Reads until all lines have come in order or were counted. Returns how many
 * were dropped. */
static unsigned long read_all(FILE *log, unsigned long count)
{
    unsigned long dropped = 0;
    char line[200];

    for (unsigned long next = 0; next < count;) {
        ck_assert_ptr_nonnull(fgets(line, sizeof line, log));
        if (strncmp(line, GAP, strlen(GAP)) == 0) {
            const unsigned long gap = strtoul(line + strlen(GAP), nullptr, 10);

            dropped += gap;
            next += gap;
        } else {
            ck_assert_uint_eq(strtoul(line + strlen(PREFIX), nullptr, 10),
                              next);
            next++;
        }
    }
    (void)fclose(log);
    return dropped;
}

START_TEST(a_late_reader_gets_every_line)
{
    const unsigned long count = VT_LOG_QUEUE_MAX / 200;

    ck_assert_uint_eq(read_all(log_unread(count), count), 0);
}
END_TEST

START_TEST(lines_beyond_the_queue_are_counted_in_their_place)
{
    const unsigned long count = VT_LOG_QUEUE_MAX / 20;

    ck_assert_uint_gt(read_all(log_unread(count), count), 0);
}
END_TEST

int main(void)
{
    const TTest *tests[] = {a_late_reader_gets_every_line,
                            lines_beyond_the_queue_are_counted_in_their_place};
    Suite *suite = suite_create("core/base/log_queue");

    VT_SUITE_ADD(suite, "queue", tests);
    return vt_suite_run(suite);
}
