/* SPDX-License-Identifier: Apache-2.0
 *
 * A second file, which shares the declarations of a header with the first.
 */
#include "sample.h"

VT_CELL(Sample, kept);

VT_METHOD(void, keep, (Sample_optional, sample))
{
    if (sample.present) {
        vt_put(kept, sample.value);
    } else {
        vt_delete(kept);
    }
}

VT_VIEW(Sample_optional, load)
{
    return vt_find(kept);
}
