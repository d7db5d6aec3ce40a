// SPDX-License-Identifier: Apache-2.0
//
// Run it with: dotnet test tests
using Xunit;

public class CounterTests
{
    [Fact]
    public void AnyoneCanAddANumber()
    {
        using var chain = new TestChain();
        var counter = chain.Deploy();

        Assert.Equal(5, (int?)chain.Call(counter, "add", 5));
        chain.With("as", "bob").Call(counter, "add", -2);
        var failure = Assert.Throws<ChainException>(() => chain.Call(counter, "add", "many"));
        Assert.Equal("TypeError", failure.Name);
        chain.Wait("1h");
        Assert.Equal(3, (int?)chain.Query(counter, "get"));
        Assert.Empty(chain.Events());
    }
}
