using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.Testing.Clusters;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>A capture in virtual time: the real reactors and processors, with the sink <c>memory</c>.</summary>
internal static class SimulatedCapture
{
    /// <param name="cluster">The cluster that it joins.</param>
    /// <param name="createSink">Gets the capture's name, the feed's context and the capture's clock.</param>
    /// <param name="meters">Null for none.</param>
    /// <param name="log">Null for none.</param>
    public static async Task<TestMember> AddAsync(
        TestCluster cluster, Func<string, SinkContext, TimeProvider, IChangeSink> createSink,
        FeedMeters? meters = null, ILogger? log = null)
    {
        var keys = new FeedKeys("default");
        var offer = new CaptureRecord(["memory"]);
        TestMember member = null!;
        return member = await cluster.AddMemberAsync(Configure);

        void Configure(OrchestratorOptions options)
        {
            ProcessorSet? processors = null;
            ChangeCaptureExtensions.AddReactors(options, keys, _ => new CaptureReactor(keys, member.Name, offer, Obey));

            // Does what the actor of the processors does in a host.
            void Obey(CaptureProtocol.Obey orders)
            {
                var process = member.Process;
                processors ??= new ProcessorSet(new CaptureScope(keys, process.Etcd, process.Setting.Time)
                {
                    Meters = meters,
                    Log = log ?? NullLogger.Instance,
                    Sinks = CaptureScope.BuiltIn.Add(
                        "memory", context => createSink(member.Name, context, process.Setting.Time)),
                });
                processors.Obey(orders);
                if (orders.IsDrain && processors.Stopped.IsCompleted)
                {
                    _ = member.Send(
                        new OrchestratorProtocol.SendInput(new CaptureProtocol.Stopped(), CaptureReactor.Name));
                }
            }
        }
    }
}
