# SPDX-License-Identifier: Apache-2.0
#
# VT_MODULE(NAME, MODULES IT USES, [WHY IT CANNOT BE BUILT])
#
# Gives --disable-module-NAME and the Automake conditional MODULE_NAME (upper
# case). A module that cannot be built is left out, unless the user asked for it.
# configure may also give the reason in vt_module_NAME_missing.
AC_DEFUN([VT_MODULE], [
  AC_ARG_ENABLE([module-$1],
    [AS_HELP_STRING([--disable-module-$1], [leave out this ledger module and those that use it])],
    [], [enable_module_$1=auto])
  vt_obstacle='$3'
  AS_IF([test -z "$vt_obstacle"], [vt_obstacle=$vt_module_$1_missing])
  for vt_module in $VT_MODULES_OFF; do
    AS_CASE([" $2 "], [*" $vt_module "*],
      [vt_obstacle="it uses the module $vt_module, which is left out"])
  done
  AS_IF([test -n "$vt_obstacle" && test "x$enable_module_$1" != xno],
    [AS_IF([test "x$enable_module_$1" = xyes],
       [AC_MSG_ERROR([--enable-module-$1: $vt_obstacle])])
     AC_MSG_NOTICE([leaving out the module $1: $vt_obstacle])
     enable_module_$1=no])
  AS_IF([test "x$enable_module_$1" = xno], [VT_MODULES_OFF="$VT_MODULES_OFF $1"])
  AM_CONDITIONAL(m4_toupper([MODULE_$1]), [test "x$enable_module_$1" != xno])
])

# VT_MODULES
#
# Calls VT_MODULE for each optional module. The generated sources depend on
# VT_MODULES_STAMP, a file that changes with the choice. It does not exist until
# a module is left out, so that a full build can use the sources of a tarball.
AC_DEFUN([VT_MODULES], [
  VT_MODULES_OFF=
  m4_esyscmd([core/modules/discover])
  m4_assert(m4_sysval == 0)
  AS_IF([test "x$VT_MODULES_OFF" != "x`cat modules-left-out 2>/dev/null`"],
    [AS_ECHO(["$VT_MODULES_OFF"]) >modules-left-out])
  AS_IF([test -f modules-left-out], [VT_MODULES_STAMP=modules-left-out])
  AC_SUBST([VT_MODULES_OFF])
  AC_SUBST([VT_MODULES_STAMP])
])
