using System.Diagnostics;

namespace Benchmarks.Jobs;

/// <summary>Where and when instances have run, as they report it themselves. Thread-safe.</summary>
internal sealed class Witness
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (string Member, long At)> _starts = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Member, string Id), long> _stops = [];

    public void Add(string member, string id, bool isRunning, long at)
    {
        lock (_gate)
        {
            if (!isRunning)
            {
                _stops[(member, id)] = at;
            }
            else if (at > _starts.GetValueOrDefault(id).At)
            {
                _starts[id] = (member, at);
            }
        }
    }

    /// <summary>The member that has started it last.</summary>
    public string MemberOf(string id)
    {
        lock (_gate)
        {
            return _starts[id].Member;
        }
    }

    /// <summary>Waits until an instance has started on another member than the given one.</summary>
    /// <returns>The timestamp of that start.</returns>
    public Task<long> StartedAsync(string id, string? notOn = null) => UntilAsync(
        () => _starts.TryGetValue(id, out (string Member, long At) start)
            && !start.Member.Equals(notOn, StringComparison.Ordinal) ? start.At : 0,
        $"{id} did not start");

    /// <summary>Waits until any instance has started on another member than the given one.</summary>
    public Task AnyStartedAsync(string notOn) => UntilAsync(
        () => _starts.Values.FirstOrDefault(start => !start.Member.Equals(notOn, StringComparison.Ordinal)).At,
        $"No job left {notOn}");

    /// <summary>Waits until the jobs whose ids count from 0 have started.</summary>
    /// <returns>The timestamp of the last start.</returns>
    public async Task<long> AllStartedAsync(int count)
    {
        long last = 0;
        for (int i = 0; i < count; i++)
        {
            last = Math.Max(last, await StartedAsync($"{i}"));
        }

        return last;
    }

    /// <returns>The timestamp at which an instance has stopped.</returns>
    public Task<long> StoppedAsync(string id, string member) =>
        UntilAsync(() => _stops.GetValueOrDefault((member, id)), $"{id} did not stop on {member}");

    /// <returns>Null if the instance has reported no stop.</returns>
    public long? StoppedAt(string id, string member)
    {
        lock (_gate)
        {
            return _stops.TryGetValue((member, id), out long at) ? at : null;
        }
    }

    private async Task<long> UntilAsync(Func<long> timestamp, string otherwise)
    {
        for (long start = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(start) < Timeout; await Task.Delay(Poll))
        {
            lock (_gate)
            {
                if (timestamp() is > 0 and var at)
                {
                    return at;
                }
            }
        }

        throw new TimeoutException($"{otherwise} within {Timeout.TotalSeconds} s.");
    }
}
