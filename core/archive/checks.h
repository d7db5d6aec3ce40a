/* SPDX-License-Identifier: Apache-2.0
 *
 * checks.h - whether an archive has its chain's history. Private to
 * core/archive. Thread: the archiver's.
 */
#ifndef VT_ARCHIVE_CHECKS_H
#define VT_ARCHIVE_CHECKS_H

#include "archive/inside.h"

enum vt_agreement {
    VT_AGREEMENT_OPEN, /* the log has not reached the archive's last block */
    VT_AGREEMENT_FULL,
    VT_AGREEMENT_UNKNOWN /* a gap parts the archive from the log */
};

/* It starts zeroed, whenever the archive is opened. */
struct vt_checks {
    enum vt_agreement agreement;
    uint64_t agreed_height; /* while the agreement is open or unknown */
};

/* Compares the archive with the log, unless that is decided. It reports a fork,
 * and lets readers have what agrees. Returns VT_OK if the archiver may append,
 * VT_E_NOTFOUND if it may not, or the error of a read. */
vt_status vt_checks_compare(struct vt_archive *archive,
                            struct vt_checks *checks, struct vt_err *err);
/* Returns VT_OK if a block of the chain stands on the archive's block below it,
 * or on none; VT_E_NOTFOUND after reporting a fork; or the error of a read. */
vt_status vt_checks_follows(struct vt_archive *archive,
                            const struct vt_block *block, struct vt_err *err);
/* Reports that the archive had another block than this one of the chain. */
void vt_checks_stop(struct vt_archive *archive, uint64_t height,
                    const struct vt_hash *id);
/* Narrows an announcement to what was compared. */
void vt_checks_limit(const struct vt_archive *archive,
                     const struct vt_checks *checks,
                     struct vt_archive_info *info);

#endif
