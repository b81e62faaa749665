using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>A task with connections from this process to its database servers, and what its cluster knows about it.
/// </summary>
internal sealed class ConnectedTask : IAsyncDisposable
{
    private readonly MigrationClient _client;
    private readonly MigrationPicture _picture;

    private ConnectedTask(MigrationClient client, MigrationPicture picture, TaskView task, TaskServers servers)
    {
        (_client, _picture, View, Servers) = (client, picture, task, servers);
        Record = task.Verification ?? new VerifyRecord(TaskView.MadeAt(picture.View, task.Subtasks));
        Progress = new TaskProgress(servers, Time, StandingAsync);
    }

    /// <summary>The task as it was when the connections were opened.</summary>
    public TaskView View { get; }

    public TaskServers Servers { get; }

    public TaskProgress Progress { get; }

    public TimeProvider Time => _client.Time;

    public VerifyRecord Record { get; private set; }

    /// <summary>See <see cref="VerifyResult.Rules"/>.</summary>
    /// <remarks>A grant can reveal tables without changing them. So while something is unreadable, the digest also
    /// covers what is readable, and a later run does not build on a result that has skipped those tables.</remarks>
    public string Rules
    {
        get
        {
            var text = new StringBuilder(TaskFileWriter.Write(View.Record.Config).ToJsonString());
            foreach (ComparedSource source in Servers.Sources.Where(source => !source.Unreadable.IsEmpty))
            {
                text.Append(source.Config.Source).AppendJoin(',', source.Tables.Moved);
            }

            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString())))[..16];
        }
    }

    /// <summary>The other tasks that write to each table of the target.</summary>
    public ILookup<TableName, string> OtherWriters => field ??= FindOtherWriters();

    /// <exception cref="MigrationException">There is no such task.</exception>
    /// <exception cref="RunnerException">AO-CHK-4840, or its secrets cannot be read.</exception>
    public static async Task<ConnectedTask> OpenAsync(MigrationClient client, string name, CancellationToken stop)
    {
        MigrationPicture picture = await client.ReadAsync(stop).ConfigureAwait(false);
        TaskView task = picture.RequireTask(name);
        SubtaskConfig[] subtasks =
            [.. task.Subtasks.Select(one => StoredSecrets.Decrypted(one.Config, client.Options.SecretKey))];
        TaskServers servers = await TaskServers.OpenAsync(subtasks, stop).ConfigureAwait(false);
        return new ConnectedTask(client, picture, task, servers);
    }

    /// <summary>Connects for one call of the public API, whose callers catch a single exception type for all errors of
    /// the task and its servers.</summary>
    public static async Task<T> UseAsync<T>(
        MigrationClient client, string name, Func<ConnectedTask, Task<T>> action, CancellationToken stop)
    {
        try
        {
            ConnectedTask task = await OpenAsync(client, name, stop).ConfigureAwait(false);
            await using (task.ConfigureAwait(false))
            {
                return await action(task).ConfigureAwait(false);
            }
        }
        catch (RunnerException failure)
        {
            throw new MigrationException(failure.Code, Remedy.WithNames(failure.Reason, name), cause: failure);
        }
    }

    /// <summary>Waits until the task has committed what its sources have logged up to now.</summary>
    /// <exception cref="MigrationException">The task has failed or is paused, or the time has run out.</exception>
    public Task CatchUpAsync(TaskWaiter waiter, CancellationToken stop) => waiter.UntilAsync(
        $"Task {View.Name} has not caught up.",
        async token =>
        {
            if (await Progress.WaitAsync(token).ConfigureAwait(false) is not { } behind)
            {
                return null;
            }

            TaskGoals.ThrowIfStuck(await ReadAsync(token).ConfigureAwait(false));
            return $"Waiting: {behind}.";
        },
        stop);

    /// <summary>A table of the target, by its name there or in a source.</summary>
    /// <exception cref="MigrationException">The task does not migrate it.</exception>
    public TableName Find(TableName name) =>
        Servers.Tables.FirstOrDefault(table => table.Key == name)?.Key
        ?? Servers.Tables.FirstOrDefault(table => table.Any(shard => shard.Name == name))?.Key
        ?? throw new MigrationException(
            ComparedServer.FailureCode,
            string.Join(' ', [$"Task {View.Name} moves no table {name}.", .. WhyUnreadable(name.Schema)]))
        {
            Kind = MigrationFailure.UnknownTable,
            TaskName = View.Name,
        };

    /// <summary>Why a table of the target may have rows that are not this task's; null if it may not.</summary>
    public string? WhyShared(TableName table)
    {
        if (View.Record.Config.Instances.Length > View.Subtasks.Length)
        {
            return "the task does not run on all of its sources";
        }

        return OtherWriters[table].Select(task => $"task {task} writes to it too").FirstOrDefault()
            ?? Servers.WhyShardIsHidden(table);
    }

    /// <summary>Records in the target that this start of the task must never write to it again.</summary>
    public async Task MarkCutoverAsync(CancellationToken stop)
    {
        foreach (SubtaskConfig subtask in View.Subtasks.Select(one => one.Config))
        {
            foreach (string statement in CutoverMarks.WriteStatements(subtask, StartOf(subtask)))
            {
                await Servers.Target.QueryAsync(statement, stop).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Whether <see cref="MarkCutoverAsync"/> has marked any of its subtasks.</summary>
    public async Task<bool> IsMarkedAsync(CancellationToken stop)
    {
        IEnumerable<string> queries =
            View.Subtasks.Select(one => CutoverMarks.ReadStatement(one.Config, StartOf(one.Config)));
        try
        {
            return await Servers.Target.QueryAsync(string.Join(';', queries), stop).ConfigureAwait(false) is not [];
        }
        catch (RunnerException noTable) when (ComparedServer.IsOutdated(noTable))
        {
            return false;
        }
    }

    public async Task StoreAsync(VerifyRecord record, CancellationToken stop)
    {
        var value = new ArrayBufferWriter<byte>();
        new StoredCodec<VerifyRecord>(DmJson.Default.VerifyRecord).Write(record, value);
        var put = new PutRequest
        {
            Key = ByteString.CopyFromUtf8($"{_picture.View.Keys.Verifications.At(View.Name).Key}"),
            Value = ByteString.CopyFrom(value.WrittenSpan),
        };
        await _client.Etcd.Kv.PutAsync(put, cancellationToken: stop).ConfigureAwait(false);
        Record = record;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Servers.DisposeAsync();

    private ILookup<TableName, string> FindOtherWriters()
    {
        string address = View.Subtasks[0].Config.To.Server!.Address;
        (DmKeys keys, Snapshot snapshot) = (_picture.View.Keys, _picture.View.Snapshot);
        return snapshot.All(keys.ShardSources)
            .Where(shard => !View.Name.Equals(shard.Key.Task, StringComparison.Ordinal)
                && address.Equals(
                    snapshot.ValueOf(keys.Tasks, shard.Key.Task)?.Config.TargetDatabase.Server?.Address,
                    StringComparison.OrdinalIgnoreCase))
            .SelectMany(shard => shard.Value.Targets, (shard, table) => (Table: table, shard.Key.Task))
            .ToLookup(written => written.Table, written => written.Task);
    }

    private IEnumerable<string> WhyUnreadable(string schema) =>
        Servers.Unreadable.Where(result => result.Table.Schema.Is(schema)).SelectMany(result => result.Gaps);

    private long StartOf(SubtaskConfig subtask) =>
        _picture.View.Keys.MadeAt(_picture.View.Snapshot, new(subtask.Source, subtask.Task));

    private async Task<TaskView> ReadAsync(CancellationToken stop) =>
        (await _client.ReadAsync(stop).ConfigureAwait(false)).RequireTask(View.Name);

    private async Task<Standing> StandingAsync(string source, CancellationToken stop) =>
        (await ReadAsync(stop).ConfigureAwait(false)).Subtasks.FirstOrDefault(
            one => one.Config.Source.Equals(source, StringComparison.Ordinal)) is { } subtask
            ? new Standing(subtask.Figures.IsCaughtUp is true ? subtask.LogPosition : null, TaskGoals.HaltOf(subtask))
            : new Standing(null, "was stopped");
}
