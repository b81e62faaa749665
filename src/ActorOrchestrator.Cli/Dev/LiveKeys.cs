using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>Keys that people press while <c>ao dev</c> shows its cluster.</summary>
/// <param name="shell">Where they are pressed.</param>
/// <param name="cluster">What they change.</param>
internal sealed class LiveKeys(Shell shell, DevCluster cluster)
{
    private const char Escape = '\e';

    private Task<char>? _next;

    /// <summary>Waits for a moment, or until a key is pressed, and does what that means.</summary>
    /// <param name="victim">The member that k kills; null for none.</param>
    /// <param name="etcd">The members of etcd, as the screen shows them.</param>
    /// <param name="stop">Ctrl+C.</param>
    /// <returns>Whether the cluster goes on.</returns>
    public async Task<bool> WaitAsync(string? victim, ImmutableArray<EtcdMemberView> etcd, CancellationToken stop)
    {
        // A key that was not pressed yet is waited for the next time, too: only one reader may have the keyboard.
        _next ??= shell.ReadKeyAsync(stop);
        await Task.WhenAny(Task.Delay(Limits.LookPause, shell.Time, stop), _next);
        stop.ThrowIfCancellationRequested();
        if (!_next.IsCompleted)
        {
            return true;
        }

        char key = char.ToLowerInvariant(await _next);
        _next = null;
        switch (key)
        {
            case 'k' when victim is not null:
                cluster.Kill(victim);
                return true;
            case 'e' when etcd.FirstOrDefault(member => member.Role is EtcdRole.Leads) is { } leader:
                cluster.KillEtcd(leader.Name);
                return true;
            case 'r':
                await cluster.RestartAsync(shell.Time);
                return true;
            default:
                return key is not ('q' or Escape);
        }
    }
}
