using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Durable;

/// <summary>Whether jobs that use no commands save as fast as in the release before commands.</summary>
internal static class SavesRow
{
    private const int WarmUpRounds = 5;
    private const int MeasuredRounds = 9;

    public static async IAsyncEnumerable<Figure> RunAsync(StoreKind kind)
    {
        string source = SourceTree.PathOf($"Jobs/Durable/{nameof(SavesProgram)}.cs");
        string releasedProgram =
            await ReleasedProgram.V030.BuildAsync(typeof(SavesProgram), [source], "ActorOrchestrator.EtcdServer");
        using DiskStore releasedStore = await DiskStore.ForOneHostAsync(kind);
        using DiskStore currentStore = await DiskStore.ForOneHostAsync(kind);
        using var released = new SavesProcess([releasedProgram], releasedStore);
        using var current = new SavesProcess([typeof(SavesProgram).Assembly.Location, SavesProgram.Verb], currentStore);

        // In turns, so that other work on the machine affects both alike.
        List<(double Released, double Current)> rates = [];
        for (int i = 0; i < WarmUpRounds + MeasuredRounds; i++)
        {
            rates.Add((await released.RateAsync(), await current.RateAsync()));
        }

        rates.RemoveRange(0, WarmUpRounds);
        double peer = Figure.Median(rates.Select(pair => pair.Released));
        yield return new Figure("saves", Figure.Median(rates.Select(pair => pair.Current)), "1/s") { Peer = peer }
            .AtLeast(peer);
    }

    /// <summary>A process of <see cref="SavesProgram"/>. It ends with this one, which closes its input.</summary>
    private sealed class SavesProcess : IDisposable
    {
        private readonly Process _process;

        public SavesProcess(string[] program, DiskStore store)
        {
            string[] where = store.Server is { } server ? ["etcd", $"{server.Endpoint}"] : ["embedded", store.Folder];
            _process = Process.Start(new ProcessStartInfo("dotnet", [.. program, .. where])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            })!;
        }

        public async Task<double> RateAsync()
        {
            await _process.StandardInput.WriteLineAsync();
            string rate = await _process.StandardOutput.ReadLineAsync()
                ?? throw new InvalidOperationException("The program has ended; its error is above.");
            return double.Parse(rate, CultureInfo.InvariantCulture);
        }

        public void Dispose()
        {
            _process.Kill();
            _process.WaitForExit();
            _process.Dispose();
        }
    }
}
