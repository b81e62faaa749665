namespace ActorOrchestrator.Interop.Tests.Chaos;

/// <summary>On a real etcd.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class WatchAndWriteTests : BrokenConnectionContract
{
    private protected override ServerProcessOptions Servers => new();
}

/// <summary>On the embedded server: it is killed under load, and nothing that it acknowledged is lost.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class WatchAndWriteEmbeddedTests : BrokenConnectionContract
{
    private protected override ServerProcessOptions Servers => new() { Binary = EtcdBinary.Embedded };
}

/// <summary>On one of three embedded members, which leads at first.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class WatchAndWriteThreeMembersTests : WatchAndWriteContract
{
    private protected override ServerProcessOptions Servers => ServerProcessOptions.ThreeEmbedded;
}
