# SPDX-License-Identifier: Apache-2.0
#
# Sets vt_evm_missing to what the precompiles lack, or to nothing. Include it
# before VT_PLUGIN, whose check copies that to vt_plugin_missing.
AM_PROG_AS
vt_evm_missing=
AS_IF([test -f "$srcdir/plugins/engine/evm/fetched/mcl.c"], [],
  [vt_evm_missing="blst and mcl not found: run plugins/engine/evm/fetch-precompiles, then configure again"])
PKG_CHECK_MODULES([GMP], [gmp >= 6.2], [],
  [vt_evm_missing="GMP not found: install libgmp-dev"])
AS_IF([test "x$vt_have_recovery" != xyes],
  [vt_evm_missing="libsecp256k1 with its recovery module not found: install libsecp256k1-dev"])
VT_PREBUILT([plugins/engine/evm/fetched/mcl.c], [vt_evm_missing])

# The system's blst is preferred. The function shows that it is recent enough.
vt_system_blst=no
AC_CHECK_HEADER([blst.h],
  [AC_CHECK_LIB([blst], [blst_miller_loop_n], [vt_system_blst=yes])])
AM_CONDITIONAL([SYSTEM_BLST], [test "x$vt_system_blst" = xyes])
# Ours chooses its instructions at run time.
AS_CASE([$host_cpu], [x86_64|aarch64], [BLST_CPPFLAGS=-D__BLST_PORTABLE__],
  [BLST_CPPFLAGS=-D__BLST_NO_ASM__])
AC_SUBST([BLST_CPPFLAGS])
