namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>Processes of <see cref="WitnessedService"/>, each behind its own proxies, and what can be done to them.
/// </summary>
/// <param name="program">Runs that service, and may run more beside it.</param>
internal sealed class Fleet(EtcdDeployment etcd, string folder, string program = nameof(WitnessedService))
    : IAsyncDisposable
{
    public const int Size = 3;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly WitnessReader _witness = new(folder);
    private readonly List<Node> _nodes = [];
    private int _started;

    /// <summary>Of the processes that got SIGTERM.</summary>
    public List<int> ExitCodes { get; } = [];

    public string Logs => string.Concat(_nodes.Select(node =>
        $"\n{node.Name} logged:\n{string.Join('\n', node.Process.Output.Split('\n').TakeLast(30))}"));

    public async Task StartAsync()
    {
        while (_nodes.Count < Size)
        {
            Start();
        }

        await UntilRecoveredAsync();
    }

    /// <summary>Causes a fault, ends it, and waits until all works again.</summary>
    public async Task SufferAsync(Fault fault)
    {
        await RealTime.DelayAsync(fault.After);
        string? owner = _witness.Read()
            .Where(entry => entry.IsHeld && entry.Job.Equals(fault.Target, StringComparison.Ordinal))
            .MaxBy(entry => entry.At)?.Process;
        Node victim = _nodes.Single(node => node.Name.Equals(owner, StringComparison.Ordinal));

        // As in a StatefulSet, or as in a Deployment.
        string? nextMember = fault.Variant % 2 == 0 ? victim.Member : null;
        switch (fault.Kind)
        {
            case FaultKind.Kill:
                await RemoveAsync(victim);
                Start(nextMember);
                break;
            case FaultKind.Terminate:
                await TerminateAsync(victim);
                Start(nextMember);
                break;
            case FaultKind.LongFreeze:
                await FreezeAsync(victim, () => UntilReplacedAsync(victim));
                break;
            case FaultKind.ShortFreeze:
                // From a pause that the session outlives to one that ends between its local deadline and its expiry.
                TimeSpan pause = WitnessedService.Ttl * (1 + (fault.Variant % 4)) / 6;
                await FreezeAsync(victim, () => RealTime.DelayAsync(pause));
                break;
            case FaultKind.CutLink:
                await CutAsync(victim, fault.Variant);
                break;
            case FaultKind.EtcdAway:
                await KillEtcdMembersInTurnAsync();
                await (fault.Variant % 2 == 0 ? etcd.Cluster.StopAsync() : etcd.Cluster.KillAsync());
                await UntilAsync("all instances end without etcd", _ => Instances().Select(start => $"{start}"));
                await etcd.Cluster.RestartAsync();
                break;
            case FaultKind.RollingDeploy:
                await DeployAsync();
                break;
        }

        await UntilRecoveredAsync();
    }

    public async ValueTask DisposeAsync()
    {
        while (_nodes.Count > 0)
        {
            await RemoveAsync(_nodes[0]);
        }
    }

    private static async Task FreezeAsync(Node node, Func<Task> meanwhile)
    {
        node.Process.Signal(Signals.Stop);
        node.Process.WaitUntilStopped();
        await meanwhile();
        node.Process.Signal(Signals.Continue);
    }

    private static IEnumerable<string> Unanswered(Entry[] recent, Node sender) => WitnessedService.Receivers
        .Except(
            recent.Where(entry => entry.Act is Act.Answered && sender.Wrote(entry)).Select(entry => entry.Job),
            StringComparer.Ordinal)
        .Select(job => $"an answer of {job} to {sender.Name}");

    private Node Start(string? member = null)
    {
        string name = $"p{++_started}";
        TcpProxy[] links = [.. etcd.Cluster.Members.Select(server => new TcpProxy(server.ClientPort))];
        string connection = etcd.ConnectionStringThrough(links.Select(link => link.Port));
        member ??= name;
        _nodes.Add(new Node(name, member, links, Program.Start(program, connection, folder, name, member)));
        return _nodes[^1];
    }

    private async Task RemoveAsync(Node node)
    {
        _nodes.Remove(node);
        await node.Process.DisposeAsync();
        await Task.WhenAll(node.Links.Select(link => link.DisposeAsync().AsTask()));
    }

    private async Task TerminateAsync(Node node)
    {
        node.Process.Signal(Signals.Terminate);
        await node.Process.EndAsync($"the end of {node.Name} after SIGTERM");
        ExitCodes.Add(node.Process.ExitCode);
        await RemoveAsync(node);
    }

    // One of them is etcd's leader, so the work has to continue after an election.
    private async Task KillEtcdMembersInTurnAsync()
    {
        if (etcd.Cluster.Members.Length == 1)
        {
            return;
        }

        foreach (ServerProcess member in etcd.Cluster.Members)
        {
            await member.KillAsync();
            await UntilRecoveredAsync();
            await member.RestartAsync();
        }
    }

    private static void Cut(TcpProxy link, int variant)
    {
        switch (variant % 3)
        {
            case 0:
                link.Refuse();
                link.Cut();
                break;
            case 1:
                // Its requests take effect, and it does not learn of it.
                link.Down.Pause();
                break;
            default:
                link.Up.Pause();
                link.Down.Pause();
                break;
        }
    }

    private async Task CutAsync(Node node, int variant)
    {
        Array.ForEach(node.Links, link => Cut(link, variant));
        await UntilReplacedAsync(node);

        // What was held back arrives now, long after it was sent.
        foreach (TcpProxy link in node.Links)
        {
            link.Accept();
            link.Up.Resume();
            link.Down.Resume();
        }
    }

    private async Task DeployAsync()
    {
        foreach (Node old in _nodes.ToList())
        {
            Node added = Start();
            await UntilAsync($"{added.Name} is ready", recent => Unanswered(recent, added));
            await TerminateAsync(old);
        }
    }

    private Task UntilReplacedAsync(Node node) => Task.WhenAll(
        RealTime.DelayAsync(WitnessedService.Ttl),
        UntilAsync(
            $"all jobs run without {node.Name}",
            recent => Laws.NotRunning(recent.Where(entry => !node.Wrote(entry)), WitnessedService.Receivers)));

    private Task UntilRecoveredAsync() => UntilAsync("all jobs run, save and answer again", recent =>
    [
        .. Laws.NotRunning(recent, WitnessedService.Receivers).Select(job => $"a step of {job}"),
        .. WitnessedService.Jobs
            .Except(recent.Where(entry => entry.Act is Act.Saved).Select(entry => entry.Job), StringComparer.Ordinal)
            .Select(job => $"a save of {job}"),
        .. _nodes.SelectMany(node => Unanswered(recent, node)),
        .. Instances().GroupBy(start => start.Job, StringComparer.Ordinal).Where(job => job.Skip(1).Any())
            .Select(job => $"the end of an old instance of {job.Key}"),
    ]);

    /// <summary>The first lines of the instances that have not ended, in the processes that live.</summary>
    private IEnumerable<Entry> Instances() => _witness.Read()
        .Where(entry => entry.Act is Act.Started or Act.Ended && _nodes.Exists(node => node.Wrote(entry)))
        .GroupBy(entry => (entry.Process, entry.Instance))
        .Where(instance => instance.All(entry => entry.Act is Act.Started)).Select(instance => instance.First());

    /// <param name="what">For the message.</param>
    /// <param name="missing">Gets the lines that were written since this call, and says what is still waited for.
    /// </param>
    private Task UntilAsync(string what, Func<Entry[], IEnumerable<string>> missing)
    {
        TimeSpan since = Witness.Now;
        return RealTime.UntilAsync(
            () => !Missing().Any(), () => $"Missing: {string.Join(", ", Missing())}{Logs}", Poll, what);

        IEnumerable<string> Missing()
        {
            if (_nodes.Find(node => node.Process.HasExited) is { } dead)
            {
                throw new InvalidOperationException($"{dead.Name} has ended with {dead.Process.ExitCode}.{Logs}");
            }

            return missing([.. _witness.Read().Where(entry => entry.At > since)]);
        }
    }

    private sealed record Node(string Name, string Member, TcpProxy[] Links, ToolProcess Process)
    {
        public bool Wrote(Entry entry) => Name.Equals(entry.Process, StringComparison.Ordinal);
    }
}
