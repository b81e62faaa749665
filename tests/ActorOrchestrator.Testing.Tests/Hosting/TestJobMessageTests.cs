using System.Buffers;
using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: a test job refuses the commands and reminders that production refuses, and no others.
/// Method: a <see cref="TestJob{TValue, TCheckpoint}"/> whose actor counts its deliveries.
/// </summary>
public sealed class TestJobMessageTests() : TestKit("akka.loglevel = WARNING")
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
    public async Task A_message_whose_codec_is_unknown_is_delivered_with_a_warning()
    {
        _job.Start<Tally>(Sys);

        await EventFilter.Warning(contains: "$.cents").ExpectOneAsync(() => _job.DeliverAsync(Guarded.Of(5)));

        Assert.Equal([1], _job.Saves);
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
        _job.Start<Tally>(Sys);
        await RefusedAsync("AO-JOB-0331", () => _job.DeliverAsync("throw", "a"));

        await _job.DeliverAsync(1, "a");
        await _job.DeliverAsync(1, "a");
        Assert.Equal([1], _job.Saves);

        _job.Options.DuplicateWindow = TimeSpan.MinValue;
        await _job.DeliverAsync(1, "a");
        Assert.Equal([1, 2], _job.Saves);
    }

    private static async Task RefusedAsync(string code, Func<Task> call) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<JobException>(call)).Code);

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
