using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>Spells out what one logged statement has done to the indexes and foreign keys of its table: the names that
/// the server has generated, and the indexes that it has added or dropped by itself (decision 0046). Pure.</summary>
/// <remarks>
/// The server has accepted the statement, so a part that does not fit shows that the tracked table was wrong. That
/// happens because a server does not show which indexes are implied. In doubt, the result may have too many plain
/// indexes or too few unique ones, since neither refuses a row. A later comparison with the server removes the doubt.
/// </remarks>
internal sealed class KeyResolver
{
    private readonly List<AlterTable> _resolved = [];
    private readonly List<AddIndex> _additions = [];
    private readonly TableSchema _before;
    private readonly DdlSession _session;
    private readonly QualifiedName _name;
    private TableSchema _table;

    private KeyResolver(QualifiedName name, TableSchema before, DdlSession session) =>
        (_name, _before, _table, _session) = (name, before, before, session);

    /// <summary>The parts of an ALTER TABLE, in a form that leaves no choice to the server that executes them.
    /// </summary>
    /// <exception cref="DdlException">A change of a column or a foreign key does not fit the table.</exception>
    public static (List<AlterTable> Parts, TableSchema After) Resolve(
        IReadOnlyList<AlterTable> parts, TableSchema before, DdlSession session)
    {
        var resolver = new KeyResolver(parts is [var first, ..] ? first.Table : default, before, session);
        foreach (AlterTable part in parts.Where(part => part is not AddForeignKey))
        {
            resolver.Take(part);
        }

        resolver.AddIndexes();
        foreach (AlterTable add in ForeignKeyNames.Numbered(parts.OfType<AddForeignKey>(), before.ForeignKeys))
        {
            resolver.Emit(add);
        }

        return (resolver._resolved, resolver._table);
    }

    /// <summary>The table that a server makes of a CREATE TABLE.</summary>
    public static TableSchema Resolve(CreateTable create, DdlSession session)
    {
        TableSchema bare = create.Schema.With(ImmutableArray<IndexSchema>.Empty).WithForeignKeys([]);
        return create.Keys.IsEmpty ? create.Schema : Resolve(create.Keys, bare, session).After;
    }

    private static bool MayBeImplied(IndexSchema index) =>
        index is { IsUnique: false, Kind: "", Origin: not IndexOrigin.Declared }
        && index.Columns.All(part => part is { Length: 0, IsDescending: false, Expression: null });

    /// <summary>Whether a server would generate this name, with or without a number, for an index.</summary>
    private static bool CouldName(string name, IndexSchema index) => index.Columns[0].Name is var column
        && (name.Is(column) || (name.StartsWith($"{column}_", StringComparison.Ordinal)
            && name[(column.Length + 1)..].All(char.IsAsciiDigit)));

    private void Take(AlterTable part)
    {
        switch (part)
        {
            case AddIndex add:
                _additions.Add(add);
                break;
            case AddColumn add:
                Emit(add with { Definition = WithoutUniqueKey(add.Definition) });
                break;
            case ModifyColumn change:
                Emit(change with { Definition = WithoutUniqueKey(change.Definition) });
                break;
            case DropIndex { IsConstraint: true } drop when HasForeignKey(_before, drop.Index):
                break;
            case DropForeignKey drop when HasForeignKey(_before, drop.Name) && !HasForeignKey(_table, drop.Name):
                // Older servers let a statement drop one key twice.
                break;
            case DropIndex drop:
                Emit(drop);
                RelaxCandidates(drop.Index);
                break;
            case RenameIndex rename:
                Rename(rename);
                break;
            default:
                Emit(part);
                break;
        }
    }

    private ColumnDefinition WithoutUniqueKey(ColumnDefinition definition)
    {
        _additions.AddRange(definition.Keys().Where(key => !key.IsPrimary).Select(key => new AddIndex(_name, key)));
        return definition with { IsUnique = false };
    }

    private void Rename(RenameIndex rename)
    {
        RelaxCandidates(rename.Index);
        if (_table.Index(rename.Index) is not { } index)
        {
            return;
        }

        if (!rename.Index.Is(rename.To) && _table.Index(rename.To) is { } stale)
        {
            Drop(stale);
        }

        // Releases differ in whether a renamed index stays implied.
        if (index.Origin is IndexOrigin.Implied)
        {
            SetOrigin(index, IndexOrigin.Unknown);
        }

        Emit(rename);
    }

    /// <summary>A unique index with a doubtful name may be the one that the source has dropped or renamed. It becomes
    /// a plain index, or it could refuse the duplicates that follow.</summary>
    private void RelaxCandidates(string name)
    {
        if (_before.Index(name) is { Origin: not IndexOrigin.Doubtful })
        {
            return;
        }

        foreach (IndexSchema index in _table.Indexes.Where(
            index => index is { IsUnique: true, Origin: IndexOrigin.Doubtful } && CouldName(name, index)))
        {
            Drop(index);
            Emit(new AddIndex(_name, index with { IsUnique = false }) { HasGeneratedName = true });
        }
    }

    /// <summary>A server first removes the implied indexes that others cover, and then names the rest in order.
    /// </summary>
    private void AddIndexes()
    {
        AddIndex[] additions =
        [
            .. _additions.Where(add => add.ImpliedBy is not { } key || !HasForeignKey(_table, key.Name))
                .OrderBy(add => add.Index.Order).Select(Prepared),
        ];
        List<IndexSchema> all = [.. _table.Indexes, .. additions.Select(add => add.Index)];
        IndexSchema[] changed = [.. all.Where(index => !_before.Indexes.Contains(index))];
        foreach (IndexSchema old in _table.Indexes)
        {
            bool isNameReused = additions.Any(
                add => add.ImpliedBy is null && add.Index.Name.Is(old.Name) && !add.Index.Equals(old));
            if (isNameReused || IsRedundant(old, all))
            {
                _ = all.RemoveAll(index => ReferenceEquals(index, old));
                Drop(old);
            }
            else if (old.Origin is IndexOrigin.Unknown && MayBeImplied(old)
                && (changed.Contains(old) ? all : changed.AsEnumerable()).Any(index => Covers(index, old)))
            {
                SetOrigin(old, IndexOrigin.Doubtful);
            }
        }

        foreach (AddIndex add in additions.Where(add => !IsRedundant(add.Index, all)))
        {
            Add(add);
        }
    }

    private AddIndex Prepared(AddIndex add) => add with
    {
        HasGeneratedName = add.Index.Name is "" || add.ImpliedBy is not null,
        Index = add.Index with
        {
            Origin = add.ImpliedBy is null ? IndexOrigin.Declared : IndexOrigin.Implied,
            Columns = [.. add.Index.Columns.Select(part => AsStored(part, add.Index))],
        },
    };

    /// <summary>MariaDB gives a prefix to a plain index on a column that is too long, where MySQL refuses the index.
    /// </summary>
    private IndexColumn AsStored(IndexColumn part, IndexSchema index)
    {
        const int MaxKeyBytes = 3072;
        if (_session.Flavor is ServerFlavor.MariaDb && index is { IsUnique: false, Kind: "" } && part.Length is 0
            && _table.Column(part.Name)?.Type is { Family: ColumnFamily.Text or ColumnFamily.Bytes } type)
        {
            bool isLob = type.Name.EndsWith("TEXT", StringComparison.Ordinal)
                || type.Name.EndsWith("BLOB", StringComparison.Ordinal);
            long bytes = isLob ? type.Length : type.Length * type.Charset.BytesMost;
            if (isLob || bytes > MaxKeyBytes)
            {
                part = part with { Length = (int)Math.Min(bytes, MaxKeyBytes) / type.Charset.BytesMost };
            }
        }

        return part with { IsDescending = part.IsDescending && !_session.IgnoresDescending };
    }

    private void Add(AddIndex add)
    {
        IndexSchema index = add.Index;
        if (index.Name is "")
        {
            bool isDoubtful = _table.Indexes.Any(other => other.Origin is IndexOrigin.Doubtful
                && (CouldName(other.Name, add.Index) || other.Columns[0].Name.Is(add.Index.Columns[0].Name)));
            index = AddIndex.Named(index, _table.Indexes, _table) with
            {
                Origin = isDoubtful ? IndexOrigin.Doubtful : index.Origin,
            };
        }
        else if (_table.Index(index.Name) is { } stale && !stale.Equals(index))
        {
            Drop(stale);
        }

        _table = new AddIndex(_name, index).Apply(_table)!;
        _resolved.Add(add with { Index = index });
    }

    /// <summary>Of two implied indexes on the same columns, the later one stays.</summary>
    private bool IsRedundant(IndexSchema index, List<IndexSchema> all)
    {
        int place = all.FindIndex(other => ReferenceEquals(other, index));
        return index.Origin is IndexOrigin.Implied && all.Where((other, at) => at > place
                || other.Origin is not IndexOrigin.Implied || other.Columns.Length > index.Columns.Length)
            .Any(other => Covers(other, index));
    }

    private bool Covers(IndexSchema index, IndexSchema implied) => !ReferenceEquals(index, implied)
        && index.Kind is "" && index.Columns.Length >= implied.Columns.Length
        && index.Columns.Zip(implied.Columns).All(pair => pair.First.Name.Is(pair.Second.Name) && pair.First.Length is 0
            && (!pair.First.IsDescending || _session.Flavor is ServerFlavor.MariaDb));

    private static bool HasForeignKey(TableSchema table, string name) =>
        table.ForeignKeys.Any(key => key.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    private void Drop(IndexSchema index) => Emit(new DropIndex(_name, index.Name) { Implicit = index });

    private void SetOrigin(IndexSchema index, IndexOrigin origin) =>
        _table = _table.With(_table.Indexes.Replace(index, index with { Origin = origin }));

    private void Emit(AlterTable part)
    {
        _table = part.Apply(_table)!;
        _resolved.Add(part);
    }
}
