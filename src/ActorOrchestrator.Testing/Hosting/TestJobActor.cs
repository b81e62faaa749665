using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Carries a <see cref="TestJobLoop"/>. It ends when the job does.</summary>
internal sealed class TestJobActor(TestJobSpec spec) : LoopActor(spec)
{
    public static Props Props(TestJobSpec spec) =>
        Akka.Actor.Props.Create(() => new TestJobActor(spec)).WithDeploy(Deploy.Local);
}
