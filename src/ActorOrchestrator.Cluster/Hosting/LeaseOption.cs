using ActorOrchestrator.Cluster.Leasing;
using Akka.Actor.Setup;
using Akka.Cluster.Hosting.SBR;
using Akka.Hosting;
using Akka.Hosting.Coordination;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Names a lease to Akka.Hosting, which reads only the path.</summary>
internal sealed class LeaseOption(string path, Type lease) : LeaseOptionBase
{
    public override string ConfigPath => path;

    public override Type Class => lease;

    public override void Apply(AkkaConfigurationBuilder builder, Setup? setup = null) =>
        builder.WithDefaults();
}

/// <summary>Chooses <see cref="ResolverProvider"/>, with the timings that it needs.</summary>
internal sealed class MajorityOption(TimeSpan stableAfter) : SplitBrainResolverOption
{
    public override string ConfigPath => "lease-majority";

    public override void Apply(AkkaConfigurationBuilder builder, Setup? setup = null)
    {
        var arbiter = new LeaseOption(SettingsReader.ArbiterPath, typeof(EtcdArbiter));
        arbiter.Apply(builder);
        new LeaseMajorityOption { Role = Role, LeaseImplementation = arbiter }.Apply(builder);

        // A missing etcd must show at the start, not at the first split.
        builder.WithActors((system, _) => { EtcdExtension.Get(system); });

        builder.AddHocon(
            HoconSection.Write(
                "akka.cluster",
                ("downing-provider-class", typeof(ResolverProvider).AssemblyQualifiedName),
                ("down-removal-margin", Limits.RemovalMargin),
                ("split-brain-resolver.stable-after", stableAfter),
                ("split-brain-resolver.down-all-when-unstable", false)),
            HoconAddMode.Prepend);
    }
}
