using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Api.Member;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Calls the API of other members.</summary>
/// <param name="clients">Has the client <see cref="DashboardOptions.HttpClientName"/>.</param>
/// <param name="time">The clock.</param>
internal sealed class MemberClient(IHttpClientFactory clients, TimeProvider time)
{
    /// <summary>Where the members have mapped the dashboard; empty for the root.</summary>
    public string Path { get; set; } = "";

    /// <exception cref="ApiException">It does not answer, or refuses.</exception>
    public Task<T> GetAsync<T>(ClusterMember member, string route, JsonTypeInfo<T> contract, CancellationToken stop) =>
        SendAsync(member, HttpMethod.Get, route, contract, Limits.StatusWait, stop);

    /// <exception cref="ApiException">It does not answer, or refuses.</exception>
    public Task<NodeAnswer> DoAsync(ClusterMember member, MemberCommand command, CancellationToken stop) =>
        SendAsync(member, HttpMethod.Post, command.Path, ApiJson.Default.NodeAnswer, Limits.CommandWait, stop);

    private async Task<T> SendAsync<T>(
        ClusterMember member, HttpMethod method, string route, JsonTypeInfo<T> contract, TimeSpan wait,
        CancellationToken stop)
    {
        string url = member.Address.TrimEnd('/') + Path + DashboardApi.Root + route;
        if (!Uri.TryCreate(url, UriKind.Absolute, out Uri? uri) || uri.Scheme is not ("http" or "https"))
        {
            throw Silent("it publishes no HTTP address");
        }

        using var deadline = new CancellationTokenSource(wait, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        using HttpClient http = clients.CreateClient(DashboardOptions.HttpClientName);
        using var request = new HttpRequestMessage(method, uri);
        Addressee.Name(request, member.Member, member.Incarnation);
        try
        {
            using HttpResponseMessage response = await http.SendAsync(request, either.Token);
            return response.IsSuccessStatusCode
                ? await response.Content.ReadFromJsonAsync(contract, either.Token)
                    ?? throw Silent("its answer is empty")
                : throw await RefusalAsync(response, uri, either.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw Silent(FormattableString.Invariant($"no answer within {wait.TotalSeconds} s"));
        }
        catch (JsonException)
        {
            throw Silent($"{uri} is not the API of a member");
        }
        catch (Exception failure) when (failure is not (ApiException or OperationCanceledException))
        {
            // Handlers that the host adds to every client, such as those for resilience, throw types of their own.
            throw Silent(failure.Message.TrimEnd('.'));
        }
    }

    private static async Task<ApiException> RefusalAsync(
        HttpResponseMessage response, Uri uri, CancellationToken stop) =>
        response.Content.Headers.ContentType?.MediaType is Answers.ProblemType
        && await response.Content.ReadFromJsonAsync(ApiJson.Default.NodeProblem, stop) is { Code: not null } problem
            ? new ApiException(problem.Code, problem.Title)
            : Silent(FormattableString.Invariant($"{uri} answers with status {(int)response.StatusCode}"));

    private static ApiException Silent(string why) => new("AO-API-9505", why, StatusCodes.Status502BadGateway);
}
