using System.Globalization;
using Benchmarks.Core;

namespace Benchmarks.Jobs;

/// <summary>How many messages one process gets answered by one job on another.</summary>
internal static class MessageRow
{
    private const int Callers = 256;

    public static async IAsyncEnumerable<Figure> RunAsync()
    {
        (double One, double Many) ours = await MeasureAsync(Runner.Orchestrator);
        (double One, double Many) peer = await MeasureAsync(Runner.AkkaCluster);
        yield return new Figure("with its reply, one at a time", ours.One, "1/s") { Peer = peer.One };
        yield return new Figure($"with its reply, {Callers} in flight", ours.Many, "1/s") { Peer = peer.Many };
    }

    private static async Task<(double One, double Many)> MeasureAsync(Runner runner)
    {
        using Service service = await Service.StartAsync(runner);
        string id = service.JobsOf(service.Leader)[0];

        // These are for the compiler.
        await RateAsync(Callers);
        await RateAsync(Callers);
        double many = await RateAsync(Callers);
        return (await RateAsync(1), many);

        async Task<double> RateAsync(int callers) =>
            double.Parse(await service.Follower.CallAsync($"ask {id} {callers}"), CultureInfo.InvariantCulture);
    }
}
