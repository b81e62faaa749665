using ActorOrchestrator.Testing;
using Akka.Actor;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: each form of a typed handler works, and what the compiler cannot check is refused at the start or at once.
/// Method: one host in the actor system of the test.
/// </summary>
public sealed class TypedEntityTests()
    : TestKit(RealTime.TestKitSettings($"akka.loglevel = WARNING, akka.test.filter-leeway = {RealTime.PatienceText}"))
{
    [Fact]
    public async Task Each_form_of_a_handler_is_awaited_and_the_check_stores_nothing()
    {
        await using TestHosts host = await TestHosts.StartOneAsync(Sys, o => o.AddEntities<Complete, Tally>("t"));
        IEntity<Tally> tally = host.Entities<Tally>()["a"];

        await tally.CallAsync(new Plain());
        await tally.CallAsync(new Later());
        await tally.CallAsync(new ValueLater());
        int[] replies =
        [
            await tally.CallAsync(new Count()), await tally.CallAsync(new CountLater()),
            await tally.CallAsync(new CountValueLater()),
        ];

        Assert.Equal([4, 5, 6], replies);
        await host.AdvanceCalendarAsync(TimeSpan.Zero);
        Assert.Equal("a", Assert.Single(await host.Entities<Tally>().ListPageAsync(10)));
    }

    [Fact]
    public async Task A_host_without_a_handler_or_with_the_wrong_reply_or_without_a_projected_kind_does_not_start()
    {
        Assert.Contains("no handler for Ping", await RefusalAsync(o => o.AddEntities<Lacking, Bell>("b")));
        Assert.Contains("Ping must return Int32", await RefusalAsync(o => o.AddEntities<Mute, Bell>("b")));
        Assert.Contains("has a handler already", await RefusalAsync(o => o.AddEntities<Twice, Bell>("b")));
        Assert.Contains("no entities with the state Bell", await RefusalAsync(o => o.AddProjection<Bells, Bell>("b")));
    }

    [Fact]
    public async Task A_constructor_that_refuses_the_id_of_the_check_causes_only_a_warning()
    {
        await EventFilter.Warning(contains: "handlers of b are not checked").ExpectOneAsync(async () =>
        {
            await using TestHosts host = await TestHosts.StartOneAsync(Sys, o => o.AddEntities<Numbered, Bell>("b"));
            Assert.Equal(7, await host.Entities<Bell>()["7"].CallAsync(new Ping()));
        });
    }

    [Fact]
    public async Task The_untyped_call_refuses_a_command_of_another_kind_before_it_is_stored()
    {
        await using TestHosts host = await TestHosts.StartOneAsync(Sys, o => o.AddEntityClient<Tally>("t"));

        JobException refusal =
            await Assert.ThrowsAsync<JobException>(() => host.Entities<Tally>().EnqueueAsync("a", new Ping()));

        Assert.Contains("Ping is a command for the entities of Bell", refusal.Message, StringComparison.Ordinal);
    }

    private async Task<string> RefusalAsync(Action<OrchestratorOptions> configure) =>
        (await Assert.ThrowsAsync<OptionsValidationException>(() => TestHosts.StartOneAsync(Sys, configure))).Message;

    private sealed record Tally(int Count);

    private sealed record Plain : IEntityCommand<Tally>;

    private sealed record Later : IEntityCommand<Tally>;

    private sealed record ValueLater : IEntityCommand<Tally>;

    private sealed record Count : IEntityCommand<Tally, int>;

    private sealed record CountLater : IEntityCommand<Tally, int>;

    private sealed record CountValueLater : IEntityCommand<Tally, int>;

    private sealed record Bell;

    private sealed record Ping : IEntityCommand<Bell, int>;

    private sealed class Complete : EntityActor<Tally>
    {
        public Complete()
            : base(new Tally(0))
        {
            On<Plain>(_ => Add());
            On(async (Later _) =>
            {
                await AddLaterAsync();
            });
            On((ValueLater _) => new ValueTask(AddLaterAsync()));
            On((Count _) => Add());
            On(async (CountLater _) => await AddLaterAsync());
            On((CountValueLater _) => new ValueTask<int>(AddLaterAsync()));
            if (Id.Length > 2)
            {
                Self.Tell(new Plain());
            }
        }

        private int Add() => (State = new Tally(State.Count + 1)).Count;

        private async Task<int> AddLaterAsync()
        {
            await Task.Yield();
            return Add();
        }
    }

    private sealed class Lacking() : EntityActor<Bell>(new Bell());

    private sealed class Mute : EntityActor<Bell>
    {
        public Mute()
            : base(new Bell()) => On<Ping>(_ => Delete());
    }

    private sealed class Twice : EntityActor<Bell>
    {
        public Twice()
            : base(new Bell())
        {
            On((Ping _) => 1);
            On((Ping _) => 2);
        }
    }

    private sealed class Numbered : EntityActor<Bell>
    {
        public Numbered()
            : base(new Bell())
        {
            int number = int.Parse(Id, provider: null);
            On((Ping _) => number);
        }
    }

    private sealed class Bells : IProjection<Bell>
    {
        public Task ApplyAsync(IReadOnlyList<EntityChange<Bell>> changes, CancellationToken cancel) =>
            Task.CompletedTask;

        public Task SweepAsync(long revision, CancellationToken cancel) => Task.CompletedTask;
    }
}
