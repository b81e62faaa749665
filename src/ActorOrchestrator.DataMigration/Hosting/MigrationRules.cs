using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.DataMigration.Hosting;

/// <summary>Checks options before anything starts, and says all that is wrong at once.</summary>
internal static partial class MigrationRules
{
    private static readonly TimeSpan OneSecond = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan OneDay = TimeSpan.FromDays(1);

    public static MigrationOptions Checked(MigrationOptions options)
    {
        Throw(
        [
            ClusterName.IsMatch(options.Cluster) ? null
                : $"Cluster is \"{options.Cluster}\". Allowed: 1 to 32 characters from a-z, 0-9 and -. For example: "
                    + "\"default\".",
            Between(options.HoldForLast, nameof(options.HoldForLast), TimeSpan.Zero, TimeSpan.FromHours(1)),
            Between(options.FlapLosses, nameof(options.FlapLosses), 0, 8),
            Between(options.FlapWindow, nameof(options.FlapWindow), OneSecond, OneDay),
            Between(options.FlapQuiet, nameof(options.FlapQuiet), OneSecond, OneDay),
            Between(options.MovesPerMinuteMax, nameof(options.MovesPerMinuteMax), 0, 16),
            Between(options.MovesPerTickMax, nameof(options.MovesPerTickMax), 1, 5_000),
            Between(
                options.TransferPauseTimeout, nameof(options.TransferPauseTimeout), OneSecond, TimeSpan.FromHours(1)),
            Between(options.UnlockWait, nameof(options.UnlockWait), OneSecond, TimeSpan.FromMinutes(10)),
            Between(options.StuckAfter, nameof(options.StuckAfter), OneSecond, OneDay),
            Between(options.StartTimeout, nameof(options.StartTimeout), OneSecond, TimeSpan.FromMinutes(10)),
        ]);
        return options;
    }

    public static void Check(MigrationWorkerOptions worker) => Throw(
    [
        worker.Name.Length is > 0 and <= 64 ? null
            : $"Name is \"{worker.Name}\". Allowed: 1 to 64 characters. For example: \"worker-1\".",
        worker.Folder.Length > 0 ? null : "Folder is empty. For example: \"data/worker-1\".",
        Between(worker.Capacity, nameof(worker.Capacity), 1, 1_000),
    ]);

    [GeneratedRegex("^[a-z0-9-]{1,32}$", RegexOptions.CultureInvariant, 1_000)]
    private static partial Regex ClusterName { get; }

    private static string? Between<T>(T value, string name, T least, T most)
        where T : IComparable<T>, IFormattable =>
        value.CompareTo(least) >= 0 && value.CompareTo(most) <= 0
            ? null
            : string.Create(CultureInfo.InvariantCulture, $"{name} is {value}. Allowed: {least} to {most}.");

    private static void Throw(ReadOnlySpan<string?> faults, string options = "options")
    {
        string[] all = [.. faults.ToArray().OfType<string>()];
        if (all.Length > 0)
        {
            throw new ArgumentException(
                $"AO-CFG-4110  The migration cluster options are invalid ({all.Length} errors): "
                + string.Join(' ', all), options);
        }
    }
}
