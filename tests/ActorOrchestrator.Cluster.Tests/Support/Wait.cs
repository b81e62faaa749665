using System.Runtime.CompilerServices;

namespace ActorOrchestrator.Cluster.Tests.Support;

/// <summary>Waits for what Akka.Cluster does in its own time. No test asserts how long that takes.</summary>
internal static class Wait
{
    private static readonly TimeSpan Patience = RealTime.Patience * 2;

    public static Task UntilAsync(
        Func<bool> holds, Func<string>? details = null, [CallerArgumentExpression(nameof(holds))] string what = "") =>
        UntilAsync(() => Task.FromResult(holds()), details, what);

    public static async Task UntilAsync(
        Func<Task<bool>> holds, Func<string>? details = null,
        [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        for (long began = RealTime.Clock.GetTimestamp(); !await holds();)
        {
            if (RealTime.Clock.GetElapsedTime(began) > Patience)
            {
                Assert.Fail($"Waited in vain for {what}\n{details?.Invoke()}");
            }

            await ForAsync(TimeSpan.FromMilliseconds(25));
        }
    }

    /// <summary>Lets a fault last.</summary>
    public static Task ForAsync(TimeSpan time) => Task.Delay(time, RealTime.Clock);
}
