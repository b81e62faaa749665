using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Makes a worker known, then says that it lives.</summary>
internal sealed class Enrolment(DmKeys keys, WorkerSetting setting, string incarnation)
{
    private readonly string _command = $"join-{setting.Name}-{incarnation}";
    private TimeSpan _askAgainAt = TimeSpan.MinValue;

    public void Join(WorkerTick work, IWorkerDesk desk)
    {
        if (!IsKnown(work.Snapshot))
        {
            Ask(work, desk);
            return;
        }

        if (work.Snapshot.Get(keys.Commands, _command) is Lookup<CommandRecord>.Found)
        {
            work.Write(PatchGroup.Named("joined").Mutate(keys.Commands, _command, _ => Patch.Delete));
        }

        if (work.Snapshot.Get(keys.Alive, setting.Name) is not Lookup<AliveRecord>.Found found
            || !work.IsOurs(found.Value))
        {
            work.Effects.Add(new Effect(desk.NoteAcceptance));
            var alive = new AliveRecord(setting.Name, work.Now.ToUnixTimeMilliseconds(), incarnation);
            work.Write(PatchGroup.Named("alive").Mutate(
                keys.Alive, setting.Name, _ => Patch.Set(alive, LeaseBinding.Session)));
        }
    }

    private bool IsKnown(Snapshot snapshot) =>
        snapshot.Get(keys.Workers, setting.Name) is Lookup<WorkerRecord>.Found { Value: var known }
        && known.Address.Equals(setting.Address, StringComparison.Ordinal)
        && known.Capacity == setting.Capacity
        && known.Labels.SequenceEqual(setting.Labels);

    /// <summary>Asks the leader, and asks again if it refuses: an operator may have made room for the name.</summary>
    private void Ask(WorkerTick work, IWorkerDesk desk)
    {
        var command = new CommandRecord(
            new MigrationCommand.AddWorker(setting.Name, setting.Address, setting.Capacity) { Labels = setting.Labels },
            setting.Name);
        if (work.Snapshot.Get(keys.Commands, _command) is not Lookup<CommandRecord>.Found found)
        {
            if (work.Elapsed < _askAgainAt)
            {
                work.LookAgain(_askAgainAt - work.Elapsed);
                return;
            }

            work.Write(PatchGroup.Named("join").Mutate(
                keys.Commands, _command, _ => Patch.Set(command, LeaseBinding.Session)));
        }
        else if (found.Value.Answer is { } answer)
        {
            if (answer.Code is not "")
            {
                work.Effects.Add(new Effect(() => desk.NoteRefusal(answer.Code, answer.Message)));
            }

            _askAgainAt = work.Elapsed + Limits.JoinAgain;
            work.Write(PatchGroup.Named("refused").Mutate(keys.Commands, _command, _ => Patch.Delete));
        }
    }
}
