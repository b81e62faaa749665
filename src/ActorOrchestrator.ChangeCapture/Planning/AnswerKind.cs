namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>What the time of an answer tells a <see cref="Pace"/>.</summary>
internal enum AnswerKind
{
    Plain,

    /// <summary>It took many almost empty requests. The time then grows with the amount, as on a slow link, but only
    /// until each partition has a request.</summary>
    Sparse,

    /// <summary>It shared the link with another amount, so the time is only an upper limit.</summary>
    Overlapped,
}
