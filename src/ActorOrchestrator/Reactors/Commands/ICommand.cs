using System.ComponentModel;

namespace ActorOrchestrator;

/// <summary>A command that can be sent to an orchestrator.</summary>
/// <typeparam name="TReply">The base type of all replies to the command.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ICommand<TReply> : ILocalMessage
    where TReply : class;

/// <summary>An answer to <see cref="OrchestratorProtocol.GetLeader"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ILeaderReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Explain"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IExplainReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.GetSnapshot"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ISnapshotReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.TickNow"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ITickReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Submit"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ISubmitReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.SendInput"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IInputReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Resign"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IResignReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Drain"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IDrainReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.PauseTicks"/> and
/// <see cref="OrchestratorProtocol.ResumeTicks"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IPauseReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Resync"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IResyncReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.GetQuarantine"/> and
/// <see cref="OrchestratorProtocol.ReleaseQuarantine"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IQuarantineReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Subscribe"/> and
/// <see cref="OrchestratorProtocol.Unsubscribe"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ISubscribeReply : ILocalMessage;

/// <summary>A command for one reactor.</summary>
internal interface ITreeCommand : ILocalMessage
{
    /// <summary>Its name; null is the only one.</summary>
    string? Reactor { get; }
}
