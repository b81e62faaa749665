using ActorOrchestrator.Etcd.Channels;
using ActorOrchestrator.Testing.Model.Faults;
using ActorOrchestrator.Testing.Model.Histories;
using ActorOrchestrator.Testing.Model.Members;
using ActorOrchestrator.Testing.Model.Writes;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Serving;

/// <summary>The parts of a model etcd, put together: its members, their calls, the faults and the history.</summary>
internal sealed class ModelKernel
{
    private long _callsMade;

    public ModelKernel(ModelEtcdOptions options, VirtualTime time)
    {
        Options = options;
        Time = time;
        History = new History(time, options.HistoryMax);
        Pump = new Pump(time);
        Cluster = new ModelCluster(options, time, Pump, Journal)
        {
            OnRemoved = face => time.After(options.Latency, () => Cut(face)),
        };
        Store = new StoreReader(Cluster);
        Outside = new OutsideWrites(Cluster, Authors);
        Dispatcher = new Dispatcher(this);
        Overtakes = new Overtakes(time);
        World = new World(this);
        Faults = new FaultEngine(this, options.Faults);
        Journal.OnRevision = OnRevision;
        Pump.OnRest = () =>
        {
            Cluster.Look();
            Outside.Look();
        };
    }

    public ModelEtcdOptions Options { get; }

    public VirtualTime Time { get; }

    public Pump Pump { get; }

    public ModelCluster Cluster { get; }

    public StoreReader Store { get; }

    public Journal Journal { get; } = new();

    public Authors Authors { get; } = new();

    public OutsideWrites Outside { get; }

    public History History { get; }

    public Dispatcher Dispatcher { get; }

    public World World { get; }

    public FaultEngine Faults { get; }

    public Overtakes Overtakes { get; }

    /// <summary>The calls that are open, in the order of opening.</summary>
    public SortedSet<ModelCall> Calls { get; } =
        new(Comparer<ModelCall>.Create(static (left, right) => left.Number.CompareTo(right.Number)));

    public long NextCallNumber() => ++_callsMade;

    /// <summary>Writes as a test does: see <see cref="OutsideWrites"/>.</summary>
    public IMessage? Write(IMessage request, string who) => Outside.Write(() => request, who);

    /// <summary>The store goes back to a revision; all members restart with it, and no client is connected.</summary>
    public void Restore(long revision, bool newIds)
    {
        Journal.Demand(revision);
        Outside.Clear();
        Restart([.. Calls], () => Cluster.Restore(revision, newIds));
    }

    /// <summary>A member's process ends; who asks it is refused.</summary>
    public void Stop(Face face) => Restart(CallsAt(face), () => Cluster.Stop(face));

    /// <summary>All connections with a member are reset.</summary>
    public void Cut(Face face) => Reset(CallsAt(face));

    /// <summary>A call was opened. Nobody answers at a member that is cut off, or a client that is, until it
    /// is healed or given up.</summary>
    public void Connect(ModelCall call)
    {
        Calls.Add(call);
        if (call.Face.IsCutOff || call.Cable.IsCut)
        {
            GiveUp(call, Options.ConnectTimeout, CallFailure.NotReached, "the connection attempt timed out");
        }
        else if (call.Face.IsPaused)
        {
            GiveUp(call, Options.DeadConnectionAfter, CallFailure.Lost, "the connection is dead");
        }
    }

    /// <summary>The open connections of a member count as dead if it does not come back soon.</summary>
    public void Silence(Face face) => Silence(CallsAt(face));

    /// <summary>Open connections count as dead if nothing comes on them soon.</summary>
    public void Silence(IEnumerable<ModelCall> calls)
    {
        foreach (ModelCall call in calls)
        {
            GiveUp(call, Options.DeadConnectionAfter, CallFailure.Lost, "the connection is dead");
        }
    }

    public ModelCall[] CallsAt(Face face) => [.. Calls.Where(call => call.Face == face)];

    private void GiveUp(ModelCall call, TimeSpan after, CallFailure failure, string text) => Time.After(after, () =>
    {
        if (call.Face.IsCutOff || call.Face.IsPaused || call.Cable.IsCut)
        {
            call.Break(failure, text);
        }
    });

    private static void Reset(ModelCall[] calls) =>
        Array.ForEach(calls, call => call.Break(CallFailure.Lost, "the connection was reset"));

    // The calls hear nothing of the old process, and their clients find the new state when they call again.
    private static void Restart(ModelCall[] calls, Action change)
    {
        Array.ForEach(calls, call => call.FallSilent());
        change();
        Reset(calls);
    }

    private void OnRevision(InternalRaftRequest entry, ImmutableArray<Event> events)
    {
        long revision = events[0].Kv.ModRevision;
        if (Options.HistoryMax > 0)
        {
            History.Wrote(revision, events, Authors.Of(entry));
        }

        Faults.OnRevision(revision);
    }
}
