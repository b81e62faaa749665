namespace ActorOrchestrator;

/// <summary>A current problem.</summary>
/// <param name="Code">Such as AO-WAT-2004.</param>
/// <param name="Reason">A human-readable explanation.</param>
/// <param name="IsFatal">Whether the member cannot do its work because of it.</param>
/// <param name="Since">How long the problem has lasted.</param>
public sealed record Trouble(string Code, string Reason, bool IsFatal, TimeSpan Since)
{
    /// <summary>Whether the member is not ready because of it, although a restart would not help.</summary>
    internal bool BlocksReadiness { get; init; }

    /// <summary>The code and the reason.</summary>
    public override string ToString() => $"{Code}  {Reason}";
}
