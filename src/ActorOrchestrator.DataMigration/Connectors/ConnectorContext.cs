using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>The subtask that a source or target is made for.</summary>
public sealed class ConnectorContext
{
    internal ConnectorContext(SubtaskConfig config, long epoch, string folder, TimeProvider time) =>
        (Config, Epoch, Folder, Time) = (config, epoch, folder, time);

    /// <summary>The task's name.</summary>
    public string Task => Config.Task;

    /// <summary>The source's id.</summary>
    public string Source => Config.Source;

    /// <summary>The <c>from</c> section of the source's file.</summary>
    public Upstream From => Config.From;

    /// <summary>The <c>target-database</c> section of the task's file.</summary>
    public TargetDatabase To => Config.To;

    /// <summary>The schema for checkpoints in the target.</summary>
    public string MetaSchema => Config.MetaSchema;

    /// <summary>The <see cref="DownstreamBatch.Epoch"/> of all its batches.</summary>
    public long Epoch { get; }

    /// <summary>A folder on the worker for this subtask alone. It may not exist yet, and outlives the process.
    /// </summary>
    public string Folder { get; }

    /// <summary>The worker's clock.</summary>
    public TimeProvider Time { get; }

    internal SubtaskConfig Config { get; }

    /// <summary>The revision of etcd at which the task was started on this source.</summary>
    internal long StartRevision { get; init; }
}
