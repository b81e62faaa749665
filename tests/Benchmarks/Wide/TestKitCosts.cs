using ActorOrchestrator;
using ActorOrchestrator.Testing;
using Benchmarks.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Benchmarks.Wide;

/// <summary>What a user's tests wait for.</summary>
internal static class TestKitCosts
{
    private static readonly TimeSpan Year = TimeSpan.FromDays(366);

    public static async IAsyncEnumerable<ItemCost> OfRemindersAsync(int count)
    {
        double apart = await AdvanceAsync(i => TimeSpan.FromMinutes(60 + i));
        double together = await AdvanceAsync(_ => TimeSpan.FromHours(1));
        yield return new("AdvanceCalendarAsync, a reminder at its own time", "ms", apart, together, "set at one time");

        async Task<double> AdvanceAsync(Func<int, TimeSpan> delay)
        {
            await using TestHosts hosts = await StartAsync(kinds: 1, "a");
            await WideHost.EachAsync(count, i => hosts.Entities<Cart>()[$"{i}"].CallAsync(new RingAfter(delay(i))));
            return await Rounds.MillisecondsAsync(() => hosts.AdvanceCalendarAsync(TimeSpan.FromDays(2))) / count;
        }
    }

    /// <summary>A test uses one kind, and the application has others.</summary>
    public static async Task<IReadOnlyList<WideRow>> OfKindsAsync()
    {
        string[] names =
        [
            "test kit: two hosts, until all kinds run", "AdvanceCalendarAsync, a year with a monthly reminder",
            "test kit: a kill and a call", "test kit: disposal",
        ];
        double[] ten = await MeasureAsync(kinds: 10);
        double[] one = await MeasureAsync(kinds: 1);
        return [.. names.Select((name, i) => new WideRow(name, "ms", one[i], ten[i], one[i], "one kind instead of ten"))];
    }

    private static Task<double[]> MeasureAsync(int kinds) =>
        Rounds.MediansAsync(7, async () =>
        {
            TestHosts hosts = null!;
            double start = await Rounds.MillisecondsAsync(async () =>
            {
                hosts = await StartAsync(kinds, "a", "b");
                await hosts.Entities<Cart>("kind0")["ann"].CallAsync(new RingMonthly());
                await hosts.AdvanceCalendarAsync(TimeSpan.Zero);
            });
            double year = await Rounds.MillisecondsAsync(() => hosts.AdvanceCalendarAsync(Year));
            double kill = await Rounds.MillisecondsAsync(async () =>
            {
                await hosts.KillAsync(await hosts.WhereIsAsync("ann", "kind0"));
                await hosts.Entities<Cart>("kind0")["ann"].CallAsync(new Add());
            });
            return [start, year, kill, await Rounds.MillisecondsAsync(() => hosts.DisposeAsync().AsTask())];
        });

    private static async Task<TestHosts> StartAsync(int kinds, params string[] names)
    {
        var hosts = new TestHosts(services => services.AddSingleton<Tally>().AddActorOrchestrator("app", options =>
        {
            options.UseEtcd("http://127.0.0.1:1"); // The test kit replaces it.
            for (int kind = 0; kind < kinds; kind++)
            {
                options.AddEntities<CartActor, Cart>($"kind{kind}");
            }
        }));
        await hosts.StartAsync(names);
        return hosts;
    }
}
