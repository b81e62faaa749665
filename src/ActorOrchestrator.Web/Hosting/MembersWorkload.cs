using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard;

/// <summary>The members of a cluster, as their HTTP API and the roster show them.</summary>
internal sealed class MembersWorkload(IServiceProvider services, TimeProvider time) : IWorkload
{
    private ClusterReader? _reader;
    private Look _last = new(time.GetUtcNow());

    public async Task<WorkloadReport> ReadAsync(long revision, CancellationToken stop)
    {
        _reader ??= new ClusterReader(
            await services.GetRequiredService<DashboardHost>().Subject.WaitAsync(stop),
            services.GetRequiredService<MemberClient>(), TimeSpan.Zero, time,
            new EscapingLogger(services.GetRequiredService<ILoggerFactory>().CreateLogger(DashboardDefaults.LogName)));
        _last = await _reader.ReadMembersAsync(_last, stop);
        return new WorkloadReport([.. Alerts.OfMembers(_last)]);
    }
}
