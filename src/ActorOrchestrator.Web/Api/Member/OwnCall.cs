using ActorOrchestrator.Dashboard.Reading;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Api.Member;

/// <summary>A request that commands the member in this process.</summary>
internal sealed record OwnCall(OwnMember Own, HttpContext Http, bool? DryRun)
{
    public async Task<NodeAnswer> DoAsync(MemberOrder order, string reactor = "", string? detail = null)
    {
        var command = new MemberCommand(order, DashboardApi.Name(reactor), detail);
        return DryRun is true
            ? NodeAnswer.Preview(command.Preview(Own.Name))
            : await Own.DoAsync(command, Http.Response, Http.RequestAborted);
    }
}
