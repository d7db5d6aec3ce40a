/* SPDX-License-Identifier: Apache-2.0
 *
 * Makes LevelDB read its table files instead of mapping them, and write them
 * with fewer system calls.
 *
 * LevelDB never caches an uncompressed block of a mapped file, and every page
 * that it touches there stays in the resident set of the process. With pread,
 * the block cache is in use and its size is the bound.
 */
#ifndef LEVELDB_TABLES_H
#define LEVELDB_TABLES_H

#include <vt/abi.h>

#include <leveldb/c.h>

VT_BEGIN_DECLS

/* Changes options, which stay the caller's. Any thread; it cannot fail. */
void ldb_read_tables_unmapped(leveldb_options_t *options);

/* Tables and runs hold at most a quarter of the descriptors of the process, so
 * that a large store cannot take those that the network needs. Returns 1 if one
 * more may be held, which is then returned later. Any thread. */
int ldb_take_descriptor(void);
void ldb_return_descriptor(void);

VT_END_DECLS
#endif
