/* SPDX-License-Identifier: Apache-2.0
 *
 * book.h - a contract with numbered rows, for the tests of ranges and
 * migrations.
 */
#ifndef VT_MODULES_CONTRACTS_TESTS_BOOK_H
#define VT_MODULES_CONTRACTS_TESTS_BOOK_H

#include "modules/contracts/tests/harness.h"

#define RUN "{'name':'run','params':[{'name':'s','type':'int32'}]}"
#define CONVERTER(version)                                                     \
    ",{'name':'migrate_rows_v" #version                                        \
    "','internal':true,'returns':'int?','params':[{'name':'k','type':'int'},{" \
    "'name':'old','type':'int'}]}"
#define MIGRATE ",{'name':'migrate'}"
#define BOOK(top, indexes, methods)                                            \
    "{'name':'B'," top                                                         \
    "'storage':[{'name':'rows','key':['int'],'value':'int'" indexes            \
    "},{'name':'sum','value':'int'}],'methods':[" RUN methods "]}"
#define VERSION(number) "'data_version':" #number ","
#define INDEX ",'indexes':[{'name':'by'}]"
#define UNIQUE ",'indexes':[{'name':'by','unique':true}]"
#define OK(call) ck_assert_uint_eq(call, VT_TX_DONE)

enum { OP_RETURN = 1, OP_FAIL = 2, OP_PUT = 4, OP_RANGE = 19, KEYS = 1500 };

extern long bad_key;
extern const char *bad_request; /* NULL fails the converter */
extern uint32_t bad_operation, calls, owner;

/* Returns the answer, which lasts until the next request. */
const char *ask(const struct vt_vm_host *host, struct vt_vm_frame *frame,
                uint32_t operation, const char *request);
/* It multiplies by 10, and so shows every repetition. */
void convert(const struct vt_vm_host *host, struct vt_vm_frame *frame);
uint32_t install(enum vt_invoke_act act, const char *interface);
uint32_t upgrade(const char *interface);
/* Row k has the value k + 1. A step has gas for about 250 rows. */
void begin(const char *interface, uint32_t rows);
/* Returns the error of a migration that has stopped, or "". */
const char *finish(void);
/* Counts the entries whose keys start so, and adds their values to *sum. */
uint32_t count_entries(const char *start, long *sum);
void expect_rows(uint32_t rows, long factor, uint32_t indexed);

#endif
