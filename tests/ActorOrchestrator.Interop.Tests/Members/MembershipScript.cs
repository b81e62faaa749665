using System.Text.RegularExpressions;

namespace ActorOrchestrator.Interop.Tests.Members;

/// <summary>What an operator types to change the members of a cluster, and what etcdctl answers.</summary>
/// <remarks>Ids and ports of the founders stay as they are. Those of added members, sizes, versions and positions in
/// the log become words. So does the leader once members are added: a busy machine may hold an election while a
/// process starts. Lines are sorted, since etcd orders them by id.</remarks>
internal sealed partial class MembershipScript(ServerCluster cluster, ServerProcessOptions options)
{
    // etcd takes a change only after five seconds of contact with all members, and a learner has to catch up.
    private const string Unhealthy = "unhealthy cluster";
    private const string NotInSync = "in sync with leader";

    // etcd makes the id from the address and the second, and refuses one that it has or has had.
    private const string IdRemoved = "member not found";
    private const string IdTaken = "member ID already exist";

    private readonly ImmutableArray<ServerProcess> _founders = cluster.Members;
    private readonly List<(string Text, string Word)> _words = [];
    private readonly List<string> _lines = [];

    private ServerProcess First => _founders[0];

    [GeneratedRegex(
        @", [\d.]+, [\d.]+ k?B, (?<leads>\w+), (?<learns>\w+), \d+, \d+, \d+,", RegexOptions.ExplicitCapture)]
    private static partial Regex Status { get; }

    /// <summary>Runs it on a new cluster.</summary>
    /// <returns>Each command, and its answer.</returns>
    public static async Task<string> RunAsync(ServerProcessOptions options)
    {
        await using ServerCluster cluster = await ServerCluster.StartAsync(options);
        var script = new MembershipScript(cluster, options);
        await script.MoveLeaderAsync();
        await script.AddAndRemoveAsync();
        return string.Join('\n', script._lines);
    }

    private async Task MoveLeaderAsync()
    {
        await TypeAsync(First, "member list");
        await new EtcdCtl(await cluster.LeaderAsync()).RunAsync("move-leader", await IdAsync(_founders[1]));
        await cluster.LeaderAsync();
        await TypeAsync(First, "endpoint status --cluster");
        await TypeAsync(First, $"move-leader {await IdAsync(First)}");
        await TypeAsync(_founders[1], "move-leader 1234");
        await TypeAsync(_founders[1], $"move-leader {await IdAsync(First)}");
        await cluster.LeaderAsync();
        await TypeAsync(First, "endpoint status --cluster");
        await TypeAsync(First, "put greeting hello");
    }

    private async Task AddAndRemoveAsync()
    {
        ServerProcess added = cluster.Prepare("m3", options);
        _words.AddRange([(added.PeerUrl, "PEER"), ($"{added.Endpoint}", "CLIENT")]);
        string add = $"member add m3 --peer-urls={added.PeerUrl}";
        string id = await AddAsync($"{add} --learner", "LEARNER");
        await TypeAsync(First, "member list");
        await TypeAsync(First, add, Unhealthy, IdTaken);
        await TypeAsync(First, $"member promote {id}");

        await added.JoinAsync(_founders);
        await TypeAsync(added, "get greeting --consistency=s");
        await TypeAsync(First, "endpoint status --cluster");
        await TypeAsync(_founders[2], $"member promote {id}", until: NotInSync);
        await TypeAsync(First, $"member promote {id}");
        await TypeAsync(First, "member list");

        await TypeAsync(First, $"member remove {id}", until: Unhealthy);
        await added.Process.EndAsync("the end of a removed member");
        _lines.Add($"The removed member exits with {added.Process.ExitCode}.");
        await TypeAsync(First, $"member remove {id}");
        await TypeAsync(First, "member list");

        Directory.Delete(added.Data, recursive: true);
        await AddAsync(add, "VOTER");
        await added.JoinAsync(_founders);
        await TypeAsync(added, "get greeting");
        await TypeAsync(added, "member list");
        await TypeAsync(added, "endpoint status --cluster");
    }

    /// <returns>The id of the new member.</returns>
    private async Task<string> AddAsync(string command, string word)
    {
        string answer = await AskAsync(First, command, Unhealthy, IdRemoved);
        Assert.StartsWith("Member ", answer, StringComparison.Ordinal);
        string id = answer.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1];
        _words.Add((id, word));
        Note(First, command, answer);

        // etcd answers before its followers have applied the change, and a new member asks any of them.
        await Task.WhenAll(_founders.Select(founder => new EtcdCtl(founder).RunAsync("get", "greeting")));
        return id;
    }

    private async Task TypeAsync(ServerProcess member, string command, params string[] until) =>
        Note(member, command, await AskAsync(member, command, until));

    /// <param name="member">Is asked.</param>
    /// <param name="command">Of etcdctl.</param>
    /// <param name="until">Refusals that pass by themselves: the command is repeated until they are gone.</param>
    private static async Task<string> AskAsync(ServerProcess member, string command, params string[] until)
    {
        string answer = "";
        await RealTime.UntilAsync(
            async () =>
            {
                answer = await new EtcdCtl(member).TryAsync(command.Split(' '));
                return !until.Any(refusal => answer.Contains(refusal, StringComparison.Ordinal));
            },
            () => answer);
        return answer;
    }

    private void Note(ServerProcess member, string command, string answer)
    {
        _lines.Add(InWords($"{member.Name}$ etcdctl {command}"));
        _lines.AddRange(answer.Split('\n').Select(InWords).Order(StringComparer.Ordinal));
    }

    private string InWords(string line)
    {
        line = _words.Aggregate(line, (text, one) => text.Replace(one.Text, one.Word, StringComparison.Ordinal));
        string leads = _words.Count == 0 ? "${leads}" : "LEADS";
        line = Status.Replace(line, $", VERSION, SIZE, {leads}, ${{learns}}, TERM, INDEX, APPLIED,");

        // Ids are padded with blanks.
        return line.Split('"') is ["ETCD_INITIAL_CLUSTER=", var members, ""]
            ? $"ETCD_INITIAL_CLUSTER=\"{string.Join(',', members.Split(',').Order(StringComparer.Ordinal))}\""
            : string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    private static async Task<string> IdAsync(ServerProcess member) =>
        $"{(await ServerCluster.StatusAsync(member)).Header.MemberId:x}";
}
