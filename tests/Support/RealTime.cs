using System.Runtime.CompilerServices;
using Xunit.Sdk;

namespace ActorOrchestrator.TestSupport;

/// <summary>Waiting by the machine's clock: real servers know no other.</summary>
public static class RealTime
{
    /// <summary>No test asserts on it. It only ends a run that hangs, with a message instead of in silence. Each
    /// deadline that a passing test does not reach comes from here.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary><see cref="Patience"/> as <c>ao</c> and HOCON read it.</summary>
    public static readonly string PatienceText = $"{Patience.TotalSeconds:0}s";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan MaxPollInterval = TimeSpan.FromMilliseconds(250);

    public static TimeProvider Clock => TimeProvider.System;

    /// <summary>The HOCON for a class that derives from Akka's TestKit, whose own default is three seconds.</summary>
    /// <param name="more">Further settings.</param>
    public static string TestKitSettings(string more = "") =>
        $"akka.test.single-expect-default = {PatienceText}\n{more}";

    /// <summary>Waits for a signal that must come.</summary>
    /// <param name="signal">What is waited for.</param>
    /// <param name="what">Says it in the message when it does not come.</param>
    public static Task Expect(Task signal, string what) => Expect(signal, what, Patience);

    /// <inheritdoc cref="Expect(Task, string)"/>
    public static async Task<T> Expect<T>(Task<T> signal, string what)
    {
        await Expect((Task)signal, what);
        return await signal;
    }

    /// <summary>Repeats an assertion until it passes. Waiting for one thing and then asserting another is a race;
    /// this waits for the very thing that is asserted. Any other exception fails at once.</summary>
    /// <exception cref="TimeoutException">It never passed; the message is that of its last failure.</exception>
    public static Task Eventually(Func<Task> assertion) => Eventually(assertion, Patience);

    /// <inheritdoc cref="Eventually(Func{Task})"/>
    public static Task Eventually(Action assertion) => Eventually(() =>
    {
        assertion();
        return Task.CompletedTask;
    });

    /// <summary>Polls for a condition that must come true, and that sends no signal.</summary>
    /// <param name="holds">Checks once.</param>
    /// <param name="details">What was found instead, for the message.</param>
    /// <param name="every">The pause between two checks; by default it grows from 25 to 250 milliseconds.</param>
    /// <param name="what">The condition, for the message.</param>
    public static async Task UntilAsync(
        Func<Task<bool>> holds, Func<string>? details = null, TimeSpan? every = null,
        [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        long began = Clock.GetTimestamp();
        while (!await holds())
        {
            if (Clock.GetElapsedTime(began) > Patience)
            {
                throw new TimeoutException($"Not within {Patience}: {what}\n{details?.Invoke()}");
            }

            await DelayAsync(every ?? PauseAfter(Clock.GetElapsedTime(began)));
        }
    }

    /// <inheritdoc cref="UntilAsync(Func{Task{bool}}, Func{string}, TimeSpan?, string)"/>
    public static Task UntilAsync(
        Func<bool> holds, Func<string>? details = null, TimeSpan? every = null,
        [CallerArgumentExpression(nameof(holds))] string what = "") =>
        UntilAsync(() => Task.FromResult(holds()), details, every, what);

    /// <summary>Lets a fault last. Everything else waits for a condition.</summary>
    public static Task DelayAsync(TimeSpan time) => Task.Delay(time, Clock);

    internal static async Task Expect(Task signal, string what, TimeSpan patience)
    {
        try
        {
            await signal.WaitAsync(patience, Clock);
        }
        catch (TimeoutException hang) when (!signal.IsCompleted)
        {
            throw new TimeoutException($"Not within {patience}: {what}.", hang);
        }
    }

    internal static async Task Eventually(Func<Task> assertion, TimeSpan patience)
    {
        long began = Clock.GetTimestamp();
        while (true)
        {
            try
            {
                await assertion();
                return;
            }
            catch (XunitException failure)
            {
                if (Clock.GetElapsedTime(began) >= patience)
                {
                    throw new TimeoutException($"Still failing after {patience}: {failure.Message}", failure);
                }
            }

            await DelayAsync(PauseAfter(Clock.GetElapsedTime(began)));
        }
    }

    // A long wait means a busy machine, where frequent checks would take the processor from what they wait for.
    private static TimeSpan PauseAfter(TimeSpan waited) =>
        TimeSpan.FromTicks(Math.Clamp(waited.Ticks / 20, PollInterval.Ticks, MaxPollInterval.Ticks));
}
