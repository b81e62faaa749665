using System.Globalization;
using ActorOrchestrator.Testing.Model.Members;
using ActorOrchestrator.Testing.Model.Serving;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Model.Faults;

/// <summary>What happens to a cluster from the outside.</summary>
internal sealed class World(ModelKernel kernel)
{
    private readonly SortedDictionary<string, NodeClock> _clocks = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Cable> _cables = new(StringComparer.Ordinal);
    private int _sidesMade;

    public StoreFaults Store { get; } = new(kernel);

    public void Do(Fault.OfCluster fault, FaultMatch match)
    {
        switch (fault)
        {
            case Fault.Compact compact:
                Store.Compact(compact.Revision);
                break;
            case Fault.ExpireLease:
                Store.EndLeases(match.KeyPrefix, "early expiry");
                break;
            case Fault.RevokeLease:
                Store.EndLeases(match.KeyPrefix, "an operator");
                break;
            case Fault.LeaderChange change:
                ChangeLeader(change.Duration);
                break;
            case Fault.Partition partition:
                CutOff(Faces(partition.Members), cut: true);
                Later(partition.Duration, () => CutOff(Faces(partition.Members), cut: false));
                break;
            case Fault.Isolate isolate:
                Isolate(Faces(isolate.Members));
                Later(isolate.Duration, () => Rejoin(Faces(isolate.Members)));
                break;
            case Fault.Pause pause:
                Pause(Face(pause.Member), paused: true);
                Later(pause.Duration, () => Pause(Face(pause.Member), paused: false));
                break;
            case Fault.Foreign foreign:
                Store.Write(foreign.Writes);
                break;
            case Fault.ClockJump jump:
                ClockOf(jump.Node).Jump(jump.By);
                break;
            default:
                DoToStore(fault, match);
                break;
        }
    }

    public void ChangeLeader(TimeSpan duration) =>
        kernel.Pump.Enter(() => kernel.Cluster.Elections.ChangeLeader(duration));

    public void CutOff(IReadOnlyList<Face> faces, bool cut)
    {
        foreach (Face face in faces)
        {
            face.CutOff(cut);
            if (cut)
            {
                kernel.Silence(face);
            }
        }
    }

    /// <summary>Cuts the cable of a client, or mends it.</summary>
    public void CutOff(string client, bool cut)
    {
        CableOf(client).Cut(cut);
        if (cut)
        {
            kernel.Silence(
                [.. kernel.Calls.Where(call => string.Equals(call.Client, client, StringComparison.Ordinal))]);
        }
    }

    public void Isolate(IReadOnlyList<Face> faces)
    {
        _sidesMade++;
        foreach (Face face in faces)
        {
            face.Side = _sidesMade;
        }

        kernel.Cluster.Reconsider();
    }

    public void Rejoin(IReadOnlyList<Face> faces)
    {
        foreach (Face face in faces)
        {
            face.Side = 0;
        }

        kernel.Cluster.Reconsider();
    }

    public void Pause(Face face, bool paused)
    {
        if (face.IsPaused == paused)
        {
            return;
        }

        if (paused)
        {
            face.Pause(paused: true);
            kernel.Silence(face);
            kernel.Cluster.Reconsider();
        }
        else
        {
            // First it hears of the others, then of its clients.
            face.Pause(paused: false, kernel.Cluster.Reconsider);
        }
    }

    public NodeClock ClockOf(string node)
    {
        if (!_clocks.TryGetValue(node, out NodeClock? clock))
        {
            clock = new NodeClock(kernel.Time);
            _clocks.Add(node, clock);
        }

        return clock;
    }

    public Cable CableOf(string client)
    {
        if (!_cables.TryGetValue(client, out Cable? cable))
        {
            cable = new Cable();
            _cables.Add(client, cable);
        }

        return cable;
    }

    private void DoToStore(Fault.OfCluster fault, FaultMatch match)
    {
        switch (fault)
        {
            case Fault.RestoreBackup restore:
                kernel.Restore(Math.Min(restore.Revision, kernel.Store.Revision), newIds: false);
                break;
            case Fault.NewCluster renewed:
                kernel.Restore(Math.Min(renewed.Revision, kernel.Store.Revision), newIds: true);
                break;
            case Fault.NoSpace:
                Store.RaiseAlarm(kernel.Cluster.Faces[0], AlarmType.Nospace);
                break;
            case Fault.Corrupt:
                Store.RaiseAlarm(kernel.Cluster.Faces[0], AlarmType.Corrupt);
                break;
            case Fault.TokenLost:
                foreach (Face face in match.Member is { } name ? [Face(name)] : kernel.Cluster.Faces)
                {
                    face.Process?.Core.Auth.ForgetTokens();
                }

                break;
            default:
                throw new ArgumentException($"{fault} is not a fault of the cluster.", nameof(fault));
        }
    }

    private void Later(TimeSpan after, Action action) => kernel.Time.After(after, action);

    private Face[] Faces(Names names) => [.. names.Select(Face)];

    private Face Face(string name) => kernel.Cluster.Find(name) ?? throw new InvalidOperationException(string.Create(
        CultureInfo.InvariantCulture, $"A fault names the member {name}, which does not exist."));
}
