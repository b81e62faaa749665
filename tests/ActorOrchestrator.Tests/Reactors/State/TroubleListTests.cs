using ActorOrchestrator.Reactors.State;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: each source has at most one trouble, shown with its age.
/// Method: the list alone, with times as values.
/// </summary>
public sealed class TroubleListTests
{
    private readonly TroubleList _list = new();

    [Fact]
    public void Troubles_are_listed_by_source_with_their_age()
    {
        _list.Set(TroubleSource.Txn, TimeSpan.FromSeconds(1), "txn", "");
        _list.Set(TroubleSource.Feed, TimeSpan.FromSeconds(2), "feed", "");

        Assert.Equal(
            [("feed", 3), ("txn", 4)], _list.At(TimeSpan.FromSeconds(5)).Select(one => (one.Code, one.Since.Seconds)));
    }

    [Fact]
    public void Clearing_a_source_leaves_the_others()
    {
        _list.Set(TroubleSource.Txn, TimeSpan.Zero, "txn", "");
        _list.Set(TroubleSource.Feed, TimeSpan.Zero, "feed", "");

        _list.Clear(TroubleSource.Feed);

        Assert.Equal("txn", Assert.Single(_list.At(TimeSpan.Zero)).Code);
    }
}
