namespace ActorOrchestrator;

/// <summary>A command that can be sent to an orchestrator.</summary>
/// <typeparam name="TReply">The base type of all replies to the command.</typeparam>
public interface ICommand<TReply> : ILocalMessage
    where TReply : class;

/// <summary>An answer to <see cref="OrchestratorProtocol.GetLeader"/>.</summary>
public interface ILeaderReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Explain"/>.</summary>
public interface IExplainReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.GetSnapshot"/>.</summary>
public interface ISnapshotReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.TickNow"/>.</summary>
public interface ITickReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Submit"/>.</summary>
public interface ISubmitReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.SendInput"/>.</summary>
public interface IInputReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Resign"/>.</summary>
public interface IResignReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Drain"/>.</summary>
public interface IDrainReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.PauseTicks"/> and
/// <see cref="OrchestratorProtocol.ResumeTicks"/>.</summary>
public interface IPauseReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Resync"/>.</summary>
public interface IResyncReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.GetQuarantine"/> and
/// <see cref="OrchestratorProtocol.ReleaseQuarantine"/>.</summary>
public interface IQuarantineReply : ILocalMessage;

/// <summary>An answer to <see cref="OrchestratorProtocol.Subscribe"/> and
/// <see cref="OrchestratorProtocol.Unsubscribe"/>.</summary>
public interface ISubscribeReply : ILocalMessage;

/// <summary>A command for one reactor.</summary>
internal interface ITreeCommand : ILocalMessage
{
    /// <summary>Its name; null is the only one.</summary>
    string? Reactor { get; }
}
