using ActorOrchestrator.Hosting.Root;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: no tree runs on keys of another version.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class SchemaGateTests
{
    [Fact]
    public void A_follower_waits_for_the_migration()
    {
        var root = new RootStand(ReactorScope.Owner, ReactorScope.Member);
        root.Setting.Options.Advanced.SchemaVersion = 1;

        root.Register();

        Assert.Equal(TreePhase.Gating, root.Status().Trees[1].Phase);
        Assert.Contains(nameof(SchemaGate.ReadDue), root.Carrier.Reminders);
    }

    [Fact]
    public void The_leader_migrates_and_then_starts_its_tree()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Setting.Options.Advanced.SchemaVersion = 1;

        root.Lead();
        root.Wait(TimeSpan.FromSeconds(0.5));

        Assert.Single(root.Events<OrchestratorEvent.Migrated>());
        Assert.Single(root.Started("tree"));
    }

    [Fact]
    public void Without_an_owner_reactor_a_member_migrates()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Setting.Options.Advanced.SchemaVersion = 1;

        root.Register();
        root.Wait(TimeSpan.FromSeconds(0.5));

        Assert.Single(root.Events<OrchestratorEvent.Migrated>());
    }

    [Fact]
    public void Keys_of_a_newer_version_stop_the_process()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Setting.Options.Advanced.SchemaVersion = 1;
        root.Register();

        root.StoreVersion("2");
        root.Wait(TimeSpan.FromSeconds(2));

        Assert.Equal(("AO-TRE-2703", 4), Assert.Single(root.Failures));
        Assert.Equal([root.Campaign, root.Session], root.Carrier.Stopped);
    }
}
