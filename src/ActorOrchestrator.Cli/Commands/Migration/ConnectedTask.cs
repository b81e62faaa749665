using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>A task with connections to its database servers, from where <c>ao</c> runs, and with what its cluster
/// knows of it.</summary>
internal sealed class ConnectedTask : IAsyncDisposable
{
    private readonly IEtcdClient _etcd;
    private readonly MigrationPicture _picture;

    private ConnectedTask(
        IEtcdClient etcd, MigrationPicture picture, TaskView task, TaskServers servers, TimeProvider time)
    {
        (_etcd, _picture, View, Servers, Time) = (etcd, picture, task, servers, time);
        Record = task.Verification ?? new VerifyRecord(TaskView.MadeAt(picture.View, task.Subtasks));
        Progress = new TaskProgress(servers, time, StandingAsync);
    }

    /// <summary>As it was when the command began.</summary>
    public TaskView View { get; }

    public TaskServers Servers { get; }

    public TaskProgress Progress { get; }

    public TimeProvider Time { get; }

    public VerifyRecord Record { get; private set; }

    /// <summary>See <see cref="VerifyResult.Rules"/>.</summary>
    public string Rules => Convert.ToHexStringLower(
        SHA256.HashData(Encoding.UTF8.GetBytes(TaskFileWriter.Write(View.Record.Config).ToJsonString())))[..16];

    /// <exception cref="CliException">There is no such task.</exception>
    /// <exception cref="RunnerException">AO-CHK-4840, or its secrets cannot be read.</exception>
    public static async Task<ConnectedTask> OpenAsync(
        IEtcdClient etcd, MigrationOptions options, string name, TimeProvider time, CancellationToken stop)
    {
        MigrationPicture picture = await MigrationStore.LookAsync(etcd, options, time, stop);
        TaskView task = picture.Task(name);
        TaskServers servers = await TaskServers.OpenAsync(
            [.. task.Subtasks.Select(one => StoredSecrets.Decrypted(one.Config, options.SecretKey))], stop);
        return new ConnectedTask(etcd, picture, task, servers, time);
    }

    /// <summary>Whether its full copy is in the target, or it makes none.</summary>
    public static bool IsLoaded(SubtaskView subtask) => subtask is { Unit: "sync" } or { Stage: Stage.Finished };

    /// <summary>Why a subtask does not go on now, such as <c>is paused</c>; null if it does.</summary>
    public static string? HaltOf(SubtaskView subtask) => subtask switch
    {
        { Health: HealthState.Failed } => $"has failed with {subtask.Code}",
        { Health: HealthState.Paused } => "is paused",
        { Health: HealthState.NoWorker } => "has no worker",
        _ when subtask.WaitsFor is not "" || !subtask.Parked.IsEmpty => "waits for a lock",
        _ => null,
    };

    /// <summary>As it is now.</summary>
    public async Task<TaskView> LookAsync(CancellationToken stop) =>
        (await MigrationStore.LookAsync(_etcd, _picture.Options, Time, stop)).Task(View.Name);

    /// <summary>A table of the target, by its name there or in a source.</summary>
    public TableName Find(string typed)
    {
        TableName name = Names.TableOf(typed);
        return Servers.Tables.FirstOrDefault(table => table.Key == name)?.Key
            ?? Servers.Tables.FirstOrDefault(table => table.Any(shard => shard.Name == name))?.Key
            ?? throw CliException.Usage(
                "AO-CLI-9131", $"Task {View.Name} moves no table {name}.",
                $"Type `ao task show {ShellWord.Of(View.Name)} --tables` to see all.");
    }

    /// <summary>Why a table of the target may have rows that are not this task's; null if it may not.</summary>
    public string? WhyShared(TableName table)
    {
        if (View.Record.Config.Instances.Length > View.Subtasks.Length)
        {
            return "the task does not run on all of its sources";
        }

        string address = View.Subtasks[0].Config.To.Server!.Address;
        (DmKeys keys, Snapshot snapshot) = (_picture.View.Keys, _picture.View.Snapshot);
        return snapshot.All(keys.ShardSources)
            .Where(shard => !View.Name.Equals(shard.Key.Task, StringComparison.Ordinal)
                && shard.Value.Targets.Contains(table)
                && address.Equals(
                    snapshot.ValueOf(keys.Tasks, shard.Key.Task)?.Config.TargetDatabase.Server?.Address,
                    StringComparison.OrdinalIgnoreCase))
            .Select(shard => $"task {shard.Key.Task} writes to it too").FirstOrDefault();
    }

    /// <summary>Records in the target that this start of the task must never write to it again.</summary>
    public async Task MarkCutOverAsync(CancellationToken stop)
    {
        foreach (SubtaskConfig subtask in View.Subtasks.Select(one => one.Config))
        {
            long started = _picture.View.Keys.MadeAt(_picture.View.Snapshot, new(subtask.Source, subtask.Task));
            foreach (string statement in CutoverMarks.WriteStatements(subtask, started))
            {
                await Servers.Target.QueryAsync(statement, stop);
            }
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
        await _etcd.Kv.PutAsync(put, cancellationToken: stop);
        Record = record;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Servers.DisposeAsync();

    private async Task<Standing> StandingAsync(string source, CancellationToken stop) =>
        (await LookAsync(stop)).Subtasks.FirstOrDefault(
            one => one.Config.Source.Equals(source, StringComparison.Ordinal)) is { } subtask
            ? new Standing(subtask.Figures.IsCaughtUp is true ? subtask.LogPosition : null, HaltOf(subtask))
            : new Standing(null, "was stopped");
}
