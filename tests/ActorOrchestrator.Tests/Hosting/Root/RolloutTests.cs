using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;
using ActorOrchestrator.Tests.Hand;
using ActorOrchestrator.Tests.Reactors.Commands;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a rolling update to a new schema version goes through, and no program writes among keys of another version.
/// Method: a simulated cluster. Two steps each add a digit to a number, and a reactor in every member notes when it
/// ticks on a number that is not of its own version.
/// </summary>
public sealed class RolloutTests
{
    private static readonly TimeSpan While = TimeSpan.FromSeconds(5);
    private static readonly SingleKey<long> Steps = App.Numbers.At("steps");

    private readonly List<string> _wrong = [];
    private TestCluster _cluster = null!;
    private ReactorScope _scope = ReactorScope.Member;
    private bool _hasOwner = true;
    private int _failingStep;

    private string? Version => _cluster.Find(App.Reserved.SchemaVersion)?.Value.ToStringUtf8();

    [Theory]
    [InlineData(ReactorScope.Owner, true)]
    [InlineData(ReactorScope.Member, true)]
    [InlineData(ReactorScope.Unfenced, true)]
    [InlineData(ReactorScope.Owner, false)]
    [InlineData(ReactorScope.Member, false)]
    [InlineData(ReactorScope.Unfenced, false)]
    public async Task A_rolling_update_finds_every_process_ready_and_migrates_once(ReactorScope scope, bool addsFirst)
    {
        (_scope, _hasOwner) = (scope, false);
        TestMember[] olds = await StartAsync(3);

        foreach (TestMember old in olds.Reverse())
        {
            Assert.Equal("1", Version);
            if (addsFirst)
            {
                TestMember added = await _cluster.AddMemberAsync(Program(2));
                await _cluster.AdvanceAsync(While);
                HealthFinding finding = (await ReadyAsync(added))[0];
                Assert.Equal(HealthStatus.Degraded, finding.Status);
                Assert.Contains("version 1 is stored, this program has 2", finding.Reason, StringComparison.Ordinal);
                await _cluster.StopAsync(old);
            }
            else
            {
                await _cluster.StopAsync(old);
                await _cluster.RestartAsync(old, Program(2));
            }

            await _cluster.AdvanceAsync(While);
            foreach (TestMember member in _cluster.Members.Where(member => member.IsRunning))
            {
                Assert.DoesNotContain(await ReadyAsync(member), found => found.Status is HealthStatus.Unhealthy);
            }
        }

        await AssertMigratedAsync();
        Assert.All(_cluster.Members, member => Assert.Null(member.Failure));
    }

    [Fact]
    public async Task A_new_process_gives_the_leadership_to_an_old_one_that_is_behind_it()
    {
        TestMember old = (await StartAsync(1))[0];
        await _cluster.AddMemberAsync(Program(2));
        await _cluster.AdvanceAsync(While);

        await old.AskAsync(new Resign("test"));
        await _cluster.AdvanceAsync(While);

        Assert.Equal((true, "1"), (old.IsLeader, Version));
    }

    [Theory]
    [InlineData(ReactorScope.Member)]
    [InlineData(ReactorScope.Unfenced)]
    public async Task An_old_process_that_was_cut_off_during_the_migration_stops(ReactorScope scope)
    {
        _scope = scope;
        TestMember old = (await StartAsync(1))[0];
        TestMember added = await _cluster.AddMemberAsync(Program(2));
        await _cluster.IsolateAsync(old);
        await _cluster.RunUntilAsync(() => Version is "2");
        await _cluster.StopAsync(added);
        int events = old.Events.Count;

        await _cluster.HealAsync(old);
        await _cluster.RunUntilAsync(() => old.Failure is not null);
        await _cluster.AdvanceAsync(While);

        Assert.Equal("AO-TRE-2703", old.Failure!.Code);
        Assert.DoesNotContain(old.Events.Skip(events), one => one is OrchestratorEvent.LeadershipChanged(_, true));
        Assert.Empty(_wrong);
    }

    [Fact]
    public async Task An_old_process_that_starts_at_any_moment_either_holds_the_migration_off_or_stops()
    {
        HashSet<string?> ends = [];
        for (int milliseconds = 0; milliseconds < 40; milliseconds++)
        {
            _cluster = await TestCluster.StartAsync(members: 0);
            _cluster.Etcd.Foreign(new ForeignWrite($"{App.Reserved.SchemaVersion}", "1"));
            await _cluster.AddMemberAsync(Program(2));
            await _cluster.AdvanceAsync(TimeSpan.FromMilliseconds(milliseconds));

            TestMember old = await _cluster.AddMemberAsync(Program(1));
            await _cluster.AdvanceAsync(TimeSpan.FromSeconds(3));

            ends.Add($"{Version} {_cluster.Get(Steps).OrElse(0)} {old.Failure?.Code}");
        }

        Assert.Equal(["1 0 ", "2 12 AO-TRE-2703"], ends.Order(StringComparer.Ordinal));
        Assert.Empty(_wrong);
    }

    [Fact]
    public async Task A_waiting_process_forwards_no_write_to_the_old_leader()
    {
        await StartAsync(1);
        TestMember added = await _cluster.AddMemberAsync(Program(2));
        await _cluster.AdvanceAsync(While);

        WriteResult result = await PutAsync(added);

        Assert.Equal("AO-TRE-2704", Assert.IsType<WriteResult.Refused>(result).Code);
    }

    [Fact]
    public async Task A_write_that_an_old_process_has_left_for_the_leader_is_not_done_after_the_migration()
    {
        TestMember old = (await StartAsync(1))[0];
        await old.AskAsync(new Drain());
        Task<WriteResult> write = new MemberAsked(old).PutAsync(App.Numbers, "asked", 1).AsTask();
        await _cluster.AdvanceAsync(TimeSpan.FromSeconds(0.5));

        await _cluster.AddMemberAsync(Program(2));
        await _cluster.RunUntilAsync(() => write.IsCompleted);
        await AssertMigratedAsync();

        Assert.IsType<WriteResult.Refused>(await write);
        Assert.IsType<Lookup<long>.Absent>(_cluster.Get(App.Numbers, "asked"));
    }

    [Fact]
    public async Task An_old_process_that_has_drained_forwards_no_write_after_the_migration()
    {
        TestMember old = (await StartAsync(1))[0];
        await old.AskAsync(new Drain());
        await _cluster.AddMemberAsync(Program(2));
        await AssertMigratedAsync();

        WriteResult result = await PutAsync(old);

        Assert.Equal("AO-TRE-2703", Assert.IsType<WriteResult.Refused>(result).Code);
    }

    [Fact]
    public async Task A_write_goes_through_if_the_first_leader_stores_the_version_while_its_sender_reads_it()
    {
        var read = TimeSpan.FromSeconds(1);
        FaultPlan slow = FaultPlan.None.With(new FaultTrigger.Chance(1), new Fault.Delay(read), new("Range"));
        _cluster = await TestCluster.StartAsync(members: 0, etcd: new ModelEtcdOptions { Faults = slow });
        TestMember first = await _cluster.AddMemberAsync(Program(1));

        // The member's own read of the version is under way, and then it leads.
        await _cluster.AdvanceAsync(read / 2);

        Assert.IsType<WriteResult.Done>(await PutAsync(first));
    }

    [Fact]
    public async Task After_a_first_step_has_failed_the_old_program_can_come_back()
    {
        _failingStep = 1;
        TestMember added = await UpdateAloneAsync();
        HealthFinding finding = (await ReadyAsync(added))[0];
        Assert.Equal((HealthStatus.Unhealthy, "AO-TRE-2705"), (finding.Status, finding.Code));

        TestMember old = await _cluster.AddMemberAsync(Program(1));
        await _cluster.RunUntilAsync(() => old.IsLeader);
        await _cluster.AdvanceAsync(While);

        Assert.Empty(await ReadyAsync(old));
        Assert.Equal("1", Version);
    }

    [Fact]
    public async Task Half_migrated_keys_refuse_the_old_program_and_a_corrected_one_goes_on()
    {
        _failingStep = 2;
        TestMember added = await UpdateAloneAsync();

        TestMember old = await _cluster.AddMemberAsync(Program(1));
        await _cluster.AdvanceAsync(While);
        Assert.Equal(("AO-TRE-2703", "1>2"), (old.Failure?.Code, Version));

        _failingStep = 0;
        await _cluster.StopAsync(added);
        await _cluster.AddMemberAsync(Program(2));
        await AssertMigratedAsync();
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    public async Task The_keys_are_listed_once_for_the_reactor_and_once_for_all_steps(int version, int lists)
    {
        _hasOwner = false;
        _cluster = await TestCluster.StartAsync(members: 0);

        await _cluster.AddMemberAsync(Program(version));
        await _cluster.AdvanceAsync(While);

        Assert.Equal(
            lists,
            _cluster.Etcd.History.Calls.Count(call => call.Request is RangeRequest { Limit: > 1 } list
                && list.Key == App.Prefix.Range.Key));
    }

    private static async Task<ImmutableArray<HealthFinding>> ReadyAsync(TestMember member) =>
        HealthJudge.Ready(await member.AskAsync(new GetStatus()));

    private async Task<WriteResult> PutAsync(TestMember member)
    {
        Task<WriteResult> write = new MemberAsked(member).PutAsync(App.Numbers, "asked", 1).AsTask();
        await _cluster.RunUntilAsync(() => write.IsCompleted);
        return await write;
    }

    private async Task<TestMember[]> StartAsync(int members)
    {
        _cluster = await TestCluster.StartAsync(members: 0);
        for (int i = 0; i < members; i++)
        {
            await _cluster.AddMemberAsync(Program(1));
        }

        await _cluster.AdvanceAsync(While);
        return [.. _cluster.Members];
    }

    private async Task<TestMember> UpdateAloneAsync()
    {
        TestMember old = (await StartAsync(1))[0];
        await _cluster.StopAsync(old);
        TestMember added = await _cluster.AddMemberAsync(Program(2));
        await _cluster.AdvanceAsync(While);
        return added;
    }

    private async Task AssertMigratedAsync()
    {
        await _cluster.AdvanceAsync(While);
        Assert.Equal(("2", 12), (Version, _cluster.Get(Steps).OrElse(0)));
        Assert.Equal("2", _cluster.Get(App.Texts, "by").OrElse(""));
        Assert.Empty(_wrong);
    }

    private Action<OrchestratorOptions> Program(int version) => options =>
    {
        options.Advanced.SchemaVersion = version;
        options.AddReactor("writer", App.Prefix, () => new Writer(version, _wrong), _scope);
        if (_hasOwner)
        {
            options.AddReactor("leader", App.Prefix.Below("n"), () => new Hosting.Teller());
        }

        for (int step = 1; version == 2 && step <= 2; step++)
        {
            int digit = step;
            options.AddMigration(2, _ => digit == _failingStep
                ? throw new InvalidOperationException("broken")
                : [PatchGroup.Named("digit").Mutate(Steps, old => Patch.Set((old.OrElse(0) * 10) + digit))]);
        }
    };

    /// <summary>Writes its version, and notes when it meets keys that are not in it.</summary>
    private sealed class Writer(int version, List<string> wrong) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            long steps = snapshot.Get(Steps).OrElse(0);
            if (steps != (version == 1 ? 0 : 12))
            {
                wrong.Add($"Version {version} ticks after the steps {steps}.");
            }

            return snapshot.Get(App.Texts, "by").OrElse("").Equals($"{version}", StringComparison.Ordinal)
                ? TickResult.Nothing
                : TickResult.Commit(PatchGroup.Named("by").Mutate(App.Texts, "by", _ => Patch.Set($"{version}")));
        }
    }
}
