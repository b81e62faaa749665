using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Hosting.Root;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Testing.Model;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>The root of a process, with sessions, a campaign and trees that the test plays.</summary>
/// <remarks>Its reactors are named a, b, and so on. Two application actors, x and y, receive its events.</remarks>
internal sealed class RootStand
{
    private readonly ModelEtcd _etcd = new();
    private readonly SessionStarted _opened;

    public RootStand(params ReactorScope[] scopes)
    {
        var process = new ProcessStand(_etcd, "m", options =>
        {
            ReactorRegistration model = options.Reactors[0];
            options.Reactors.Clear();
            foreach ((int index, ReactorScope scope) in scopes.Index())
            {
                options.Reactors.Add(model with { Name = $"{(char)('a' + index)}", Scope = scope });
            }

            options.Shells.Add(new ActorRegistration("x", _ => Akka.Actor.Props.Empty));
            options.Shells.Add(new ActorRegistration("y", _ => Akka.Actor.Props.Empty));
            options.Advanced.SchemaVersion = 0; // The version of an empty store.
        });
        _opened = process.Register();
        Setting = process.Setting with { Fail = (code, _, exit) => Failures.Add((code, exit)) };
        Carrier = new HandCarrier(_etcd.Time);
        Carrier.Carry(new OrchestratorLoop(Carrier, Setting));
    }

    public OrchestratorSetting Setting { get; }

    public HandCarrier Carrier { get; }

    public HandPeer User { get; } = new("user");

    /// <summary>Why the host was asked to stop.</summary>
    public List<(string Code, int Exit)> Failures { get; } = [];

    public HandPeer Session => Carrier.Children.Last(child => child.Spec is SessionSpec { IsMember: true }).Peer;

    public HandPeer Standalone => Carrier.Children.Last(child => child.Spec is SessionSpec { IsMember: false }).Peer;

    public HandPeer Campaign => Started("campaign")[^1];

    public HandPeer Tree(string reactor = "a") => Started($"tree-{reactor}")[^1];

    /// <summary>All children that were ever started with such a name, the oldest first.</summary>
    public HandPeer[] Started(string prefix) =>
        [.. Carrier.Children.Where(one => one.Name.StartsWith(prefix, StringComparison.Ordinal))
            .Select(one => one.Peer)];

    /// <summary>The events of one type since the last call.</summary>
    public ImmutableArray<T> Events<T>() => Started("shell-x")[^1].TakeAll<T>();

    public SessionStarted NewSession() => _opened with { Gate = new FenceGate(null, () => true) };

    public Leading NewTenure() => new(_opened.Member!, new FenceGate(null, () => true));

    /// <summary>The member's session starts, and the schema version is read.</summary>
    public SessionStarted Register()
    {
        SessionStarted started = NewSession();
        Tell(started, Session);
        Wait(TimeSpan.FromSeconds(0.1));
        return started;
    }

    public void OpenStandalone()
    {
        Tell(NewSession() with { Member = null }, Standalone);
        Wait(TimeSpan.FromSeconds(0.1));
    }

    public void StoreVersion(string version) =>
        _etcd.Foreign(new Testing.Model.Faults.ForeignWrite($"{Setting.Reserved.SchemaVersion}", version));

    public string? Release =>
        _etcd.Time.Run(() => Setting.Etcd.Kv.GetAsync($"{Setting.Reserved.Release}").AsTask())?.Value.ToStringUtf8();

    public void StoreRelease(string record) =>
        _etcd.Foreign(new Testing.Model.Faults.ForeignWrite($"{Setting.Reserved.Release}", record));

    /// <summary>Registers, and wins the election.</summary>
    public Leading Lead()
    {
        Register();
        Leading tenure = NewTenure();
        Setting.Board.Begin(tenure.Token, tenure.Gate, Setting.NewSignal);
        Tell(tenure, Campaign);
        return tenure;
    }

    public void LoseSession() => Tell(new SessionLost("AO-SES-1501", "expired"), Session);

    public void Crash(HandPeer child) => Tell(new ChildEnded(child, new InvalidOperationException("crash")), child);

    public void FinishTree(string reactor = "a", bool byReactor = false, bool isCutOff = false) => Tell(
        new TreeProtocol.TreeFinished(reactor, FinishReport.None with { Committed = 1 }, byReactor)
        {
            IsCutOff = isCutOff,
        },
        Tree(reactor));

    public void FailTree(TreeEnd end) => Tell(new TreeProtocol.TreeFailed("a", "AO-TRE-2702", "broken", end), Tree());

    public void Tell(ILocalMessage message, HandPeer? from = null) => Carrier.Tell(message, from ?? User);

    public T Ask<T>(ILocalMessage command)
    {
        Tell(command);
        return User.Expect<T>();
    }

    /// <summary>The status while no tree runs.</summary>
    public OrchestratorStatus Status() => Ask<OrchestratorStatus>(new OrchestratorProtocol.GetStatus());

    public void Wait(TimeSpan time)
    {
        _etcd.Time.Advance(time);
        Carrier.ThrowIfFaulted();
    }
}
