using System.Text.Json.Serialization;
using ActorOrchestrator;

namespace Benchmarks.Entities;

/// <param name="Commands">How many deposits were applied.</param>
internal readonly record struct Balance(long Cents, int Commands)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Ballast { get; init; }

    public Balance Add(long cents) => new(Cents + cents, Commands + 1);
}

internal sealed record Deposit(long Cents);

/// <summary>Changes nothing. Its reply shows that the earlier commands of the account are committed.</summary>
internal sealed record Flush;

/// <summary>Makes an account large, slow or failing.</summary>
internal sealed record Trouble(int StateBytes = 0, int Seconds = 0, bool Fails = false, string Padding = "")
{
    /// <summary>How the ids of the accounts that handle it begin.</summary>
    public const string Prefix = "trouble";
}

internal sealed class Account : EntityActor<Balance>
{
    public const string Kind = "accounts";

    public Account()
        : base(default)
    {
        Command<Flush, Balance>(_ => State);
        if (Id.Contains(DepositLoad.AsyncAccount, StringComparison.Ordinal))
        {
            Command<Deposit, long>(async deposit =>
            {
                await Task.Yield();
                return Add(deposit);
            });
        }
        else
        {
            Command<Deposit, long>(Add);
        }

        if (Id.StartsWith(Trouble.Prefix, StringComparison.Ordinal))
        {
            Command<Trouble>(SufferAsync);
        }

        if (Id.EndsWith(DepositLoad.AccountThatRunsAhead, StringComparison.Ordinal))
        {
            RunAhead<Deposit>();
        }
    }

    private async Task SufferAsync(Trouble trouble)
    {
        await Task.Delay(TimeSpan.FromSeconds(trouble.Seconds), CancellationToken);
        State = trouble.Fails
            ? throw new TimeoutException("The database is down.")
            : State.Add(cents: 1) with { Ballast = new string('x', trouble.StateBytes) };
    }

    private long Add(Deposit deposit)
    {
        State = State.Add(deposit.Cents);
        return State.Cents;
    }
}
