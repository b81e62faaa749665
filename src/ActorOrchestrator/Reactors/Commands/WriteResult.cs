namespace ActorOrchestrator;

/// <summary>The outcome of a write requested through an orchestrator.</summary>
/// <example>
/// <code>
/// if (await orders.PutAsync(Orders, "7", order) is { IsDone: true })
/// </code>
/// <code>
/// return await orders.PutAsync(Orders, "7", order) switch
/// {
///     WriteResult.Done => Results.Ok(),
///     var not => Results.Problem($"{not}"),
/// };
/// </code>
/// </example>
public abstract record WriteResult
{
    private WriteResult()
    {
    }

    /// <summary>Whether the store has the requested state.</summary>
    public bool IsDone => this is Done;

    /// <summary>The store has the requested state.</summary>
    /// <param name="Revision">The revision at which it had that state.</param>
    /// <param name="HasChanged">False if it had that state already, and nothing was written.</param>
    public sealed record Done(long Revision, bool HasChanged) : WriteResult;

    /// <summary>Nothing was written.</summary>
    /// <param name="Code">Such as AO-ORC-0109; or that of <see cref="Patch.Abort"/>.</param>
    /// <param name="Message">Why, and what to do.</param>
    public sealed record Refused(string Code, string Message) : WriteResult
    {
        /// <summary>The code and the message.</summary>
        public override string ToString() => $"{Code}  {Message}";
    }

    /// <summary>The write may have been applied, or may still be: read the key with <c>GetAsync</c> before you
    /// retry.</summary>
    /// <param name="Code">AO-ORC-0105, AO-TXN-3003, or the code of the failed etcd request.</param>
    /// <param name="Message">Why it is not known.</param>
    public sealed record Unknown(string Code, string Message) : WriteResult
    {
        /// <summary>The code and the message.</summary>
        public override string ToString() => $"{Code}  {Message}";
    }
}
