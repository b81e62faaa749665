namespace ActorOrchestrator.Cli.Dev;

/// <summary>The work that <c>ao dev</c> gives its cluster.</summary>
internal interface IDevJob
{
    /// <summary>What is merged, as the object of a sentence.</summary>
    string Subject { get; }

    /// <summary>All events that there will be, for all tasks.</summary>
    long EventCount { get; }

    /// <summary>The events of each source, for one task.</summary>
    ImmutableSortedDictionary<string, long> EventsBySource { get; }

    /// <summary>Whether all events have happened.</summary>
    bool IsFed { get; }

    /// <summary>Adds the sources and starts the tasks.</summary>
    /// <exception cref="CliException">AO-CLI-9111: the cluster refuses one.</exception>
    Task StartAsync(IEtcdClient etcd, CancellationToken stop);

    /// <summary>Lets the events happen, with a pause after each part.</summary>
    Task FeedAsync(IEtcdClient etcd, TimeSpan pace, CancellationToken stop);

    /// <summary>Compares every merged row with its source; returns their number and the first differences.</summary>
    Task<(int Rows, ImmutableArray<string> Faults)> CompareAsync(CancellationToken stop);
}
