using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Authentication;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Api.Member;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Calls the API of members, for dashboards and for <c>ao</c>. Thread-safe.</summary>
/// <param name="connect">Makes a client for one call.</param>
/// <param name="secret">Its token is shown to a member that asks for it.</param>
/// <param name="time">The clock.</param>
internal sealed class MemberClient(Func<HttpClient> connect, ClusterSecret secret, TimeProvider time)
{
    public const string SilentCode = "AO-API-9505";

    /// <summary>Where <c>ao node</c> has its routes, and where applications have them by default.</summary>
    private static readonly ImmutableArray<string> UsualPaths = ["", "/ao"];

    private readonly ConcurrentDictionary<string, string> _pathAt = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _wantsToken = new(StringComparer.Ordinal);

    /// <summary>Whether the token may travel in plaintext beyond loopback.</summary>
    public bool Insecure { get; init; }

    /// <summary>Where the members have mapped the dashboard, which is tried first; empty for the root.</summary>
    public string Path { get; set; } = "";

    public TimeSpan ReadTimeout { get; init; } = Limits.StatusWait;

    public TimeSpan CommandTimeout { get; init; } = Limits.CommandWait;

    /// <summary>Reads a route, at the first path at which the member has the API.</summary>
    /// <exception cref="ApiException">It does not answer, or refuses.</exception>
    public async Task<T> GetAsync<T>(
        ClusterMember member, string route, JsonTypeInfo<T> contract, CancellationToken stop)
    {
        string? firstFault = null;
        foreach (string path in UsualPaths.Insert(0, Path).Insert(0, PathOf(member)).Distinct(StringComparer.Ordinal))
        {
            try
            {
                T answer = await SendAsync(member, HttpMethod.Get, path + DashboardApi.Root + route, contract, stop);
                Remember(member, path);
                return answer;
            }
            catch (InvalidDataException noApi)
            {
                firstFault ??= noApi.Message;
            }
        }

        throw Silent(firstFault ?? "");
    }

    /// <summary>Sends a command once, to the path at which the member was last read.</summary>
    /// <exception cref="ApiException">It does not answer, or refuses.</exception>
    public async Task<NodeAnswer> DoAsync(ClusterMember member, string route, CancellationToken stop)
    {
        try
        {
            return await SendAsync(
                member, HttpMethod.Post, PathOf(member) + DashboardApi.Root + route, ApiJson.Default.NodeAnswer, stop);
        }
        catch (InvalidDataException noApi)
        {
            throw Silent(noApi.Message);
        }
    }

    private string PathOf(ClusterMember member) => _pathAt.GetValueOrDefault(member.Address, Path);

    private void Remember(ClusterMember member, string path)
    {
        if (_pathAt.Count > 2 * Limits.Members)
        {
            _pathAt.Clear(); // Free ports make a new address at each restart.
            _wantsToken.Clear();
        }

        _pathAt[member.Address] = path;
    }

    /// <exception cref="InvalidDataException">Something else than the API answers at this path.</exception>
    private async Task<T> SendAsync<T>(
        ClusterMember member, HttpMethod method, string path, JsonTypeInfo<T> contract, CancellationToken stop)
    {
        // On Unix a path alone is an absolute URI too, and a member of an Akka.Cluster publishes akka.tcp://.
        if (!Uri.TryCreate(member.Address.TrimEnd('/') + path, UriKind.Absolute, out Uri? uri)
            || uri.Scheme is not ("http" or "https"))
        {
            throw Silent(
                "it publishes no API address; an application needs the dashboard and options.Advanced.Address");
        }

        TimeSpan wait = method == HttpMethod.Get ? ReadTimeout : CommandTimeout;
        using var deadline = new CancellationTokenSource(wait, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        using HttpClient http = connect();
        try
        {
            using HttpResponseMessage response = await SendSignedInAsync(http, member, method, uri, either.Token);
            return response.IsSuccessStatusCode
                ? Checked(member, await response.Content.ReadFromJsonAsync(contract, either.Token), uri)
                : throw await RefusalAsync(response, uri, either.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw Silent(FormattableString.Invariant($"no answer within {wait.TotalSeconds} s"));
        }
        catch (JsonException other)
        {
            throw new InvalidDataException($"{uri} is not the API of a member", other);
        }
        catch (HttpRequestException failure) when (failure.InnerException is AuthenticationException untrusted)
        {
            throw Silent($"{untrusted.Message.TrimEnd('.')}. For a private CA, `ao` has --cacert");
        }
        catch (Exception failure)
            when (failure is not (ApiException or InvalidDataException or OperationCanceledException or EtcdException))
        {
            // Handlers that the host adds to every client, such as those for resilience, throw types of their own.
            throw Silent(failure.Message.TrimEnd('.'));
        }
    }

    // A member whose host has its own authorization gets the credentials of the named client, and never the token.
    private async Task<HttpResponseMessage> SendSignedInAsync(
        HttpClient http, ClusterMember member, HttpMethod method, Uri uri, CancellationToken stop)
    {
        if (!_wantsToken.ContainsKey(member.Address))
        {
            HttpResponseMessage response = await SendOnceAsync(token: null);
            if (response.StatusCode is not HttpStatusCode.Unauthorized || !await AsksForTokenAsync(response, stop))
            {
                return response;
            }

            response.Dispose();
        }

        if (uri.Scheme is "http" && !Insecure && !LoopbackHosts.Contains(uri.IdnHost))
        {
            throw Silent("it needs the token, which would travel in plaintext. Use https, or `ao --insecure`");
        }

        _wantsToken[member.Address] = true;
        return await SendOnceAsync(secret.Read().Token);

        async Task<HttpResponseMessage> SendOnceAsync(string? token)
        {
            using var request = new HttpRequestMessage(method, uri);
            request.Headers.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
            Addressee.Name(request, member.Member, member.Incarnation);
            return await http.SendAsync(request, stop);
        }
    }

    // The body is buffered, and reading it as text leaves it readable.
    private static async Task<bool> AsksForTokenAsync(HttpResponseMessage response, CancellationToken stop) =>
        (await response.Content.ReadAsStringAsync(stop)).Contains(Callers.RefusalCode, StringComparison.Ordinal);

    // Members of 0.2.0 answer whoever is meant, and so does a load balancer. Each command reads the status first.
    private static T Checked<T>(ClusterMember member, T? answer, Uri uri) => answer switch
    {
        null or NodeStatus { Trees.IsDefault: true } =>
            throw new InvalidDataException($"{uri} is not the API of a member"),
        NodeStatus other when !member.Member.Equals(other.Member, StringComparison.Ordinal) =>
            throw Silent($"{other.Member} answers there"),
        _ => answer,
    };

    private static async Task<Exception> RefusalAsync(HttpResponseMessage response, Uri uri, CancellationToken stop) =>
        response.Content.Headers.ContentType?.MediaType is Answers.ProblemType
        && await response.Content.ReadFromJsonAsync(ApiJson.Default.NodeProblem, stop) is { Code: not null } problem
            ? new ApiException(problem.Code, problem.Title) { Problem = problem }
            : new InvalidDataException(
                FormattableString.Invariant($"{uri} answers with status {(int)response.StatusCode}"));

    private static ApiException Silent(string why) => new(SilentCode, why, StatusCodes.Status502BadGateway);
}
