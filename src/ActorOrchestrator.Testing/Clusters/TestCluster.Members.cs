using ActorOrchestrator.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Testing.Clusters;

/// <content>What can be done to members.</content>
public sealed partial class TestCluster
{
    /// <summary>Starts one more member.</summary>
    /// <param name="configure">Called after the cluster's own callback, to configure this member differently.</param>
    public Task<TestMember> AddMemberAsync(Action<OrchestratorOptions>? configure = null) =>
        Task.FromResult(Add(configure));

    /// <summary>Ends a member's process at once, as SIGKILL does. Etcd learns of it when the lease ends.</summary>
    public Task KillAsync(TestMember member)
    {
        Own(member).Process.Kill();
        return Task.CompletedTask;
    }

    /// <summary>Lets a member hand its work over, and then ends its process, as the stop of a host does.</summary>
    public async Task StopAsync(TestMember member)
    {
        Task<IDrainReply> drained = Own(member).Send(new OrchestratorProtocol.Drain());
        await RunUntilAsync(() => drained.IsCompleted).ConfigureAwait(false);
        await KillAsync(member).ConfigureAwait(false);
    }

    /// <summary>Restarts a member's process under its old name, killing it first if it is running.</summary>
    /// <remarks>After a kill it cannot register until the lease of its former process has ended.</remarks>
    /// <param name="member">The member.</param>
    /// <param name="configure">
    /// Called after the cluster's own callback on this and later starts, for example to simulate an upgrade; null keeps
    /// the previous one.
    /// </param>
    public async Task RestartAsync(TestMember member, Action<OrchestratorOptions>? configure = null)
    {
        await KillAsync(member).ConfigureAwait(false);
        member.Restart(configure);
    }

    /// <summary>Suspends a member's process, as SIGSTOP does, or a long garbage collection.</summary>
    public Task PauseAsync(TestMember member)
    {
        Own(member).Process.Pause();
        return Task.CompletedTask;
    }

    /// <summary>Resumes a suspended process, which then handles what arrived during the pause.</summary>
    public Task ResumeAsync(TestMember member)
    {
        Own(member).Process.Resume();
        return Task.CompletedTask;
    }

    /// <summary>Cuts a member off from etcd, until <see cref="HealAsync"/>.</summary>
    public Task IsolateAsync(TestMember member)
    {
        Etcd.Disconnect(Own(member).Name);
        return Task.CompletedTask;
    }

    /// <summary>Reconnects a member to etcd. Messages in flight are delivered now.</summary>
    public Task HealAsync(TestMember member)
    {
        Etcd.Reconnect(Own(member).Name);
        return Task.CompletedTask;
    }

    /// <summary>Revokes the lease of a member's session, as an operator does: its keys are gone.</summary>
    /// <exception cref="ArgumentException">It has no session.</exception>
    public Task LoseSessionAsync(TestMember member)
    {
        Etcd.RevokeLease(Own(member).LeaseId);
        return Task.CompletedTask;
    }

    internal SimulatedProcess StartProcess(TestMember member)
    {
        var options = new OrchestratorOptions { FindsCrashingJobs = false };
        _configure?.Invoke(options);
        member.Configure?.Invoke(options);
        string[] faults = [.. ScheduleRules.FaultsOf(options).Select(fault => $"{fault.Code}  {fault.Text}")];
        if (faults.Length > 0)
        {
            throw new OptionsValidationException(member.Name, typeof(OrchestratorOptions), faults);
        }

        if (options.Reactors.Count == 0 && !options.HasJobs)
        {
            options.AddReactor("idle", KeyPrefix.Of("/test/"), static () => new IdleReactor());
        }

        return new SimulatedProcess(
            Etcd, member.Name, _random.Next(), options, new MemberLog(this, member.Name), member.Note, _services);
    }

    private TestMember Add(Action<OrchestratorOptions>? configure)
    {
        var member = new TestMember(this, $"node-{_members.Count + 1}", configure);
        _members.Add(member);
        return member;
    }

    private TestMember Own(TestMember member) => _members.Contains(member)
        ? member
        : throw new ArgumentException($"{member} is not a member of this cluster.", nameof(member));

    private sealed class IdleReactor : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Nothing;
    }

    private sealed class MemberLog(TestCluster cluster, string member) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Information;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                string cause = exception is null ? "" : $" ({exception.GetType().Name}: {exception.Message})";
                cluster._log.Add(new TestLogLine(
                    cluster.Time.Elapsed, member, logLevel, eventId.Id, formatter(state, exception) + cause));
            }
        }
    }
}
