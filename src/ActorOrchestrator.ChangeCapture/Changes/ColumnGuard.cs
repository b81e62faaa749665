using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using static ActorOrchestrator.ChangeCapture.Changes.TableStep;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Follows protected columns through renames and copies, and refuses a table that would send one in clear.
/// Pure; for one thread at a time.</summary>
/// <remarks>
/// <para>Rules match by name, and statements change names. The invariant: at each place in the log, a column with
/// values that were masked, hashed or dropped is either named by a rule of the file or has a mark. Marks are kept for
/// tables outside the feed too, since those can be renamed into it, and end as soon as the file covers them.</para>
/// <para>The marks are part of the cursor, so they survive a restart and are never ahead of the log. A chunk of a
/// snapshot is sent only when the log has reached it, so it meets the marks of every rename that it has seen.</para>
/// <para>A connector's patterns count as rules for the columns that they match in the definition of a table.</para>
/// <para>A rename alone stops nothing: the first row that would leave does.</para>
/// </remarks>
internal sealed class ColumnGuard
{
    public const string Code = "AO-CAP-8120";

    /// <summary>They are written with each status.</summary>
    public const int MaxMarks = 1_000;

    private const string Then = "Then apply the file and resume the feed; nothing is lost.";

    private const string OfConnector = "debezium";

    private static readonly StringComparer AnyCase = StringComparer.OrdinalIgnoreCase;

    private readonly ColumnRules _rules;
    private readonly ImmutableArray<ColumnMark> _named;
    private readonly ColumnSettings? _connector;
    private readonly TableCache<string, TableRule> _tables = new(TableRule.Parse);
    private TableCache<ChangeTable, bool> _admitted;

    /// <param name="spec">The file as it is now.</param>
    /// <param name="stored">Of the cursor; it may be of an earlier file.</param>
    public ColumnGuard(FeedSpec spec, Lineage? stored)
    {
        (_rules, _named, _admitted) = (new ColumnRules(spec), [.. spec.Columns.SelectMany(MarksOf)], new(Check));
        _connector = spec.Debezium?.Columns;
        Lineage = stored;
        if (stored is null && !spec.ProtectsColumns)
        {
            return;
        }

        stored ??= new Lineage();
        ILookup<bool, ColumnMark> byConcealed =
            (stored.Concealed ?? []).ToLookup(mark => IsConcealed(NameOf(mark), mark.Column));
        ColumnMark[] removed = [.. stored.Rules.ExceptBy(_named.Select(IdOf), IdOf, AnyCase), .. byConcealed[false]];
        ColumnMark[] edited = [.. removed, .. _named.ExceptBy(stored.Rules.Select(IdOf), IdOf, AnyCase)];
        Lineage = stored with
        {
            Rules = _named,
            Concealed = byConcealed.Contains(true) ? [.. byConcealed[true]] : null,
            FormerUntil = removed is [] ? stored.FormerUntil : null,
            HasGap = stored.HasGap && edited is [],
            Seen = edited is [] ? stored.Seen : [],
        };

        // Whoever edits the rule of a table has looked at its columns.
        Keep(
        [
            .. Marks.Where(mark =>
                mark.Kind is not MarkKind.Expected || !edited.Any(rule => IsOn(rule, NameOf(mark)))),
            .. removed.Select(rule => rule with { Kind = MarkKind.Former }),
        ]);
    }

    /// <summary>What to store; null for a feed that never had column rules.</summary>
    public Lineage? Lineage { get; private set; }

    /// <summary>Gives the columns that a table has before the statement that is followed.</summary>
    public Func<QualifiedName, IEnumerable<string>> ColumnsOf { get; init; } = static _ => [];

    private ImmutableArray<ColumnMark> Marks => Lineage?.Marks ?? [];

    /// <summary>Asked before each row of a table.</summary>
    /// <exception cref="FeedException">AO-CAP-8120.</exception>
    public void Admit(ChangeTable table)
    {
        if (Lineage is not null)
        {
            _ = _admitted[table];
        }
    }

    /// <exception cref="FeedException">AO-CAP-8120: there are too many marks.</exception>
    public void Follow(TableStep step)
    {
        if (Lineage is null)
        {
            return;
        }

        Keep(step switch
        {
            Created created => [.. Marks, .. OfShadow(created)],
            Copied copied => [.. Marks, .. Carried(copied.From, copied.Table)],
            Selected selected => [.. Marks, .. OfCopy(selected)],
            Renamed renamed => AfterRename(renamed.Table, renamed.To),
            ColumnsChanged changed => AfterChange(changed),
            Dropped dropped => [.. Marks.Where(mark => !EndsWith(mark, dropped.Table))],
            _ => Marks,
        });
        _admitted = new(Check);
        RefuseTooMany();
    }

    /// <summary>Takes note of the tables as the server has them now. After a gap in the log, protected values may be
    /// in a column that was not seen before, or in any table that has a column of a protected name.</summary>
    /// <exception cref="FeedException">AO-CAP-8120: there are too many marks.</exception>
    public void Review(IEnumerable<ChangeTable> tables)
    {
        HashSet<string> seen = new(Lineage!.Seen, AnyCase);
        foreach (ChangeTable table in tables)
        {
            IEnumerable<ColumnMark> suspects =
                from column in table.Columns
                from rule in _named
                where AnyCase.Equals(rule.Column, column.Name)
                    || (seen.Count > 0 && !seen.Contains(column.Name) && IsOn(rule, table.Id))
                select Moved(rule with { Column = column.Name, Kept = [] }, table.Id);
            Keep([.. Marks, .. Lineage.HasGap ? suspects : []]);
            See(table);
            RefuseTooMany();
        }
    }

    /// <summary>The log has come to where the file was changed.</summary>
    public void EndFormer()
    {
        Keep([.. Marks.Where(mark => mark.Kind is not MarkKind.Former)]);
        Lineage = Lineage! with { FormerUntil = null };
    }

    private static IEnumerable<ColumnMark> MarksOf(ColumnRule rule)
    {
        var all = new ColumnMark(MarkKind.Protected, $"{rule.Table}", "", $"{rule.Table}");
        IEnumerable<ColumnMark> named =
            rule.Drop.Concat(rule.Mask).Concat(rule.Hash).Select(column => all with { Column = column });
        return rule.Keep.IsEmpty ? named : named.Append(all with { Kept = rule.Keep });
    }

    private static string IdOf(ColumnMark mark) =>
        string.Join('\0', [$"{mark.Kind}", mark.Table, mark.Column, .. mark.Kept]);

    private static bool Protects(ColumnMark mark, string column) => mark.Kind is MarkKind.Protected or MarkKind.Former
        && (mark.Column is "" ? !mark.Kept.Contains(column, AnyCase) : AnyCase.Equals(mark.Column, column));

    private static ColumnMark Moved(ColumnMark mark, QualifiedName to) => mark with
    {
        Kind = mark.Kind is MarkKind.Former ? MarkKind.Protected : mark.Kind,
        Table = $"{TableRule.Of(to)}",
    };

    private QualifiedName NameOf(ColumnMark mark) =>
        new(_tables[mark.Table].Schema.Text, _tables[mark.Table].Table.Text);

    private bool IsOn(ColumnMark mark, QualifiedName table) => _tables[mark.Table].Matches(table);

    private IEnumerable<ColumnMark> On(QualifiedName table) =>
        _named.Concat(Marks).Where(mark => IsOn(mark, table)).Concat(ConcealedIn(table, ColumnsOf(table)));

    private IEnumerable<ColumnMark> ConcealedIn(QualifiedName table, IEnumerable<string> columns) =>
        from column in columns
        where IsConcealed(table, column)
        select new ColumnMark(MarkKind.Protected, $"{TableRule.Of(table)}", column, OfConnector);

    private bool IsConcealed(QualifiedName table, string column) =>
        _connector?.Conceals($"{table.Schema}.{table.Table}.{column}") is true;

    private bool Exposes(QualifiedName table, string column) =>
        _rules.Exposes(table, column) && !IsConcealed(table, column);

    /// <summary>Only a rule for one table promises that the table has its columns.</summary>
    private IEnumerable<ColumnMark> Promised(QualifiedName table) =>
        _named.Where(rule => rule.Column is not "" && _tables[rule.Table].IsOneTable && IsOn(rule, table));

    /// <summary>A server may have both <c>t</c> and <c>T</c>, so only the same spelling ends a protection.</summary>
    private bool EndsWith(ColumnMark mark, QualifiedName gone)
    {
        QualifiedName name = NameOf(mark);
        StringComparer names = mark.Kind is MarkKind.Expected ? AnyCase : StringComparer.Ordinal;
        return _tables[mark.Table].IsOneTable && names.Equals(name.Schema, gone.Schema)
            && (gone.Table is "" || names.Equals(name.Table, gone.Table));
    }

    private IEnumerable<ColumnMark> Carried(QualifiedName from, QualifiedName to) =>
        On(from).Where(mark => mark.Kind is not MarkKind.Expected).Select(mark => Moved(mark, to));

    /// <summary>pt-online-schema-change spells its copy out instead of using LIKE.</summary>
    private IEnumerable<ColumnMark> OfShadow(Created shadow) => TableFilter.OriginalsOf(shadow.Table)
        .SelectMany(original => Carried(original, shadow.Table))
        .Where(mark => mark.Kind is MarkKind.Gone || mark.Column is "" || shadow.Names.Contains(mark.Column));

    /// <summary>The source of the copy is unknown, so each protected name counts.</summary>
    private IEnumerable<ColumnMark> OfCopy(Selected copy) => _named.Concat(Marks).Concat(Lineage!.Concealed ?? [])
        .Where(mark => mark.Kind is MarkKind.Protected or MarkKind.Former)
        .Where(mark => mark.Column is "" || (copy.Names?.Contains(mark.Column) ?? true))
        .Select(mark => Moved(mark, copy.Table));

    private ImmutableArray<ColumnMark> AfterRename(QualifiedName from, QualifiedName to)
    {
        ColumnMark[] carried = [.. Carried(from, to)];
        bool IsGone(ColumnMark expected) =>
            carried.Any(mark => mark.Kind is MarkKind.Gone && AnyCase.Equals(mark.Column, expected.Column));

        // A table of unknown descent takes the place of one with a rule: it may have the values under any name.
        IEnumerable<ColumnMark> unexplained = Promised(from).Any() ? [] : Promised(to)
            .Where(rule => !carried.Any(mark => AnyCase.Equals(mark.Column, rule.Column)))
            .Select(rule => rule with { Kind = MarkKind.Expected });
        return
        [
            .. Marks.Where(mark =>
                mark.Kind is MarkKind.Expected ? !(IsOn(mark, to) && IsGone(mark)) : !EndsWith(mark, from)),
            .. carried,
            .. unexplained,
        ];
    }

    private ImmutableArray<ColumnMark> AfterChange(ColumnsChanged step)
    {
        List<ColumnMark> marks = [.. Marks];
        List<ColumnMark> added = [];
        foreach ((string old, string? name) in step.Columns.Where(column => !AnyCase.Equals(column.Old, column.New)))
        {
            marks.RemoveAll(mark => EndsWith(mark, step.Table) && AnyCase.Equals(mark.Column, old));
            if (On(step.Table).FirstOrDefault(mark => Protects(mark, old)) is { } source)
            {
                var gone = new ColumnMark(MarkKind.Gone, $"{TableRule.Of(step.Table)}", old, source.Rule);
                added.AddRange(name is null ? [gone] : [gone, gone with { Kind = MarkKind.Protected, Column = name }]);
            }
        }

        return [.. marks, .. added];
    }

    private void Keep(ImmutableArray<ColumnMark> marks) =>
        Lineage = Lineage! with { Marks = [.. marks.Where(IsNeeded).DistinctBy(IdOf, StringComparer.Ordinal)] };

    private bool IsNeeded(ColumnMark mark) => mark.Kind switch
    {
        MarkKind.Expected => true,
        MarkKind.Gone => _named.Any(rule => _tables[rule.Table].IsOneTable && AnyCase.Equals(rule.Column, mark.Column)),
        _ when !_tables[mark.Table].IsOneTable => true,
        _ when mark.Column is not "" => Exposes(NameOf(mark), mark.Column),
        _ => !_named.Any(rule => rule.Column is "" && IsOn(rule, NameOf(mark))
            && !rule.Kept.Any(column => Protects(mark, column) && Exposes(NameOf(mark), column))),
    };

    private void RefuseTooMany()
    {
        if (Marks.Length > MaxMarks)
        {
            throw new FeedException(
                Code,
                $"More than {MaxMarks} copies of protected columns have no rule, such as those in "
                + $"{Marks[^1].Table}. Add column rules whose table patterns cover the copies. {Then}");
        }
    }

    /// <summary>Beyond the limit, more columns count as unknown after a gap, which is safe.</summary>
    private void See(ChangeTable table)
    {
        // An include list conceals nearly all columns, and would push out the ones that were named.
        IEnumerable<string> named = table.Columns.Select(column => column.Name)
            .Where(column => _connector?.Concealing.Any(pattern => pattern.IsMatch($"{table}.{column}")) is true);
        ColumnMark[] before = Lineage!.Concealed ?? [];
        ColumnMark[] concealed = [.. before.UnionBy(ConcealedIn(table.Id, named), IdOf, AnyCase).Take(MaxMarks)];
        if (concealed.Length > before.Length)
        {
            Lineage = Lineage with { Concealed = concealed };
        }

        if (_named.Any(rule => IsOn(rule, table.Id)))
        {
            IEnumerable<string> names = Lineage.Seen.Union(table.Columns.Select(column => column.Name), AnyCase);
            Lineage = Lineage with { Seen = [.. names.Take(MaxMarks)] };
        }
    }

    private bool Check(ChangeTable table)
    {
        ColumnMark[] marks = [.. Marks.Where(mark => IsOn(mark, table.Id))];
        string[] exposed =
        [
            .. table.Columns.Select(column => column.Name)
                .Where(column => marks.Any(mark => Protects(mark, column)) && Exposes(table.Id, column)),
        ];
        if (exposed is [var first, ..])
        {
            throw Exposed(table, exposed, marks.First(mark => Protects(mark, first)));
        }

        if (marks.FirstOrDefault(mark => mark.Kind is MarkKind.Expected && table.IndexOf(mark.Column) < 0) is { } lost)
        {
            throw new FeedException(
                Code,
                $"{table} lacks the protected column {lost.Column}, and the binlog does not show why. If it has a new "
                + $"name, put that name in the column rule for {lost.Rule}; if it was dropped, remove it from the "
                + $"rule. {Then}");
        }

        See(table);

        // From now on the column cannot vanish unseen, as by a statement that is not logged.
        ColumnMark[] present = [.. Promised(table.Id).Where(rule => table.IndexOf(rule.Column) >= 0)];
        if (present is not [])
        {
            Keep(
            [
                .. Marks.Where(mark =>
                    !(mark.Kind is MarkKind.Gone && IsOn(mark, table.Id) && table.IndexOf(mark.Column) >= 0)),
                .. present.Select(rule => rule with { Kind = MarkKind.Expected }),
            ]);
        }

        return true;
    }

    private static FeedException Exposed(ChangeTable table, string[] columns, ColumnMark why)
    {
        static string Yaml(string name) => name.All(one => char.IsLetterOrDigit(one) || one is '_' or '.')
            ? name
            : $"'{name.Replace("'", "''", StringComparison.Ordinal)}'";

        string list = string.Join(", ", columns.Select(Yaml));
        string cause = why.Kind is MarkKind.Former
            ? $"the rule for {why.Rule} was removed, but the binlog still has older rows"
            : $"after a rename or a copy, the column rule for {why.Rule} may no longer match";

        // The check refuses a rule that matches nothing.
        string cleanup = why.Kind is MarkKind.Former
            ? "That rule is needed only until the feed has caught up; remove it afterwards."
            : $"If the rule for {why.Rule} names a table or column that no longer exists, remove that name.";
        return new FeedException(
            Code,
            $"{table} would send {list} unmasked: {cause}. Add to columns: "
            + $"{{ table: {Yaml($"{TableRule.Of(table.Id)}")}, mask: [{list}] }}, or the same with hash or drop, or "
            + $"with clear if it may be sent. {cleanup} {Then}");
    }
}
