using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Configuration;

/// <summary>What must hold of jobs and their messages. Pure.</summary>
internal static class JobRules
{
    private const int MaxNameLength = 64;

    public static IEnumerable<OptionFault> FaultsOf(OrchestratorOptions options, string name)
    {
        foreach (JobKind kind in options.Jobs)
        {
            IEnumerable<string> ofTypes = kind.CodecChecks.Select(check => check()).OfType<string>();
            string[] faults = [.. FaultsOf(kind), .. FaultsOfInbox(kind.Options), .. kind.Faults, .. ofTypes];
            foreach (string fault in faults)
            {
                yield return new OptionFault("AO-CFG-0001", $"\"{kind.Name}\": {fault}");
            }
        }

        foreach (OptionFault fault in ScheduleRules.FaultsOf(options))
        {
            yield return fault;
        }

        foreach (InputCodec message in options.Messages)
        {
            if (message.FindFault() is { } why)
            {
                yield return new OptionFault(
                    "AO-CFG-0001", $"The message type {TypeNames.Of(message.Type)} cannot be sent: {why}.");
            }
        }

        IEnumerable<JobKind> singletons = options.Jobs.Where(kind => kind.IsSingleton);
        IEnumerable<string> twice =
        [
            .. OptionRules.Twice(options.Jobs.Select(kind => kind.Name))
                .Select(same => $"Several entities, jobs or singleton actors are called {same}. Rename all but one."),
            .. OptionRules.Twice(singletons.Select(kind => kind.Actor!.FullName!))
                .Select(same => $"{same} is added twice as a singleton. Its proxy could lead only to one."),
            .. OptionRules.Twice(options.Messages.Select(message => message.Name))
                .Select(same => $"Several messages are called {same}. Call o.AddMessage<T>(\"another name\")."),
        ];
        foreach (string fault in twice)
        {
            yield return new OptionFault("AO-CFG-0005", fault);
        }

        // Whichever were chosen silently, adding the first reactor or the first job would move the election, and the
        // processes of a rolling update would not know of each other.
        if (options is { HasJobs: true, Advanced.Root: null, Reactors: [var first, ..] }
            && !first.Prefix.Text.Equals($"/{name}/", StringComparison.Ordinal))
        {
            yield return new OptionFault(
                "AO-CFG-0001",
                $"The election and the jobs could be below {first.Prefix}, as for reactors alone, or below /{name}/, "
                + "as for jobs alone. Name the one that this service has used so far: "
                + $"o.Advanced.Root = KeyPrefix.Of(\"{first.Prefix}\").");
        }
    }

    /// <returns>Null if it is usable as the name of a kind or a schedule.</returns>
    public static string? FaultOfName(string name) =>
        name.Length is > 0 and <= MaxNameLength
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-')
            ? null
            : $"the name is not usable. Allowed: 1 to {MaxNameLength} letters, digits and hyphens.";

    private static IEnumerable<string> FaultsOf(JobKind kind)
    {
        if (kind.Options is not JobOptions<ScheduleValue> && FaultOfName(kind.Name) is { } badName)
        {
            yield return badName;
        }

        if (kind.Options.Capacity < 0)
        {
            yield return $"Capacity = {kind.Options.Capacity}. Allowed: 0 or more.";
        }

        if (kind.Options is not JobOptions<ScheduleValue>
            && kind.Options.StopTimeout.TotalMilliseconds is < 1 or > 600_000)
        {
            yield return $"StopTimeout = {kind.Options.StopTimeout}. Allowed: 1 millisecond to 10 minutes.";
        }

        if (kind.Options.RestartDelay.TotalMilliseconds is < 1 or > 3_600_000)
        {
            yield return $"RestartDelay = {kind.Options.RestartDelay}. Allowed: 1 millisecond to 1 hour.";
        }

        if (kind.Options.MaxAttempts < 1)
        {
            yield return $"MaxAttempts = {kind.Options.MaxAttempts}. Allowed: 1 or more, or null for no limit.";
        }

        if (kind.Options.KeepFinished is { TotalSeconds: < 1 } or { TotalDays: > 3_653 })
        {
            yield return $"KeepFinished = {kind.Options.KeepFinished}. Allowed: 1 second to 10 years.";
        }

        if (kind.Options is { KeepFinished: not null, Declared.Count: > 0 })
        {
            yield return "a declared job would run again at the next start after KeepFinished has deleted it. "
                + "Remove one of the two.";
        }

        if (kind.Options.Lifetime is { } lifetime && (kind.IsActor || !Enum.IsDefined(lifetime)))
        {
            yield return $"Lifetime = {lifetime}. Allowed: Once or Continuous, for a job that is a method. An actor "
                + "runs until it calls job.Finish().";
        }

        if (kind.Options is { Decider: null } or { StopMessage: null })
        {
            yield return "Decider and StopMessage must not be null.";
        }

        foreach ((string id, object value) in kind.Options.Declared)
        {
            if (FaultOfDeclared(kind, id, value) is { } fault)
            {
                yield return $"the declared job {id} cannot be stored. {fault}";
            }
        }
    }

    private static IEnumerable<string> FaultsOfInbox(JobOptions options)
    {
        if (options is { MaxDeliveries: < 1 } or { InboxLimit: < 1 })
        {
            yield return $"MaxDeliveries = {options.MaxDeliveries} and InboxLimit = {options.InboxLimit}. "
                + "Allowed: 1 or more.";
        }

        if (options.RedeliveryDelay is { TotalMilliseconds: < 1 } or { TotalDays: > 1 })
        {
            yield return $"RedeliveryDelay = {options.RedeliveryDelay}. Allowed: 1 millisecond to 1 day.";
        }

        if (options.AcknowledgeTimeout is { TotalMilliseconds: < 1 } or { TotalDays: > 7 })
        {
            yield return $"AcknowledgeTimeout = {options.AcknowledgeTimeout}. Allowed: 1 millisecond to 7 days.";
        }

        if (options.DuplicateWindow is { TotalSeconds: < 1 } or { TotalDays: > 30 })
        {
            yield return $"DuplicateWindow = {options.DuplicateWindow}. Allowed: 1 second to 30 days.";
        }

        if (options.DeliveryTimeout is { TotalMilliseconds: < 1 } or { TotalDays: > 7 })
        {
            yield return $"DeliveryTimeout = {options.DeliveryTimeout}. Allowed: 1 millisecond to 7 days.";
        }
    }

    private static string? FaultOfDeclared(JobKind kind, string id, object value)
    {
        try
        {
            _ = JobAddress.Of(kind.Name, id);
            _ = JobSpecs.Of(kind, id, value);
            return null;
        }
        catch (Exception fault) when (fault is JobException or ArgumentException)
        {
            return fault.Message;
        }
    }
}
