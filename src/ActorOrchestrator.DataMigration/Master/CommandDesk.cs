using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Takes the commands that wait in the store, and answers each in the transaction that carries it out.
/// </summary>
/// <remarks>Commands of one tick are decided on one snapshot. So one that touches what an earlier one touches waits for
/// the next tick, and sees what the earlier one has done.</remarks>
internal sealed class CommandDesk(DmKeys keys)
{
    // How often a command met somebody who was faster. Who is not here any more was answered.
    private readonly Dictionary<string, int> _conflicts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _byGroup = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Ruling.Refuse> _rejected = new(StringComparer.Ordinal);

    /// <summary>When to look again even if nothing changes; null for never.</summary>
    public TimeSpan? Again { get; private set; }

    /// <returns>The answers with what they do, and the resources that they touch.</returns>
    public (ImmutableArray<PatchGroup> Groups, ImmutableHashSet<string> Touched) Decide(
        Snapshot snapshot, TickContext context, ImmutableArray<ComponentSlot> components,
        ImmutableArray<MasterTick> ticks)
    {
        Learn(context.Settled);
        KeyValuePair<string, Lookup<CommandRecord>.Found>[] waiting =
        [
            .. snapshot.Entries(keys.Commands)
                .Where(entry => entry.Value.Value.Answer is null)
                .OrderBy(entry => entry.Value.State.CreateRevision),
        ];
        var groups = ImmutableArray.CreateBuilder<PatchGroup>();
        ImmutableHashSet<string>.Builder touched = ImmutableHashSet.CreateBuilder<string>(StringComparer.Ordinal);
        bool isLeftOver = false;
        foreach ((int index, (string id, Lookup<CommandRecord>.Found found)) in waiting.Index())
        {
            MigrationCommand command = found.Value.Command;
            if (index >= Limits.CommandsWaiting)
            {
                groups.Add(Answered(Refusal(id), id, new Ruling.Refuse(
                    "AO-MST-4306", $"{waiting.Length} commands are already waiting for the leader. Try again later.")));
            }
            else if (groups.Count >= Limits.CommandsPerTick || touched.Overlaps(command.Resources))
            {
                isLeftOver = true;
            }
            else
            {
                touched.UnionWith(command.Resources);
                groups.Add(Decide(id, command, components, ticks));
            }
        }

        Again = isLeftOver ? Limits.AtOnce : null;
        return (groups.DrainToImmutable(), touched.ToImmutable());
    }

    private static PatchGroup Refusal(string id) => PatchGroup.Named($"refuse/{id}");

    private PatchGroup Decide(
        string id, MigrationCommand command, ImmutableArray<ComponentSlot> components, ImmutableArray<MasterTick> ticks)
    {
        Ruling ruling = _rejected.GetValueOrDefault(id)
            ?? components.Zip(ticks, (slot, tick) => slot.Rule(command, tick)).FirstOrDefault(some => some is not null)
            ?? new Ruling.Refuse(
                "AO-MST-4307", $"The leader does not support {command.GetType().Name}. Is it older than the client? "
                + "Update all members.");
        PatchGroup group = ruling is Ruling.Accept accept ? accept.Group : Refusal(id);
        _byGroup[group.Name] = id;
        return Answered(group, id, ruling);
    }

    /// <summary>Adds the answer. A command that was withdrawn meanwhile is not carried out.</summary>
    private PatchGroup Answered(PatchGroup group, string id, Ruling ruling)
    {
        AnswerRecord answer = ruling switch
        {
            Ruling.Accept accept => new AnswerRecord(Operation: accept.Operation) { Details = accept.Notes },
            Ruling.Refuse refuse => new AnswerRecord(refuse.Code, refuse.Message) { Details = refuse.Details },
            _ => throw new InvalidOperationException($"Unknown ruling {ruling.GetType()}."),
        };
        return group.Mutate(keys.Commands, id, old => old is Lookup<CommandRecord>.Found { Value.Answer: null } open
            ? Patch.Set(open.Value with { Answer = answer })
            : Patch.Abort("AO-MST-4303", "The command was withdrawn."));
    }

    /// <summary>What could not be carried out is decided again on the newer snapshot, but not for ever (M3).</summary>
    private void Learn(ImmutableArray<SettledGroup> settled)
    {
        foreach (SettledGroup group in settled)
        {
            if (!_byGroup.Remove(group.Name, out string? id))
            {
                continue;
            }

            int conflicts = _conflicts.GetValueOrDefault(id) + 1;
            _conflicts.Remove(id);
            _rejected.Remove(id);
            switch (group.Outcome)
            {
                case GroupOutcome.Aborted aborted when conflicts >= Limits.ConflictsMax:
                    _rejected[id] = new Ruling.Refuse(
                        "AO-SCH-4041", $"The command conflicted with other changes {conflicts} times, most recently "
                        + $"with: {aborted.Reason} Try again later.");
                    break;
                case GroupOutcome.Aborted:
                    _conflicts[id] = conflicts;
                    break;
                case GroupOutcome.Rejected rejected:
                    _rejected[id] = new Ruling.Refuse(rejected.Code, rejected.Reason);
                    break;
            }
        }
    }
}
