using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.ChangeCapture.Tests.Mapping;

/// <summary>
/// Goal: a change that waits in an inbox during a deploy loses no member of its row.
/// Method: the default codec of messages, with two versions of an entity.
/// </summary>
public sealed class StoredChangeTests
{
    [Fact]
    public void A_renamed_member_of_a_row_is_refused()
    {
        var codec = new CheckedJson<Change<Order>>(isMessage: true);
        var renamed = new CheckedJson<Change<Renamed>>(isMessage: true);
        byte[] stored = codec.Encode(new Change<Order>(ChangeKind.Insert, After: new Order(1, 250))).ToByteArray();

        FormatException refusal = Assert.Throws<FormatException>(() => renamed.Read(stored));

        Assert.StartsWith("$.after lacks amount", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(250, codec.Read(stored).Row.Total);
    }

    private sealed record Order(int Id, int Total);

    private sealed class Renamed
    {
        public int Id { get; private set; }

        public int Amount { get; private set; }
    }
}
