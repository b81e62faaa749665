using ActorOrchestrator.ChangeCapture.Changes;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>A feed's file is invalid, a command is refused, or a feed cannot continue.</summary>
public sealed class FeedException : Exception
{
    internal FeedException(string code, string reason, bool isFinal = true, Exception? cause = null)
        : base(null, cause) => (Code, Reason, IsFinal) = (code, reason, isFinal);

    /// <summary>Such as <c>AO-CAP-8100</c>; the list of errors explains it.</summary>
    public string Code { get; }

    /// <summary>What is wrong, and what to do.</summary>
    public string Reason { get; }

    /// <summary>Each error in the file, with its line; empty for other failures.</summary>
    public ImmutableArray<string> Details { get; internal init; } = [];

    /// <inheritdoc/>
    public override string Message => string.Join(Environment.NewLine, [$"{Code}  {Reason}", .. Details]);

    /// <summary>Whether it needs a person; else time may heal it.</summary>
    internal bool IsFinal { get; }

    /// <summary>How long the sink has asked to be left alone.</summary>
    internal TimeSpan RetryAfter { get; init; }

    /// <summary>Gaps of one kind that stay when their cause is removed. They are stored with the checkpoint.</summary>
    internal ImmutableArray<Gap> Lasting { get; init; } = [];

    internal Finding Finding => new(Code, string.Join(' ', [Reason, .. Details]))
    {
        IsPassing = !IsFinal && Code is not Finding.TlsRefusedCode,
    };
}

/// <summary>Why a feed does not run, or does not run well.</summary>
internal sealed record Finding(string Code, string Reason)
{
    /// <summary>An end of the feed cannot be verified or has no TLS, and the feed does not accept that.</summary>
    public const string TlsRefusedCode = "AO-CAP-8307";

    /// <summary>Whether a check passes despite it.</summary>
    public bool IsWarning { get; init; }

    /// <summary>Whether time may heal it.</summary>
    public bool IsPassing { get; init; }

    /// <summary>A running feed retries after it, but every check refuses it.</summary>
    public bool IsTlsRefusal => Code is TlsRefusedCode;

    /// <summary>The id of the rule that should withhold data and does not, for <see cref="Changes.AcceptedRules"/>.
    /// </summary>
    public string? UnmatchedRule { get; init; }

    public bool IsUnmatchedRule => UnmatchedRule is not null;

    public override string ToString() => $"{Code}  {Reason}";
}
