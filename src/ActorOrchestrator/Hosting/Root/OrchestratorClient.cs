using ActorOrchestrator.Campaign;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>What the root itself asks of etcd. It decides nothing.</summary>
internal sealed class OrchestratorClient(OrchestratorSetting setting, IPeer loop) : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();

    /// <summary>Asks who leads, in the name of somebody.</summary>
    public void ReadLeader(IPeer asker) => _ = ReadLeaderAsync(asker);

    /// <summary>Records this release, declares this program's version under some leases, and reads that of the stored
    /// keys; then <see cref="SchemaRead"/>.</summary>
    public void ReadSchema(SchemaQuery query, ImmutableArray<long> leases) => _ = ReadSchemaAsync(query, leases);

    /// <summary>Brings the stored keys to this program's version; then <see cref="MigrationEnded"/>.</summary>
    public void Migrate(SchemaMigrationClient migration, FenceGate gate) => _ = MigrateAsync(migration, gate);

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

    private async Task ReadSchemaAsync(SchemaQuery query, ImmutableArray<long> leases)
    {
        SchemaRead read;
        try
        {
            CancellationToken stop = _stopping.Token;
            var release = new ReleaseClient(setting.Etcd, setting.Reserved);
            read = await release.RecordAsync(stop).ConfigureAwait(false) is { } refusal
                ? new SchemaRead(query, "") { ReleaseRefusal = refusal }
                : await SchemaClient.ReadAsync(setting, query, leases, stop).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            read = new SchemaRead(query, "") { Failure = StoreFailure.Of(failure) };
        }

        loop.Tell(read, loop);
    }

    private async Task MigrateAsync(SchemaMigrationClient migration, FenceGate gate)
    {
        MigrationEnded ended;
        try
        {
            ended = new MigrationEnded(await migration.RunAsync(gate, _stopping.Token).ConfigureAwait(false), null);
        }
        catch (Exception failure)
        {
            ended = new MigrationEnded(HasWritten: false, StoreFailure.Of(failure));
        }

        loop.Tell(ended, loop);
    }
}
