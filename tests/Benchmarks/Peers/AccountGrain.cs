namespace Benchmarks.Peers;

public interface IAccountGrain : IGrainWithStringKey
{
    Task<long> DepositAsync(long cents);
}

public sealed class AccountState
{
    public long Cents { get; set; }
}

/// <summary>A plain grain, which does not deduplicate calls.</summary>
public sealed class AccountGrain : Grain<AccountState>, IAccountGrain
{
    public async Task<long> DepositAsync(long cents)
    {
        State.Cents += cents;
        await WriteStateAsync();
        return State.Cents;
    }
}
