using System.Text.Encodings.Web;
using System.Text.Json;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace ActorOrchestrator.EtcdServer.Gateway;

/// <summary>Writes what the gateway answers: a message or an error.</summary>
/// <remarks><para>etcd 3.6 has renamed the fields of errors, and clients read those of the etcd that they were written
/// for. So an error has the fields of both: <c>error</c>, <c>grpc_code</c>, <c>http_code</c> and <c>http_status</c> are
/// those of 3.4 and 3.5.</para></remarks>
internal static class GatewayAnswer
{
    private const string Json = "application/json";

    /// <summary>How all JSON is written.</summary>
    /// <remarks><para>The answer is no part of a page, so only JSON's own signs are escaped.</para></remarks>
    public static JsonWriterOptions Options { get; } =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Answers with one message.</summary>
    public static void WriteMessage(Exchange exchange, IMessage message)
    {
        Begin(exchange, GrpcStatusCode.OK);
        using var output = new Utf8JsonWriter(exchange.Output, Options);
        ProtoJson.Write(output, message);
    }

    /// <summary>Answers with an error.</summary>
    public static void WriteError(Exchange exchange, in CallOutcome outcome)
    {
        Begin(exchange, outcome.Status);
        using var output = new Utf8JsonWriter(exchange.Output, Options);
        output.WriteStartObject();
        output.WriteString("error", outcome.Text);
        output.WriteNumber("code", (int)outcome.Status);
        output.WriteString("message", outcome.Text);
        output.WriteEndObject();
    }

    /// <summary>Answers with the error of a stream that has sent nothing.</summary>
    public static void WriteStreamError(Exchange exchange, in CallOutcome outcome)
    {
        Begin(exchange, outcome.Status);
        using var output = new Utf8JsonWriter(exchange.Output, Options);
        output.WriteStartObject();
        output.WritePropertyName("error");
        WriteStreamOutcome(output, outcome);

        // For clients that read every answer with a bad HTTP status alike.
        output.WriteNumber("code", (int)outcome.Status);
        output.WriteString("message", outcome.Text);
        output.WriteEndObject();
    }

    /// <summary>Writes the head of an answer.</summary>
    public static void Begin(Exchange exchange, GrpcStatusCode status)
    {
        exchange.Response.StatusCode = HttpStatusOf(status);
        exchange.Response.Headers.ContentType = Json;
    }

    /// <summary>Writes the error that ends a stream as an object.</summary>
    public static void WriteStreamOutcome(Utf8JsonWriter output, in CallOutcome outcome)
    {
        int httpStatus = HttpStatusOf(outcome.Status);
        output.WriteStartObject();
        output.WriteNumber("grpc_code", (int)outcome.Status);
        output.WriteNumber("http_code", httpStatus);
        output.WriteString("message", outcome.Text);
        output.WriteString("http_status", ReasonPhrases.GetReasonPhrase(httpStatus));
        output.WriteNumber("code", (int)outcome.Status);
        output.WriteEndObject();
    }

    private static int HttpStatusOf(GrpcStatusCode status) => status switch
    {
        GrpcStatusCode.OK => StatusCodes.Status200OK,
        GrpcStatusCode.InvalidArgument or GrpcStatusCode.FailedPrecondition or GrpcStatusCode.OutOfRange
            => StatusCodes.Status400BadRequest,
        GrpcStatusCode.Unauthenticated => StatusCodes.Status401Unauthorized,
        GrpcStatusCode.PermissionDenied => StatusCodes.Status403Forbidden,
        GrpcStatusCode.NotFound => StatusCodes.Status404NotFound,
        GrpcStatusCode.AlreadyExists or GrpcStatusCode.Aborted => StatusCodes.Status409Conflict,
        GrpcStatusCode.ResourceExhausted => StatusCodes.Status429TooManyRequests,
        GrpcStatusCode.Cancelled => StatusCodes.Status408RequestTimeout,
        GrpcStatusCode.Unimplemented => StatusCodes.Status501NotImplemented,
        GrpcStatusCode.Unavailable => StatusCodes.Status503ServiceUnavailable,
        GrpcStatusCode.DeadlineExceeded => StatusCodes.Status504GatewayTimeout,
        _ => StatusCodes.Status500InternalServerError,
    };
}
