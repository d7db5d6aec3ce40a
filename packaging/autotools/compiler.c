/* SPDX-License-Identifier: Apache-2.0
 *
 * compiler.c - compiles only with a compiler that is new enough for VTChain.
 */
#ifdef __clang__
static_assert(__clang_major__ >= 22);
#else
static_assert(__GNUC__ >= 16);
#endif
