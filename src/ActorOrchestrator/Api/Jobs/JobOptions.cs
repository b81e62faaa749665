namespace ActorOrchestrator;

/// <summary>How this process runs the jobs of one kind.</summary>
public class JobOptions
{
    internal JobOptions()
    {
    }

    /// <summary>The total weight of the jobs of this kind that this process takes.</summary>
    /// <value>The default is no limit; 0 for a process that only puts jobs and sends messages.</value>
    public int Capacity { get; set; } = int.MaxValue;

    /// <summary>What this process has, such as <c>gpu</c> or <c>region=eu</c>; see
    /// <see cref="JobOptions{TValue}.Needs"/>.</summary>
    public ISet<string> Labels { get; } = new SortedSet<string>(StringComparer.Ordinal);

    /// <summary>How long an instance may take to end after it was asked to. Then <see cref="IJob.Lost"/> fires. If it
    /// still does not end, it keeps the job, and the process is not alive until it does.</summary>
    /// <value>The default is 10 seconds; 1 millisecond to 10 minutes. Keep it below
    /// <see cref="OrchestratorOptions.DrainTimeout"/>.</value>
    public TimeSpan StopTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether a changed value restarts the job. If not, <see cref="IJob{TValue}.Value"/> changes, and an
    /// actor gets <see cref="JobChanged"/>.</summary>
    /// <value>The default is true.</value>
    public bool RestartOnChange { get; set; } = true;

    /// <summary>The pause after a first failure. It doubles with each one that follows within 30 seconds of a start, up
    /// to a minute or this value, whichever is longer.</summary>
    /// <value>The default is 1 second; 1 millisecond to 1 hour.</value>
    public TimeSpan RestartDelay { get; set; } = TimeSpan.FromSeconds(1);
}

/// <summary>How the jobs of one kind are stored, placed and run.</summary>
/// <typeparam name="TValue">What is put for each.</typeparam>
public sealed class JobOptions<TValue> : JobOptions
{
    internal JobOptions()
    {
    }

    /// <summary>Encodes a value in up to 64 KiB.</summary>
    /// <value>The default is null: JSON.</value>
    public ICodec<TValue>? Codec { get; set; }

    /// <summary>How much a job counts, from 1 to 1,000,000. Asked when the job is put.</summary>
    /// <value>The default is 1 for each.</value>
    public Func<TValue, int> Weight { get; set; } = static _ => 1;

    /// <summary>The <see cref="JobOptions.Labels"/> that a process must have to run a job. Asked when the job is put.
    /// </summary>
    /// <value>The default is none.</value>
    public Func<TValue, IEnumerable<string>> Needs { get; set; } = static _ => [];
}
