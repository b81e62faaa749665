using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Jobs;

/// <summary>Which schedules the members add, and which they remove. Pure.</summary>
/// <remarks>A schedule that a member removes exists exactly while another member offers it. An old process declares its
/// schedules only when it starts, so the leader restores one that it has deleted while that offer was missing.
/// </remarks>
/// <param name="offers">Of all members, including those that are draining.</param>
internal sealed class ScheduleOffers(IReadOnlyCollection<Offer> offers)
{
    public const string NotOffered =
        "no running process has this schedule; if it is obsolete, call RemoveSchedule or run ao schedule delete";

    private readonly HashSet<string> _offered = new(
        offers.SelectMany(offer => offer.Kinds.GetValueOrDefault(ScheduleDefinition.Kind)?.Labels ?? []),
        StringComparer.Ordinal);

    private readonly string[] _removed =
        [.. offers.SelectMany(offer => offer.RemovedSchedules ?? []).Distinct(StringComparer.Ordinal)];

    public bool IsOffered(string name) => _offered.Contains(name);

    /// <param name="exists">Whether the job with a path is stored.</param>
    public string[] ToDelete(Func<string, bool> exists) =>
        [.. _removed.Where(name => !IsOffered(name) && exists(PathOf(name)))];

    public IEnumerable<PatchGroup> Restore(JobKeys keys, Func<string, bool> exists) =>
        from name in _removed
        where IsOffered(name) && !exists(PathOf(name))
        select PatchGroup.Named($"restore {name}").Mutate(
            keys.Specs.At(PathOf(name)), stored => stored.TryGet(out _) ? Patch.Ignore : Patch.Set(SpecOf(name)));

    private static string PathOf(string name) => JobAddress.Of(ScheduleDefinition.Kind, name);

    private static JobSpec SpecOf(string name) => new(Needs: [name])
    {
        Value = OwnJson.Of(JobJson.Default.ScheduleValue).Encode(new ScheduleValue(name, Build: null)),
    };
}
