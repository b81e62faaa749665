using ActorOrchestrator.Testing.Clusters;
using Akka.Actor;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>A member of a simulated cluster, as its application sees it. Answers come while the cluster runs.</summary>
internal sealed class MemberAsked(TestMember member) : IOrchestrator
{
    public string Name => member.Name;

    public ILeadership Leadership => member.Leadership;

    public IActorRef Ref => ActorRefs.Nobody;

    public async ValueTask<TReply> AskAsync<TReply>(ICommand<TReply> command, CancellationToken cancel = default)
        where TReply : class => await member.Send(command).WaitAsync(cancel).ConfigureAwait(false);

    public IAsyncEnumerable<OrchestratorEvent> EventsAsync(CancellationToken cancel = default) =>
        throw new NotSupportedException();
}
