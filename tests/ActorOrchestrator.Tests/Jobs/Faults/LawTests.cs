namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>A law that cannot fail proves nothing. Here the process a has a job first, and b after it.</summary>
public sealed class LawTests
{
    private static readonly TimeSpan Ttl = TimeSpan.FromSeconds(3);

    [Fact]
    public void An_orderly_hand_over_with_messages_breaks_no_law() => Assert.Empty(Broken(
        A(1, Act.Started), A(2, Act.Wrote, 1), A(3, Act.Received, 1), A(4, Act.Saved, 1), A(5, Act.StoppedInOrder, 1),
        Lost(A(6, Act.Ended)), B(7, Act.Started, 1), B(8, Act.Wrote, 2), B(9, Act.Received, 3),
        Sent(Act.Answered, 1), Sent(Act.NotDelivered, 2), Sent(Act.Unknown, 3), Sent(Act.Unknown, 4)));

    [Theory]
    [InlineData(9)]
    [InlineData(10)]
    public void A_later_owner_needs_a_larger_token(long token) =>
        Assert.Contains("TokensGrowWithEachOwner", Broken(A(1, Act.Started), B(2, Act.Started) with { Token = token }));

    [Fact]
    public void A_restart_in_the_same_process_may_keep_its_token() =>
        Assert.Empty(Broken(A(1, Act.Started), A(2, Act.Started) with { Instance = 2 }));

    [Fact]
    public void Not_even_a_frozen_process_may_believe_that_it_holds_the_job_of_another() => Assert.Equal(
        ["OneInstanceHoldsAJob", "OnlyAFrozenProcessIsRefused"],
        Broken(A(1, Act.Started), B(5, Act.Started), B(6, Act.Wrote, 1), A(7, Act.Wrote, 1)));

    [Fact]
    public void A_write_with_an_old_token_is_excused_only_by_a_gap_in_the_heartbeat_around_the_takeover()
    {
        Entry[] late = [A(1, Act.Started), B(5, Act.Started), B(6, Act.Wrote, 1), Lost(A(7, Act.Wrote, 1))];

        Assert.Empty(Broken([.. late, .. Heartbeats(0, 4), .. Heartbeats(7, 8)]));
        Assert.Equal(
            ["OnlyAFrozenProcessIsRefused", "OnlyAFrozenProcessOverlaps"], Broken([.. late, .. Heartbeats(1, 8)]));
    }

    [Fact]
    public void An_actor_that_outlives_the_start_of_its_successor_overlaps_although_it_writes_nothing() => Assert.Equal(
        ["OnlyAFrozenProcessOverlaps"],
        Broken([A(1, Act.Started), B(5, Act.Started), Lost(A(6, Act.Ended)), .. Heartbeats(0, 8)]));

    [Fact]
    public void A_process_that_was_frozen_before_the_constructor_is_still_the_earlier_owner() => Assert.Empty(Broken(
        B(5, Act.Started), B(6, Act.Wrote, 1), B(7, Act.Saved, 1), Lost(A(8, Act.Started))));

    [Fact]
    public void An_instance_may_not_start_from_less_than_was_saved_even_if_the_acknowledgement_came_late() =>
        Assert.Equal(
            ["NoSavedStepIsLost"],
            Broken(A(1, Act.Started), A(2, Act.Wrote, 3), B(5, Act.Started, 2), Lost(A(6, Act.Saved, 3))));

    [Fact]
    public void An_instance_may_not_start_from_a_step_that_nobody_did() =>
        Assert.Equal(["NoStepIsSkipped"], Broken(A(1, Act.Started), A(2, Act.Wrote, 1), B(3, Act.Started, 2)));

    [Fact]
    public void A_step_may_be_repeated_unless_the_instance_said_that_it_stopped_in_order()
    {
        Entry[] repeated = [A(1, Act.Started), A(2, Act.Wrote, 1), B(4, Act.Started), B(5, Act.Wrote, 1)];

        Assert.Empty(Broken(repeated));
        Assert.Equal(["AnOrderlyStopRepeatsNoStep"], Broken([.. repeated, A(3, Act.StoppedInOrder, 1)]));
    }

    [Fact]
    public void A_message_may_not_come_to_two_owners() =>
        Assert.Equal(["NoMessageComesTwice"], Broken(A(1, Act.Received, 1), B(2, Act.Received, 1)));

    [Fact]
    public void A_message_may_not_overtake_an_earlier_one_of_its_sender()
    {
        Assert.Equal(["MessagesKeepTheirOrder"], Broken(A(1, Act.Received, 2), B(2, Act.Received, 1)));
        Assert.Empty(Broken(A(1, Act.Received, 2), B(2, Act.Received, 1) with { Sender = "d" }));
    }

    [Fact]
    public void A_message_that_was_reported_as_not_delivered_may_not_come() =>
        Assert.Equal(["NotDeliveredIsTrue"], Broken(Sent(Act.NotDelivered, 1), A(1, Act.Received, 1)));

    [Fact]
    public void A_message_that_never_came_may_have_no_answer() =>
        Assert.Equal(["AnAnswerFollowsADelivery"], Broken(A(1, Act.Received, 1), Sent(Act.Answered, 2)));

    [Fact]
    public void A_job_runs_only_if_it_does_a_step_while_it_is_held() => Assert.Equal(
        ["job"],
        Laws.NotRunning(
            [B(1, Act.Started), Lost(A(2, Act.Wrote, 1)), B(3, Act.Wrote, 1) with { Job = "other" }],
            ["job", "other"]));

    private static string[] Broken(params Entry[] entries) =>
        [.. Laws.BrokenBy(new History(entries, Ttl)).Select(broken => broken.Law)];

    private static Entry A(int second, Act act, long number = 0) =>
        new(TimeSpan.FromSeconds(second), "a", act, "job", number)
        {
            Instance = 1,
            Token = 10,
            IsHeld = true,
            Sender = act is Act.Received ? "c" : "",
        };

    private static Entry B(int second, Act act, long number = 0) =>
        A(second, act, number) with { Process = "b", Token = 20 };

    private static Entry Lost(Entry entry) => entry with { IsHeld = false };

    private static Entry Sent(Act outcome, long number) => new(TimeSpan.Zero, "c", outcome, "job", number);

    private static IEnumerable<Entry> Heartbeats(int fromSecond, int toSecond) => Enumerable
        .Range(0, (int)(TimeSpan.FromSeconds(toSecond - fromSecond) / History.HeartbeatInterval))
        .Select(beat => new Entry(
            TimeSpan.FromSeconds(fromSecond) + (beat * History.HeartbeatInterval), "a", Act.Heartbeat));
}
