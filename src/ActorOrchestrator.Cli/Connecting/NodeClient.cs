using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Api.Member;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Talks to the API of members.</summary>
/// <param name="timeout">How long an answer may take.</param>
/// <param name="token">Is read when a member wants to see it; null for none.</param>
internal sealed class NodeClient(TimeSpan timeout, ApiToken? token = null) : IDisposable
{
    // Members are reached directly: a proxy of the environment does not know this machine's own ports.
    private readonly HttpClient _http =
        new(new TokenHandler(token) { InnerHandler = new SocketsHttpHandler { UseProxy = false } })
        {
            Timeout = timeout,
        };

    /// <summary>Reads something.</summary>
    /// <param name="member">Whom to ask.</param>
    /// <param name="path">Such as <c>/status</c>.</param>
    /// <param name="contract">Of the answer.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="CliException">AO-CLI-9201: it does not answer; or what the member says.</exception>
    public Task<T> GetAsync<T>(MemberInfo member, string path, JsonTypeInfo<T> contract, CancellationToken stop) =>
        SendAsync(member, HttpMethod.Get, path, contract, stop);

    /// <summary>Asks for something to be done.</summary>
    /// <exception cref="CliException">AO-CLI-9201: it does not answer; or what the member says.</exception>
    public Task<NodeAnswer> PostAsync(MemberInfo member, string path, CancellationToken stop) =>
        SendAsync(member, HttpMethod.Post, path, ApiJson.Default.NodeAnswer, stop);

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private async Task<T> SendAsync<T>(
        MemberInfo member, HttpMethod method, string path, JsonTypeInfo<T> contract, CancellationToken stop)
    {
        // On Unix a path alone is an absolute URI too, and a member of an Akka.Cluster publishes akka.tcp://.
        if (!Uri.TryCreate(member.Address + DashboardApi.Root + path, UriKind.Absolute, out Uri? uri)
            || uri.Scheme is not ("http" or "https"))
        {
            throw Silent(member,
                "it publishes no API address; an application needs the dashboard and OrchestratorOptions.Address");
        }

        try
        {
            using var request = new HttpRequestMessage(method, uri);
            Addressee.Name(request, member.Id, member.Incarnation);
            using HttpResponseMessage response = await _http.SendAsync(request, stop);
            if (!response.IsSuccessStatusCode)
            {
                throw new CliException(await ReadFaultAsync(response, stop));
            }

            return await response.Content.ReadFromJsonAsync(contract, stop) switch
            {
                null => throw Silent(member, "its answer is empty"),

                // Members of 0.2.0 answer whoever is meant. Each command reads the status first.
                NodeStatus other when !member.Id.Equals(other.Member, StringComparison.Ordinal) =>
                    throw Silent(member, $"{other.Member} answers there"),
                var answer => answer,
            };
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw Silent(member, "it did not answer in time");
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or JsonException)
        {
            throw Silent(member, failure.Message.TrimEnd('.'));
        }
    }

    private static async Task<Fault> ReadFaultAsync(HttpResponseMessage response, CancellationToken stop)
    {
        NodeProblem? problem = response.Content.Headers.ContentType?.MediaType is "application/problem+json"
            ? await response.Content.ReadFromJsonAsync(ApiJson.Default.NodeProblem, stop)
            : throw new HttpRequestException($"it answered with {(int)response.StatusCode}");
        int exit = problem!.Code is Fault.NoLeader ? ExitCodes.Unreachable : ExitCodes.Failed;
        return new Fault(problem.Code, problem.Title, problem.Cause, problem.Workaround, exit)
        {
            SaysWhy = !problem.Title.Equals(Catalogue.Find(problem.Code)?.Message, StringComparison.Ordinal),
        };
    }

    private static CliException Silent(MemberInfo member, string why) => new(
        "AO-CLI-9201", $"The member {member.Id} does not answer at {member.Address}: {why}.",
        exit: ExitCodes.Unreachable);
}
