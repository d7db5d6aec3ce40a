# SPDX-License-Identifier: Apache-2.0
vtplugin_LTLIBRARIES = newplugin.la
newplugin_la_SOURCES = newplugin.c
newplugin_la_CFLAGS = $(VT_PLUGIN_CFLAGS)
newplugin_la_LDFLAGS = -module $(VT_PLUGIN_LDFLAGS)
EXTRA_DIST = README.md ledger.py

# Its own test, then the suites of vtchain, as anybody can run them.
check_PROGRAMS = check_newplugin
TESTS = check_newplugin
check_newplugin_SOURCES = check_newplugin.c $(newplugin_la_SOURCES)
check_newplugin_CFLAGS = $(newplugin_la_CFLAGS)
check-local: newplugin.la
	if command -v python3 >/dev/null; then \
	  python3 $(srcdir)/ledger.py check $(VT_CONFORM) .libs/newplugin.so; \
	else $(VT_CONFORM) .libs/newplugin.so; fi
