// SPDX-License-Identifier: Apache-2.0
using VTChain;

[Contract]
public class Upgraded
{
    readonly StorageCell<string> version;

    public void Migrate(string prefix) => version.Value = prefix + version.As<int>().Value;

    [View]
    public string Version() => version.Value;
}
