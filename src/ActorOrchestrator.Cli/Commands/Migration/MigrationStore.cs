using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>The store of a migration cluster: verbs look there, and ask the leader there.</summary>
internal sealed class MigrationStore : IAsyncDisposable
{
    private readonly IEtcdClient _etcd;
    private readonly TimeSpan _timeout;

    public MigrationStore(Call call, MigrationOptions options)
    {
        _etcd = call.Connect();
        _timeout = call.Settings.Timeout;
        string? user = call.Shell.Variable("USER") ?? call.Shell.Variable("USERNAME");
        Client = new MigrationClient(_etcd, options, call.Shell.Time) { By = user is null ? "ao" : $"{user}, by ao" };
    }

    public MigrationClient Client { get; }

    /// <summary>Connects to the database servers of a task.</summary>
    public Task<ConnectedTask> ConnectAsync(string task, CancellationToken stop) =>
        ConnectedTask.OpenAsync(Client, task, stop);

    /// <summary>How the cluster is now.</summary>
    public Task<MigrationPicture> LookAsync(CancellationToken stop) => Client.ReadAsync(stop);

    /// <summary>Has the leader do something.</summary>
    /// <exception cref="CliException">It refuses, or there is none.</exception>
    public async Task<MigrationReply.Accepted> AskAsync(MigrationCommand command, CancellationToken stop)
    {
        return await Client.AskAsync(command, _timeout, stop) switch
        {
            MigrationReply.Accepted accepted => accepted,
            MigrationReply.Refused refused => throw new CliException(Refusal.Of(
                refused.Code, refused.Message, refused.Details)),
            var other => throw new InvalidOperationException($"Unexpected reply {other}."),
        };
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _etcd.DisposeAsync();
}

/// <summary>What the cluster says when it does not do something.</summary>
internal static class Refusal
{
    /// <summary>As an error of the tool.</summary>
    public static Fault Of(string code, string message, ImmutableArray<string> details)
    {
        AoError? line = Catalogue.Find(code);
        int exit = code is MigrationClient.UndecidedCode ? ExitCodes.Unreachable : ExitCodes.Failed;
        return new Fault(code, message, line?.Cause ?? "", line?.Workaround ?? "", exit)
        {
            SaysWhy = true,
            Details = details,
        };
    }
}
