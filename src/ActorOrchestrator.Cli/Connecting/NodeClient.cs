using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Reading;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>The dashboard's client of members, with the errors of the tool.</summary>
internal sealed class NodeClient : IDisposable
{
    private readonly TokenHandler _handler;
    private readonly MemberClient _members;

    /// <param name="timeout">How long an answer may take.</param>
    /// <param name="time">The clock.</param>
    /// <param name="token">Is read when a member wants to see it; null for none.</param>
    /// <param name="caFile">See <see cref="MemberTrust"/>.</param>
    public NodeClient(TimeSpan timeout, TimeProvider time, ApiToken? token = null, string? caFile = null)
    {
        // Members are reached directly: a proxy of the environment does not know this machine's own ports.
        var sockets = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        MemberTrust.AddTo(sockets, caFile);
        _handler = new TokenHandler(token) { InnerHandler = sockets };
        _members = new MemberClient(
            () => new HttpClient(_handler, disposeHandler: false) { Timeout = Timeout.InfiniteTimeSpan }, time)
        {
            ReadTimeout = timeout,
            CommandTimeout = timeout,
        };
    }

    public MemberClient Members => _members;

    /// <summary>Tells the root of a member whose cluster is not that of the token.</summary>
    public Func<MemberInfo, KeyPrefix?> RootOf { get; init; } = _ => null;

    /// <summary>Reads a route, such as <c>/status</c>.</summary>
    /// <exception cref="CliException">AO-CLI-9201: it does not answer; or what the member says.</exception>
    public Task<T> GetAsync<T>(MemberInfo member, string path, JsonTypeInfo<T> contract, CancellationToken stop) =>
        AwaitAsync(member, _members.GetAsync(Addressee(member), path, contract, stop));

    /// <summary>Sends a command.</summary>
    /// <exception cref="CliException">AO-CLI-9201: it does not answer; or what the member says.</exception>
    public Task<NodeAnswer> PostAsync(MemberInfo member, string path, CancellationToken stop) =>
        AwaitAsync(member, _members.DoAsync(Addressee(member), path, stop));

    /// <inheritdoc/>
    public void Dispose() => _handler.Dispose();

    private ClusterMember Addressee(MemberInfo member) =>
        new(member.Id, member.Address, member.Version, member.StartedAt, Place: null, Lease: "")
        {
            Root = RootOf(member)?.Text ?? "",
            Incarnation = member.Incarnation,
        };

    private static async Task<T> AwaitAsync<T>(MemberInfo member, Task<T> call)
    {
        try
        {
            return await call;
        }
        catch (ApiException refused) when (refused.Problem is { } problem)
        {
            int exit = problem.Code is Fault.NoLeader ? ExitCodes.Unreachable : ExitCodes.Failed;
            throw new CliException(new Fault(problem.Code, problem.Title, problem.Cause, problem.Workaround, exit)
            {
                SaysWhy = !problem.Title.Equals(Catalogue.Find(problem.Code)?.Message, StringComparison.Ordinal),
            });
        }
        catch (ApiException silent)
        {
            throw new CliException(
                "AO-CLI-9201", $"The member {member.Id} does not answer at {member.Address}: {silent.Message}.",
                exit: ExitCodes.Unreachable);
        }
    }
}
