using ActorOrchestrator.DataMigration.MySql.Tests.Source;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

/// <summary>One random history, migrated with an interrupted copy, backlogs and a crash.</summary>
internal static class DifferentialRun
{
    public static async Task RunAsync(LocalServer source, LocalServer target, int seed)
    {
        var random = new Random(seed);
        await using Subtask subtask = await Subtask.OnAsync(source, target, "DO 0");
        await using RandomHistory history = await RandomHistory.OpenAsync(source, subtask.Name, random);
        try
        {
            await RunAsync(subtask, history, random);
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"{failure.Message}\n{string.Join(";\n", history.Ddls)}", failure);
        }
    }

    private static async Task RunAsync(Subtask subtask, RandomHistory history, Random random)
    {
        async Task CrashAsync()
        {
            int steps = random.Next(1, 4);
            await subtask.RunUntilAsync(_ => --steps is 0);
            await subtask.KillAsync();
            history.Ddls.Add("-- crashed");
        }

        async Task CompareAsync()
        {
            await subtask.AssertMirroredAsync();
            Assert.DoesNotContain(subtask.Status.Warnings, text => text.Contains("ao task verify"));
            history.Ddls.Add("-- compared");
        }

        // The task never learns how the keys of these tables came about.
        await history.CreateTablesAsync(4);
        await history.PlayAsync(10);
        await CrashAsync();
        Array.ForEach(Directory.GetDirectories(subtask.Folder), dump => Directory.Delete(dump, recursive: true));
        await history.PlayAsync(20);
        await CompareAsync();

        await history.CreateTablesAsync(1);
        await history.PlayAsync(30);
        await CrashAsync();
        await history.PlayAsync(60);
        await CompareAsync();

        await history.PlayAsync(10);
        await CompareAsync();
    }
}
