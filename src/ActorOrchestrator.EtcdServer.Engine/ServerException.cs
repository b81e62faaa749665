namespace ActorOrchestrator.EtcdServer;

/// <summary>The server cannot start, or cannot go on.</summary>
public sealed class ServerException : Exception
{
    internal ServerException(string code, string details, Exception? cause = null)
        : this(Errors.All.First(error => error.Code.Equals(code, StringComparison.Ordinal)), details, cause)
    {
    }

    private ServerException(AoError error, string details, Exception? cause)
        : base($"{error.Code}  {error.Message} {details} {error.Workaround}", cause) =>
        (Code, Reason) = (error.Code, $"{error.Message} {details}".Trim());

    /// <summary>Such as <c>AO-RFT-6002</c>; <c>docs/errors.md</c> explains it.</summary>
    public string Code { get; }

    /// <summary>What is wrong, without the code and without what to do.</summary>
    internal string Reason { get; }
}
