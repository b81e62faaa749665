using System.Diagnostics;
using System.Globalization;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Durable;

/// <summary>How fast jobs save that use no commands.</summary>
internal static class SavesRow
{
    private const int WarmUpRounds = 5;
    private const int MeasuredRounds = 9;

    public static async IAsyncEnumerable<Figure> RunAsync(StoreKind kind)
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(kind);
        using var program = new SavesProcess(store);
        List<double> rates = [];
        for (int i = 0; i < WarmUpRounds + MeasuredRounds; i++)
        {
            rates.Add(await program.RateAsync());
        }

        yield return new Figure("saves", Figure.Median(rates.Skip(WarmUpRounds)), "1/s");
    }

    /// <summary>A process of <see cref="SavesProgram"/>. It ends with this one, which closes its input.</summary>
    private sealed class SavesProcess : IDisposable
    {
        private readonly Process _process;

        public SavesProcess(DiskStore store)
        {
            string[] where = store.Server is { } server ? ["etcd", $"{server.Endpoint}"] : ["embedded", store.Folder];
            string program = typeof(SavesProgram).Assembly.Location;
            _process = Process.Start(new ProcessStartInfo("dotnet", [program, SavesProgram.Verb, .. where])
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
