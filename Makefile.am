# SPDX-License-Identifier: Apache-2.0
#
# One graph, no recursion: each folder brings its own fragment.
ACLOCAL_AMFLAGS = -I packaging/autotools/m4

AM_CFLAGS = $(VT_CFLAGS)
AM_LDFLAGS = $(VT_LDFLAGS) -Wl,-z,relro -Wl,-z,now -Wl,-z,noexecstack

# What core may include; plugins get only the first and the last.
VT_CPPFLAGS_CORE = -I$(top_srcdir)/abi -I$(top_srcdir)/core \
    -I$(top_srcdir)/core/tools \
    -I$(top_builddir)/core/generated -I$(top_srcdir)/core/generated \
    -I$(top_builddir)/packaging/autotools $(VT_CPPFLAGS) \
    -DVT_PLUGINDIR='"$(plugindir)"' -DVT_LIBEXECDIR='"$(pkglibexecdir)"' \
    -DVT_TRUSTDIR='"$(sysconfdir)/vtchain/trusted-vendors.d"'
VT_CPPFLAGS_PLUGIN = -I$(top_srcdir)/abi -I$(top_builddir)/packaging/autotools \
    $(VT_CPPFLAGS)
VT_CFLAGS_PLUGIN = $(VT_CFLAGS)
VT_LDFLAGS_PLUGIN = $(VT_LDFLAGS) -module -avoid-version -no-undefined \
    -export-symbols-regex '^[a-z][a-z0-9_]*_LTX_vt_plugin_v1$$' \
    -Wl,-z,relro -Wl,-z,now $(VT_MODULE_DEFS) -Wl,-z,nodelete

bin_PROGRAMS =
sbin_PROGRAMS =
pkglibexec_PROGRAMS =
noinst_PROGRAMS =
EXTRA_PROGRAMS =
EXTRA_LTLIBRARIES =
noinst_LTLIBRARIES =
plugin_LTLIBRARIES =
check_PROGRAMS =
check_LTLIBRARIES =
check_DATA =
check_SCRIPTS =
dist_pluginconf_DATA =
dist_plugin_DATA =
pluginconfdir = $(datadir)/vtchain/plugins
TESTS =
BUILT_SOURCES =
CLEANFILES =
DISTCLEANFILES =
MOSTLYCLEANFILES =
EXTRA_DIST = autogen.sh README.md README.zh.md COPYING .clang-format plugins/README.md
plugin_ini =
fuzz_checks =

include abi/abi.am
include abi/contract/contract.am
include core/core.am
include plugins/plugins.am
include tests/tests.am
include abi/client/client.am
include abi/client/java/java.am
include configs/configs.am
include docs/docs.am
include packaging/packaging.am
include abi/client/c/c.am

# Automake passes DISTFILES to the shell in one argument, which Linux limits to
# 128 KiB. So the sources are left out of that list and copied on their own.
AUTOMAKE_OPTIONS = -Wno-override
DISTFILES = $(DIST_COMMON) $(EXTRA_DIST)
dist-hook: dist-sources
.PHONY: dist-sources
dist-sources:
	@out=`cd '$(distdir)' && pwd` && cd '$(srcdir)' && \
	  printf '%s\n' $(DIST_SOURCES) | sort -u | xargs cp -fp --parents -t "$$out"

# libtool's .la files are of no use to a loader that takes stems; without them
# libtool cannot uninstall, so ours are removed by name, vendors' stay. What is
# inside of the programs needs no file.
install-data-hook:
	for la in $(plugin_LTLIBRARIES); do \
	  rm -f "$(DESTDIR)$(plugindir)/`basename $$la`"; \
	done
	for p in $(VT_BUILTIN_PLUGINS); do \
	  rm -f "$(DESTDIR)$(plugindir)/$$p.so"; \
	done

uninstall-hook:
	for la in $(plugin_LTLIBRARIES); do \
	  rm -f "$(DESTDIR)$(plugindir)/`basename $$la .la`.so"; \
	done
	-rmdir $(DESTDIR)$(plugindir) $(DESTDIR)$(libdir)/vtchain 2>/dev/null
	-rmdir $(DESTDIR)$(includedir)/vtchain/vt $(DESTDIR)$(includedir)/vtchain 2>/dev/null
	-rmdir $(DESTDIR)$(kitdir)/* $(DESTDIR)$(kitdir) 2>/dev/null
	-rmdir $(DESTDIR)$(pkglibexecdir) 2>/dev/null
	-rmdir $(DESTDIR)$(pluginconfdir) $(DESTDIR)$(datadir)/vtchain 2>/dev/null
	-find $(DESTDIR)$(docdir) -depth -type d -exec rmdir {} \; 2>/dev/null
