namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>A server looks at an ALTER TABLE as a whole: an index may stand before its column, and two columns may swap
/// their names. Here the specifications are executed one by one, so each has to come when its names are there and free.
/// </summary>
internal sealed class AlterOrder
{
    private readonly DdlStatement[] _typed;
    private readonly ImmutableArray<DdlStatement>.Builder _ordered;
    private readonly bool[] _hasBegun;
    private readonly bool[] _isDone;

    /// <summary>Which specification takes a name away, and which one brings it. Indexes have names of their own.
    /// </summary>
    private readonly Dictionary<(Type Kind, string Name), int> _freedBy = [];
    private readonly Dictionary<(Type Kind, string Name), int> _broughtBy = [];

    private AlterOrder(ImmutableArray<DdlStatement> typed)
    {
        _typed = [.. typed];
        _ordered = ImmutableArray.CreateBuilder<DdlStatement>(typed.Length);
        (_hasBegun, _isDone) = (new bool[typed.Length], new bool[typed.Length]);
        for (int at = 0; at < _typed.Length; at++)
        {
            if (Frees(_typed[at]) is { } free)
            {
                _ = _freedBy.TryAdd(free, at);
            }

            if (Takes(_typed[at]) is { } taken)
            {
                _ = _broughtBy.TryAdd(taken, at);
            }
        }
    }

    /// <summary>The specifications of one statement in an order in which they can be executed: that in which they were
    /// typed, as far as possible.</summary>
    /// <param name="typed">In the order of the statement.</param>
    /// <param name="isFromServer">Whether the parts bear on each other as on a server: <see cref="AsWhole"/>.
    /// Statements of other logs keep the order under which they may be stored already.</param>
    public static ImmutableArray<DdlStatement> Of(ImmutableArray<DdlStatement> typed, bool isFromServer)
    {
        if (typed.Length < 2)
        {
            return typed;
        }

        var order = new AlterOrder(isFromServer ? AsWhole(typed) : typed);
        for (int at = 0; at < typed.Length; at++)
        {
            order.Place(at);
        }

        return order._ordered.ToImmutable();
    }

    /// <summary>A new charset holds for all columns of the statement, and CONVERT TO even overrides their own. A
    /// column that is dropped and added stays in its indexes.</summary>
    private static ImmutableArray<DdlStatement> AsWhole(ImmutableArray<DdlStatement> typed)
    {
        SetCharset? convert = typed.OfType<SetCharset>().LastOrDefault(set => set.Converts);
        ColumnDefinition Converted(ColumnDefinition definition) =>
            convert is not null && definition.Column is { Type: { IsText: true, Charset.Name: not "binary" } } column
                ? definition with { Column = column with { Type = column.Type with { Charset = convert.Charset } } }
                : definition;

        return
        [
            .. typed.OrderBy(part => part is not SetCharset).Select(part => part switch
            {
                DropColumn drop => drop with
                {
                    IsReplaced = typed.OfType<AddColumn>().Any(add => !add.IsConditional && add.Column.Is(drop.Column)),
                },
                AddColumn add => add with { Definition = Converted(add.Definition) },
                ModifyColumn change => change with { Definition = Converted(change.Definition) },
                _ => part,
            }),
        ];
    }

    private static (Type Kind, string Name)? Frees(DdlStatement statement) => statement switch
    {
        DropColumn drop => (typeof(ColumnSchema), drop.Column),
        RenameColumn rename => (typeof(ColumnSchema), rename.Column),
        ModifyColumn change when !change.Column.Is(change.Definition.Column.Name) =>
            (typeof(ColumnSchema), change.Column),
        DropIndex drop => (typeof(IndexSchema), drop.Index),
        RenameIndex rename => (typeof(IndexSchema), rename.Index),
        _ => null,
    };

    private static (Type Kind, string Name)? Takes(DdlStatement statement) => statement switch
    {
        AddColumn add => (typeof(ColumnSchema), add.Column),
        RenameColumn rename => (typeof(ColumnSchema), rename.To),
        ModifyColumn change when !change.Column.Is(change.Definition.Column.Name) =>
            (typeof(ColumnSchema), change.Definition.Column.Name),
        AddIndex { Index.Name.Length: > 0 } add => (typeof(IndexSchema), add.Index.Name),
        RenameIndex rename => (typeof(IndexSchema), rename.To),
        _ => null,
    };

    /// <summary>The same for a column or index that is called otherwise by now.</summary>
    private static DdlStatement Renamed(DdlStatement statement, string name) => statement switch
    {
        RenameColumn rename => rename with { Column = name },
        ModifyColumn change => change with { Column = name },
        RenameIndex rename => rename with { Index = name },
        _ => throw new InvalidOperationException($"{statement.GetType()} renames nothing."),
    };

    private void Place(int at)
    {
        if (_hasBegun[at])
        {
            return;
        }

        _hasBegun[at] = true;
        if (Takes(_typed[at]) is { } taken && _freedBy.TryGetValue(taken, out int owner) && owner != at)
        {
            if (_hasBegun[owner] && !_isDone[owner])
            {
                StepAside(owner, taken.Name);
            }
            else
            {
                Place(owner);
            }
        }

        if (_typed[at] is AddIndex { Index: var index })
        {
            foreach (IndexColumn part in index.Columns)
            {
                if (_broughtBy.TryGetValue((typeof(ColumnSchema), part.Name), out int column))
                {
                    Place(column);
                }
            }
        }

        _ordered.Add(_typed[at]);
        _isDone[at] = true;
    }

    /// <summary>Names go round in a circle: one of their owners gets another name until the others are through.
    /// </summary>
    private void StepAside(int owner, string name)
    {
        string aside = $"~{name}";
        QualifiedName table = _typed[owner].Table;
        _ordered.Add(_typed[owner] is RenameIndex
            ? new RenameIndex(table, name, aside)
            : new RenameColumn(table, name, aside));
        _typed[owner] = Renamed(_typed[owner], aside);
    }
}
