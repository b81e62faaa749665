using ActorOrchestrator.Interop.Tests;
using ActorOrchestrator.Interop.Tests.Chaos;
using ActorOrchestrator.Interop.Tests.Members;
using Xunit.Abstractions;

[assembly: CollectionBehavior(MaxParallelThreads = Lanes.Count)]
[assembly: TestCollectionOrderer("ActorOrchestrator.Interop.Tests.Lanes", "ActorOrchestrator.Interop.Tests")]

namespace ActorOrchestrator.Interop.Tests;

/// <summary>Which test classes run side by side. Most of them wait for leases and elections, so more of them run than
/// a small machine has cores; those that keep processors busy share a lane, and run one after the other.</summary>
public sealed class Lanes : ITestCollectionOrderer
{
    /// <summary>Classes at a time.</summary>
    public const int Count = 3;

    /// <summary>The collection of tests that start many processes or write as fast as they can.</summary>
    public const string Busy = "Busy";

    /// <summary>The collection of tests whose members share jobs, with sessions that must not end by themselves.
    /// </summary>
    public const string Work = "Work";

    // They take longest, so they begin first.
    private static readonly string[] Long =
        [Busy, Work, nameof(SessionLossTests), nameof(MembershipTests), nameof(MemberFaultTests)];

    /// <inheritdoc/>
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(collection => Rank(collection.DisplayName.Split('.')[^1]))
            .ThenBy(collection => collection.DisplayName, StringComparer.Ordinal);

    private static int Rank(string name) => Array.IndexOf(Long, name) is >= 0 and var at ? at : Long.Length;
}
