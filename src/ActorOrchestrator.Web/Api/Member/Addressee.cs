using ActorOrchestrator.Dashboard.Reading;
using Microsoft.AspNetCore.Http;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Dashboard.Api.Member;

/// <summary>Whom a call is meant for. An address does not tell: members on two machines may both publish 127.0.0.1,
/// and the port of a dead member may be taken by one of another cluster, even under the same name.</summary>
internal static class Addressee
{
    private const string MemberHeader = "AO-Member";
    private const string IncarnationHeader = "AO-Incarnation";

    public static void Name(HttpRequestMessage request, string member, string incarnation)
    {
        request.Headers.Add(MemberHeader, Uri.EscapeDataString(member));
        request.Headers.Add(IncarnationHeader, Uri.EscapeDataString(incarnation));
    }

    /// <summary>Refuses a call that names another member or session. One that names nobody is for whoever answers.
    /// </summary>
    public static async ValueTask<object?> RefuseOthersAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        HttpContext http = context.HttpContext;
        var own = OwnMember.Of(http);
        if (Header(MemberHeader) is not "" and var member && !member.Equals(own.Name, StringComparison.Ordinal))
        {
            throw Misdirected($"The member {own.Name} answers at the address of {member}.");
        }

        if (Header(IncarnationHeader) is not "" and var meant)
        {
            string now = (await own.Orchestrator.AskAsync(new GetStatus(), http.RequestAborted)).Incarnation;

            // A member that has lost its session must still be able to say why.
            bool mayRead = now is "" && HttpMethods.IsGet(http.Request.Method);
            if (!mayRead && !meant.Equals(now, StringComparison.Ordinal))
            {
                throw Misdirected($"The {own.Name} that answers does not have the session that was meant.");
            }
        }

        return await next(context);

        string Header(string name) => Uri.UnescapeDataString($"{http.Request.Headers[name]}");
    }

    private static ApiException Misdirected(string why) =>
        new("AO-API-9512", why, StatusCodes.Status421MisdirectedRequest);
}
