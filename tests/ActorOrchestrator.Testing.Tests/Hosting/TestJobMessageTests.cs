using System.Buffers;
using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: a test job refuses the commands and reminders that production refuses, and no others.
/// Method: a <see cref="TestJob{TValue, TCheckpoint}"/> whose actor counts its deliveries.
/// </summary>
public sealed class TestJobMessageTests() : TestKit(RealTime.TestKitSettings("akka.loglevel = WARNING"))
{
    private readonly TestJob<string, long> _job = new("ann");

    [Fact]
    public async Task Registered_messages_are_refused_as_in_production()
    {
        _job.WithMessages(o => o.AddMessage<Guarded>().AddMessage<string>().AddJobClient<string>("ledgers"));
        _job.Start<Tally>(Sys);

        await RefusedAsync("AO-JOB-0320", () => _job.DeliverAsync(Guarded.Of(5)));
        await RefusedAsync("AO-JOB-0320", () => _job.DeliverAsync(42));
        await RefusedAsync("AO-JOB-0302", () => _job.RemindAsync("large", new string('x', 70_000)));
        await RefusedAsync("AO-JOB-0301", () => _job.SaveAsync(1, new JobChanges().Enqueue("ledger", "a", "x")));
        Assert.Empty(_job.Saves);
    }

    [Fact]
    public async Task Registered_messages_pass_through_their_codec()
    {
        _job.WithMessages(o => o.AddMessage(codec: new LowByte()));
        var sent = Guarded.Of(257);

        await _job.CommitAsync(new JobChanges().Enqueue("k", "a", sent).Schedule("r", sent, default));
        _ = _job.DeliverAsync(sent);

        Assert.Equal(Guarded.Of(1), _job.Commands[0].Command);
        Assert.Equal(Guarded.Of(1), _job.Reminders["r"].Message);
        Assert.Equal(Guarded.Of(1), (await _job.ReceiveAsync())!.Message);
    }

    [Fact]
    public async Task Without_a_registration_the_default_codec_refuses_what_it_would_in_production()
    {
        _job.Start<Tally>(Sys);
        JobChanges large = new JobChanges().Schedule("r", new string('x', 1_000_000), default);

        JobException refusal = await Assert.ThrowsAsync<JobException>(() => _job.DeliverAsync(Guarded.Of(5)));
        await RefusedAsync("AO-JOB-0302", () => _job.SaveAsync(1, large));

        Assert.Contains("$.cents", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("WithMessages", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(_job.Saves);
    }

    [Fact]
    public async Task A_message_that_can_only_have_a_codec_of_its_own_is_passed_as_an_object_with_a_warning()
    {
        _job.Start<Tally>(Sys);
        var sent = new WithReference(TestActor);

        await EventFilter.Warning(contains: "IActorRef")
            .ExpectOneAsync(() => _job.CommitAsync(new JobChanges().Enqueue("k", "a", sent)));

        Assert.Same(sent, _job.Commands[0].Command);
    }

    [Fact]
    public async Task A_full_inbox_refuses_a_command()
    {
        _job.Options.InboxLimit = 2;
        Task[] waiting = [_job.DeliverAsync(1), _job.DeliverAsync(2)];

        Assert.Equal("AO-JOB-0330", Assert.Throws<JobException>(() => { _ = _job.DeliverAsync(3); }).Code);

        _job.Start<Tally>(Sys);
        await Task.WhenAll(waiting);
        Assert.Equal([1, 2], _job.Saves);
    }

    [Fact]
    public async Task Invalid_names_are_refused_without_a_registration()
    {
        _job.Start<Tally>(Sys);

        await RefusedAsync("AO-JOB-0302", () => _job.DeliverAsync(1, id: ""));
        await RefusedAsync("AO-JOB-0302", () => _job.RemindAsync("", 1));
        await RefusedAsync("AO-JOB-0302", () => _job.CommitAsync(new JobChanges().CancelReminder("")));
        await RefusedAsync("AO-JOB-0302", () => _job.CommitAsync(new JobChanges().Enqueue("k", "", 1)));
        await RefusedAsync("AO-JOB-0301", () => _job.CommitAsync(new JobChanges().Enqueue("no kind", "a", 1)));
    }

    [Fact]
    public async Task A_repeated_id_is_delivered_only_after_a_failure_or_the_duplicate_window()
    {
        var clock = new HandClock();
        var job = new TestJob<string, long>("ann") { Time = clock };
        job.Start<Tally>(Sys);
        await RefusedAsync("AO-JOB-0331", () => job.DeliverAsync("throw", "a"));

        await job.DeliverAsync(1, "a");
        clock.Advance(job.Options.DuplicateWindow);
        await job.DeliverAsync(1, "a");
        Assert.Equal([1], job.Saves);

        clock.Advance(job.Options.DuplicateWindow);
        await job.DeliverAsync(1, "a");
        Assert.Equal([1, 2], job.Saves);
    }

    [Fact]
    public void A_value_that_could_not_be_put_is_refused()
    {
        string large = new('x', 70_000);

        Assert.Equal("AO-JOB-0302", Assert.Throws<JobException>(() => TestJob.Of(large)).Code);
        Assert.Equal("AO-JOB-0302", Assert.Throws<JobException>(() => _job.Change(large)).Code);
    }

    private static async Task RefusedAsync(string code, Func<Task> call) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<JobException>(call)).Code);

    private sealed record WithReference(IActorRef ReplyTo);

    private sealed record Guarded
    {
        public int Cents { get; private init; }

        public static Guarded Of(int cents) => new() { Cents = cents };
    }

    private sealed class LowByte : ICodec<Guarded>
    {
        public void Write(Guarded value, IBufferWriter<byte> to) => to.Write([unchecked((byte)value.Cents)]);

        public Guarded Read(ReadOnlySpan<byte> from) => Guarded.Of(from[0]);
    }

    private sealed class Tally : ReceiveActor
    {
        public Tally(IJob<string, long> job) => Receive<IDelivery>(delivery => RunTask(() => delivery.Message is "throw"
            ? throw new InvalidOperationException("It was asked to throw.")
            : job.SaveAsync(job.LastCheckpoint + 1, delivery)));
    }
}
