namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>A statement at its place in a log. It is read once, and only if anyone asks.</summary>
/// <param name="written">Its text and session.</param>
/// <param name="position">Behind it.</param>
internal sealed class LoggedDdl(WrittenDdl written, LogPosition position)
{
    private ImmutableArray<DdlStatement> _parts;
    private DdlException? _flaw;

    public WrittenDdl Written => written;

    public LogPosition Position => position;

    public StatementHead Head { get; } = written.Head();

    /// <summary>Whether a server has logged it. Its rows name no columns, so its tables are tracked exactly.</summary>
    public bool IsFromServer => written.Session is not null;

    public bool IsUnreadable => ReadableParts().IsEmpty && _flaw is not null;

    public bool ChangesUnloggedRows => IsUnreadable && _flaw!.ChangesUnloggedRows;

    /// <summary>An error that an operator ends by replacing or skipping a statement.</summary>
    public static RunnerException Refused(string code, string reason, string position, Exception? cause = null)
    {
        string fact = $"{reason} Position {position}.";
        string advice = "Replace or skip the statement: ao dm statement replace|skip <task> -s <source>.";
        return new RunnerException(code, $"{fact} {advice}", cause: cause) { Statement = position, Fact = fact };
    }

    /// <summary>Does something with statements, and says where they are if they are wrong.</summary>
    public static T At<T>(LogPosition position, Func<T> work)
    {
        try
        {
            return work();
        }
        catch (DdlException wrong)
        {
            throw Refused(wrong.Code, wrong.Reason, $"{position}", wrong);
        }
    }

    public RunnerException Refused(string code, string reason) => Refused(code, reason, $"{position}");

    /// <exception cref="RunnerException">It cannot be read.</exception>
    public ImmutableArray<DdlStatement> Parts() => ReadableParts() is var parts && _flaw is null
        ? parts
        : throw Refused(_flaw.Code, _flaw.Reason, $"{position}", _flaw);

    /// <summary>None if it cannot be read, which only matters if it is executed.</summary>
    public ImmutableArray<DdlStatement> ReadableParts()
    {
        try
        {
            return _parts = !_parts.IsDefault ? _parts : Head.MovesNothing ? [] : written.Read();
        }
        catch (DdlException wrong)
        {
            _flaw = wrong;
            return _parts = [];
        }
    }
}
