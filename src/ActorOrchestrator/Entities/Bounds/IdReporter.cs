using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Ids;

namespace ActorOrchestrator.Entities.Bounds;

/// <summary>Decides what the report of a partition says about its ids. Each change costs a write.</summary>
/// <param name="stored">What the previous owner has reported.</param>
internal sealed class IdReporter(OrchestratorSetting setting, IdLog ids, IdReport? stored)
{
    // The partitions that report nothing together take less than this part of the store, and of one host's limit.
    private const int NegligiblePart = 16;

    private readonly IdForecast _forecast = new(ids, stored?.Outlook.Added ?? default);
    private IdReport? _report = stored;

    /// <returns>Null if the ids are too few to matter.</returns>
    public IdReport? ReportAt(DateTimeOffset now)
    {
        if (_forecast.MeasureIfDue(now) is not { } outlook)
        {
            return _report;
        }

        var current = new IdReport(outlook, setting.MemberId, setting.Entities.Memory.IdLimit);
        if (IsNegligible(outlook.Peak()))
        {
            _report = null;
        }
        else if (_report is null || !IsCloseTo(_report, current))
        {
            _report = current;
        }

        return _report;
    }

    private static bool IsCloseTo(IdReport last, IdReport current) =>
        last with { Outlook = current.Outlook } == current && last.Outlook.IsCloseTo(current.Outlook);

    private bool IsNegligible(IdSize size)
    {
        int partitions =
            setting.Options.Jobs.Where(kind => kind.Entities is not null).Sum(kind => kind.Options.Declared.Count);
        IdSize scaled = size * (partitions * NegligiblePart);
        long quota = setting.Entities.Room.QuotaBytes ?? setting.Options.Advanced.AssumedQuotaBytes;
        return scaled.Stored < quota && scaled.Memory < setting.Entities.Memory.IdLimit;
    }
}
