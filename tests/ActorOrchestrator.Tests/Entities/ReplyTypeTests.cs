using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: a caller gets the reply that the handler has returned, or an error.
/// Method: a reply is stored as one type, and read as another.
/// </summary>
public sealed class ReplyTypeTests
{
    private static readonly Declined NoFunds = new("o1", "no funds");

    [Fact]
    public void A_reply_of_another_type_is_refused_although_its_JSON_fits()
    {
        AssertRefused<Declined, Accepted>(NoFunds, "The handler has returned Declined. Use CallAsync<Declined>");
        AssertRefused<Outcome, Accepted>(NoFunds, "The handler has returned Declined.");
        AssertRefused<object, Accepted>(NoFunds, "The handler has returned Declined.");
        AssertRefused<List<Declined>, Accepted[]>([NoFunds], "The handler has returned List<Declined>.");
        AssertRefused<Payment, Shipment>(Payment.Open, "The handler has returned Payment.");
        AssertRefused<string, long>("12", "The handler has returned String.");
        AssertRefused<long, Payment>(1, "The handler has returned Int64.");
        AssertRefused<long, int>(long.MaxValue, "Int32");
    }

    [Fact]
    public void A_reply_can_be_read_as_any_type_that_holds_the_same_value()
    {
        Assert.Equal(NoFunds, Call<Declined, Outcome>(NoFunds));
        Assert.Equal(NoFunds, Call<Outcome, Declined>(NoFunds));
        Assert.Equal(NoFunds, Call<Declined, object>(NoFunds));
        Assert.Equal([NoFunds], Call<List<Declined>, Declined[]>([NoFunds]));
        Assert.Equal([1L], Call<SortedSet<int>, IReadOnlyList<long>>([1]));
        Assert.Equal(5, Call<int, long?>(5));
        Assert.Equal("""{"order":"o1","reason":"no funds"}""", Call<Declined, JsonElement>(NoFunds).GetRawText());
    }

    [Fact]
    public void A_reply_survives_a_moved_class_a_new_member_and_a_registered_rename()
    {
        var renamed = new Envelopes([MessageCodecs.Of<Refused>("Declined", codec: null)]);

        Assert.Equal(NoFunds, Call<Newer.Declined, Declined>(new("o1", "no funds", Code: 7)));
        Assert.Equal(new Refused("o1", "no funds"), Call<Declined, Refused>(NoFunds, renamed));
    }

    [Fact]
    public void A_reply_that_release_0_5_0_has_stored_without_its_type_is_read() =>
        Assert.Equal(5, new ReplyReader(new Envelopes([])).Read<long>(ByteString.CopyFromUtf8("+5")));

    private static TRead Call<TReturned, TRead>(TReturned reply, Envelopes? caller = null) =>
        new ReplyReader(caller ?? new Envelopes([]), typeof(Declined).Assembly)
            .Read<TRead>(StoredReply.Of(reply, new Envelopes([])));

    private static void AssertRefused<TReturned, TRead>(TReturned reply, string text)
    {
        JobException refusal = Assert.Throws<JobException>(() => Call<TReturned, TRead>(reply));

        Assert.Equal((JobException.MessageTypeCode, true), (refusal.Code, refusal.IsOutcomeUnknown));
        Assert.Contains(text, refusal.Message, StringComparison.Ordinal);
    }

    private enum Payment
    {
        Open,
        Paid,
    }

    private enum Shipment
    {
        Open,
    }

    [JsonDerivedType(typeof(Accepted), "accepted")]
    [JsonDerivedType(typeof(Declined), "declined")]
    private abstract record Outcome;

    private sealed record Accepted(string Order) : Outcome;

    private sealed record Declined(string Order, string Reason) : Outcome;

    private sealed record Refused(string Order, string Reason);

    private static class Newer
    {
        public sealed record Declined(string Order, string Reason, int Code);
    }
}
