# SPDX-License-Identifier: Apache-2.0

# ---- the folder named core ---------------------------------------------------
# Every configure script removes core dumps in its exit trap and after each
# probe; with a folder of that name the rm complains, and in the trap the rest
# of the clean-up never runs. The macros behind both are rewritten to leave the
# name alone; this must stand before AC_INIT. tests/lint/configure-trap.sh
# notices when a newer autoconf brings the name back.
m4_define([VT_LEAVE_CORE],
  [m4_ifdef([$1], [m4_define([$1], m4_bpatsubst(
    m4_bpatsubst(m4_dquote(m4_dquote(m4_defn([$1]))),
      [rm -f core \*\.core ], [rm -f ]),
    [rm -f core ], [rm -f ]))])])
VT_LEAVE_CORE([_AC_INIT_PREPARE])
VT_LEAVE_CORE([_AC_COMPILE_IFELSE])
VT_LEAVE_CORE([_AC_LINK_IFELSE])
VT_LEAVE_CORE([_AC_RUN_IFELSE])
VT_LEAVE_CORE([_AM_PROG_CC_C_O])

# ---- version -------------------------------------------------------------------
# The package's version and the ABI's are apart: the ABI's lives in
# abi/vt/abi.h, changes only by its own rules and is read from there.
AC_INIT([vtchain], [0.4.0], [], [vtchain])
AC_CONFIG_SRCDIR([abi/vt/abi.h])
AC_CONFIG_AUX_DIR([packaging/autotools/aux])
AC_CONFIG_MACRO_DIRS([packaging/autotools/m4])
AC_CONFIG_HEADERS([packaging/autotools/config.h])
AM_INIT_AUTOMAKE([1.16 foreign nostdinc subdir-objects dist-xz no-dist-gzip tar-pax -Wall -Werror])
AM_SILENT_RULES([yes])
# tests/runner/timed-driver wraps it.
AC_REQUIRE_AUX_FILE([test-driver])

# The same sources give the same tarball, whoever packs it, where and when.
am__tar='tar --format=posix --sort=name --owner=0 --group=0 --numeric-owner \
  --mode=u+rw,go-w,a+rX --mtime="@`$(srcdir)/packaging/release/date`" \
  --pax-option=exthdr.name=%d/PaxHeaders/%f,delete=atime,delete=ctime \
  -chf - "$$tardir"'

# One source for the numbers of the ABI: its header. Configure runs again when
# it changes.
VT_ABI_MAJOR=`sed -n 's/^#define VT_ABI_MAJOR //p' "$srcdir/abi/vt/abi.h"`
VT_ABI_MINOR=`sed -n 's/^#define VT_ABI_MINOR //p' "$srcdir/abi/vt/abi.h"`
AC_SUBST([VT_ABI_MAJOR])
AC_SUBST([VT_ABI_MINOR])
AC_SUBST([CONFIG_STATUS_DEPENDENCIES], ['$(top_srcdir)/abi/vt/abi.h'])

# ---- tools ---------------------------------------------------------------------
# Debian 12 has clang 22, but its own GCC is too old. rpm gives --host for a
# native build, too.
vt_compiler_test=$srcdir/packaging/autotools/compiler.c
AS_IF([test -z "$CC" && test "x$cross_compiling" = xno],
  [for vt_cc in gcc gcc-16 clang-22; do
     $vt_cc -std=c23 -fsyntax-only "$vt_compiler_test" 2>/dev/null && CC=$vt_cc && break
   done])
AC_USE_SYSTEM_EXTENSIONS
AC_PROG_CC
AS_IF([$CC -std=c23 -fsyntax-only "$vt_compiler_test" 2>&AS_MESSAGE_LOG_FD], [],
  [AC_MSG_ERROR([$CC is too old: install GCC 16 or clang 22, and name it with CC=])])
AM_PROG_AR
LT_INIT([dlopen disable-static])
PKG_PROG_PKG_CONFIG([0.25])
AC_PROG_SED

# The schema generator. The prebuilt archive carries its output.
AC_ARG_VAR([PYTHON], [Python 3.10 or later with the yaml and jinja2 modules])
AC_CACHE_CHECK([for Python with yaml and jinja2], [ac_cv_path_PYTHON],
  [AC_PATH_PROGS_FEATURE_CHECK([PYTHON], [python3],
    [$ac_path_PYTHON -c 'import yaml, jinja2; from dataclasses import KW_ONLY' 2>/dev/null &&
      ac_cv_path_PYTHON=$ac_path_PYTHON ac_path_PYTHON_found=:],
    [test -f "$srcdir/core/generated/stamp" || AC_MSG_ERROR(
      [the build needs Python 3.10 or later: install python3-yaml and python3-jinja2])
     ac_cv_path_PYTHON=python3],
    [/usr/bin$PATH_SEPARATOR$PATH])])
PYTHON=$ac_cv_path_PYTHON
AC_CHECK_PROGS([NM], [nm])
AC_SYS_LARGEFILE

# `vtchain` prints its own manual pages, references and completion script. A
# cross build cannot run it, so it uses that of a native build or omits them.
AC_ARG_WITH([native-build],
  [AS_HELP_STRING([--with-native-build=DIR], [in a cross build, make the manual pages with the vtchain of this native build folder])],
  [], [with_native_build=no])
AS_IF([test "x$cross_compiling" != xyes], [NATIVE_BUILD=.],
  [test "x$with_native_build" = xno],
  [NATIVE_BUILD=
   AC_MSG_NOTICE([this cross build omits the manual pages that vtchain prints; see --with-native-build])],
  [test -d "$with_native_build/plugins-built" &&
   "$with_native_build/vtchain" --version >/dev/null 2>&1],
  [NATIVE_BUILD=$with_native_build],
  [AC_MSG_ERROR([--with-native-build: $with_native_build has no vtchain that runs here, or no plugins; run make there first])])
AC_SUBST([NATIVE_BUILD])
AM_CONDITIONAL([HAVE_NATIVE_BUILD], [test -n "$NATIVE_BUILD"])

# ---- switches ------------------------------------------------------------------
AC_ARG_ENABLE([developer],
  [AS_HELP_STRING([--enable-developer], [warnings are errors, debug information])],
  [], [enable_developer=no])
AC_ARG_ENABLE([verify],
  [AS_HELP_STRING([--enable-verify], [costly invariants are checked at run time])],
  [], [enable_verify=no])
AC_ARG_ENABLE([coverage],
  [AS_HELP_STRING([--enable-coverage], [count executed lines (gcov)])],
  [], [enable_coverage=no])
AC_ARG_ENABLE([fuzzing],
  [AS_HELP_STRING([--enable-fuzzing], [fuzz targets for libFuzzer (needs clang)])],
  [], [enable_fuzzing=no])
AC_ARG_WITH([sanitizer],
  [AS_HELP_STRING([--with-sanitizer=LIST], [address,undefined or thread])],
  [], [with_sanitizer=no])
AC_ARG_WITH([builtin-plugins],
  [AS_HELP_STRING([--with-builtin-plugins=LIST], [stems to compile into the programs, which then need few libraries])],
  [], [with_builtin_plugins=])
AC_ARG_WITH([systemdsystemunitdir],
  [AS_HELP_STRING([--with-systemdsystemunitdir=DIR], [install the units, the user and the folders for systemd])],
  [], [with_systemdsystemunitdir=no])
AS_IF([test "x$with_systemdsystemunitdir" = xyes],
  [PKG_CHECK_VAR([systemdsystemunitdir], [systemd], [systemdsystemunitdir], [],
    [AC_MSG_ERROR([--with-systemdsystemunitdir: no systemd.pc says where; give the folder])])],
  [AC_SUBST([systemdsystemunitdir], [$with_systemdsystemunitdir])])
AM_CONDITIONAL([SYSTEMD], [test "x$with_systemdsystemunitdir" != xno])
AC_ARG_ENABLE([plugins],
  [AS_HELP_STRING([--disable-plugins], [build only plugins switched on one by one])],
  [], [enable_plugins=yes])

AC_ARG_ENABLE([client-library],
  [AS_HELP_STRING([--disable-client-library], [do not build libvtchain-client, the client SDK for C])],
  [], [enable_client_library=yes])

# ---- compiler flags ------------------------------------------------------------
# CFLAGS belongs to the user; ours go into VT_CFLAGS before it.
VT_CFLAGS="-std=c23"
VT_CPPFLAGS="-D_GNU_SOURCE"
# Most files do not include config.h, and all must agree on the size of off_t.
AS_IF([grep '^#define _FILE_OFFSET_BITS 64' confdefs.h >/dev/null],
  [VT_CPPFLAGS="$VT_CPPFLAGS -D_FILE_OFFSET_BITS=64"])
# The x87 unit rounds differently from every other processor.
AS_CASE([$host_cpu], [i?86], [VT_CFLAGS="$VT_CFLAGS -msse2 -mfpmath=sse"])
AC_CHECK_TYPE([unsigned __int128])
AM_CONDITIONAL([HAVE_INT128], [test "x$ac_cv_type_unsigned___int128" = xyes])
VT_TRY_CFLAGS([-Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion
  -Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition -Wundef
  -Wcast-qual -Wcast-align -Wwrite-strings -Wpointer-arith -Wformat=2
  -Wvla -Wdouble-promotion -Wdate-time
  -Wlogical-op -Wduplicated-cond -Wjump-misses-init
  -Wconditional-uninitialized -Wcomma
  -Wno-format-truncation -Wno-stringop-truncation
  -Werror=implicit-function-declaration -Werror=return-type
  -Werror=incompatible-pointer-types -Werror=int-conversion
  -fstack-protector-strong -fstack-clash-protection -fcf-protection
  -fvisibility=hidden -fno-common])
VT_TRY_CFLAGS(["-ffile-prefix-map=$srcdir/="])
AS_IF([test "x$with_sanitizer" = xno && test "x$enable_coverage" = xno],
  [AS_CASE([" $CFLAGS "], [*" -O0 "*], [], [VT_TRY_CPPFLAGS([-D_FORTIFY_SOURCE=2])])])
AS_IF([test "x$enable_developer" = xyes], [VT_CFLAGS="$VT_CFLAGS -Werror -g"])
AS_IF([test "x$enable_verify" = xyes],
  [AC_DEFINE([VT_VERIFY], [1], [Costly invariants are checked at run time.])])
# a fuzzer that cannot see a bad access finds little
AS_IF([test "x$enable_fuzzing" = xyes && test "x$with_sanitizer" = xno],
  [with_sanitizer=address,undefined])
VT_MODULE_DEFS=-Wl,-z,defs
AS_IF([test "x$with_sanitizer" != xno],
  [VT_CFLAGS="$VT_CFLAGS -g -fno-omit-frame-pointer -fsanitize=$with_sanitizer -fno-sanitize-recover=undefined"
   VT_LDFLAGS="$VT_LDFLAGS -fsanitize=$with_sanitizer"
   VT_MODULE_DEFS=
   AC_DEFINE([VT_SANITIZER], [1], [Built with a sanitizer.])])
AS_IF([test "x$enable_coverage" = xyes],
  [VT_CFLAGS="$VT_CFLAGS -g -O0 --coverage"
   VT_LDFLAGS="$VT_LDFLAGS --coverage"
   AC_DEFINE([VT_COVERAGE], [1], [Counters are written by destructors.])])
AS_IF([test "x$enable_fuzzing" = xyes],
  [vt_save_CFLAGS=$CFLAGS
   CFLAGS="$CFLAGS -fsanitize=fuzzer-no-link"
   AC_COMPILE_IFELSE([AC_LANG_SOURCE([[int vt_fuzz_probe;]])], [],
     [AC_MSG_ERROR([--enable-fuzzing needs clang: configure with CC=clang])])
   CFLAGS=$vt_save_CFLAGS
   VT_CFLAGS="$VT_CFLAGS -g -fsanitize=fuzzer-no-link"
   VT_LDFLAGS="$VT_LDFLAGS -fsanitize=fuzzer-no-link"
   VT_FUZZ_LDFLAGS="-fsanitize=fuzzer"
   VT_MODULE_DEFS=])
AM_CONDITIONAL([FUZZING], [test "x$enable_fuzzing" = xyes])
AC_SUBST([VT_CFLAGS])
AC_SUBST([VT_CPPFLAGS])
AC_SUBST([VT_LDFLAGS])
AC_SUBST([VT_FUZZ_LDFLAGS])
AC_SUBST([VT_MODULE_DEFS])

# ---- libraries -----------------------------------------------------------------
PKG_CHECK_MODULES([OPENSSL], [libcrypto >= 3.0 libssl >= 3.0])
PKG_CHECK_MODULES([EVENT], [libevent >= 2.1 libevent_openssl >= 2.1 libevent_pthreads >= 2.1])
PKG_CHECK_MODULES([INIH], [inih])
PKG_CHECK_MODULES([JANSSON], [jansson >= 2.13])
PKG_CHECK_MODULES([CURL], [libcurl >= 7.85])
PKG_CHECK_MODULES([ZSTD], [libzstd >= 1.4])
PKG_CHECK_MODULES([SECCOMP], [libseccomp >= 2.5])
PKG_CHECK_MODULES([CHECK], [check >= 0.15], [have_check=yes], [have_check=no])
AC_CHECK_HEADERS([ltdl.h], [],
  [AC_MSG_ERROR([ltdl.h not found: install libltdl-dev])])
vt_save_LIBS=$LIBS
LIBS=
AC_SEARCH_LIBS([lt_dlinit], [ltdl], [],
  [AC_MSG_ERROR([libltdl not found: install libltdl-dev])])
LTDL_LIBS=$LIBS
LIBS=
AC_SEARCH_LIBS([csv_parse], [csv], [],
  [AC_MSG_ERROR([libcsv not found: install libcsv-dev])])
AC_SEARCH_LIBS([XML_ParserCreateNS], [expat], [],
  [AC_MSG_ERROR([Expat not found: install libexpat1-dev])])
AC_SUBST([CSV_LIBS], [$LIBS])
LIBS=
AC_SEARCH_LIBS([zip_file_set_dostime], [zip], [],
  [AC_MSG_ERROR([libzip 1.6 or later not found: install libzip-dev])])
AC_SUBST([ZIP_LIBS], [$LIBS])
LIBS=
AC_SEARCH_LIBS([pthread_create], [pthread])
AC_SEARCH_LIBS([dladdr], [dl])
SYS_LIBS=$LIBS
LIBS=$vt_save_LIBS
AC_SUBST([LTDL_LIBS])
AC_SUBST([SYS_LIBS])

AC_ARG_ENABLE([oidc],
  [AS_HELP_STRING([--enable-oidc], [accept the tokens of an OpenID Connect provider; by default if cjose is installed])],
  [], [enable_oidc=auto])
AS_IF([test "x$enable_oidc" != xno],
  [PKG_CHECK_MODULES([CJOSE], [cjose >= 0.6.1], [enable_oidc=yes],
    [AS_IF([test "x$enable_oidc" = xyes],
      [AC_MSG_ERROR([--enable-oidc needs libcjose-dev])])
     enable_oidc="no, it needs libcjose-dev"])])
AM_CONDITIONAL([OIDC], [test "x$enable_oidc" = xyes])

# Programs with plugins inside are for places where files are few: they take
# libraries as archives. TLS stays shared, because its mends must arrive.
# So does what plugins link, because an archive may not fit into a .so file.
AC_SUBST([JANSSON_SHARED_LIBS], [$JANSSON_LIBS])
AS_IF([test -n "$with_builtin_plugins"],
  [VT_ARCHIVES([EVENT_LIBS])
   VT_ARCHIVES([CJOSE_LIBS])
   VT_ARCHIVES([INIH_LIBS])
   VT_ARCHIVES([JANSSON_LIBS])
   VT_ARCHIVES([ZSTD_LIBS])
   VT_ARCHIVES([LTDL_LIBS])
   VT_TRY_CFLAGS([-ffunction-sections -fdata-sections])
   VT_LDFLAGS="$VT_LDFLAGS -Wl,--gc-sections"])

AM_CONDITIONAL([HAVE_CHECK], [test "x$have_check" = xyes])

# ---- modules -------------------------------------------------------------------
VT_PREBUILT([core/modules/evm/token_code.c], [vt_module_evm_missing])
VT_MODULES

# ---- plugins -------------------------------------------------------------------
# Plugins of several kinds need this library.
PKG_CHECK_MODULES([SECP256K1], [libsecp256k1], [vt_have_secp=yes], [vt_have_secp=no])
AS_IF([test "x$vt_have_secp" = xyes],
  [AC_CHECK_LIB([secp256k1], [secp256k1_ecdsa_recover], [vt_have_recovery=yes],
     [vt_have_recovery=no], [$SECP256K1_LIBS])],
  [vt_have_recovery=no])
m4_include([plugins/plugins.m4])
for vt_stem in $with_builtin_plugins; do
  AS_CASE([" $VT_PLUGINS_ON "], [*" $vt_stem "*], [],
    [AC_MSG_ERROR([--with-builtin-plugins: $vt_stem is not among the plugins being built:$VT_PLUGINS_ON])])
done
VT_BUILTIN_PLUGINS=$with_builtin_plugins
VT_BUILTIN_LIBS=
for vt_stem in $with_builtin_plugins; do
  for vt_dir in $VT_PLUGIN_DIRS; do
    AS_CASE([$vt_dir], [*/$vt_stem],
      [VT_BUILTIN_LIBS="$VT_BUILTIN_LIBS plugins/$vt_dir/lib${vt_stem}_c.la"])
  done
done
vt_all_engines=yes
for vt_stem in dpos pbft pos pow raft universal; do
  AS_CASE([" $VT_PLUGINS_ON "], [*" $vt_stem "*], [], [vt_all_engines=no])
done
AM_CONDITIONAL([ALL_ENGINES], [test "x$vt_all_engines" = xyes])
AC_SUBST([VT_BUILTIN_PLUGINS])
AC_SUBST([VT_BUILTIN_LIBS])
AC_SUBST([VT_PLUGINS_ON])
plugindir='${libdir}/vtchain/plugins-'$VT_ABI_MAJOR
AC_SUBST([plugindir])

# ---- the client library --------------------------------------------------------
# It contains both signature plugins, and never takes libraries as archives.
PKG_CHECK_MODULES([CLIENT], [libcrypto libssl jansson libcurl])
for vt_stem in schnorr ed25519; do
  AS_CASE(["$enable_client_library $VT_PLUGINS_ON "], [no* | *" $vt_stem "*], [],
    [enable_client_library="no, it needs the plugin $vt_stem"])
done
AM_CONDITIONAL([CLIENT_LIBRARY], [test "x$enable_client_library" = xyes])

# ---- the desktop IDE -----------------------------------------------------------
AC_ARG_ENABLE([desktop-ide],
  [AS_HELP_STRING([--enable-desktop-ide], [build vtchain-ide; by default if WebKitGTK is installed])],
  [], [enable_desktop_ide=auto])
AS_IF([test "x$enable_desktop_ide" != xno],
  [PKG_CHECK_MODULES([WEBKIT], [webkit2gtk-4.1 >= 2.40 glib-2.0 >= 2.70], [enable_desktop_ide=yes],
    [AS_IF([test "x$enable_desktop_ide" = xyes],
      [AC_MSG_ERROR([--enable-desktop-ide needs libwebkit2gtk-4.1-dev])])
     enable_desktop_ide="no, it needs libwebkit2gtk-4.1-dev"])])
# Its headers do not pass our warnings.
WEBKIT_CFLAGS=`AS_ECHO([" $WEBKIT_CFLAGS"]) | sed 's/ -I/ -isystem /g'`
AM_CONDITIONAL([DESKTOP_IDE], [test "x$enable_desktop_ide" = xyes])

# ---- output --------------------------------------------------------------------
AC_CONFIG_FILES([Makefile packaging/pkgconfig/vtchain-1.pc
  abi/client/c/vtchain-client.pc])
AC_OUTPUT

AS_ECHO(["
  vtchain $PACKAGE_VERSION
    compiler          $CC $CFLAGS
    developer         $enable_developer
    verify            $enable_verify
    sanitizer         $with_sanitizer
    coverage          $enable_coverage
    fuzzing           $enable_fuzzing
    unit tests        $have_check
    modules left out ${VT_MODULES_OFF:- none}
    plugins          $VT_PLUGINS_ON
    built in          ${with_builtin_plugins:-none}
    OpenID Connect    $enable_oidc
    client library    $enable_client_library
    desktop IDE       $enable_desktop_ide
    plugin folder     $plugindir
"])
