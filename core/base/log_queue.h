/* SPDX-License-Identifier: Apache-2.0
 *
 * log_queue.h - keeps a server going while nobody reads its standard error.
 */
#ifndef VT_BASE_LOG_QUEUE_H
#define VT_BASE_LOG_QUEUE_H

/* Bytes that wait for the reader. Later lines are counted and dropped. */
#define VT_LOG_QUEUE_MAX (1u << 20)

/* From now on vt_log never waits for the reader. Call it before the process
 * starts threads. */
void vt_log_use_queue(void);
/* Gives the reader up to a second for the lines that wait. Call it before the
 * process exits. Thread: any. */
void vt_log_flush(void);

#endif
