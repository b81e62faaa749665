using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Decides which failed messages of a partition store their stack traces. Pure.</summary>
/// <remarks>When a database is down, every message of the backlog fails, and is written again at each attempt. With a
/// stack trace in each, that could fill etcd. The first few show the same cause.</remarks>
internal sealed class StackTraceBudget
{
    private const int MessagesPerPeriod = 20;
    private const int MaxLength = 3_000;

    private static readonly TimeSpan Period = TimeSpan.FromHours(1);

    private TimeSpan _periodEnd;
    private int _left;

    /// <param name="now">A monotonic time.</param>
    /// <returns>Null if none is to be stored.</returns>
    public string? Take(StoredMessage entry, Exception fault, TimeSpan now)
    {
        if (now >= _periodEnd)
        {
            _periodEnd = now + Period;
            _left = MessagesPerPeriod;
        }

        // A failed call is not kept, and an exception that was never thrown adds nothing to the error.
        if (entry.Header is not { Callers: null } header || fault.StackTrace is null)
        {
            return null;
        }

        if (header.StackTrace is null)
        {
            if (_left == 0)
            {
                return null;
            }

            _left--;
        }

        return ExceptionChain.TextOf(fault, MaxLength);
    }
}
