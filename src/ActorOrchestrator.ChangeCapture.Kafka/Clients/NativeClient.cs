using System.Runtime.InteropServices;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Calls librdkafka directly, without an object or a GC handle for each message (decision 0056).</summary>
/// <remarks>A callback must not throw: the exception would end the process.</remarks>
internal sealed unsafe class NativeClient : IProducerClient
{
    private const int ReasonBytes = 512;

    private readonly ClientLog _log;
    private readonly PartitionCounts _counts;
    private readonly Action<Parcel> _report;
    private readonly NativeRecords _records = new();
    private readonly PausedPartitions _paused = new();

    // A message's opaque value is its index. The partitioner may run on librdkafka's thread, so the list never shrinks.
    private readonly List<Parcel?> _queued = [];
    private readonly Stack<int> _freeIndexes = [];
    private GCHandle<NativeClient> _self;
    private nint _handle;

    private NativeClient(ClientLog log, PartitionCounts counts, Action<Parcel> report) =>
        (_log, _counts, _report, _self) = (log, counts, report, new(this));

    public bool CanPause => true;

    private nint Handle => _handle is 0 ? throw new ObjectDisposedException(nameof(NativeClient)) : _handle;

    /// <returns>Null if the library is not found or rejects the options. <see cref="ConfluentClient"/> then either
    /// supports them, or reports the cause.</returns>
    public static NativeClient? TryCreate(
        ClientOptions options, ClientLog log, PartitionCounts counts, Action<Parcel> report)
    {
        // With a partitioner of librdkafka, it is not known which partitions to pause.
        if (options.NeedsConfluentClient || !options.ChoosesPartitions || !Librdkafka.TryLoad())
        {
            return null;
        }

        var client = new NativeClient(log, counts, report);
        nint conf = Librdkafka.ConfNew();
        if (client.TryOpen(conf, options))
        {
            return client;
        }

        Librdkafka.ConfDestroy(conf);
        client.Dispose();
        return null;
    }

    public bool TryHold(IEnumerable<(string Topic, int Partition)> partitions) => _paused.TryPause(Handle, partitions);

    public Error? Queue(Parcel parcel)
    {
        if (!_freeIndexes.TryPop(out int index))
        {
            index = _queued.Count;
            _queued.Add(null);
        }

        _queued[index] = parcel;
        if (TakeError(_records.Produce(Handle, parcel.Message, index)) is not { } refusal)
        {
            return null;
        }

        Remove(index);
        return ErrorOf(Handle, refusal.Code, reason: null);
    }

    public void Release() => _paused.Resume(Handle);

    public void Wait(TimeSpan timeout)
    {
        if (Librdkafka.Poll(Handle, Milliseconds(timeout)) is 0)
        {
            // This makes the broker threads look for expired messages, which they otherwise do only once a second.
            _ = Librdkafka.Flush(Handle, 0);
        }
    }

    public void EndWait()
    {
        nint queue = Librdkafka.QueueGetMain(Handle);
        Librdkafka.QueueYield(queue);
        Librdkafka.QueueDestroy(queue);
    }

    public void Poll() => _ = Librdkafka.Poll(Handle, 0);

    public Dictionary<string, int> ReadPartitionCounts(TimeSpan timeout)
    {
        ErrorCode code = Librdkafka.Metadata(Handle, 1, 0, out Librdkafka.ClusterInfo* cluster, Milliseconds(timeout));
        if (code is not ErrorCode.NoError)
        {
            throw new KafkaException(ErrorOf(Handle, code, reason: null));
        }

        try
        {
            return new Span<Librdkafka.TopicInfo>(cluster->Topics, cluster->TopicCount).ToArray()
                .Where(one => one.PartitionCount > 0)
                .ToDictionary(one => TextOf(one.Topic), one => one.PartitionCount, StringComparer.Ordinal);
        }
        finally
        {
            Librdkafka.MetadataDestroy(cluster);
        }
    }

    public void InitTransactions(TimeSpan timeout) =>
        ThrowIfFailed(Librdkafka.InitTransactions(Handle, Milliseconds(timeout)));

    public void BeginTransaction() => ThrowIfFailed(Librdkafka.BeginTransaction(Handle));

    public void CommitTransaction(TimeSpan timeout) =>
        ThrowIfFailed(Librdkafka.CommitTransaction(Handle, Milliseconds(timeout)));

    public void AbortTransaction(TimeSpan timeout) =>
        ThrowIfFailed(Librdkafka.AbortTransaction(Handle, Milliseconds(timeout)));

    public void Dispose()
    {
        _paused.Dispose();
        if (_handle is not 0)
        {
            // It waits for librdkafka's threads, so no callback follows.
            Librdkafka.Destroy(_handle);
            _handle = 0;
        }

        _self.Dispose();
    }

    private static int Milliseconds(TimeSpan time) => (int)time.TotalMilliseconds;

    private static string TextOf(nint utf8) => Marshal.PtrToStringUTF8(utf8) ?? "";

    private static NativeClient OwnerOf(nint opaque) => GCHandle<NativeClient>.FromIntPtr(opaque).Target;

    /// <summary>Replaces the generic code of a fatal error with its cause.</summary>
    private static Error ErrorOf(nint handle, ErrorCode code, string? reason)
    {
        if (code is not ErrorCode.Local_Fatal)
        {
            return new Error(code, reason);
        }

        byte* cause = stackalloc byte[ReasonBytes];
        return new Error(Librdkafka.FatalError(handle, cause, ReasonBytes), TextOf((nint)cause), isFatal: true);
    }

    /// <summary>Converts and frees an <c>rd_kafka_error_t</c>.</summary>
    private static Error? TakeError(nint error)
    {
        if (error is 0)
        {
            return null;
        }

        bool isFatal = Librdkafka.ErrorIsFatal(error) is not 0;
        var taken = new Error(Librdkafka.ErrorCodeOf(error), TextOf(Librdkafka.ErrorString(error)), isFatal);
        Librdkafka.ErrorDestroy(error);
        return taken;
    }

    private static void ThrowIfFailed(nint error)
    {
        if (TakeError(error) is { } failure)
        {
            throw new KafkaException(failure);
        }
    }

    [UnmanagedCallersOnly]
    private static void OnReport(nint handle, Librdkafka.Report* report, nint opaque)
    {
        NativeClient owner = OwnerOf(opaque);
        Parcel parcel = owner.Remove((int)report->MessageOpaque);
        parcel.Failure = report->Error is ErrorCode.NoError ? null : ErrorOf(handle, report->Error, reason: null);
        owner._report(parcel);
    }

    [UnmanagedCallersOnly]
    private static void OnError(nint handle, int code, nint reason, nint opaque) =>
        OwnerOf(opaque)._log.Take(ErrorOf(handle, (ErrorCode)code, TextOf(reason)));

    [UnmanagedCallersOnly]
    private static void OnThrottle(nint handle, nint brokerName, int broker, int milliseconds, nint opaque) =>
        OwnerOf(opaque)._log.Throttled(TimeSpan.FromMilliseconds(milliseconds));

    [UnmanagedCallersOnly]
    private static void OnLog(nint handle, int level, nint facility, nint text)
    {
        // The lines about loading plugins come before there is a client.
        if (handle is not 0)
        {
            OwnerOf(Librdkafka.Opaque(handle))._log
                .Take(new LogMessage("", (SyslogLevel)level, TextOf(facility), TextOf(text)));
        }
    }

    [UnmanagedCallersOnly]
    private static int ChoosePartition(nint topic, nint key, nint keyBytes, int partitions, nint opaque, nint index)
    {
        NativeClient owner = OwnerOf(opaque);
        Parcel parcel = owner._queued[(int)index]!;
        return owner._counts.Choose(parcel.Topic, parcel.Hash ?? parcel.KeyHash, partitions);
    }

    private Parcel Remove(int index)
    {
        Parcel parcel = _queued[index]!;
        _queued[index] = null;
        _freeIndexes.Push(index);
        return parcel;
    }

    /// <summary>On success, librdkafka owns the configuration.</summary>
    private bool TryOpen(nint conf, ClientOptions options)
    {
        byte* reason = stackalloc byte[ReasonBytes];

        // Pausing completes the record batches, so nothing needs to linger.
        foreach ((string name, string value) in options.ForProducer.Append(new("linger.ms", "0")))
        {
            if (Librdkafka.ConfSet(conf, name, value, reason, ReasonBytes) is not 0)
            {
                return false;
            }
        }

        nint self = GCHandle<NativeClient>.ToIntPtr(_self);
        Librdkafka.ConfSetOpaque(conf, self);
        Librdkafka.ConfSetDrMsgCb(conf, &OnReport);
        Librdkafka.ConfSetErrorCb(conf, &OnError);
        Librdkafka.ConfSetLogCb(conf, &OnLog);
        Librdkafka.ConfSetThrottleCb(conf, &OnThrottle);

        // It exists, because acks is an option of topics.
        nint topicConf = Librdkafka.ConfGetDefaultTopicConf(conf);
        Librdkafka.TopicConfSetOpaque(topicConf, self);
        Librdkafka.TopicConfSetPartitionerCb(topicConf, &ChoosePartition);
        _handle = Librdkafka.New(Librdkafka.ProducerType, conf, reason, ReasonBytes);
        return _handle is not 0;
    }
}
