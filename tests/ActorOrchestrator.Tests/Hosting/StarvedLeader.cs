using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>The program that <see cref="FullPoolTests"/> starts: a leader that blocks its whole thread pool until its
/// tenure is over.</summary>
internal sealed class StarvedLeader(ILeadership leadership) : LeaderService(leadership)
{
    public static readonly TimeSpan Ttl = TimeSpan.FromSeconds(5);

    /// <param name="etcd">Its address; empty for an embedded one.</param>
    public static Task RunAsync(string etcd)
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        if (etcd is "")
        {
            builder.Services.AddInMemoryEtcd();
        }

        builder.Services.AddLeaderElection(
            "shop", o => (etcd is "" ? o.UseEmbeddedEtcd() : o.UseEtcd(etcd)).SessionTtl = Ttl);
        builder.Services.AddHostedService<StarvedLeader>();
        return builder.Build().RunAsync();
    }

    protected override Task LeadAsync(FenceToken token, CancellationToken over)
    {
        // The pool would add threads otherwise, a few in each second.
        int threads = Environment.ProcessorCount;
        ThreadPool.SetMinThreads(threads, threads);
        ThreadPool.SetMaxThreads(threads, threads);
        over.Register(() => Console.WriteLine("over"));
        for (int count = 0; count < threads * 4; count++)
        {
            ThreadPool.QueueUserWorkItem(_ => over.WaitHandle.WaitOne());
        }

        Console.WriteLine("full");
        return Task.Delay(Timeout.InfiniteTimeSpan, RealTime.Clock, over);
    }
}
