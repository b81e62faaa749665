using System.Text.Json;
using ActorOrchestrator.Api.Schedules;

namespace ActorOrchestrator.Deciding.Jobs;

/// <summary>Tells a schedule that a deploy has removed from one whose program is down. Pure.</summary>
/// <remarks>A schedule is removed when no member has it, although another build of its program runs. If the build
/// that has declared it runs without it, that is another role of the program, and the schedule's role is down. It stays
/// removed until a member has it again, so a restart neither raises an alert nor postpones the deletion.</remarks>
/// <param name="offers">Of all members, including those that are draining.</param>
internal sealed class RemovedSchedules(IReadOnlyCollection<Offer> offers)
{
    // Long enough for a rollback to find the history and the pause.
    private static readonly TimeSpan Retention = TimeSpan.FromDays(7);

    private readonly HashSet<string> _offered = new(
        offers.SelectMany(offer => offer.Kinds.GetValueOrDefault(ScheduleDefinition.Kind)?.Labels ?? []),
        StringComparer.Ordinal);

    /// <summary>What a schedule waits with in place of an assignment; null if it is not removed.</summary>
    /// <param name="spec">Of its job.</param>
    /// <param name="current">What this has returned before, if that is stored; else null.</param>
    /// <param name="now">By the wall clock.</param>
    public Assignment? WaitOf(JobSpec spec, Assignment? current, DateTimeOffset now)
    {
        if (spec.Deleted || IsOffered(spec))
        {
            return null;
        }

        if (current is not null)
        {
            return current;
        }

        if (RunningProgramOf(spec) is not { } program)
        {
            return null;
        }

        string why = FormattableString.Invariant(
            $"{program} no longer has this schedule; it is deleted after {now + Retention:yyyy-MM-dd}");
        return new Assignment(Revision: 0, why, Hops: 0, now) { IsRemoved = true };
    }

    public bool IsExpired(JobSpec spec, Assignment removal, DateTimeOffset now) =>
        now - removal.At >= Retention && !IsOffered(spec) && RunningProgramOf(spec) is not null;

    public bool IsOffered(JobSpec spec) => (spec.Needs ?? []).All(_offered.Contains);

    /// <summary>The program that has added a schedule, if only other builds of it are members; else null.</summary>
    private string? RunningProgramOf(JobSpec spec)
    {
        ScheduleValue? value;
        try
        {
            value = JsonSerializer.Deserialize(spec.Value.Span, JobJson.Default.ScheduleValue);
        }
        catch (JsonException)
        {
            // Nothing is known of its program, so it is an ordinary waiting job with an alert.
            return null;
        }

        Offer[] same =
            [.. offers.Where(offer => string.Equals(offer.Program, value?.Program, StringComparison.Ordinal))];
        bool isRoleDown = same.Any(offer => offer.Build?.Equals(value?.Build, StringComparison.Ordinal) is true);
        return same.Length > 0 && !isRoleDown ? value?.Program : null;
    }
}
