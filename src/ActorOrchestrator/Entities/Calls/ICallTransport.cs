namespace ActorOrchestrator.Entities.Calls;

/// <summary>Carries frames of direct calls between processes. A frame may be lost or late. Thread-safe.</summary>
internal interface ICallTransport : IAsyncDisposable
{
    /// <summary>By which others reach this process. No earlier or later process has the same one.</summary>
    string Address { get; }

    /// <summary>Returns at once.</summary>
    /// <param name="frame">Up to twice <see cref="CallFrame.FullBytes"/>.</param>
    void Send(string address, byte[] frame);

    /// <summary>Why the last connection to an address has failed; null if that is not known.</summary>
    string? FailureOf(string address);
}
