using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Values and refusals as answers of HTTP.</summary>
internal static class Answers
{
    public const string ProblemType = "application/problem+json";

    /// <summary>A value of a type that <see cref="ApiJson"/> knows.</summary>
    public static IResult Of(object value)
    {
        JsonTypeInfo contract = ApiJson.Default.GetTypeInfo(value.GetType())
            ?? throw new ArgumentException($"{value.GetType()} is not in {nameof(ApiJson)}.", nameof(value));
        return Results.Json(value, contract);
    }

    /// <summary>Why something cannot be done.</summary>
    /// <param name="code">Its line in the catalogue has cause and workaround.</param>
    /// <param name="message">What is wrong; null if the catalogue says it all.</param>
    /// <param name="status">Of HTTP.</param>
    public static IResult Problem(string code, string? message = null, int status = StatusCodes.Status409Conflict)
    {
        AoError line = ErrorIndex.Find(code) ?? new AoError(code, code, message ?? "", "");
        return Problem(line with { Message = message ?? line.Message }, status);
    }

    /// <summary>A line of a catalogue.</summary>
    public static IResult Problem(AoError line, int status) => TypedResults.Json(
        new NodeProblem(
            $"docs/errors.md#{line.Code.ToLowerInvariant()}", line.Message, status, line.Code, line.Cause,
            line.Workaround),
        ApiJson.Default.NodeProblem, ProblemType, status);
}
