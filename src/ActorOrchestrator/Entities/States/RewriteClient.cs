using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Entities.States;

/// <summary>Has the partitions store all states of a kind in one version. One instance is for one run.</summary>
internal sealed class RewriteClient(EntityCallClient calls, int version)
{
    private const int OrdersAtOnce = 128;

    private long _rewritten;
    private long _failed;
    private JobException? _firstFailure;

    /// <returns>How many were rewritten, once a whole scan has found no other version.</returns>
    /// <exception cref="JobException">Some could not be rewritten.</exception>
    public async Task<long> RunAsync(CancellationToken cancel)
    {
        while (await RewriteOnceAsync(cancel).ConfigureAwait(false))
        {
            if (_firstFailure is { } first)
            {
                throw new JobException(
                    first.Code,
                    $"{ListText.CountOf(_failed, "state")} of {calls.Kind.Name} could not be rewritten, and "
                        + $"{_rewritten} were. The first failure: {first.Message}",
                    cause: first);
            }
        }

        return _rewritten;
    }

    /// <returns>Whether a state had another version.</returns>
    private async Task<bool> RewriteOnceAsync(CancellationToken cancel)
    {
        bool hasFound = false;
        await foreach (string[] ids in FindOtherVersionsAsync(cancel).ConfigureAwait(false))
        {
            hasFound = true;
            JobException?[] failures =
                await Task.WhenAll(ids.Select(id => TryRewriteAsync(id, cancel))).ConfigureAwait(false);
            _firstFailure ??= failures.OfType<JobException>().FirstOrDefault();

            // With no host, or no etcd, each further group would only wait for the same timeout.
            if (Array.TrueForAll(failures, failure => failure is { IsOutcomeUnknown: true }))
            {
                break;
            }
        }

        return hasFound;
    }

    // The rewrites make etcd compact, so a scan of one revision might never finish.
    private IAsyncEnumerable<string[]> FindOtherVersionsAsync(CancellationToken cancel) =>
        calls.Store.States.ReadPagesAsync(StateScanClient.AnyRevision, cancel)
            .SelectMany(page => page.Where(HasOtherVersion).Select(stored => stored.Id))
            .Chunk(OrdersAtOnce);

    private bool HasOtherVersion(StoredState stored) => JsonVersions.VersionOf(stored.State!.Span, out _) != version;

    private async Task<JobException?> TryRewriteAsync(string id, CancellationToken cancel)
    {
        string wanted = version.ToString(CultureInfo.InvariantCulture);
        Envelope order = EntityOrders.Of(calls.Kind.Name, id, EntityOrders.Rewrite, wanted) with { IsExempt = false };
        try
        {
            if (await calls.OrderAsync(order, cancel).ConfigureAwait(false))
            {
                Interlocked.Increment(ref _rewritten);
            }

            return null;
        }
        catch (JobException failure)
        {
            Interlocked.Increment(ref _failed);
            return failure;
        }
    }
}
