using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Interop.Tests.Golden;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.EtcdServer.Tests.Golden;

/// <summary>
/// Goal: S18: a follower and a member that is alone agree on every answer, event and hash.
/// Method: random steps with all request options, nested transactions, leases, compactions and watches; both in virtual
/// time. A failure names its seed and the step at which they part.
/// </summary>
public sealed class AgreementTests
{
    private const int Steps = 300;

    [Fact]
    public void One_member_and_three_agree_on_random_sequences() => Seeds.ForEach(40, seed =>
    {
        List<GoldenStep> steps = [];
        List<string> expected = OnModel(seed, steps);
        List<string> actual = OnServer(seed, steps);

        for (int i = 0; i < Math.Max(expected.Count, actual.Count); i++)
        {
            Assert.Equal($"{i}: {expected.ElementAtOrDefault(i)}", $"{i}: {actual.ElementAtOrDefault(i)}");
        }
    });

    private static List<string> OnModel(int seed, List<GoldenStep> steps)
    {
        var model = new ModelEtcd(new ModelEtcdOptions { Members = 3 });
        var script = new GoldenScript(seed, new GoldenVersion(new Version(3, 5, 30)));
        return model.Time.Run(async () =>
        {
            await using IEtcdClient client = model.CreateClient("golden", options => options.Endpoints.RemoveAt(0));
            await using var run = new GoldenRun(client);
            while (steps.Count < Steps)
            {
                steps.Add(script.Next());
                script.Learn(await run.TakeAsync(steps[^1]));
            }

            steps.Add(new GoldenStep.Sync());
            await run.TakeAsync(steps[^1]);
            return run.Lines;
        });
    }

    private static List<string> OnServer(int seed, List<GoldenStep> steps)
    {
        var time = new VirtualTime();
        return time.Run(async () =>
        {
            var server = new SimServer(time, new SimDisk(), seed);
            await using IEtcdClient client = server.Connect();
            await using var run = new GoldenRun(client);
            foreach (GoldenStep step in steps)
            {
                await run.TakeAsync(step);
            }

            return run.Lines;
        });
    }
}
