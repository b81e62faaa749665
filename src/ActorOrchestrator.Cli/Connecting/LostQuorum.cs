namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Tells a cluster without a leader from a server that is down: calls to both end without an answer.</summary>
internal static class LostQuorum
{
    // Both servers look for a leader before they look at the token, so a login, which needs a leader, is left out.
    private static readonly CallOptions Probe = new()
    {
        RequireLeader = true,
        Token = "none",
        Repeat = RepeatRule.Never,
        Deadline = TimeSpan.FromSeconds(1),
    };

    /// <summary>The fault of a call that has failed, with the advice that fits.</summary>
    public static async Task<Fault> ExplainAsync(
        EtcdException failure, Settings settings, Shell shell, CancellationToken stop)
    {
        Fault fault = Fault.Of(failure).AskedAt(settings.Endpoints, settings.EndpointsFrom);
        if (fault.Exit is not ExitCodes.Unreachable || failure.Class is ErrorClass.Permanent)
        {
            return fault;
        }

        await using IEtcdClient etcd = shell.Connect(settings.ClientOptions(shell.Time));
        bool[] leaderless = await Task.WhenAll(settings.Endpoints.Endpoints.Select(IsLeaderlessAsync));
        return Array.IndexOf(leaderless, true) is >= 0 and var first
            ? fault with
            {
                Workaround = $"etcd runs at {settings.Endpoints.Endpoints[first]}, but has no leader. Start a majority "
                    + "of its members. If they are lost for good, stop the last one, copy its data folder, and start "
                    + "it with --force-new-cluster.",
            }
            : fault;

        async Task<bool> IsLeaderlessAsync(EtcdEndpoint endpoint)
        {
            try
            {
                await etcd.Kv.GetAsync("leader", Probe with { Endpoint = endpoint }, stop);
                return false;
            }
            catch (Exception refused) when (refused is EtcdException or OperationCanceledException)
            {
                return refused is EtcdException answer && answer.Is(EtcdErrorTexts.NoLeader);
            }
        }
    }
}
