using System.Text.Json.Nodes;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a projection catches up although its calls fail, and a state that fails holds up only itself.
/// Method: an <see cref="EntityCluster"/> in virtual time, with a projection that refuses ids or whole calls.
/// </summary>
public sealed class ProjectionRetryTests
{
    private const string Name = ProjectedRows.Name;

    private readonly ProjectedRows _rows = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_catches_up_although_every_fourth_call_fails_and_applies_no_state_twice(bool isRebuild)
    {
        const int States = 3_000;
        await using EntityCluster test = await _rows.StartAsync();
        ProjectedRows.Pause(test);
        await test.WaitAsync(2);
        ProjectedRows.Seed(test, States);
        if (isRebuild)
        {
            ProjectedRows.Rebuild(test);
        }

        _rows.Refuses = _ => _rows.Calls % 4 == 0;
        ProjectedRows.Resume(test);
        await test.WaitAsync(10);

        _rows.AssertEqualsStates(test);
        Assert.Equal((States, isRebuild ? 2 : 1), (_rows.Applied, _rows.Sweeps));
    }

    [Fact]
    public async Task A_target_that_is_down_gets_few_calls_and_a_compaction_meanwhile_causes_no_rebuild()
    {
        await using EntityCluster test = await _rows.StartAsync();
        _rows.Refuses = _ => true;
        ProjectedRows.Seed(test, 2_000);
        for (int step = 0; step < 60; step++)
        {
            test.Call($"new{step}", "1");
            await test.WaitAsync(2);
            test.Cluster.Etcd.CompactAsAnotherClient();
        }

        int failedCalls = _rows.Calls;
        Alert behind = Assert.Single(test.Summarize().Alerts, alert => alert.Code is "AO-JOB-0339");
        _rows.Refuses = _ => false;
        await test.WaitAsync(90);

        Assert.InRange(failedCalls, 1, 60);
        Assert.Contains("invalid byte sequence", behind.Text, StringComparison.Ordinal);
        _rows.AssertEqualsStates(test);
        Assert.Equal(1, _rows.Sweeps);
        Assert.Empty(test.Summarize().Alerts);
    }

    [Theory]
    [InlineData("\n+[\"1\"]", "invalid byte sequence")]
    [InlineData("\n+{}", "cannot be read")]
    [InlineData("no line", "is damaged")]
    public async Task A_state_that_fails_holds_up_only_itself_and_the_alert_the_log_and_the_job_name_it(
        string record, string error)
    {
        await using EntityCluster test = await _rows.StartAsync();
        ProjectedRows.Pause(test);
        await test.WaitAsync(2);
        _rows.Refuses = id => id is "e00017";
        ProjectedRows.Seed(test, 600);
        test.Put("entity/state/logs/e00017", record);
        ProjectedRows.Resume(test);
        await test.WaitAsync(5);

        Assert.Equal(599, _rows.ById.Count);
        Alert alert = Assert.Single(test.Summarize().Alerts);
        Assert.Equal("AO-JOB-0346", alert.Code);
        string?[] texts =
        [
            alert.Text,
            Assert.Single(test.Cluster.Log, line => line.EventId == 356).Message,
            test.Cluster.Time.Run(() => test.Jobs.GetStatusAsync(Name, Name))!.Checkpoint,
        ];
        Assert.All(texts, text => Assert.Matches($"(?=.*e00017).*{error}", text));

        _rows.Refuses = _ => false;
        test.Put("entity/state/logs/e00017", "\n+[\"2\"]");
        await test.WaitAsync(5);

        _rows.AssertEqualsStates(test);
        Assert.Empty(test.Summarize().Alerts);

        // The error may quote the state, which may have been erased.
        Assert.DoesNotContain(test.Keys(""), key => key.Value.ToStringUtf8().Contains(error, StringComparison.Ordinal));
    }

    [Fact]
    public async Task During_an_outage_the_alert_has_its_error_instead_of_that_of_an_unreadable_state()
    {
        await using EntityCluster test = await _rows.StartAsync();
        test.Put("entity/state/logs/unreadable", "\n+{}");
        await test.WaitAsync(5);

        _rows.Refuses = _ => true;
        ProjectedRows.Seed(test, 300);
        await test.WaitAsync(12);

        Assert.Contains("invalid byte sequence", Assert.Single(test.Summarize().Alerts).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Neither_the_backoff_nor_the_changes_of_a_refused_state_delay_another_entity()
    {
        await using EntityCluster test = await _rows.StartAsync();
        _rows.Refuses = id => id is "e00000";
        for (int step = 0; step < 30; step++)
        {
            ProjectedRows.Seed(test, 1);
            await test.WaitAsync(2);
        }

        ProjectedRows.Seed(test, 2);
        await test.WaitAsync(1);

        Assert.Equal(["e00001"], _rows.ById.Keys);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_refused_state_is_not_skipped_by_the_next_owner(bool isRelease060)
    {
        await using EntityCluster test = await _rows.StartAsync();
        _rows.Refuses = id => id is "e00003";
        ProjectedRows.Seed(test, 10);
        await test.WaitAsync(10);
        long changed = test.Cluster.Etcd.Revision;
        await test.WaitAsync(30);
        ProjectedRows.Pause(test);
        await test.WaitAsync(2);
        if (isRelease060)
        {
            // That release reads only these members.
            JsonNode saved = JsonNode.Parse(Assert.Single(test.Keys("checkpoint/rows/rows")).Value.ToStringUtf8())!;
            JsonObject known = new(
                from member in saved.AsObject()
                where member.Key is "revision" or "completeAt" or "isRebuilding"
                select KeyValuePair.Create<string, JsonNode?>(member.Key, member.Value!.DeepClone()));
            test.Put("checkpoint/rows/rows", known.ToJsonString());
        }
        else
        {
            test.Cluster.Etcd.CompactAsAnotherClient(changed);
        }

        int applied = _rows.Applied;
        _rows.Refuses = _ => false;
        ProjectedRows.Resume(test);
        await test.WaitAsync(5);

        _rows.AssertEqualsStates(test);
        Assert.Equal((9, 1), (applied, _rows.Sweeps));
    }

    [Fact]
    public async Task Refused_states_that_are_too_many_for_the_checkpoint_are_not_skipped_either()
    {
        await using EntityCluster test = await _rows.StartAsync();
        string[] ids = [.. Enumerable.Range(100, 100).Select(number => $"{number}{new string('x', 200)}")];
        Assert.All(ids, id => test.Put($"entity/state/logs/{id}", "\n+{}"));
        test.Call("a", "1");
        await test.WaitAsync(15);
        Assert.Equal(["a"], _rows.ById.Keys);
        Assert.InRange(Assert.Single(test.Keys("checkpoint/rows/rows")).Value.Length, 1, 12_000);

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        await test.WaitAsync(30);

        Alert alert = Assert.Single(test.Summarize().Alerts, alert => alert.Code is "AO-JOB-0346");
        Assert.Contains("and 99 more", alert.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rebuild_keeps_the_row_of_a_refused_state_and_sweeps_when_that_is_applied()
    {
        await using EntityCluster test = await _rows.StartAsync();
        ProjectedRows.Seed(test, 10);
        await test.WaitAsync(2);
        _rows.ById["stale"] = _rows.ById["e00000"];
        _rows.Refuses = id => id is "e00003";

        ProjectedRows.Rebuild(test);
        await test.WaitAsync(5);
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        test.Call("new", "1");
        await test.WaitAsync(5);

        Assert.Contains("e00003", _rows.ById);
        Assert.Contains("new", _rows.ById);
        _rows.Refuses = _ => false;
        await test.WaitAsync(30);
        _rows.AssertEqualsStates(test);
        Assert.Equal(10 + 10 + 1, _rows.Applied);
    }

    [Fact]
    public async Task A_sweep_that_fails_is_retried_alone_and_holds_up_no_change()
    {
        await using EntityCluster test = await _rows.StartAsync();
        ProjectedRows.Seed(test, 10);
        await test.WaitAsync(2);
        _rows.BeforeSweep = () => throw new TimeoutException("the table is locked");

        ProjectedRows.Rebuild(test);
        await test.WaitAsync(70);
        test.Call("new", "1");
        await test.WaitAsync(1);

        Assert.Contains("new", _rows.ById);
        Assert.Contains("the table is locked", Assert.Single(test.Summarize().Alerts).Text, StringComparison.Ordinal);
        _rows.BeforeSweep = () => { };
        await test.WaitAsync(20);
        Assert.Equal((2, 10 + 10 + 1), (_rows.Sweeps, _rows.Applied));
    }
}
