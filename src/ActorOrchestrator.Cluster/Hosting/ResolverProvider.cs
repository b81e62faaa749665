using ActorOrchestrator.Cluster.Downing;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.SBR;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Puts <see cref="ResolverActor"/> in the place of Akka's lease-majority, with the same keys of HOCON.
/// Akka loads it by its name.</summary>
internal sealed class ResolverProvider(ActorSystem system, Akka.Cluster.Cluster cluster) : IDowningProvider
{
    private readonly SplitBrainResolverProvider _akka = new(system, cluster);

    public TimeSpan DownRemovalMargin => _akka.DownRemovalMargin;

    public Props DowningActorProps
    {
        get
        {
            // An application's HOCON may override EtcdLease.Majority() with what only Akka's resolver can do.
            var settings = new SplitBrainResolverSettings(system.Settings.Config);
            if (settings.DowningStrategy is not SplitBrainResolverSettings.LeaseMajorityName
                || settings.LeaseMajoritySettings is not { LeaseImplementation: SettingsReader.ArbiterPath } majority
                || settings.DownAllWhenUnstable > TimeSpan.Zero)
            {
                return _akka.DowningActorProps;
            }

            return ResolverActor.Props(
                cluster,
                new ResolverSettings(
                    majority.SafeLeaseName(system.Name), majority.Role, settings.DowningStableAfter,
                    majority.AcquireLeaseDelayForMinority));
        }
    }
}
