using System.ComponentModel;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Jobs;

/// <summary>The recent failures of one job.</summary>
internal sealed record FailureHistory(
    [Description("The last 10 failed attempts, the newest first.")] ImmutableArray<FailedAttempt> Attempts,
    [Description("The exception of the last failure, followed by its inner exceptions.")]
    ImmutableArray<ExceptionDetail> Exceptions);

/// <summary>One failure of a job.</summary>
internal sealed record FailedAttempt(
    DateTimeOffset At, string Member, [Description("Up to 300 characters.")] string Error);

/// <summary>The keys of a job's <see cref="FailureHistory"/>. Pure.</summary>
/// <remarks>Lists and claims never read them. The attempts form a ring, so the holder adds one without reading the
/// others.</remarks>
/// <param name="keys">Of all jobs.</param>
/// <param name="path">The job.</param>
internal sealed class FailureKeys(JobKeys keys, string path)
{
    public const int MaxAttempts = 10;

    private readonly string _prefix = keys.FailuresOf(path);

    public KeyRange Range => KeyRange.Prefix(_prefix);

    private EtcdKey ChainKey => EtcdKey.Of($"{_prefix}exceptions");

    /// <param name="number">Counts the failures of the job.</param>
    /// <param name="attempt">Replaces the oldest attempt.</param>
    public RequestOp Put(long number, FailedAttempt attempt) => Put(
        EtcdKey.Of(FormattableString.Invariant($"{_prefix}{number % MaxAttempts}")), attempt,
        JobJson.Default.FailedAttempt);

    public RequestOp Put(ExceptionChain chain) => Put(ChainKey, chain, JobJson.Default.ExceptionChain);

    /// <param name="job">The job's other keys.</param>
    /// <param name="stored">The keys in <see cref="Range"/>.</param>
    public FailureHistory Read(StoredJob job, IEnumerable<KeyValue> stored)
    {
        // Release 0.3.0 does not know these keys. It leaves them when it deletes a job, and when it reports an error.
        KeyValue[] current = [.. stored.Where(pair => pair.ModRevision > job.SpecKey?.CreateRevision)];
        ExceptionChain? chain = current.Where(pair => pair.Key == ChainKey.Bytes)
            .Select(pair => Parse(pair, JobJson.Default.ExceptionChain))
            .FirstOrDefault(one => string.Equals(one?.Error, job.Report.Error, StringComparison.Ordinal));

        // Members' clocks may differ, so the revision decides first.
        IEnumerable<FailedAttempt> attempts =
            from pair in current
            where pair.Key != ChainKey.Bytes
            let attempt = Parse(pair, JobJson.Default.FailedAttempt)
            where attempt is { Member: not null, Error: not null }
            orderby pair.ModRevision descending, attempt.At descending
            select attempt;
        return new FailureHistory([.. attempts], [.. chain?.Exceptions ?? []]);
    }

    private static RequestOp Put<T>(EtcdKey key, T value, JsonTypeInfo<T> type) =>
        TxnParts.Put(key, ByteString.CopyFrom(JsonSerializer.SerializeToUtf8Bytes(value, type)), lease: 0);

    private static T? Parse<T>(KeyValue pair, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize(pair.Value.Span, type);
        }
        catch (JsonException)
        {
            // A key that was edited by hand must not hide the job, whose status has the last error too.
            return null;
        }
    }
}
