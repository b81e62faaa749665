using System.Globalization;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <content>What happens to processes and to etcd as a whole.</content>
internal sealed partial class ChaosRun
{
    private bool _cutsLeaderOff;

    private void Disturb()
    {
        SimulatedProcess[] live = [.. Live];
        SimulatedProcess one = live[_random.Next(live.Length)];
        switch (_random.Next(13))
        {
            case 0:
                one.Kill();
                Add();
                break;
            case 1 when !one.IsPaused:
                one.Pause();
                var pause = TimeSpan.FromSeconds(_random.Next(1, 25));
                _awakeAt[one.Name] = Etcd.Time.Elapsed + pause + TimeSpan.FromMilliseconds(1);
                Etcd.Time.After(pause, one.Resume);
                break;
            case 2:
                Etcd.ChangeLeader(TimeSpan.FromMilliseconds(_random.Next(2_000)));
                break;
            case 3:
                Etcd.CutStreams(one.Name, streamsOnly: _random.Next(2) == 0);
                break;
            case 4:
                Etcd.CompactAsAnotherClient();
                break;
            case 5 or 6 when _operatorsMeddle:
                Meddle(one);
                break;
            case 7:
                _ = one.Ask(new OrchestratorProtocol.Resign("chaos"));
                break;
            case 8:
                Etcd.Foreign(new ForeignWrite(
                    string.Create(CultureInfo.InvariantCulture, $"/app/slot/{_random.Next(3)}"),
                    _random.Next(2) == 0 ? null : "7"));
                break;
            case 9:
                Etcd.ClockOf(one.Name).Jump(TimeSpan.FromSeconds(_random.Next(-3_600, 3_600)));
                break;
            case 10:
                _ = one.Ask(new OrchestratorProtocol.Resync("owner"));
                break;
            case 11:
                CutOff(one, TimeSpan.FromSeconds(_random.Next(1, 15)));
                break;
            case 12:
                _cutsLeaderOff = true;
                break;
        }
    }

    private void CutOff(SimulatedProcess one, TimeSpan duration)
    {
        Etcd.Disconnect(one.Name);
        Etcd.Time.After(duration, () => Etcd.Reconnect(one.Name));
    }

    // At a revision, the answer to a transaction is on its way. If it is the leader's, that one stays open for longer
    // than the lease lasts.
    private void DisturbAtRevision()
    {
        if (_cutsLeaderOff && Live.FirstOrDefault(process => process.Board.IsLeader) is { } leader)
        {
            _cutsLeaderOff = false;
            CutOff(leader, TimeSpan.FromSeconds(10));
        }
    }

    private void Meddle(SimulatedProcess one)
    {
        if (one.Board.Token is not { } token || !Etcd.Kernel.Store.HasLease(token.LeaseId))
        {
            return;
        }

        if (_random.Next(3) == 0)
        {
            Etcd.ExpireLease(token.LeaseId);
        }
        else
        {
            // The lease lives, and with it the marker: only the fence can tell.
            Etcd.Foreign(new ForeignWrite(token.Key.ToString()));
        }
    }
}
