using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>
/// Goal: a version handles a command exactly if the command uses no member that the version lacks.
/// Method: one version of a type is encoded, and another one is decoded.
/// </summary>
public sealed class CommandMemberTests
{
    private static readonly Charge Plain = new(900);

    [Fact]
    public void A_command_that_uses_a_new_member_of_any_kind_is_refused_by_its_name()
    {
        AssertWaits(new NewCharge(900, Coupon: null, Quantity: 3), "quantity");
        AssertWaits(new NewCharge(900, Coupon: null, Quantity: 0), "quantity");
        AssertWaits(new NewCharge(900, Coupon: "half"), "coupon");
        AssertWaits(new NewCharge(900, Coupon: null, Day: DayOfWeek.Sunday), "day");
        AssertWaits(new NewCharge(900, Coupon: null, Delay: TimeSpan.FromDays(1)), "delay");
        AssertWaits(new NewCharge(900, Coupon: null) { Tags = ["gift"] }, "tags");
        AssertWaits(new NewCharge(900, Coupon: null) { Limit = 0 }, "limit");
        AssertWaits(new SettableCharge { Cents = 900, Quantity = 0 }, "quantity");
    }

    [Fact]
    public void A_command_whose_new_members_have_their_defaults_is_handled_at_any_depth()
    {
        Assert.Equal(Plain, Send<NewCharge, Charge>(new(900, Coupon: null)));
        Assert.Equal(Plain, Send<SettableCharge, Charge>(new() { Cents = 900 }));
        Assert.Equal([Plain], Send<NewCharge[], Charge[]>([new(900, Coupon: null)]));
    }

    [Fact]
    public void A_waiting_command_keeps_its_value_when_the_default_changes() =>
        Assert.Equal(1, Send<SettableCharge, DoubleCharge>(new() { Cents = 900 }).Quantity);

    [Fact]
    public void The_line_that_the_refusal_prints_declares_a_removal()
    {
        var twice = new DoubleCharge(900, Quantity: 3);

        Assert.EndsWith(
            "add this line to Charge: [JsonIgnore] public object? Quantity => null;",
            Assert.Throws<UnknownMemberException>(() => Send<DoubleCharge, Charge>(twice)).Message,
            StringComparison.Ordinal);
        Assert.Equal(900, Send<DoubleCharge, WithoutQuantity>(twice).Cents);
    }

    [Fact]
    public void A_member_that_this_version_only_computes_is_refused_if_it_has_another_value()
    {
        Assert.Equal(1, Send<DoubleCharge, SingleCharge>(new(900, Quantity: 1)).Quantity);
        Assert.Throws<UnknownMemberException>(() => Send<DoubleCharge, SingleCharge>(new(900, Quantity: 3)));
    }

    [Fact]
    public void The_reply_of_a_job_may_have_more_members_than_its_caller_knows()
    {
        var newer = new Envelopes([MessageCodecs.Of<DoubleCharge>("Charge", codec: null)]);
        var older = new Envelopes([MessageCodecs.Of<Charge>("Charge", codec: null)]);
        var charge = new DoubleCharge(900, Quantity: 3);

        Assert.Equal(Plain, older.Unpack(newer.PackReply(ask: 1, charge)));
        Assert.IsType<JobException>(older.Unpack(newer.Pack(JobAddress.Of("accounts", "ann"), charge)));
    }

    private static TRead Send<TSent, TRead>(TSent command) =>
        new CheckedJson<TRead>(JsonRole.Command).Read(new CheckedJson<TSent>(JsonRole.Command).Encode(command).Span);

    private static void AssertWaits<T>(T command, string member) => Assert.StartsWith(
        $"$ has the member {member}, which Charge lacks",
        Assert.Throws<UnknownMemberException>(() => Send<T, Charge>(command)).Message,
        StringComparison.Ordinal);

    private sealed record Charge(long Cents);

    private sealed record DoubleCharge(long Cents, int Quantity = 2);

    private sealed record SingleCharge(long Cents)
    {
        public int Quantity => Math.Sign(Cents);
    }

    private sealed record NewCharge(
        long Cents, string? Coupon, int Quantity = 1, DayOfWeek? Day = DayOfWeek.Monday, TimeSpan Delay = default)
    {
        public List<string> Tags { get; init; } = [];

        public long Limit { get; init; } = Cents * 2;

        public long Total => Cents * Quantity;
    }

    private sealed class SettableCharge
    {
        public long Cents { get; set; }

        public int Quantity { get; set; } = 1;
    }

    private sealed record WithoutQuantity(long Cents)
    {
        [JsonIgnore]
        [System.Diagnostics.CodeAnalysis.SuppressMessage("Performance", "CA1822", Justification = "The printed line.")]
        public object? Quantity => null;
    }
}
