/* SPDX-License-Identifier: Apache-2.0
 *
 * Fits a place, a cause and a cure into the 247 bytes of an error.
 */
#include "report.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define PLACE_MAX 70u

/* The end of a long path, from the start of a UTF-8 character. */
static const char *shortened(const char *place)
{
    const size_t len = strlen(place);

    place += len > PLACE_MAX ? len - PLACE_MAX : 0;
    while ((*place & 0xc0) == 0x80) {
        place++;
    }
    return place;
}

vt_status pg_fail(struct vt_err *err, vt_status status, const char *place,
                  const char *format, ...)
{
    va_list args;
    size_t len;

    if (err == NULL) {
        return status;
    }
    err->code = status;
    (void)snprintf(err->text, sizeof err->text, "%.80s: ", shortened(place));
    len = strlen(err->text);
    va_start(args, format);
    (void)vsnprintf(err->text + len, sizeof err->text - len, format, args);
    va_end(args);
    return status;
}

/* libpq gives no SQLSTATE for a failure to connect, so words have to do. */
static const char *cure_of(const struct pg_connection *c)
{
    static const struct {
        const char *sqlstate, *words, *cure;
    } cures[] = {
        {"42501", "", "grant the user CREATE on the database, or the schema"},
        {"42P01", "", "the store is gone; restore the database"},
        {"53", "", "give the server more disk space or memory"},
        {"XX", "", "restore the database, or run `vtchain db repair`"},
        {"", "too many", "raise max_connections, or lower readers"},
        {"", "out of date",
         "make the newest primary answer; only if it is lost, truncate the "
         "marker"},
        {"", "several hosts at",
         "set synchronous_standby_names, or hostaddr if they are one server"},
        {"", "synchronous replication",
         "set synchronous_standby_names, or Patroni's synchronous_mode_strict"},
        {"", "standby", "check the server's standbys"}};

    for (size_t i = 0; i < sizeof cures / sizeof *cures; i++) {
        if (strstr(c->sqlstate, cures[i].sqlstate) == c->sqlstate &&
            strstr(c->cause, cures[i].words) != NULL) {
            return cures[i].cure;
        }
    }
    return pg_cure(c) != NULL
               ? pg_cure(c)
               : "check the server, and url in [storage.postgres]";
}

vt_status pg_fail_connection(struct vt_err *err, const char *place,
                             const struct pg_connection *c)
{
    const int is_damage =
        strcmp(c->sqlstate, "XX001") == 0 || strcmp(c->sqlstate, "XX002") == 0;
    const char *cure = cure_of(c);
    const size_t room = sizeof err->text - sizeof ": PostgreSQL: : " -
                        strlen(shortened(place)) - strlen(cure);

    return pg_fail(err, is_damage ? VT_E_CORRUPT : VT_E_IO, place,
                   "PostgreSQL: %.*s: %s", (int)room, c->cause, cure);
}
