using ActorOrchestrator.Cli.Connecting;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>The jobs of <c>--with jobs</c> and <c>--with dm,jobs</c>: each adds its value to a count once a second, and
/// saves the count.</summary>
internal static class CounterJobs
{
    public const string Kind = "counters";
    public const int Count = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public static KeyPrefix Root { get; } = KeyPrefix.Of("/demo/");

    /// <summary>Under an application's root they would add jobs to it, and their members would stand in its election.
    /// </summary>
    /// <exception cref="CliException">AO-CLI-9004: another root was named.</exception>
    public static void RequireOwnRoot(Settings settings)
    {
        if (settings.IsRootGiven && !settings.Root.Text.Equals(Root.Text, StringComparison.Ordinal))
        {
            throw CliException.Usage(
                "AO-CLI-9004", $"root is {settings.Root}, but --with jobs keeps its keys under {Root}.",
                $"Use --root {Root}, or none.");
        }
    }

    public static OrchestratorOptions AddTo(OrchestratorOptions options, KeyPrefix root)
    {
        options.Advanced.Root = root;
        return options.AddJobs<long, long>(Kind, CountAsync, Configure, Codec.Int64);

        static void Configure(JobOptions<long> kind)
        {
            kind.Codec = Codec.Int64;
            kind.Lifetime = JobLifetime.Continuous;
        }
    }

    /// <summary>Every member puts all of them: the same value again changes nothing.</summary>
    public static Task PutAsync(IJobs<long> jobs, CancellationToken stop) => Task.WhenAll(Enumerable.Range(1, Count)
        .Select(number => RetryAsync(
            () => jobs.PutAsync(FormattableString.Invariant($"c{number:00}"), 1, stop))));

    public static async Task RetryAsync(Func<Task> put)
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                await put();
                return;
            }
            catch (JobException failed) when (attempt < Limits.CounterPuts
                && failed.InnerException is EtcdException { Class: ErrorClass.Transient or ErrorClass.Ambiguous })
            {
                // These are among the first calls of a new process. On a busy machine, even its first connection can
                // miss the deadline, and the member would exit. A put is idempotent.
            }
        }
    }

    private static async Task CountAsync(IJob<long, long> job)
    {
        long count = job.Checkpoint;
        while (!job.Stopping.IsCancellationRequested)
        {
            count += job.Value;
            await job.SaveAsync(count);
            await Task.Delay(Pause, job.Time, job.Stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
