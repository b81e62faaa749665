using System.Globalization;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>The two sessions of a process: the member's, and the one that holds the markers of standalone trees.
/// </summary>
internal sealed class Sessions(ICarrier carrier, OrchestratorSetting setting, RootState state)
{
    private IPeer? _member;
    private IPeer? _standalone;

    public bool IsMember(IPeer loop) => loop.Equals(_member);

    public bool IsStandalone(IPeer loop) => loop.Equals(_standalone);

    public void OpenMember()
    {
        // A member whose reactor hangs would be given work that nobody does.
        if (state.IsLeaving || _member is not null || state.Hangs(ReactorScope.Member))
        {
            return;
        }

        if (!setting.RestartPace.MayTake(setting.Now))
        {
            carrier.Remind<SessionDue>(setting.RestartPace.NextAt - setting.Now);
            return;
        }

        setting.RestartPace.Take(setting.Now);
        _member = Open(isMember: true);
    }

    /// <summary>Opens one, in place of the one before.</summary>
    public void OpenStandalone()
    {
        carrier.StopAndClear(ref _standalone);
        state.Standalone = null;
        _standalone = state.IsLeaving ? null : Open(isMember: false);
    }

    /// <summary>Opens the next one after a pause, since it may fail as soon as it starts.</summary>
    public void OnStandaloneFailed()
    {
        carrier.StopAndClear(ref _standalone);
        state.Standalone = null;
        carrier.Remind<StandaloneDue>(Limits.RebuildFirst);
    }

    public void OnStarted(SessionStarted started)
    {
        if (started.Member is null)
        {
            state.Standalone = started;
            return;
        }

        state.Session = started;
        state.Phase = state.IsLeaving ? state.Phase : OrchestratorPhase.Running;
        setting.Telemetry.SessionIs(started.Session);
    }

    /// <summary>Ends both in order.</summary>
    /// <returns>Whether <see cref="SessionClosed"/> will follow.</returns>
    public bool Close()
    {
        carrier.StopAndClear(ref _standalone);
        _member?.Tell(new CloseSession(), carrier.Self);
        return _member is not null;
    }

    public void DropMember()
    {
        state.Session?.Gate.Close();
        state.Session = null;
        setting.Telemetry.SessionIs(null);
        carrier.StopAndClear(ref _member);
    }

    private IPeer Open(bool isMember)
    {
        string incarnation = state.Random.NextInt64().ToString("x16", CultureInfo.InvariantCulture);
        return carrier.Start(state.NameChild("session"), new SessionSpec(setting, incarnation, isMember));
    }

    public sealed record SessionDue : IInnerMessage;

    public sealed record StandaloneDue : IInnerMessage;
}
