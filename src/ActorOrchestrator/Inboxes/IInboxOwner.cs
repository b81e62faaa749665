namespace ActorOrchestrator.Inboxes;

/// <summary>Has the right to handle one inbox, and sends the reads and commits of its <see cref="JobInbox"/>.</summary>
internal interface IInboxOwner
{
    /// <summary>A commit is applied only while the create revision of this key is <see cref="Token"/>.</summary>
    EtcdKey FenceKey { get; }

    long Token { get; }

    EtcdKey CheckpointKey { get; }

    /// <summary>Says how often and when a failed delivery is retried.</summary>
    JobOptions RetryOptions { get; }

    /// <summary>A timer or an answer may have made a read, a commit or a delivery due.</summary>
    void OnInboxChanged();

    /// <param name="delivery">A delivery that takes long; null when a delivery has ended.</param>
    void ReportDelivery(RunningDelivery? delivery);
}
