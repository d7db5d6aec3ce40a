using VTChain;

[Contract]
public class Counter
{
    readonly StorageCell<long> count;

    public long Add(long n) => count.Value = checked(count.Value + n);

    [View]
    public long Get() => count.Value;
}
