using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Endpoint;

/// <summary>A verb that asks each endpoint by itself.</summary>
internal abstract class EndpointVerb : Verb
{
    private readonly Option<bool> _cluster = Flag("--cluster", "Queries all members, not only the given endpoints.");

    protected EndpointVerb(string name, string what, string example)
        : base(name, what, example) => Add(_cluster);

    /// <summary>Asks all at the same time.</summary>
    /// <typeparam name="T">What one answers.</typeparam>
    /// <param name="call">The call.</param>
    /// <param name="ask">Asks one.</param>
    /// <param name="stop">Ctrl+C.</param>
    /// <returns>In the order of the endpoints: an answer, or why there is none.</returns>
    protected async Task<ImmutableArray<Answer<T>>> AskAsync<T>(
        Call call, Func<IEtcdClient, CallOptions, Task<T>> ask, CancellationToken stop)
        where T : class
    {
        await using IEtcdClient etcd = call.Connect();
        ImmutableArray<EtcdEndpoint> endpoints = await EndpointsAsync(call, etcd, stop);
        return [.. await Task.WhenAll(endpoints.Select(endpoint => AskOneAsync(call, etcd, endpoint, ask)))];
    }

    /// <summary>Those that are named, or all.</summary>
    protected async Task<ImmutableArray<EtcdEndpoint>> EndpointsAsync(
        Call call, IEtcdClient etcd, CancellationToken stop)
    {
        if (!call.Arguments.GetValue(_cluster))
        {
            return call.Settings.Endpoints.Endpoints;
        }

        MemberListResponse members = await etcd.Cluster.MemberListAsync(cancellationToken: stop);
        return [.. members.Members.SelectMany(member => member.ClientURLs).Select(EtcdEndpoint.Parse)];
    }

    /// <summary>Asks one.</summary>
    protected static async Task<Answer<T>> AskOneAsync<T>(
        Call call, IEtcdClient etcd, EtcdEndpoint endpoint, Func<IEtcdClient, CallOptions, Task<T>> ask)
        where T : class
    {
        long from = call.Shell.Time.GetTimestamp();
        try
        {
            T answer = await ask(etcd, new CallOptions { Endpoint = endpoint });
            return new Answer<T>(endpoint, answer, null, call.Shell.Time.GetElapsedTime(from));
        }
        catch (EtcdException failure)
        {
            return new Answer<T>(endpoint, null, failure, call.Shell.Time.GetElapsedTime(from));
        }
    }

    /// <summary>Tells of those that did not answer.</summary>
    /// <returns>3 if nobody answered, 5 if some did not.</returns>
    protected static int Exit<T>(Call call, ImmutableArray<Answer<T>> answers)
        where T : class
    {
        foreach (Answer<T> silent in answers.Where(answer => answer.Value is null))
        {
            string why = silent.Failure!.Text;
            string where = silent.Endpoint.ToString();
            call.Shell.Error.WriteLine(
                UserText.Escape(why.Contains(where, StringComparison.Ordinal) ? why : $"{where}: {why}"));
        }

        return answers.All(answer => answer.Value is null) ? ExitCodes.Unreachable
            : answers.Any(answer => answer.Value is null) ? ExitCodes.Unhealthy
            : ExitCodes.Done;
    }

    /// <summary>What an endpoint said.</summary>
    /// <param name="Endpoint">Which one.</param>
    /// <param name="Value">Null if it failed.</param>
    /// <param name="Failure">Null if it did not.</param>
    /// <param name="Took">From the question to that.</param>
    protected sealed record Answer<T>(EtcdEndpoint Endpoint, T? Value, EtcdException? Failure, TimeSpan Took)
        where T : class;
}
