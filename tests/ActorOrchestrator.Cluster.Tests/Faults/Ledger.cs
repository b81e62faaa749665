using System.Globalization;

namespace ActorOrchestrator.Cluster.Tests.Faults;

/// <summary>Every write of a singleton, in the order in which etcd took it.</summary>
internal sealed class Ledger
{
    private readonly Lock _gate = new();
    private readonly List<Tenure> _tenures = [];
    private long _lastAt = RealTime.Clock.GetTimestamp();
    private long _lastTryAt;

    public Ledger(IEtcdClient etcd) => Following = FollowAsync(etcd);

    /// <summary>Ends only with a failure, or with the client.</summary>
    public Task Following { get; }

    public long Writes { get; private set; }

    public long Refused { get; private set; }

    /// <summary>A new one for each change of the writer or the token.</summary>
    public ImmutableArray<Tenure> Tenures
    {
        get
        {
            lock (_gate)
            {
                return [.. _tenures];
            }
        }
    }

    public Tenure Last => Tenures[^1];

    private async Task FollowAsync(IEtcdClient etcd)
    {
        await using IEtcdWatcher watcher =
            etcd.Watch.Open(new WatchSpec(KeyRange.Prefix(Program.Ledger)) { StartRevision = 1 });
        await foreach (Event change in watcher.ReadAllAsync().SelectMany(batch => batch.Events))
        {
            if (change.Kv.Key.ToStringUtf8() is Program.Ledger)
            {
                string[] parts = change.Kv.Value.ToStringUtf8().Split(' ');
                Note([.. parts.Select(part => long.Parse(part, CultureInfo.InvariantCulture))]);
            }
            else
            {
                (Refused, _lastTryAt) = (Refused + 1, RealTime.Clock.GetTimestamp());
            }
        }
    }

    private void Note(long[] entry)
    {
        lock (_gate)
        {
            if (_tenures is not [.., var last] || (last.Process, last.Token) != (entry[0], entry[1]))
            {
                _tenures.Add(new Tenure(
                    entry[0], entry[1], RealTime.Clock.GetElapsedTime(_lastAt),
                    RealTime.Clock.GetElapsedTime(Math.Max(_lastAt, _lastTryAt))));
            }

            (_lastAt, Writes) = (RealTime.Clock.GetTimestamp(), Writes + 1);
        }
    }

    /// <param name="Process">That has written.</param>
    /// <param name="Token">With which.</param>
    /// <param name="Gap">Since the last write of the one before.</param>
    /// <param name="Vacancy">Since its last attempt, which may have been refused.</param>
    public sealed record Tenure(long Process, long Token, TimeSpan Gap, TimeSpan Vacancy);
}
