/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment_copies.h - a file for each request, in the folder STORE.copies.
 *
 * `vtchain backup` takes these, because a database that is in use cannot be
 * copied as a file. Triggers list each changed request in the table `uncopied`,
 * so the folder catches up after a crash.
 *
 * Functions return 0 with the reason in db->error. Thread: one at a time.
 */
#ifndef WEB_ENROLMENT_COPIES_H
#define WEB_ENROLMENT_COPIES_H

#include "../common/database.h"

/* Fills an empty store from the folder. Any other store has the last word, so
 * what a restore has added to the folder is deleted. */
int web_copies_open(struct sql_database *db);
/* Brings the folder up to date after a change. */
int web_copies_update(struct sql_database *db);

#endif
