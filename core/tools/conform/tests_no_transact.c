/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_no_transact.c - the tests of `transact` belong to the module that calls
 * it. A build without that module has none.
 */
#include "conform/trial.h"

const struct vt_conform_test vt_tests_transact[] = {{0}};
