using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Reading;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>The dashboard's client of members, with the errors of the tool.</summary>
internal sealed class NodeClient : IDisposable
{
    private readonly SocketsHttpHandler _handler;
    private readonly MemberClient _members;

    /// <param name="timeout">How long an answer may take.</param>
    /// <param name="time">The clock.</param>
    /// <param name="security">The token, and whom it trusts.</param>
    public NodeClient(TimeSpan timeout, TimeProvider time, WebSecurity security)
    {
        _handler = MemberTrust.CreateHandler(security.Secret, security.CaFile);
        _members = new MemberClient(
            () => new HttpClient(_handler, disposeHandler: false) { Timeout = Timeout.InfiniteTimeSpan },
            security.Secret, time)
        {
            ReadTimeout = timeout,
            CommandTimeout = timeout,
            Insecure = security.Insecure,
        };
    }

    public MemberClient Members => _members;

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

    private static ClusterMember Addressee(MemberInfo member) =>
        new(member.Id, member.Address, member.Version, member.StartedAt, Place: null, Lease: "")
        {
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
            string where = string.IsNullOrEmpty(member.Address) ? "" : $" at {member.Address}";
            throw new CliException(
                "AO-CLI-9201", $"The member {member.Id} does not answer{where}: {silent.Message}.",
                exit: ExitCodes.Unreachable);
        }
    }
}
