namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: scripts made for etcdctl can read ao, and ao behaves as a program among others: in a pipe, and on Ctrl+C.
/// Method: the built program beside etcdctl, on a real etcd.
/// </summary>
public sealed class AoTests(OneServer one) : IClassFixture<OneServer>
{
    private static readonly string Ao = Path.Combine(AppContext.BaseDirectory, "ao");

    [Theory]
    [InlineData("kv get /json --prefix", "get /json --prefix")]
    [InlineData("kv get /json/a /json/b", "get /json/a /json/b")]
    [InlineData("kv get /json --prefix --keys-only --order descend", "get /json --prefix --keys-only --order=DESCEND")]
    [InlineData("kv get /json --prefix --sort-by version --limit 1", "get /json --prefix --sort-by=VERSION --limit=1")]
    [InlineData("kv get /none", "get /none")]
    [InlineData("lease list", "lease list")]
    [InlineData("lease show 1234 --keys", "lease timetolive 1234 --keys")]
    [InlineData("endpoint status", "endpoint status")]
    [InlineData("endpoint hashkv --rev 2", "endpoint hashkv --rev=2")]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Json_is_that_of_etcdctl(string ao, string etcdctl)
    {
        var ctl = new EtcdCtl(one.Server);
        await ctl.RunAsync("put", "/json/a", "1");
        await ctl.RunAsync("put", "/json/a", "zwei äöü");
        await ctl.RunAsync("put", "/json/b", "\n");
        await ctl.RunAsync("defrag"); // Commits etcd's pending writes, which would change its size between the answers.

        string expected = await ctl.RunAsync([.. etcdctl.Split(' '), "--write-out=json"]);
        await using ToolProcess tool = Start([.. ao.Split(' '), "-o", "json"]);
        await tool.EndAsync("the end of ao");

        Assert.Equal(expected, tool.Output);
    }

    [Fact]
    public async Task It_ends_quietly_when_its_reader_has_enough()
    {
        await using var etcd = Client();
        await using var pipe = ToolProcess.Start(
            "/bin/sh", ["-c", $"'{Ao}' watch /pipe/ -o plain | head -1"], Environment);

        // Each put may be the one that finds nobody reading any more; so many are never needed.
        for (int i = 0; i < 10_000 && !pipe.HasExited; i++)
        {
            await etcd.Kv.PutAsync($"/pipe/{i}", "x");
        }

        await pipe.EndAsync("the end of the pipe");
        Assert.Matches("^[0-9]+\tput\t/pipe/[0-9]+\tx$", pipe.Output);
    }

    [Theory]
    [InlineData("json", 100, 3_000)]
    [InlineData("json", 300_000, 1)]
    [InlineData("plain", 300_000, 1)]
    public async Task A_long_answer_ends_quietly_when_its_reader_has_enough(string format, int bytes, int keys)
    {
        string prefix = $"/long/{format}/{bytes}/";
        await using var etcd = Client();
        string value = new('x', bytes);
        await Parallel.ForAsync(
            0, keys, new ParallelOptions { MaxDegreeOfParallelism = 64 },
            async (i, stop) => await etcd.Kv.PutAsync($"{prefix}{i}", value, cancellationToken: stop));

        string get = $"'{Ao}' kv get {prefix} --prefix -o {format}";
        await using var pipe = ToolProcess.Start(
            "/bin/sh", ["-c", $"exec 3>&1; ({get}; echo $? >&3) | head -c 9 >/dev/null"], Environment);

        await pipe.EndAsync("the end of the pipe");
        Assert.Equal("0", pipe.Output);
    }

    [Theory]
    [InlineData("@ --version", true)]
    [InlineData("dd if=/dev/null oflag=nonblock 2>/dev/null", false)]
    public async Task It_shares_a_pipe_with_the_program_before_it(string first, bool blocks)
    {
        // Linux shows a descriptor's flags in octal, and 4000 is O_NONBLOCK.
        string commands = $"{first}; @ kv put /shared/a 1; grep flags /proc/self/fdinfo/1"
            .Replace("@", $"'{Ao}'", StringComparison.Ordinal);
        await using var pipe = ToolProcess.Start("/bin/sh", ["-c", $"({commands}) 2>&1 | cat"], Environment);

        await pipe.EndAsync("the end of the pipe");

        Assert.DoesNotContain("AO-CLI", pipe.Output, StringComparison.Ordinal);
        Assert.EndsWith(blocks ? "\t01" : "\t04001", pipe.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ctrl_C_ends_a_campaign_with_130_and_the_leadership_with_it()
    {
        await using var etcd = Client();
        await using var tool = ToolProcess.StartInterruptible(
            Ao, ["election", "campaign", "/interrupted", "me"], Environment);
        await tool.LineAsync(line => line.Contains(" me ", StringComparison.Ordinal), "it led");
        Assert.NotNull(await etcd.Election.LeaderAsync("/interrupted"));

        tool.Signal(Signals.Interrupt);
        await tool.EndAsync("the end of ao");

        Assert.Equal(130, tool.ExitCode);
        Assert.Null(await etcd.Election.LeaderAsync("/interrupted"));
    }

    // On a busy machine, a new process can take longer for its first call than the default allows.
    private Dictionary<string, string> Environment =>
        new(StringComparer.Ordinal) { ["AO_ENDPOINTS"] = one.Server.Endpoint.ToString(), ["AO_TIMEOUT"] = "2m" };

    private ToolProcess Start(params string[] words) => ToolProcess.Start(Ao, words, Environment);

    private EtcdClient Client() => TestClient.Connect(one.Server.Endpoint.ToString());
}
