using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard;

/// <summary>A request is refused. The API answers it with problem details.</summary>
/// <param name="code">Of the catalogue.</param>
/// <param name="message">What is wrong.</param>
/// <param name="status">Of HTTP; 409 if it may be possible at another time or at another member.</param>
internal sealed class ApiException(string code, string message, int status = StatusCodes.Status409Conflict)
    : Exception(message)
{
    public string Code { get; } = code;

    public int Status { get; } = status;

    /// <summary>What another member has answered, if the refusal is its own.</summary>
    public NodeProblem? Problem { get; init; }

    /// <param name="kind">Such as <c>source</c>.</param>
    /// <param name="name">What was asked for.</param>
    public static ApiException Missing(string kind, string name) =>
        new("AO-API-9503", $"There is no {kind} {name}.", StatusCodes.Status404NotFound);

    public static ApiException Invalid(string message) =>
        new("AO-API-9504", message, StatusCodes.Status400BadRequest);
}
