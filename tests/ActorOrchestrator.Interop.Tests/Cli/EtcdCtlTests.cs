using System.Text.RegularExpressions;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: S29: etcd's own tool does with the embedded server what it does with etcd.
/// Method: the real etcdctl runs the same commands against both; what it writes must be the same, apart from ids, sizes
/// and times, which differ between two etcds as well.
/// </summary>
public sealed partial class EtcdCtlTests
{
    private static readonly string[] Data =
    [
        "put /a 1", "put /b 2", "put /c 3 --prev-kv", "put /a 4 --prev-kv", "get /a", "get / --prefix",
        "get / --prefix --keys-only", "get / --prefix --limit=2", "get / --prefix --order=DESCEND --sort-by=VALUE",
        "get /a --rev=2", "get /a --rev=99", "get /a /c", "get /b --from-key", "get / --prefix --print-value-only",
        "get /a -w json", "get /a -w fields", "del /b --prev-kv", "del / --prefix", "get / --prefix", "put /d",
        "compaction 4", "get /a --rev=2", "compaction 4", "compaction 99",
    ];

    private static readonly string[] Server =
    [
        "member list", "member list -w table", "endpoint health", "endpoint status", "endpoint status -w table",
        "endpoint hashkv", "alarm list", "alarm disarm", "defrag", "move-leader 4711", "member remove 4711",
        "member add x --peer-urls=http://127.0.0.1:1 --learner", "lease list", "lease revoke 4711",
        "lease timetolive 4711", "lease keep-alive --once 4711",
    ];

    private static readonly string[] Users =
    [
        "role add reader", "role add reader", "role grant-permission reader read /a", "role get reader",
        "role grant-permission reader readwrite /x /y", "role list", "user add alice:secret", "user add root:top",
        "user grant-role alice reader", "user grant-role root root", "user get alice", "user get alice --detail",
        "user list",
        "auth enable", "get /a", "--user=alice:wrong get /a", "--user=alice:secret get /a",
        "--user=alice:secret get /b",
        "--user=alice:secret put /a 2", "--user=alice:secret put /x 2", "--user=root:top role get reader",
        "--user=alice:secret user list", "--user=root:top user passwd alice --interactive=false",
        "--user=root:top auth disable",
        "role revoke-permission reader /a", "role delete reader", "user delete alice", "user get alice",
    ];

    [Fact]
    public Task Keys() => SameAsync(Data);

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public Task Members_and_maintenance() => SameAsync(Server);

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public Task Users_and_roles() => SameAsync(Users);

    [Fact]
    public Task Transactions() => SameAsync(
        ["put /a 1", "txn", "txn", "get / --prefix"],
        "", "value(\"/a\") = \"1\"\n\nput /a 2\nget /a\n\nget /b\n\n",
            "mod(\"/a\") > \"99\"\n\nput /a 3\n\nget /a\ndel /a\n\n");

    [Fact]
    public async Task A_watch_shows_what_was_and_what_comes()
    {
        await OnEachAsync(async ctl =>
        {
            await ctl.RunAsync("put", "/w/a", "1");
            await using ToolProcess watch = ctl.Start("watch", "/w/", "--prefix", "--rev=2", "--prev-kv");
            await watch.LineAsync(line => line is "1", "the first value");
            await ctl.RunAsync("put", "/w/a", "2");
            await watch.LineAsync(line => line is "2", "the second value");
            await ctl.RunAsync("del", "/w/a");
            await watch.LineAsync(line => line is "DELETE", "the end of the key");
            await watch.KillAsync();
            return watch.Output;
        });
    }

    [Fact]
    public async Task A_lease_ends_with_its_keys_and_a_lock_is_held_by_one()
    {
        await OnEachAsync(async ctl =>
        {
            string granted = await ctl.RunAsync("lease", "grant", "600");
            string lease = LeaseId.Match(granted).Value;
            string kept = await ctl.RunAsync("put", "/l", "1", $"--lease={lease}");
            string left = await ctl.RunAsync("lease", "timetolive", lease, "--keys");
            string ended = await ctl.RunAsync("lease", "revoke", lease);
            string locked = await ctl.RunAsync("lock", "/lock", "echo", "held");
            return string.Join('\n', granted, kept, left, ended, await ctl.RunAsync("get", "/l"), locked);
        });
    }

    [Fact]
    public Task A_snapshot_is_taken_whole() => OnEachAsync(async ctl =>
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-snapshot-");
        try
        {
            await ctl.RunAsync("put", "/s", "1");
            string saved = await ctl.RunAsync("snapshot", "save", Path.Combine(folder.FullName, "file"));
            Assert.Contains("Snapshot saved", saved, StringComparison.Ordinal);
            return "";
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    });

    private static Task SameAsync(string[] commands, params string[] inputs) => OnEachAsync(async ctl =>
    {
        List<string> lines = [];
        for (int i = 0; i < commands.Length; i++)
        {
            await using ToolProcess process = ctl.Start(commands[i].Split(' '));
            await process.AnswerAsync(i < inputs.Length ? inputs[i] : "");
            await process.EndAsync($"etcdctl {commands[i]}");
            lines.Add($"> {commands[i]}: {process.ExitCode}\n{process.Output}");
        }

        return string.Join('\n', lines);
    });

    private static async Task OnEachAsync(Func<EtcdCtl, Task<string>> run)
    {
        List<string> written = [];
        foreach (EtcdBinary binary in new[] { EtcdBinary.First, EtcdBinary.Embedded })
        {
            await using ServerProcess server = await ServerProcess.StartAsync(new() { Binary = binary });
            written.Add(Masked(await run(new EtcdCtl(server))));
        }

        Assert.Equal(written[0], written[1]);
    }

    // Ids, ports, versions, sizes, terms, times and the hints of etcdctl's own log.
    private static string Masked(string text) => Columns.Replace(
        Different.Replace(LogLine.Replace(text, ""), "#"), " ");

    [GeneratedRegex("[0-9a-f]{10,16}", RegexOptions.ExplicitCapture)]
    private static partial Regex LeaseId { get; }

    [GeneratedRegex(@"^\{""level"":.*$\n?", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex LogLine { get; }

    [GeneratedRegex(
        """
        (?<=(cluster_id|member_id|raft_term|hash)":)\d+|(?<=(ClusterID|MemberID|RaftTerm)"\ :\ )\d+
        |\b[0-9a-f]{10,16}\b|(?<=ETCD_INITIAL_CLUSTER=).+
        |127\.0\.0\.1:\d+|\b3\.\d+\.\d+\b|[\d.]+\ ?[kM]?B\b|[\d.]+m?s\b|(?<=:\d+,\ )\d+$
        |(?<=false\ \|[\ ]+)\d+\ \|[\ ]+\d+\ \|[\ ]+\d+|(?<=false,\ )\d+,\ \d+,\ \d+
        """,
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Different { get; }

    [GeneratedRegex("[ -]{2,}", RegexOptions.ExplicitCapture)]
    private static partial Regex Columns { get; }
}
