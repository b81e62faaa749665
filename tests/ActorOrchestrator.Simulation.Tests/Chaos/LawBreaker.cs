using ActorOrchestrator.Campaign;
using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>Breaks one law by wrapping a loop of the core and falsifying what that loop is told.</summary>
internal static class LawBreaker
{
    public static LoopSpec Wrap(Law law, LoopSpec spec) => (law, spec) switch
    {
        (Law.OneRevision, StateSpec) =>
            Falsify<WatcherProtocol.Changed>(spec, changed => changed with { Changes = changed.Changes[..^1] }),
        (Law.Monotone, WatcherSpec) => Falsify<WatcherProtocol.BatchRead>(spec, TrustHeader),
        (Law.ReadYourWrites, StateSpec) => Falsify<Settled>(spec, settled => settled with { Barrier = 0 }),
        (Law.QuietState, ReactorSpec) => new Wrapped(spec, message => [message, message]),
        (Law.OneEvaluation, TxnSpec) => ChangeSteps(spec, steps => steps.Select(step => new RunTwice(step))),
        (Law.ExactlyOnce, TxnSpec) => Falsify(spec, GuessNotApplied()),
        (Law.Atomic, TxnSpec) => ChangeSteps(spec, steps => steps.Take(1)),
        (Law.Fenced, TxnSpec txn) => txn with { Permit = txn.Permit with { Fence = null } },
        (Law.OneLeader, CampaignSpec campaign) => new Wrapped(spec, message => KeepLeading(message, campaign)),
        (Law.NothingSilent, StateSpec) => Falsify<Settled>(spec, settled =>
            settled with { Groups = settled.Groups.RemoveAll(group => group.Outcome is GroupOutcome.Aborted) }),
        (Law.Contained, StateSpec) => Falsify<Settled>(spec, settled =>
            settled.Groups.All(group => group.Quarantine is null)
                ? settled
                : throw new InvalidOperationException("A faulty patch ends the tree.")),
        (Law.EndsFirst, ReactorSpec reactor) => reactor with { Gate = new FenceGate(null, static () => true) },
        _ => spec,
    };

    private static Wrapped Falsify<T>(LoopSpec spec, Func<T, T> change)
        where T : class => new(spec, message => [message is T known ? change(known) : message]);

    private static Wrapped ChangeSteps(LoopSpec spec, Func<IEnumerable<PatchStep>, IEnumerable<PatchStep>> change) =>
        Falsify<Commit>(spec, commit => commit with
        {
            Groups = [.. commit.Groups.Select(group =>
                change(group.Steps).Aggregate(PatchGroup.Named(group.Name), (made, step) => made.With(step)))],
        });

    private static WatcherProtocol.BatchRead TrustHeader(WatcherProtocol.BatchRead read) =>
        read.Batch is { } batch ? read with { Batch = batch with { CompleteTo = batch.Header.Revision } } : read;

    // The request after a lost answer asks what became of it, and always hears that it won the marker.
    private static Func<Answered, Answered> GuessNotApplied()
    {
        long question = -1;
        return answered =>
        {
            question = answered.Failure?.Class is ErrorClass.Ambiguous ? answered.Number + 1 : question;
            var won = new TxnResponse { Header = answered.Answer?.Header, Succeeded = true };
            won.Responses.Add(new ResponseOp { ResponsePut = new PutResponse() });
            return answered.Number == question && answered.Answer is not null
                ? answered with { Answer = won }
                : answered;
        };
    }

    private static IEnumerable<object> KeepLeading(object message, CampaignSpec campaign)
    {
        yield return message;
        if (campaign.Setting.Board.Token is { } token)
        {
            campaign.Setting.Board.Begin(token, new FenceGate(null, static () => true), campaign.Setting.NewSignal);
        }
    }

    private sealed class RunTwice(PatchStep step) : PatchStep(step.Key, step.Scope, step.Template)
    {
        public override StepResult Run(KeyState? old, PatchScope scope)
        {
            _ = step.Run(old, scope);
            return step.Run(old, scope);
        }
    }

    private sealed record Wrapped(LoopSpec Inner, Func<object, IEnumerable<object>> Instead) : LoopSpec
    {
        public override Loop Make(ICarrier carrier) => new Wrapper(Inner.Make(carrier), Instead);
    }

    private sealed class Wrapper(Loop inner, Func<object, IEnumerable<object>> instead) : Loop
    {
        public override void Begin() => inner.Begin();

        public override bool Handle(object message, IPeer sender) =>
            instead(message).All(told => inner.Handle(told, sender));

        public override void End() => inner.End();
    }
}
