# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# dotnet.sh - runs the .NET SDK without the network; sourced.

# dotnet_offline HOME FEED ARGUMENT...: keeps its caches in the folder HOME,
# takes packages only from the folder FEED, and leaves no build server running.
dotnet_offline()
(
    export DOTNET_CLI_HOME="$1" NUGET_PACKAGES="$1/packages" RestoreSources="$2"
    export NuGetAudit=false DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1
    export DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1
    export DOTNET_SKIP_WORKLOAD_INTEGRITY_CHECK=1
    export DOTNET_GENERATE_ASPNET_CERTIFICATE=false
    export DOTNET_ADD_GLOBAL_TOOLS_TO_PATH=false
    # The compiler ends before a second compilation of its own code, or the
    # garbage collector for servers, could pay off.
    export DOTNET_TC_CallCounting=0 DOTNET_gcServer=0 DOTNET_GCgen0size=4000000
    shift 2
    dotnet "$@" --disable-build-servers --verbosity quiet -maxCpuCount:1
)
