using System.Buffers;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Tests.Commands.Migration;

/// <summary>The store of a migration cluster, and a leader that answers as the test wants.</summary>
internal sealed class PlayedLeader(ModelEtcd store, Func<MigrationCommand, AnswerRecord> answer)
{
    public DmKeys Keys { get; } = DmKeys.Of("default");

    /// <summary>Writes values as master and workers do.</summary>
    public void Put<TId, T>(KeyFamily<TId, T> family, params (TId Id, T Value)[] values)
        where TId : notnull, ISpanParsable<TId>
        where T : Stored => store.Time.Run(() => PutAsync(family, values));

    /// <summary>The same while a command runs.</summary>
    public async Task PutAsync<TId, T>(KeyFamily<TId, T> family, params (TId Id, T Value)[] values)
        where TId : notnull, ISpanParsable<TId>
        where T : Stored
    {
        await using IEtcdClient etcd = store.CreateClient("master");
        foreach ((TId id, T value) in values)
        {
            await etcd.Kv.PutAsync(new PutRequest { Key = family.At(id).Key.Bytes, Value = Write(value) });
        }
    }

    /// <summary>Answers each command, until it is disposed.</summary>
    public IAsyncDisposable Lead() => Lead(() => Task.CompletedTask);

    /// <summary>The same, with what the cluster does after each answer.</summary>
    public IAsyncDisposable Lead(Func<Task> effect) => new Tenure(store.CreateClient("leader"), Keys, answer, effect);

    private static ByteString Write<T>(T value)
        where T : Stored
    {
        var bytes = new ArrayBufferWriter<byte>();
        CodecOf<T>().Write(value, bytes);
        return ByteString.CopyFrom(bytes.WrittenSpan);
    }

    private static StoredCodec<T> CodecOf<T>()
        where T : Stored => new((JsonTypeInfo<T>)DmJson.Default.GetTypeInfo(typeof(T))!);

    private sealed class Tenure : IAsyncDisposable
    {
        private readonly IEtcdClient _etcd;
        private readonly IEtcdWatcher _watcher;
        private readonly Task _work;

        public Tenure(IEtcdClient etcd, DmKeys keys, Func<MigrationCommand, AnswerRecord> answer, Func<Task> effect)
        {
            _etcd = etcd;
            _watcher = etcd.Watch.Open(new WatchSpec(keys.Work.Below("command").Range) { NoDelete = true });
            _work = WorkAsync(answer, effect);
        }

        public async ValueTask DisposeAsync()
        {
            await _watcher.DisposeAsync();
            await _work;
            await _etcd.DisposeAsync();
        }

        private async Task WorkAsync(Func<MigrationCommand, AnswerRecord> answer, Func<Task> effect)
        {
            await foreach (WatchBatch batch in _watcher.ReadAllAsync())
            {
                foreach (KeyValue asked in batch.Events.Select(e => e.Kv))
                {
                    CommandRecord command = CodecOf<CommandRecord>().Read(asked.Value.Span);
                    if (command.Answer is null)
                    {
                        ByteString value = Write(command with { Answer = answer(command.Command) });
                        await _etcd.Kv.PutAsync(
                            new PutRequest { Key = asked.Key, Value = value, Lease = asked.Lease });
                        await effect();
                    }
                }
            }
        }
    }
}
