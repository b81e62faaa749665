using ActorOrchestrator.Commits;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a store records the newest release that has written to it, and a release that cannot read it does not start.
/// Method: the root in virtual time, on a store with the record of another release.
/// </summary>
public sealed class StoredReleaseTests
{
    private readonly RootStand _root = new(ReactorScope.Member);

    [Theory]
    [InlineData(null)]
    [InlineData("""{"newest":"0.6.0","oldestReader":"0.5.0"}""")]
    public void A_store_without_a_record_or_with_an_older_one_gets_this_release(string? record)
    {
        if (record is not null)
        {
            _root.StoreRelease(record);
        }

        _root.Register();

        Assert.Equal($$"""{"newest":"{{StoredRelease.Own.Newest}}","oldestReader":"0.6.0"}""", _root.Release);
        Assert.Single(_root.Started("tree"));
    }

    [Fact]
    public void A_rollback_to_a_release_that_can_read_the_store_runs_and_keeps_the_newer_record()
    {
        string record = $$"""{"newest":"99.10.0","oldestReader":"{{StoredRelease.Own.Newest}}","later":1}""";
        _root.StoreRelease(record);

        _root.Register();

        Assert.Equal(record, _root.Release);
        Assert.Single(_root.Started("tree"));
    }

    [Theory]
    [InlineData("""{"newest":"99.1.0","oldestReader":"99.0.0"}""")]
    [InlineData("""{"newest":"99.1.0"}""")]
    [InlineData("99.1.0")]
    public void A_release_that_cannot_read_the_store_stops_before_any_tree_starts(string record)
    {
        _root.StoreRelease(record);

        _root.Register();

        Assert.Equal(("AO-TRE-2703", 4), Assert.Single(_root.Failures));
        Assert.Empty(_root.Started("tree"));
        Assert.Equal(record, _root.Release);
    }
}
