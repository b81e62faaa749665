namespace ActorOrchestrator.Tests.Jobs.Contract;

/// <summary>The <see cref="JobContract"/> on real processes and the etcd that the manual recommends.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class RecommendedEtcdContractTests : ProcessContractTests
{
    protected override Task<EtcdDeployment> StartEtcdAsync() => EtcdDeployment.StartRecommendedAsync();
}
