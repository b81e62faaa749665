using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Hosting;

namespace ActorOrchestrator.Hosting;

/// <summary>The names that <c>WithOrchestrator</c> was called with. They are complete before the first of these
/// orchestrators starts.</summary>
internal sealed class AkkaOrchestratorNames : Setup
{
    private readonly List<string> _names = [];

    public static void Add(AkkaConfigurationBuilder builder, string name)
    {
        if (builder.Setups.OfType<AkkaOrchestratorNames>().FirstOrDefault() is not { } known)
        {
            known = new AkkaOrchestratorNames();
            builder.AddSetup(known);
        }

        known._names.Add(name);
    }

    public static IReadOnlyList<string> Of(ActorSystem system) =>
        system.Settings.Setup.Get<AkkaOrchestratorNames>() is { HasValue: true } known ? known.Value._names : [];
}
