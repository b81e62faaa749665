using ActorOrchestrator.Cluster.Hosting;
using ActorOrchestrator.Cluster.Owning;
using ActorOrchestrator.Context;
using ActorOrchestrator.Hosting;
using Akka.Actor;
using Akka.Hosting;

namespace ActorOrchestrator.Cluster;

/// <summary>Makes the leader of an orchestrator reachable from every node.</summary>
public static class OwnerExtensions
{
    /// <summary>Adds an actor that passes commands of <see cref="OrchestratorProtocol"/> to the leader, over
    /// Akka.Remote: an <see cref="IRequiredActor{TActor}"/> of <see cref="OrchestratorOwner{TReactor}"/>.</summary>
    /// <remarks>
    /// <para>
    /// Call it after <c>WithOrchestrator</c>, on every node that can lead. It needs <c>WithEtcd</c>, but no cluster.
    /// Commands wait while there is no leader, and each is executed at most once.
    /// </para>
    /// <para>
    /// A command that cannot be forwarded is refused immediately (AO-CLU-0230), and one that was not sent in time is
    /// refused with AO-CLU-0231; if the leader does not answer, the outcome is unknown (AO-CLU-0232). The reply is
    /// <see cref="OrchestratorProtocol.Refused"/> or <see cref="OrchestratorProtocol.InputOutcomeUnknown"/> where the
    /// command has it, and otherwise a <see cref="Status.Failure"/>, which <c>Ask</c> throws.
    /// </para>
    /// </remarks>
    /// <typeparam name="TReactor">Tells the proxies of several orchestrators apart.</typeparam>
    /// <param name="builder">The builder of the actor system.</param>
    /// <param name="name">The name of the orchestrator.</param>
    /// <param name="configure">Options of this proxy.</param>
    /// <exception cref="ArgumentException">The name is not a valid orchestrator name.</exception>
    public static AkkaConfigurationBuilder WithOrchestratorOwner<TReactor>(
        this AkkaConfigurationBuilder builder, string name, Action<OwnerProxyOptions>? configure = null)
        where TReactor : class, IReactor
    {
        ArgumentNullException.ThrowIfNull(builder);
        OrchestratorDirectory.CheckName(name);
        var options = new OwnerProxyOptions();
        configure?.Invoke(options);
        return builder
            .AddHocon(
                HoconSection.Write(
                    "akka.actor",
                    ("serializers.ao-owner", typeof(OwnerSerializer).AssemblyQualifiedName),
                    ($"serialization-bindings.\"{typeof(OwnerEnvelope).FullName}, ActorOrchestrator.Cluster\"",
                        "ao-owner")),
                HoconAddMode.Append)
            .WithActors((system, registry) =>
                registry.Register<OrchestratorOwner<TReactor>>(Start((ExtendedActorSystem)system, name, options)));
    }

    private static IActorRef Start(ExtendedActorSystem system, string name, OwnerProxyOptions options)
    {
        SharedClient shared = EtcdExtension.Get(system).Shared;
        Akka.Configuration.Config own = HoconSection.Write(
            SettingsReader.OwnerPath, ("buffer-size", options.BufferSize), ("timeout", options.Timeout));
        var settings = SettingsReader.Read(own.WithFallback(system.Settings.Config), system.Name).Owner;
        string? member = null;
        LeaderClient leaders;
        if (SystemOrchestrators.Of(system).Find(name) is { Setting: var setting } local)
        {
            system.SystemActorOf(OwnerGatewayActor.Props(local, settings.Timeout), OwnerGatewayActor.NameOf(name));
            leaders = new LeaderClient(shared, setting.Etcd, setting.ElectionName, key => setting.LeaderOf(key).Member);
            member = setting.MemberId;
        }
        else
        {
            string election = options.Election?.TrimEnd('/') is { Length: > 0 } named
                ? named
                : throw SettingsReader.Fault(
                    $"The orchestrator \"{name}\" has not started. Call WithOrchestrator before WithOrchestratorOwner, "
                    + "or set Election, such as \"/shop/__ao__/owner\", on a node that does not run it.");
            ICodec<MemberInfo> codec = new OrchestratorOptions().Advanced.MemberCodec;
            leaders = new LeaderClient(shared, shared.Etcd, election, key => OrchestratorSetting.MemberOf(key, codec));
        }

        return system.SystemActorOf(
            OwnerProxyActor.Props(new OwnerSpec(name, member, leaders, settings, shared)), $"ao-owner-{name}");
    }
}

/// <summary>The key of an owner proxy in Akka's registry. It is never instantiated.</summary>
/// <typeparam name="TReactor">The reactor that the orchestrator was started with.</typeparam>
public sealed class OrchestratorOwner<TReactor>
    where TReactor : class, IReactor
{
    private OrchestratorOwner()
    {
    }
}
