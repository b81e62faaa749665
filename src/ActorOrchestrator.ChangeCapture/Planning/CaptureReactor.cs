using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Keys;
using static ActorOrchestrator.ChangeCapture.Planning.CaptureProtocol;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Runs in every capture: offers it to the owner, and tells its processors the whole list of its feeds.
/// </summary>
/// <remarks>A drain stops the feeds first and withdraws the offer then, so the next capture repeats nothing.</remarks>
internal sealed class CaptureReactor(FeedKeys keys, string member, CaptureRecord offer, Action<Obey> tell) : IReactor
{
    public const string Name = "cdc-capture";

    private readonly RecentLabels _labels = new();

    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        var own = PatchGroup.Named("offer");
        Func<bool> mayAct = context.MayAct;
        if (context.Draining)
        {
            return context.Inputs.Any(input => input is Stopped)
                ? TickResult.Finish(own.Mutate(keys.Captures, member, _ => Patch.Delete))
                : new TickResult.Continue([])
                {
                    RequeueAfter = Limits.DrainLook,
                    Effects = [new Effect(() => tell(new Obey([], mayAct) { IsDrain = true }))],
                };
        }

        KeyState? offered = snapshot.Find(keys.Captures.At(member).Key) is { } key
            && key.LeaseId == context.Fence?.LeaseId ? key : null;
        TimeSpan? labelExpiry = _labels.Update(
            snapshot.Entries(keys.Captures).SelectMany(capture => capture.Value.Value.Value?.Labels ?? []),
            context.Elapsed);
        var orders = new Obey(
            keys.Restore.IsHeld(snapshot) ? [] : [.. OrdersOf(snapshot, offered?.CreateRevision)], mayAct);
        return new TickResult.Continue(offered is not null ? [] :
        [
            own.Mutate(keys.Captures, member, _ => Patch.Set(new Stored<CaptureRecord>(offer), LeaseBinding.Session)),
        ])
        {
            RequeueAfter = labelExpiry,
            Effects = [new Effect(() => tell(orders))],
        };
    }

    private IEnumerable<FeedOrder> OrdersOf(Snapshot snapshot, long? since)
    {
        CaptureRecord own = snapshot.Get(keys.Captures, member).OrElse(new(offer)).Value ?? offer;
        foreach ((string name, Lookup<Stored<AssignmentRecord>>.Found found) in snapshot.Entries(keys.Assignments))
        {
            if (found.Value.Value is { } to && (to.Capture, to.Since) == (member, since)
                && snapshot.Get(keys.Feeds, name) is Lookup<Stored<FeedRecord>>.Found feed)
            {
                yield return new FeedOrder(name, found.State.ModRevision, feed.State.ModRevision, feed.Value)
                {
                    Handover = own.HandoverOf(name, found.State.ModRevision),
                    ActorLabels = [.. _labels.All.Where(label => ActorVersions.IsOf(name, label))],
                };
            }
        }
    }
}
