using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>The member, as its <see cref="LogWriter"/> sees it. Called by any thread.</summary>
internal interface ILogOwner
{
    /// <summary>Sends a message of Raft.</summary>
    void Send(in Message message);

    /// <summary>The log is on the disk up to an entry.</summary>
    void OnFlushed(long term, long index);

    /// <summary>The disk has failed.</summary>
    void OnFailed(Exception failure);
}
