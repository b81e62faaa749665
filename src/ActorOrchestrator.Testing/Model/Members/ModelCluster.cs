using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Testing.Model.Writes;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>The members: it starts and stops them, and follows who belongs to the cluster.</summary>
internal sealed class ModelCluster
{
    private readonly ModelEtcdOptions _options;
    private readonly Journal _journal;
    private readonly MemberSettings _settings;
    private readonly List<Face> _faces = [];
    private readonly Dictionary<Face, PeerWire> _wires = [];
    private MemberTable _table;
    private ulong _id;
    private int _facesMade;

    /// <summary>Starts the founders. The first one leads.</summary>
    public ModelCluster(ModelEtcdOptions options, VirtualTime time, Pump pump, Journal journal)
    {
        (_options, Time, Pump, _journal) = (options, time, pump, journal);
        Pulse = new Pulse(this, options.ElectionTimeout);
        _settings = new MemberSettings(options, time, Pulse.Interval, journal);
        Elections = new Elections(this, options.ElectionTimeout);
        _id = _settings.NextId();
        for (int i = 0; i < options.Members; i++)
        {
            _faces.Add(new Face(++_facesMade, _settings.NextId()));
        }

        ImmutableArray<Member> founders = [.. _faces.Select(MemberSettings.FounderOf)];
        time.Prepare(() => pump.Enter(() =>
        {
            _faces.ForEach(face => Run(face, founders));
            Elections.Elect();
        }));
        Front = _faces[0].Process!.Core;
        _table = Front.Members;
    }

    public VirtualTime Time { get; }

    public Pump Pump { get; }

    public Pulse Pulse { get; }

    public Elections Elections { get; }

    public IReadOnlyList<Face> Faces => _faces;

    /// <summary>The engine that has applied the most. It may have stopped since.</summary>
    public MemberCore Front { get; private set; }

    /// <summary>Whether there is a leader, and every member follows it without delay.</summary>
    public bool IsHealthy => Elections.Leader is { } leader
        && _faces.TrueForAll(face => face.Reaches(leader) && !face.Lag.IsOn);

    /// <summary>Told of a member that was removed, when its last answers are on their way.</summary>
    public Action<Face> OnRemoved { get; set; } = static _ => { };

    public Face? Find(EtcdEndpoint endpoint) => _faces.Find(face => face.Endpoint == endpoint);

    public Face? Find(string name) =>
        _faces.Find(face => string.Equals(face.Endpoint.Host, name, StringComparison.Ordinal));

    public Face? Find(ulong id) => _faces.Find(face => face.Id == id);

    /// <summary>To be called when members paused or were cut off from each other, and when that is over.</summary>
    public void Reconsider() => Pump.Enter(() =>
    {
        Elections.Reconsider();
        _faces.ForEach(face => _wires.GetValueOrDefault(face)?.Retry());
        Pulse.AfterFault();
    });

    /// <summary>Starts a member on its disk, unless it runs.</summary>
    public void Start(Face face) => Pump.Enter(() =>
    {
        if (face.Process is not null)
        {
            return;
        }

        MemberProcess process = Run(face, []);
        if (Front.Members.Find(face.Id).Name.Length == 0)
        {
            Pump.Watch(Pump.RunAsync(() => process.IntroduceAsync(face.Endpoint)));
        }

        Reconsider();
    });

    /// <summary>Stops a member, if it runs.</summary>
    public void Stop(Face face) => Pump.Enter(() =>
    {
        Halt(face);
        Reconsider();
    });

    /// <summary>Gives all members a backup in place of their disks, and starts those again that ran.</summary>
    public void Restore(long revision, bool newIds) => Pump.Enter(() =>
    {
        Face[] running = [.. _faces.Where(face => face.Process is not null)];
        Member[] members = [.. _faces.Select(face => Front.Members.Find(face.Id).Clone())];
        _faces.ForEach(Halt);
        _id = newIds ? _settings.NextId() : _id;
        foreach ((Face face, Member member) in _faces.Zip(members))
        {
            face.Id = member.ID = newIds ? _settings.NextId() : face.Id;
        }

        var backup = new Backup(_settings.Of(_id, _faces[0], [.. members]), _journal.GoBackTo(revision), Front);
        _faces.ForEach(face => face.Disk = backup.DiskOf(new MemberIdentity(_id, face.Id)));

        // One is started in any case, to show the state.
        Front = Run(running is [var first, ..] ? first : _faces[0], []).Core;
        Array.ForEach(running.Length > 0 ? running[1..] : [], face => Run(face, []));
        _faces.Except(running).ToList().ForEach(Halt);
        Elections.Elect();
        Reconsider();
    });

    /// <summary>Takes note of what the members have done. Called when they are at rest.</summary>
    public void Look()
    {
        foreach (Face face in _faces)
        {
            MemberCore? core = face.Process?.Core;
            Front = core?.Progress.Applied > Front.Progress.Applied ? core : Front;
            if (core is { IsOver: true })
            {
                Exception? why = core.Ended.GetAwaiter().GetResult();
                throw new InvalidOperationException($"The member {face.Endpoint.Host} has failed.", why);
            }
        }

        if (!ReferenceEquals(Front.Members, _table))
        {
            FollowMembers(Front.Members);
        }

        Elections.Look();
        Pulse.FollowLeases();
    }

    private void FollowMembers(MemberTable table)
    {
        if (!table.All.Values.SequenceEqual(_table.All.Values))
        {
            Pulse.AfterFault();
        }

        _table = table;
        foreach (Member member in table.All.Values)
        {
            if (Find(member.ID) is not { } face)
            {
                _faces.Add(face = new Face(++_facesMade, member.ID));
            }

            face.IsLearner = member.IsLearner;
        }

        foreach (Face removed in _faces.FindAll(face => !table.All.ContainsKey(face.Id)))
        {
            _faces.Remove(removed);
            Halt(removed);
            Pump.Leave(() => OnRemoved(removed));
        }
    }

    private MemberProcess Run(Face face, ImmutableArray<Member> founders) =>
        face.Process = new MemberProcess(
            _settings.Of(_id, face, founders) with { Network = _wires[face] = new PeerWire(this, face) },
            _options,
            new MemberClock(Time, Pump, face));

    private void Halt(Face face)
    {
        MemberProcess? process = face.Process;
        face.Process = null;
        _wires.Remove(face);
        process?.Stop();
    }
}
