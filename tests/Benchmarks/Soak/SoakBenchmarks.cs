namespace Benchmarks.Soak;

/// <summary>Long runs that show whether anything grows. The exit code is 1 if something does.</summary>
internal static class SoakBenchmarks
{
    private const string Short = "--short";
    private const double AllowedGrowth = 1.2;

    private static readonly string[] Rows = ["saves", "members", "etcd"];

    /// <param name="arguments">Rows, all if none is named; <c>--short</c> makes each take about a minute.</param>
    public static async Task<int> RunAsync(string[] arguments)
    {
        bool isShort = arguments.Contains(Short, StringComparer.Ordinal);
        string[] names = [.. arguments.Where(argument => argument is not Short)];
        if (names.Except(Rows, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            await Console.Error.WriteLineAsync($"Unknown row '{unknown}'. The rows are {string.Join(", ", Rows)}.");
            return 2;
        }

        bool isFlat = true;
        foreach (string name in names is [] ? Rows : names)
        {
            Console.WriteLine(name);
            DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-soak-");
            try
            {
                isFlat &= Judge(await RunAsync(name, folder.FullName, isShort), judgesTimings: !isShort);
            }
            finally
            {
                folder.Delete(recursive: true);
            }
        }

        return isFlat ? 0 : 1;
    }

    private static async Task<List<Sample>> RunAsync(string name, string folder, bool isShort)
    {
        if (name is "saves")
        {
            // The short form ends before memory and disk have leveled off, so it only shows that no save is lost.
            return await PrintAsync(SavesRow.RunAsync(
                folder, saves: isShort ? 100_000 : 50_000_000, jobs: 1_000, parts: isShort ? 1 : 10));
        }

        await using var churn = new ChurnRow(folder) { JudgesMemory = !isShort };
        return await PrintAsync(churn.RunAsync(
            isRealEtcd: name is "etcd", parts: isShort ? 5 : 10, TimeSpan.FromSeconds(isShort ? 5 : 150)));
    }

    private static async Task<List<Sample>> PrintAsync(IAsyncEnumerable<Sample> run)
    {
        List<Sample> samples = [];
        await foreach (Sample sample in run)
        {
            if (samples is [])
            {
                Console.WriteLine(string.Concat(sample.Readings.Select(reading => $"{reading.Name,16}")));
            }

            samples.Add(sample);
            Console.WriteLine(string.Concat(sample.Readings.Select(reading => $"{reading.Value,16:#,0.#}")));
        }

        return samples;
    }

    // The first part warms up. Each later quantity is compared between the first and the second half of the rest.
    private static bool Judge(List<Sample> samples, bool judgesTimings)
    {
        bool isFlat = true;
        int half = (samples.Count - 1) / 2;
        for (int i = 0; half > 0 && i < samples[0].Readings.Length; i++)
        {
            Reading[] readings = [.. samples.Skip(1).Select(sample => sample.Readings[i])];
            if (readings[0] is { Slack: { } slack } first && (judgesTimings || !first.IsTiming))
            {
                double early = readings[..half].Max(reading => reading.Value);
                double late = readings[half..].Max(reading => reading.Value);
                bool grows = late > (early * AllowedGrowth) + slack;
                Console.WriteLine($"  {first.Name}: {early:0.#}, then {late:0.#}: {(grows ? "GROWS" : "flat")}");
                isFlat &= !grows;
            }
        }

        return isFlat;
    }
}
