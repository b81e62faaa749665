using System.Collections.Immutable;
using ActorOrchestrator.EtcdServer.Grpc;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>
/// Goal: the pages of health say what etcd's say, in each state of a member.
/// Method: a member whose state and reads are the test's, asked over HTTP/1.1.
/// </summary>
public sealed class PagesTests
{
    private const string Failure = "etcdserver: request timed out";

    private readonly FakeState _state = new();
    private bool _readsLocally = true;
    private bool _readsLinearizably = true;

    [Theory]
    [InlineData("/health", 200, """{"health":"true","reason":""}""")]
    [InlineData("/livez", 200, "ok\n")]
    [InlineData("/livez?verbose", 200, "[+]serializable_read ok\nok\n")]
    [InlineData("/livez?exclude=serializable_read&verbose", 200, "ok\n")]
    [InlineData("/livez/serializable_read", 200, "ok\n")]
    [InlineData("/livez/linearizable_read", 404, "404 page not found\n")]
    [InlineData("/readyz", 200, "ok\n")]
    [InlineData(
        "/readyz?verbose",
        200,
        "[+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\n[+]non_learner ok\nok\n")]
    [InlineData("/readyz/non_learner?exclude=non_learner&verbose", 200, "[+]non_learner ok\nok\n")]
    [InlineData("/readyz/", 404, "404 page not found\n")]
    [InlineData("/readyz/nothing", 404, "404 page not found\n")]
    public Task A_healthy_member_says_so(string path, int status, string text) => AssertAsync(path, status, text);

    [Fact]
    public async Task Without_a_leader_a_member_lives_and_is_not_ready()
    {
        _state.HasLeader = false;
        _readsLinearizably = false;

        await AssertAsync("/health", 503, """{"health":"false","reason":"RAFT NO LEADER"}""");
        await AssertAsync("/health?serializable=true", 200, """{"health":"true","reason":""}""");
        await AssertAsync("/livez", 200, "ok\n");
        await AssertAsync(
            "/readyz?exclude=non_learner",
            503,
            $"[+]data_corruption ok\n[+]serializable_read ok\n[-]linearizable_read failed: {Failure}\n\n");
        Assert.Equal((1, 1), (_state.Metrics.HealthFailures.Value, _state.Metrics.HealthSuccesses.Value));
    }

    [Fact]
    public async Task A_member_that_cannot_read_is_not_alive()
    {
        _readsLocally = false;

        await AssertAsync("/livez", 503, $"[-]serializable_read failed: {Failure}\n\n");
        await AssertAsync(
            "/health?serializable=true", 503, $$"""{"health":"false","reason":"RANGE ERROR:{{Failure}}"}""");
    }

    [Fact]
    public async Task Alarms_are_named_unless_they_are_excluded()
    {
        _state.Alarms = [new AlarmMember { Alarm = AlarmType.Nospace }];
        await AssertAsync("/health", 503, """{"health":"false","reason":"ALARM NOSPACE"}""");
        await AssertAsync("/health?exclude=NOSPACE", 200, """{"health":"true","reason":""}""");
        await AssertAsync("/readyz", 200, "ok\n");

        _state.Alarms = [.. _state.Alarms, new AlarmMember { Alarm = AlarmType.Corrupt }];
        _state.IsCorrupt = true;
        await AssertAsync("/health?exclude=NOSPACE", 503, """{"health":"false","reason":"ALARM CORRUPT"}""");
        await AssertAsync("/readyz/data_corruption", 503, "[-]data_corruption failed: alarm activated\n\n");
    }

    [Fact]
    public async Task An_alarm_that_stops_only_another_member_leaves_this_one_healthy()
    {
        _state.Alarms = [new AlarmMember { Alarm = AlarmType.Corrupt, MemberID = 2 }];

        await AssertAsync("/health", 200, """{"health":"true","reason":""}""");
        await AssertAsync("/readyz", 200, "ok\n");
    }

    [Fact]
    public async Task A_learner_is_not_ready()
    {
        _state.IsLearner = true;

        await AssertAsync("/readyz/non_learner", 503, "[-]non_learner failed: not supported for learner\n\n");
    }

    private async Task AssertAsync(string path, int status, string text)
    {
        var services = new FakeServices
        {
            OnCall = (_, request, call) => ((RangeRequest)request).Serializable ? Read(_readsLocally, call)
                : Read(_readsLocally && _readsLinearizably, call),
        };
        await using WireServer server = await WireServer.StartAsync(services, state: _state);

        using HttpResponseMessage response = await server.Http.GetAsync(path);

        Assert.Equal((status, text), ((int)response.StatusCode, await response.Content.ReadAsStringAsync()));
    }

    private static ValueTask<Reply> Read(bool succeeds, ServerCall call) => succeeds && call.IsInternal
        ? new(new Reply(new RangeResponse()))
        : throw new RefusedException(EtcdErrorTexts.RequestTimedOut);
}
