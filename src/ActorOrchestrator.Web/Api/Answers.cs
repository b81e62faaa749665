using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Values and refusals as answers of HTTP.</summary>
internal static class Answers
{
    public const string ProblemType = "application/problem+json";

    /// <summary>A value of a type that <see cref="ApiJson"/> or one of the modules knows.</summary>
    public static IResult Of(object value, params IEnumerable<IWebModule> modules) =>
        Results.Json(value, ApiJson.ContractOf(value.GetType(), modules));

    /// <summary>Why something cannot be done.</summary>
    /// <param name="code">Its line in the catalogue has cause and workaround.</param>
    /// <param name="message">What is wrong; null if the catalogue says it all.</param>
    /// <param name="status">Of HTTP.</param>
    /// <param name="modules">Those whose catalogues may have the code.</param>
    public static IResult Problem(
        string code, string? message = null, int status = StatusCodes.Status409Conflict,
        params IEnumerable<IWebModule> modules)
    {
        AoError line = ErrorIndex.Find(code, modules) ?? new AoError(code, code, message ?? "", "");
        return Problem(line with { Message = message ?? line.Message }, status);
    }

    /// <summary>A line of a catalogue.</summary>
    public static IResult Problem(AoError line, int status) => TypedResults.Json(
        new NodeProblem(
            $"docs/errors.md#{line.Code.ToLowerInvariant()}", line.Message, status, line.Code, line.Cause,
            line.Workaround),
        ApiJson.Default.NodeProblem, ProblemType, status);
}
