using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: the guard of a whole prefix has every key of it but the orchestrators' own, and the epochs (8.2, 8.3).
/// Method: the ranges for each place that the reserved keys can have.
/// </summary>
public sealed class TxnPartsTests
{
    [Fact]
    public void The_reserved_keys_are_left_out_of_a_guarded_prefix()
    {
        var reserved = new ReservedKeys(KeyPrefix.Of("/app"), "__ao__");

        Assert.Equal(
            [KeyRange.Between("/app/", "/app/__ao__/"), KeyRange.Between("/app/__ao__0", "/app0"), reserved.EpochRange],
            TxnParts.Around(KeyPrefix.Of("/app"), reserved).AsEnumerable());
        Assert.Equal(
            [KeyRange.Prefix("/app/n/"), reserved.EpochRange],
            TxnParts.Around(KeyPrefix.Of("/app/n"), reserved).AsEnumerable());
    }

    [Fact]
    public void So_they_are_in_the_entire_store()
    {
        var reserved = new ReservedKeys(KeyPrefix.EntireStore(), "__ao__");

        Assert.Equal(
            [KeyRange.Between("\0", "__ao__/"), KeyRange.From("__ao__0"), reserved.EpochRange],
            TxnParts.Around(KeyPrefix.EntireStore(), reserved).AsEnumerable());
    }
}
