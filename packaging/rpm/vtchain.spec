# SPDX-License-Identifier: Apache-2.0
#
# The same packages as in debian/. packaging/release/build-rpm adds the plugins that
# have a package.txt, because they bring a library. `make licenses` writes the License
# tags, and `--with prebuilt` adds the release's second archive.
%bcond_with prebuilt
%global abi_major 1
%global abi_minor 3
%{!?_unitdir: %global _unitdir %{_prefix}/lib/systemd/system}
%{!?_sysusersdir: %global _sysusersdir %{_prefix}/lib/sysusers.d}
%{!?_tmpfilesdir: %global _tmpfilesdir %{_prefix}/lib/tmpfiles.d}
%global plugindir %{_libdir}/vtchain/plugins-%{abi_major}
# plugins are found by folder and stem, never by the linker
%global __provides_exclude_from ^%{plugindir}/.*$

Name:           vtchain
Version:        0.4.0
Release:        1%{?dist}
Summary:        Blockchains whose consensus is a plugin - command
License:        Apache-2.0 AND MIT
URL:            https://vtchain.example/
Source0:        %{name}-%{version}.tar.xz
%if %{with prebuilt}
Source1:        %{name}-%{version}-prebuilt.tar.xz
BuildRequires:  pkgconfig(gmp)
BuildRequires:  pkgconfig(webkit2gtk-4.1)
BuildRequires:  wslay-devel
Recommends:     vtchain-plugin-service-web
%endif
BuildRequires:  gcc >= 16
BuildRequires:  gcc-c++
BuildRequires:  make
BuildRequires:  leveldb-devel
BuildRequires:  libtool-ltdl-devel
BuildRequires:  pkgconfig(cjose)
BuildRequires:  pkgconfig(inih)
BuildRequires:  expat-devel
BuildRequires:  libcsv-devel
BuildRequires:  libzip-devel
BuildRequires:  pkgconfig(jansson)
BuildRequires:  pkgconfig(libcurl)
BuildRequires:  pkgconfig(libzstd)
BuildRequires:  pkgconfig(libevent)
BuildRequires:  pkgconfig(libnats)
BuildRequires:  pkgconfig(libpq)
BuildRequires:  pkgconfig(libseccomp)
BuildRequires:  pkgconfig(libsecp256k1)
BuildRequires:  pkgconfig(libssl)
BuildRequires:  pkgconfig(p11-kit-1)
BuildRequires:  pkgconfig(sqlite3)
BuildRequires:  python3dist(jinja2)
BuildRequires:  python3dist(markdown-it-py)
BuildRequires:  python3dist(pygments)
BuildRequires:  python3dist(pyyaml)
BuildRequires:  systemd-rpm-macros
Provides:       vtchain-abi-%{abi_major} = %{abi_major}.%{abi_minor}
# It is loaded on demand, so rpm does not find this dependency.
Requires:       libcurl%{?_isa} >= 7.85
Recommends:     vtchain-contract-sdk
Recommends:     vtchain-plugins
Recommends:     vtchain-plugin-service-sql
Recommends:     vtchain-plugin-signature-schnorr
Recommends:     vtchain-plugin-storage-leveldb

%description
VTChain runs many chains beside each other, each with its own consensus
(Universal, PBFT, Raft, proof of work, proof of stake, delegated proof of
stake), storage and signatures, chosen in an INI file and changed while the
chain runs.

This package has the command vtchain: wallet, administration, a network of
local nodes for development, and a simulator for consensus plugins.

%package -n vtchaind
Summary:        Blockchains whose consensus is a plugin - node
License:        Apache-2.0
Requires:       vtchain%{?_isa} = %{version}-%{release}
Recommends:     vtchain-plugins
Recommends:     vtchain-plugin-signature-schnorr
Recommends:     vtchain-plugin-storage-leveldb
Recommends:     gcc
%{?systemd_requires}

%description -n vtchaind
The node of VTChain as a service, one or several on a machine. Removing it
leaves keys and chain data where they are: nobody else has them.

%package plugins
Summary:        Blockchains whose consensus is a plugin - usual plugins
License:        Apache-2.0%{?with_prebuilt: AND Apache-2.0 WITH LLVM-exception AND BSD-2-Clause AND BSD-3-Clause AND MIT AND MPL-2.0 AND Python-2.0.1 AND Unicode-3.0 AND Zlib AND bzip2-1.0.6}
Requires:       vtchain-abi-%{abi_major} >= %{abi_major}.%{abi_minor}

%description plugins
All plugins of VTChain that need no library of their own: the consensus
engines, the WebAssembly VM, a log store and a store in memory.

%package contract-sdk
Summary:        Blockchains whose consensus is a plugin - contract SDKs
License:        Apache-2.0 AND Unicode-3.0%{?with_prebuilt: AND Apache-2.0 WITH LLVM-exception AND BSD-2-Clause AND BSD-3-Clause AND MIT AND MPL-2.0 AND Python-2.0.1 AND Zlib AND bzip2-1.0.6}
BuildArch:      noarch

%description contract-sdk
The SDKs and templates for contracts in JavaScript, TypeScript, Python, Go,
Java, C#, C and Rust. Validators do not need this package.

%if %{with prebuilt}
%package ide
Summary:        Blockchains whose consensus is a plugin - desktop IDE
License:        Apache-2.0
Requires:       vtchain%{?_isa} = %{version}-%{release}
Requires:       vtchain-contract-sdk
Requires:       vtchain-plugins
Requires:       vtchain-plugin-service-web
Requires:       vtchain-plugin-signature-schnorr
Requires:       vtchain-plugin-storage-leveldb

%description ide
A window in which contracts and applications for VTChain are written, tested,
debugged and published. The command `vtchain ide` serves the same to a browser.
%endif

%package devel
Summary:        Blockchains whose consensus is a plugin - headers for plugins
License:        Apache-2.0

%description devel
What a plugin for VTChain is compiled with: C headers with a manual page each,
vtchain-1.pc, the macro VT_PLUGIN_INIT for autoconf and what the command
`vtchain plugin new` makes projects from. There is no library to link with.

%package -n libvtchain-client2
Summary:        Blockchains whose consensus is a plugin - client library
License:        Apache-2.0

%description -n libvtchain-client2
The shared library with which programs sign transactions, call contracts,
follow events and check proofs on VTChain networks.

%package -n libvtchain-client-devel
Summary:        Blockchains whose consensus is a plugin - header for clients
License:        Apache-2.0
Requires:       libvtchain-client2%{?_isa} = %{version}-%{release}

%description -n libvtchain-client-devel
The header and the pkg-config file for C and C++ programs that use the client
library of VTChain.

%package doc
Summary:        Blockchains whose consensus is a plugin - documentation
License:        Apache-2.0
BuildArch:      noarch

%description doc
The manual of VTChain as a site with search that works offline. It includes
the references and the guides to all SDKs, plugins and components.

%prep
%autosetup
%{?with_prebuilt:tar -xf %{SOURCE1} --strip-components=1}

%build
/usr/bin/python3 -B packaging/bundled/describe.py notices >NOTICES.md
mkdir -p build
cd build
%global _configure ../configure
%configure --with-systemdsystemunitdir=%{_unitdir} \
    --enable-desktop-ide=%{?with_prebuilt:yes}%{!?with_prebuilt:no}
%make_build
%if %{with prebuilt}
%make_build native-runtimes NATIVE_JOBS=%{_smp_build_ncpus}
%endif

%install
%make_install -C build
rm %{buildroot}%{_libdir}/libvtchain-client.la

%check
# `make check` wants two processors for minutes and ports of its own
build/vtchain --version

%post -n libvtchain-client2 -p /sbin/ldconfig

%postun -n libvtchain-client2 -p /sbin/ldconfig

%post -n vtchaind
%{?systemd_post:%systemd_post vtchaind.service}

%preun -n vtchaind
%{?systemd_preun:%systemd_preun vtchaind.service}

%postun -n vtchaind
%{?systemd_postun_with_restart:%systemd_postun_with_restart vtchaind.service}

%files
%license COPYING NOTICES.md
%{_bindir}/vtchain
%{_datadir}/bash-completion/completions/vtchain
%dir %{_docdir}/vtchain
%{_docdir}/vtchain/examples
%{_docdir}/vtchain/manual
%{_libexecdir}/vtchain
%{_mandir}/man1/vtchain.1*
%{_mandir}/man5/*

%files -n vtchaind
%license COPYING NOTICES.md
%{_sbindir}/vtchaind
%{_mandir}/man8/*
%{_unitdir}/vtchain-feeder@.service
%{_unitdir}/vtchain-operator@.service
%{_unitdir}/vtchain-signer.service
%{_unitdir}/vtchaind.service
%{_unitdir}/vtchaind@.service
%{_sysusersdir}/vtchain.conf
%{_tmpfilesdir}/vtchain.conf

%files contract-sdk
%license COPYING NOTICES.md
%dir %{_datadir}/vtchain
%{_datadir}/vtchain/contract

%if %{with prebuilt}
%files ide
%license COPYING NOTICES.md
%{_bindir}/vtchain-ide
%{_datadir}/applications/vtchain-ide.desktop
%{_datadir}/icons/hicolor/scalable/apps/vtchain-ide.svg
%{_mandir}/man1/vtchain-ide.1*
%endif

%files devel
%license COPYING NOTICES.md
%{_includedir}/vtchain
%{_libdir}/pkgconfig/vtchain-1.pc
%{_datadir}/aclocal/vtchain.m4
%dir %{_datadir}/vtchain
%{_datadir}/vtchain/kit
%{_datadir}/vtchain/plugin.map
%{_mandir}/man3/*

%files -n libvtchain-client2
%license COPYING NOTICES.md
%{_libdir}/libvtchain-client.so.2*

%files -n libvtchain-client-devel
%license COPYING NOTICES.md
%{_includedir}/vtchain-client.h
%{_libdir}/libvtchain-client.so
%{_libdir}/pkgconfig/vtchain-client.pc

%files doc
%license COPYING NOTICES.md
%dir %{_docdir}/vtchain
%{_docdir}/vtchain/site

%changelog
* Tue Jan 05 2027 VTChain maintainers <maintainers@vtchain.example> - 0.4.0-1
- New upstream release, with rule version 4.

* Mon Dec 28 2026 VTChain maintainers <maintainers@vtchain.example> - 0.3.0-1
- New upstream release, with rule version 3.

* Sun Dec 20 2026 VTChain maintainers <maintainers@vtchain.example> - 0.1.0-1
- First packages.
