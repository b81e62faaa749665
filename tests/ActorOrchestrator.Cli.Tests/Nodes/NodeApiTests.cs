using System.Net;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: the API of a member says what programs rely on: names, units, codes; and serves nobody else's web page.
/// Method: a real server on a free port, in front of an orchestrator that answers what the test says.
/// </summary>
public sealed class NodeApiTests
{
    [Fact]
    public async Task Status_is_in_camel_case_with_seconds_and_words()
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(_ => Status());

        JsonNode status = await api.GetAsync("/api/v1/status");

        Assert.Equal(
            """{"phase":"running","sessionRemaining":7.5,"leader":{"member":"n2","address":"","term":9}}""",
            new JsonObject
            {
                ["phase"] = status["phase"]!.DeepClone(),
                ["sessionRemaining"] = status["sessionRemaining"]!.DeepClone(),
                ["leader"] = status["leader"]!.DeepClone(),
            }.ToJsonString());
        Assert.Equal("idle", (string?)status["trees"]![0]!["phase"]);
    }

    [Theory]
    [InlineData("/api/v1/leader/resign", "resigned")]
    [InlineData("/api/v1/leader/evict", "evicted")]
    [InlineData("/api/v1/leader/cancel-evict", "evictionCancelled")]
    [InlineData("/api/v1/trees/Worker/pause", "paused")]
    [InlineData("/api/v1/trees/Worker/resume", "resumed")]
    [InlineData("/api/v1/trees/Worker/tick", "tickStarted")]
    [InlineData("/api/v1/trees/Worker/resync", "resynced")]
    [InlineData("/api/v1/trees/Worker/release?what=a", "released")]
    [InlineData("/api/v1/drain", "drained")]
    public async Task Each_command_is_answered_by_a_word_and_a_sentence(string path, string outcome)
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(Obey);

        (HttpStatusCode code, JsonNode answer) = await api.PostAsync(path);

        Assert.Equal((HttpStatusCode.OK, outcome), (code, (string?)answer["outcome"]));
        Assert.EndsWith(".", (string?)answer["text"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refusal_is_problem_details_with_its_code()
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(
            _ => new OrchestratorProtocol.Refused("AO-ORC-0104", "There is no reactor x."));

        (HttpStatusCode code, JsonNode problem) = await api.PostAsync("/api/v1/trees/x/pause");

        Assert.Equal(HttpStatusCode.Conflict, code);
        Assert.Equal(
            ("AO-ORC-0104", "There is no reactor x.", "docs/errors.md#ao-orc-0104"),
            ((string?)problem["code"], (string?)problem["title"], (string?)problem["type"]));
    }

    [Fact]
    public async Task A_web_page_changes_nothing()
    {
        bool isAsked = false;
        await using NodeApiHost api = await NodeApiHost.StartAsync(command => (isAsked = true, Obey(command)).Item2);

        (HttpStatusCode code, JsonNode problem) = await api.PostAsync("/api/v1/leader/resign", origin: "http://evil");

        Assert.Equal((HttpStatusCode.Forbidden, "AO-CLI-9203", false), (code, (string?)problem["code"], isAsked));
    }

    [Theory]
    [InlineData("?dry-run=true")]
    [InlineData("?dryRun=true&own=1")]
    public async Task A_command_with_an_unknown_parameter_is_refused(string query)
    {
        bool isAsked = false;
        await using NodeApiHost api = await NodeApiHost.StartAsync(command => (isAsked = true, Obey(command)).Item2);

        (HttpStatusCode code, JsonNode problem) = await api.PostAsync($"/api/v1/drain{query}");

        Assert.Equal((HttpStatusCode.BadRequest, "AO-API-9504", false), (code, (string?)problem["code"], isAsked));
        Assert.EndsWith("it has dryRun.", (string?)problem["title"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("n1", "x", "x", "n1", "drained")]
    [InlineData("n2 ü\n", "x", "x", "AO-API-9512", "AO-API-9512")]
    [InlineData("n1", "earlier", "x", "AO-API-9512", "AO-API-9512")]
    [InlineData("n1", "x", "", "n1", "AO-API-9512")]
    public async Task Only_the_member_and_session_that_a_call_names_answer_it(
        string member, string session, string ownSession, string read, string commanded)
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(command =>
            command is OrchestratorProtocol.GetStatus ? Status() with { Incarnation = ownSession } : Obey(command));
        using var client = new NodeClient(RealTime.Patience, RealTime.Clock, new WebSecurity());
        MemberInfo meant = api.Member with { Id = member, Incarnation = session };

        Assert.Equal(read, await OutcomeAsync(
            client.GetAsync(meant, "/status", ApiJson.Default.NodeStatus, default), status => status.Member));
        Assert.Equal(commanded, await OutcomeAsync(client.PostAsync(meant, "/drain", default), done => done.Outcome));

        static async Task<string> OutcomeAsync<T>(Task<T> call, Func<T, string> of)
        {
            await ((Task)call).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return call.Exception?.InnerException is CliException refused ? refused.Fault.Code : of(await call);
        }
    }

    [Fact]
    public async Task A_client_finds_an_application_that_maps_the_API_at_the_usual_path()
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(
            command => command is OrchestratorProtocol.GetStatus ? Status() : Obey(command), path: "/ao");
        using var client = new NodeClient(RealTime.Patience, RealTime.Clock, new WebSecurity());

        Assert.Equal("n1", (await client.GetAsync(api.Member, "/status", ApiJson.Default.NodeStatus, default)).Member);
        Assert.Equal("drained", (await client.PostAsync(api.Member, "/drain", default)).Outcome);
    }

    [Fact]
    public async Task The_status_of_another_member_that_does_not_refuse_is_not_taken()
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(_ => Status() with { MemberId = "old" });
        using var client = new NodeClient(RealTime.Patience, RealTime.Clock, new WebSecurity());

        CliException refused = await Assert.ThrowsAsync<CliException>(
            () => client.GetAsync(api.Member, "/status", ApiJson.Default.NodeStatus, default));

        Assert.EndsWith("old answers there.", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_client_shows_the_token_to_a_member_that_wants_to_see_it()
    {
        using var other = new SecretFile();
        await using NodeApiHost api = await NodeApiHost.StartAsync(_ => Status());
        using var stranger = new NodeClient(
            RealTime.Patience, RealTime.Clock, new WebSecurity { Secret = ClusterSecret.Find(other.Path) });
        using var client = new NodeClient(RealTime.Patience, RealTime.Clock, new WebSecurity());

        CliException refused = await Assert.ThrowsAsync<CliException>(
            () => stranger.GetAsync(api.Member, "/status", ApiJson.Default.NodeStatus, default));
        NodeStatus status = await client.GetAsync(api.Member, "/status", ApiJson.Default.NodeStatus, default);

        Assert.Equal(("AO-API-9502", "n1"), (refused.Fault.Code, status.Member));
        Assert.Equal("Healthy", await (await api.GetAsync("/livez", accept: null)).Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("")]
    [InlineData("akka.tcp://shop@127.0.0.1:4053")]
    public async Task A_member_without_an_HTTP_address_is_named_with_what_it_lacks(string address)
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(_ => Status());
        using var client = new NodeClient(RealTime.Patience, RealTime.Clock, new WebSecurity());

        CliException refused = await Assert.ThrowsAsync<CliException>(() =>
            client.GetAsync(api.Member with { Address = address }, "/status", ApiJson.Default.NodeStatus, default));

        Assert.Equal("AO-CLI-9201", refused.Fault.Code);
        Assert.Contains("publishes no API address", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_comes_back_to_the_stream_gets_what_was_missed_and_what_comes()
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(Obey);
        api.Own.Take(new OrchestratorEvent.SessionStarted("x", 1));
        api.Own.Take(new OrchestratorEvent.TreeReady("Worker", 7));

        using StreamReader stream = await api.StreamAsync(lastEventId: 1);

        Assert.Equal("id: 2", await stream.ReadLineAsync());
        Assert.Equal("event: treeReady", await stream.ReadLineAsync());
        Assert.Contains("Worker has read its keys.", await stream.ReadLineAsync(), StringComparison.Ordinal);
        Assert.Equal("", await stream.ReadLineAsync());
        api.Own.Take(new OrchestratorEvent.Migrated(0, 1));
        Assert.Equal("id: 3", await stream.ReadLineAsync());
    }

    [Fact]
    public async Task Who_has_missed_too_much_is_told_to_read_everything_anew()
    {
        await using NodeApiHost api = await NodeApiHost.StartAsync(Obey);
        for (int i = 0; i < Dashboard.Limits.EventsKept + 2; i++)
        {
            api.Own.Take(new OrchestratorEvent.Migrated(i, i + 1));
        }

        using StreamReader stream = await api.StreamAsync(lastEventId: 1);

        Assert.Equal("event: reload", await stream.ReadLineAsync());
    }

    private static OrchestratorStatus Status() => new(
        "work", "n1", OrchestratorPhase.Running, "x", TimeSpan.FromSeconds(7.5), IsLeader: false,
        new LeaderInfo(new MemberInfo("n2", "", "", "", default), new FenceToken(default, 9, 1)), IsEvicted: false,
        [new TreeStatus("Worker", ReactorScope.Member, TreePhase.Idle)]);

    private static object Obey(object command) => command switch
    {
        OrchestratorProtocol.Resign => new OrchestratorProtocol.Resigned(),
        OrchestratorProtocol.Evict => new OrchestratorProtocol.Evicted(Already: false),
        OrchestratorProtocol.CancelEvict => new OrchestratorProtocol.EvictionCancelled(Already: false),
        OrchestratorProtocol.PauseTicks { Reactor: "Worker" } => new OrchestratorProtocol.Paused(Already: false),
        OrchestratorProtocol.ResumeTicks { Reactor: "Worker" } => new OrchestratorProtocol.Resumed(Already: false),
        OrchestratorProtocol.TickNow { Reactor: "Worker" } => new OrchestratorProtocol.TickStarted(1, 7),
        OrchestratorProtocol.Resync { Reactor: "Worker" } => new OrchestratorProtocol.Resynced(7, 0),
        OrchestratorProtocol.ReleaseQuarantine { Reactor: "Worker", What: "a" } => new OrchestratorProtocol.Released(1),
        OrchestratorProtocol.Drain => new OrchestratorProtocol.Drained(new FinishReport(1, 0, 0, 0, 0, 0)),
        _ => throw new ArgumentException($"{command} was not expected.", nameof(command)),
    };
}
