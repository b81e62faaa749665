using ActorOrchestrator;
using Akka.Actor;
using static Benchmarks.Wide.WideHost;

namespace Benchmarks.Wide;

/// <summary>Jobs, schedules and typed keys through the library.</summary>
internal static class JobCosts
{
    private static readonly KeyFamily<string, Cart> Carts =
        KeySchema.Under(KeyPrefix.Of(Root)).Table<string, Cart>("cart/{id}", Codec.Json<Cart>());

    public static async IAsyncEnumerable<ItemCost> MeasureAsync(int count)
    {
        int schedules = count / 10;
        await using WideHost host = await StartAsync((options, tally) =>
        {
            options.AddJobs<Worker, int>("workers").AddMessage<Peek>().AddMessage<long>().AddMessage<Ring>();
            for (int i = 0; i < schedules; i++)
            {
                options.AddSchedule($"yearly{i}", "0 3 1 1 *", (_, _) =>
                {
                    tally.Add(1);
                    return Task.CompletedTask;
                });
            }
        });
        IJobs<int> jobs = host.Get<IJobs<int>>();
        Tally tally = host.Get<Tally>();
        double put = await host.PutFloorAsync(count, Cart.OfBytes(0));

        // A job is stored, assigned and claimed. A command is stored and acknowledged.
        yield return await CountedAsync("job: PutAsync, until it runs", count, 3, i => jobs.PutAsync($"{i}", i));
        yield return await WriteAsync("job: AskAsync", i => jobs.AskAsync<long>($"{i}", new Peek()));
        yield return await CountedAsync(
            "job: EnqueueAsync, until acknowledged", count, 2, i => jobs.EnqueueAsync($"{i}", new Ring()));
        yield return await WriteAsync("job: GetStatusAsync", i => jobs.GetStatusAsync($"{i}"));
        yield return new("job: ListAsync, each job", CpuUnit, await CpuAsync(count, () => jobs.ListAsync()), put, PutFloor);

        ScheduleClient client = host.Get<ScheduleClient>();
        yield return await CountedAsync(
            "schedule: RunNowAsync, until it runs", schedules, 3, i => client.RunNowAsync($"yearly{i}"));
        IOrchestrator orchestrator = host.Get<IOrchestrator>();
        yield return await WriteAsync("key: PutAsync", i => orchestrator.PutAsync(Carts, $"{i}", Cart.OfBytes(0)).AsTask());
        yield return await WriteAsync("job: DeleteAsync", i => jobs.DeleteAsync($"{i}"));

        async Task<ItemCost> WriteAsync(string what, Func<int, Task> one) =>
            new(what, CpuUnit, await CpuOfEachAsync(count, one), put, PutFloor);

        async Task<ItemCost> CountedAsync(string what, int items, int commits, Func<int, Task> one) => new(
            what, CpuUnit, await CpuAsync(items, () => tally.AwaitAsync(items, () => EachAsync(items, one))),
            commits * put, $"{commits} × {PutFloor}");
    }

    private sealed class Worker : ReceiveActor
    {
        public Worker(IJob<int> job, Tally tally)
        {
            tally.Add(1);
            Receive<Peek>(_ => Sender.Tell(1L));
            ReceiveAsync<Delivery<Ring>>(async delivery =>
            {
                await job.AcknowledgeAsync(delivery);
                tally.Add(1);
            });
        }
    }
}
