using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.Root;

/// <summary>What the root itself asks of etcd. It decides nothing.</summary>
internal sealed class OrchestratorClient(OrchestratorSetting setting, IPeer loop) : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();

    /// <summary>Asks who leads, in the name of somebody.</summary>
    public void ReadLeader(IPeer asker) => _ = ReadLeaderAsync(asker);

    /// <summary>Reads the version of the stored keys; then <see cref="SchemaRead"/>.</summary>
    public void ReadSchema() => _ = ReadSchemaAsync();

    /// <summary>Brings the stored keys to this program's version; then <see cref="SchemaRead"/>.</summary>
    public void Migrate(long from, FenceToken fence, FenceGate gate) => _ = MigrateAsync(from, fence, gate);

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    private async Task ReadLeaderAsync(IPeer asker)
    {
        ILocalMessage answer;
        try
        {
            KeyValue? leader = await setting.Etcd.Election
                .LeaderAsync(setting.ElectionName, default, _stopping.Token).ConfigureAwait(false);
            answer = leader is null ? new NoLeader() : new LeaderIs(setting.LeaderOf(leader));
        }
        catch (Exception failure)
        {
            var told = StoreFailure.Of(failure);
            answer = new Refused(told.Code, told.Text);
        }

        asker.Tell(answer, loop);
    }

    private async Task ReadSchemaAsync()
    {
        SchemaRead read;
        try
        {
            read = new SchemaRead(await SchemaClient.ReadAsync(setting, _stopping.Token).ConfigureAwait(false), null);
        }
        catch (Exception failure)
        {
            read = new SchemaRead(0, StoreFailure.Of(failure));
        }

        loop.Tell(read, loop);
    }

    private async Task MigrateAsync(long from, FenceToken fence, FenceGate gate)
    {
        SchemaRead read;
        try
        {
            await SchemaClient.MigrateAsync(setting, from, fence, gate, _stopping.Token).ConfigureAwait(false);
            read = new SchemaRead(await SchemaClient.ReadAsync(setting, _stopping.Token).ConfigureAwait(false), null);
        }
        catch (Exception failure)
        {
            read = new SchemaRead(from, StoreFailure.Of(failure)) { IsMigration = true };
        }

        loop.Tell(read, loop);
    }
}

/// <summary>The version of the stored keys, or why it is not known.</summary>
/// <param name="Version">0 if none is stored.</param>
/// <param name="Failure">Null if it is known.</param>
internal sealed record SchemaRead(long Version, StoreFailure? Failure) : IInnerMessage
{
    /// <summary>Whether a migration has failed.</summary>
    public bool IsMigration { get; init; }
}
