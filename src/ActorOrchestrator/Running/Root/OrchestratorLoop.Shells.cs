using System.Globalization;
using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Api.Options;
using ActorOrchestrator.Deciding.Pacing;
using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Running.Root;

/// <content>Shells: actors of the application below the root. Each hears what happens, and is started again alone.
/// </content>
internal sealed partial class OrchestratorLoop
{
    private const string NewShells = "shells";

    private readonly ImmutableArray<Shell> _shells;

    private void StartShells()
    {
        foreach (Shell shell in _shells.Where(shell => shell is { Actor: null, OffSince: null }))
        {
            if (shell.NotBefore > Now)
            {
                _carrier.Remind(NewShells, shell.NotBefore - Now, new Woken(NewShells));
                continue;
            }

            string name = string.Create(CultureInfo.InvariantCulture, $"shell-{IdText.Escape(shell.Name)}-{++_made}");
            shell.Actor = _carrier.Start(name, shell.Of.Make(_setting.Services));
        }
    }

    private void Publish(OrchestratorEvent happened)
    {
        _setting.Events.Publish(happened);
        foreach (Shell shell in _shells)
        {
            shell.Actor?.Tell(happened, _carrier.Self);
        }
    }

    /// <returns>False if it was no shell.</returns>
    private bool OnShellEnded(IPeer child)
    {
        if (_shells.FirstOrDefault(shell => child.Equals(shell.Actor)) is not { } ended)
        {
            return false;
        }

        ended.Actor = null;
        if (ended.Backoff.Next(Now) is { } after)
        {
            ended.NotBefore = Now + after;
            _setting.Telemetry.ShellRestarted(ended.Name, after);
            StartShells();
        }
        else
        {
            ended.OffSince = Now;
            _setting.Telemetry.ShellGivenUp(ended.Name);
        }

        return true;
    }

    private IEnumerable<Trouble> ShellTroubles() => _shells.Where(shell => shell.OffSince is not null).Select(shell =>
        new Trouble("AO-TRE-2707", $"the shell {shell.Name} has failed too often", true, Now - shell.OffSince!.Value));

    private sealed class Shell(ShellRegistration registration)
    {
        public ShellRegistration Of => registration;

        public string Name => registration.Name;

        public TreeBackoff Backoff { get; } = new();

        public IPeer? Actor { get; set; }

        public TimeSpan NotBefore { get; set; }

        public TimeSpan? OffSince { get; set; }
    }
}
