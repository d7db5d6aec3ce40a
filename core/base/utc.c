/* SPDX-License-Identifier: Apache-2.0
 *
 * utc.c - see utc.h. OpenSSL's calendar counts in days, not in time_t.
 */
#include "base/utc.h"

#include <openssl/crypto.h>

#include <time.h>

#define DAY_S 86400
#define YEAR_10000_S INT64_C(253402300800)

char *vt_utc_format(int64_t ms, char separator, char out[VT_UTC_SIZE])
{
    const int64_t seconds = ms / 1000;
    struct tm tm = {.tm_year = 70, .tm_mday = 1};

    out[0] = '\0';
    if (seconds > -YEAR_10000_S && seconds < YEAR_10000_S &&
        OPENSSL_gmtime_adj(&tm, (int)(seconds / DAY_S),
                           (long)(seconds % DAY_S)) == 1 &&
        strftime(out, VT_UTC_SIZE, "%Y-%m-%dT%H:%M:%SZ", &tm) > 0) {
        out[sizeof "2030-01-31" - 1] = separator;
    }
    return out;
}
