using ActorOrchestrator.Context;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Asks each tree for its status, and answers when all have replied or the time is up.</summary>
internal sealed class StatusCollector(
    ICarrier carrier, OrchestratorSetting setting, RootState state, Trees trees, Listeners listeners)
{
    // A tree answers at once or hangs; the caller must not hang with it.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly List<IPeer> _askers = [];
    private readonly Dictionary<string, TreeStatus> _replies = new(StringComparer.Ordinal);

    /// <returns>False if the message is not about the status.</returns>
    public bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case OrchestratorProtocol.GetStatus:
                Ask(sender);
                break;
            case TreeStatus status:
                _replies[status.Reactor] = status;
                break;
            case not RepliesLate:
                return false;
        }

        if (_askers.Count > 0 && (message is RepliesLate || trees.Live.All(slot => _replies.ContainsKey(slot.Name))))
        {
            carrier.AnswerAll(_askers, Status());
        }

        return true;
    }

    private void Ask(IPeer asker)
    {
        _askers.Add(asker);
        if (_askers.Count == 1)
        {
            _replies.Clear();
            foreach (TreeSlot slot in trees.Live)
            {
                carrier.Send(slot.Tree!, new StateProtocol.GetTreeStatus());
            }

            carrier.Remind<RepliesLate>(Patience);
        }
    }

    private OrchestratorStatus Status() => new(
        setting.Name,
        setting.MemberId,
        state.Phase,
        state.Session?.Incarnation ?? "",
        state.Session?.Session is { } session && session.LeaseRemaining > session.Margin
            ? session.LeaseRemaining - session.Margin
            : TimeSpan.Zero,
        setting.Board.IsLeader,
        state.Leader,
        state.IsEvicted,
        [.. trees.Slots.Select(slot => (slot.Tree is null ? Idle(slot) : Live(slot)) with
        {
            Restarts = slot.Restarts,
        })])
    {
        PhaseSince = setting.Now - state.PhaseAt,
        Troubles =
        [
            .. listeners.Troubles,
            .. setting.Jobs.Troubles,
            .. setting.Retries.Troubles,
            .. state.Hung.Select(hung => Hang($"{hung.Key.Name}: {hung.Value.Reason}", hung.Value.At)),
            .. state.HungStep is var (reason, at) ? [Hang(reason, at)] : Array.Empty<Trouble>(),
        ],
    };

    private Trouble Hang(string reason, TimeSpan at) => new("AO-REA-2503", reason, IsFatal: true, setting.Now - at);

    private TreeStatus Idle(TreeSlot slot)
    {
        TreePhase phase = slot.Failure is not null ? TreePhase.Failed
            : slot.OffBecause is not null ? TreePhase.Finished
            : state.IsSchemaRight || state.Session is null ? TreePhase.Idle
            : TreePhase.Gating;
        return new TreeStatus(slot.Name, slot.Scope, phase)
        {
            IsOff = slot.OffBecause is not null,
            WaitsFor = trees.WhyIdle(slot),
            Waits = WaitReason.Fenced,
            Troubles = (slot.Failure ?? state.SchemaTrouble) is var (what, at)
                ? [what with { Since = setting.Now - at }]
                : [],
        };
    }

    private TreeStatus Live(TreeSlot slot)
    {
        TreeStatus known = _replies.GetValueOrDefault(slot.Name) ?? new(slot.Name, slot.Scope, TreePhase.Failed)
        {
            IsSilent = true,
            Troubles = [new Trouble("AO-ORC-0105", "the tree has not answered", IsFatal: true, Patience)],
        };
        if (OwnTrouble(slot) is { } own)
        {
            known = known with { Troubles = known.Troubles.Add(own) };
        }

        return slot.IsEnding ? known with { Phase = TreePhase.Finishing } : known;
    }

    private static Trouble? OwnTrouble(TreeSlot slot)
    {
        try
        {
            return slot.Reactor.Options.OwnTrouble?.Invoke();
        }
        catch (Exception thrown)
        {
            // The application's code must not take the root actor down.
            return new Trouble("AO-REA-2502", $"ReportTrouble has thrown: {thrown.Message}", false, TimeSpan.Zero);
        }
    }

    private sealed record RepliesLate : IInnerMessage;
}
