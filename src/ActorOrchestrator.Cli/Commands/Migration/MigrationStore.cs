using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>The store of a migration cluster: verbs look there, and ask the leader there.</summary>
internal sealed class MigrationStore(Call call, MigrationOptions options) : IAsyncDisposable
{
    private readonly IEtcdClient _etcd = call.Connect();

    /// <summary>Connects to the database servers of a task.</summary>
    public Task<ConnectedTask> ConnectAsync(string task, CancellationToken stop) =>
        ConnectedTask.OpenAsync(_etcd, options, task, call.Shell.Time, stop);

    /// <summary>How the cluster is now.</summary>
    public Task<MigrationPicture> LookAsync(CancellationToken stop) =>
        LookAsync(_etcd, options, call.Shell.Time, stop);

    /// <inheritdoc cref="LookAsync(CancellationToken)"/>
    public static async Task<MigrationPicture> LookAsync(
        IEtcdClient etcd, MigrationOptions options, TimeProvider time, CancellationToken stop)
    {
        var keys = DmKeys.Of(options.Cluster);
        Snapshot snapshot = await Snapshot.ReadAsync(etcd, keys.Root, stop);
        return new MigrationPicture(SchedulerView.Of(keys, snapshot), options, time.GetUtcNow());
    }

    /// <summary>Has the leader do something.</summary>
    /// <exception cref="CliException">It refuses, or there is none.</exception>
    public async Task<MigrationReply.Accepted> AskAsync(MigrationCommand command, CancellationToken stop)
    {
        string? user = call.Shell.Variable("USER") ?? call.Shell.Variable("USERNAME");
        var client = new MigrationClient(_etcd, options, call.Shell.Time)
        {
            By = user is null ? "ao" : $"{user}, by ao",
        };
        return await client.AskAsync(command, call.Settings.Timeout, stop) switch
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
