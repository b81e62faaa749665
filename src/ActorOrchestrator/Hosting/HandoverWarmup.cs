using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Electing;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Etcd.Watching;
using ActorOrchestrator.Running.Actors;
using ActorOrchestrator.Running.Campaign;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Jobs;

namespace ActorOrchestrator.Hosting;

/// <summary>Compiles the code that runs between the end of a leader actor and its start on the next leader.</summary>
/// <remarks>A process usually runs that code once, so JIT compilation would be most of the actor's pause. A type that
/// is missing here only makes the pause longer; <c>bench jobs handover</c> measures it.</remarks>
internal static class HandoverWarmup
{
    public static IReadOnlyList<Type> Types =>
    [
        // The actor ends.
        typeof(GuestQueue), typeof(ActorGuest), typeof(GuestSupervisorActor), typeof(JobRunner), typeof(JobInstance),
        typeof(JobFailures), typeof(LeaderJob), typeof(LeadershipBoard),

        // The leader resigns.
        typeof(Running.Root.Candidacy), .. CampaignSpec.Implementation, typeof(Leadership), typeof(Candidacy),
        typeof(LossSignal), typeof(QueueRequests), typeof(CampaignProtocol), typeof(ResignedText),

        // Its successor sees that, closes its watch and confirms its win.
        typeof(LeaderObserver), typeof(QueueCalls), typeof(EtcdWatcher), typeof(WatchStream),
        typeof(WatchCancelRequest), typeof(CandidateQueue), typeof(QueuePosition), typeof(ElectionClient),

        // The runtime has no precompiled code for its generic types with this value type.
        typeof(Task<TenureEnd>), typeof(TaskCompletionSource<TenureEnd>), typeof(AsyncTaskMethodBuilder<TenureEnd>),
        typeof(ConfiguredTaskAwaitable<TenureEnd>), typeof(ConfiguredTaskAwaitable<TenureEnd>.ConfiguredTaskAwaiter),
        typeof(TenureEnd?),
    ];

    /// <summary>Starts in the background. What is already compiled is not compiled again.</summary>
    public static void Begin(Action<Exception> onFailed)
    {
        if (RuntimeFeature.IsDynamicCodeCompiled)
        {
            new Thread(() => Run(onFailed)) { IsBackground = true, Name = "ao-warmup" }.Start();
        }
    }

    private static void Run(Action<Exception> onFailed)
    {
        try
        {
            foreach (Type type in Types)
            {
                Precompiler.Compile(type);
            }
        }
        catch (Exception fault)
        {
            onFailed(fault);
        }
    }
}
