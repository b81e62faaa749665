namespace ActorOrchestrator.ChangeCapture.Mapping;

/// <summary>Which column of a table goes to which member of a type (decision 0052). Immutable.</summary>
internal sealed class MappingPlan
{
    private const int NoColumn = -1;

    private readonly MappedType _type;
    private readonly ChangeTable _table;
    private readonly string _prefix;

    // One for each member. A member has a column, or the plan of an owned type, or neither.
    private readonly int[] _columns;
    private readonly MappingPlan?[] _owned;

    /// <param name="type">What is created.</param>
    /// <param name="table">What is read.</param>
    /// <param name="prefix">Of the columns of an owned type, such as <c>Address_</c>.</param>
    /// <param name="unused">The columns that no member has taken yet. The plan removes its own.</param>
    private MappingPlan(MappedType type, ChangeTable table, string prefix, List<int> unused)
    {
        (_type, _table, _prefix) = (type, table, prefix);
        _columns = [.. type.Members.Select(member => FindColumn(member, unused))];
        unused.RemoveAll(column => _columns.Contains(column));
        _owned = [.. type.Members.Select((member, at) => _columns[at] is NoColumn ? PlanOwned(member, unused) : null)];
        UsedColumns =
        [
            .. _columns.Where(column => column is not NoColumn),
            .. _owned.SelectMany(plan => plan?.UsedColumns ?? []),
        ];
    }

    public int[] UsedColumns { get; }

    /// <summary>Each member that is not excluded, with those of owned types in place of their owner.</summary>
    public IEnumerable<MemberBinding> Bindings => _type.Members.Index().Where(one => !one.Item.IsIgnored)
        .SelectMany(one => _owned[one.Index]?.Bindings
            ?? [new MemberBinding(_type, one.Item, _prefix + one.Item.Column, _columns[one.Index])]);

    /// <summary>A plan that may lack required columns, and so cannot map.</summary>
    /// <returns>Null if a member matches several columns; the ambiguity then says which.</returns>
    public static MappingPlan? Inspect(Type type, ChangeTable table, out string? ambiguity)
    {
        try
        {
            ambiguity = null;
            return new(MappedType.Of(type), table, "", [.. Enumerable.Range(0, table.Columns.Length)]);
        }
        catch (InvalidOperationException failure)
        {
            ambiguity = failure.Message;
            return null;
        }
    }

    /// <summary>Throws what <see cref="ChangeRow.To{T}"/> documents for a type that does not fit a table.</summary>
    public static MappingPlan Of(MappedType type, ChangeTable table)
    {
        List<int> unused = [.. Enumerable.Range(0, table.Columns.Length)];
        var plan = new MappingPlan(type, table, "", unused);
        plan.RequireColumns([.. unused.Select(plan.NameOf)]);
        return plan.UsedColumns is not []
            ? plan
            : throw new KeyNotFoundException($"{table} has no column for any member of {Names.Of(type.Type)}.");
    }

    public object Map(ChangeRow row)
    {
        object?[] arguments = new object?[_type.ParameterCount];
        for (int at = 0; at < arguments.Length; at++)
        {
            arguments[at] = ValueOf(at, row);
        }

        object mapped = _type.Create(arguments);
        for (int at = arguments.Length; at < _columns.Length; at++)
        {
            // Any other property keeps the value of its initializer.
            if (IsMapped(at) || _type.Members[at].HasDefaultAttribute)
            {
                _type.Members[at].Set!(mapped, ValueOf(at, row));
            }
        }

        return mapped;
    }

    private bool IsMapped(int member) => _columns[member] is not NoColumn || _owned[member] is not null;

    private bool IsAllNull(ChangeRow row) => UsedColumns.All(column => row.ValueToConvert(column) is null);

    private string NameOf(int column) => _table.Columns[column].Name;

    private object? ValueOf(int at, ChangeRow row)
    {
        MappedMember member = _type.Members[at];
        if (_owned[at] is { } owned)
        {
            return member.AllowsNull && owned.IsAllNull(row) ? null : owned.Map(row);
        }

        return _columns[at] is NoColumn ? member.Default : member.Reader.Read(row, _columns[at]);
    }

    private int FindColumn(MappedMember member, List<int> candidates)
    {
        // As in: [Column("customer")] int CustomerId, beside the navigation property Customer.
        bool isNamedLikeForeignKey = member.MayBeNavigation
            && _type.Members.Any(other => other != member && Names.AreAlike(other.Column, member.Column));
        if (member.IsIgnored || isNamedLikeForeignKey)
        {
            return NoColumn;
        }

        string name = _prefix + member.Column;
        int exact = _table.IndexOf(name);
        if (candidates.Contains(exact))
        {
            return exact;
        }

        return candidates.FindAll(column => Names.AreAlike(NameOf(column), name)) switch
        {
            [] => FindFormerColumn(member, name),
            [var only] => only,
            var several => throw new InvalidOperationException(
                $"{Names.Of(_type.Type)}.{member.Name} matches several columns of {_table}: "
                + $"{string.Join(", ", several.Select(NameOf))}. Choose one with [Column]."),
        };
    }

    private int FindFormerColumn(MappedMember member, string name)
    {
        if (_table.Aliases.FirstOrDefault(alias => Names.AreAlike(alias.Name, name)) is not { } alias)
        {
            return NoColumn;
        }

        // As after a rename of customer to customer_id, with the members CustomerId and Customer.
        bool isForeignKey = member.MayBeNavigation
            && _type.Members.Any(other => Names.AreAlike(_prefix + other.Column, NameOf(alias.Column)));
        return isForeignKey ? NoColumn : alias.Column;
    }

    /// <summary>EF Core stores a type without a key in columns of its owner, such as <c>Address_City</c>.</summary>
    private MappingPlan? PlanOwned(MappedMember member, List<int> unused)
    {
        // The prefix grows with each level, so this test also ends the recursion of a type that contains itself.
        string prefix = $"{_prefix}{member.Column}_";
        bool mayBeOwned = member is { IsIgnored: false, Reader.IsJson: true } && MemberAccess.KeyOf(member.Type) is []
            && unused.Select(NameOf).Concat(_table.Aliases.Select(alias => alias.Name))
                .Any(name => Names.Normalize(name).StartsWith(Names.Normalize(prefix), StringComparison.Ordinal));
        if (!mayBeOwned || MappedType.Find(member.Type) is not { } type)
        {
            return null;
        }

        var plan = new MappingPlan(type, _table, prefix, unused);
        return plan.UsedColumns is [] ? null : plan;
    }

    private void RequireColumns(string[] unused)
    {
        foreach ((int at, MappedMember member) in _type.Members.Index())
        {
            _owned[at]?.RequireColumns(unused);
            if (IsMapped(at) || member.IsIgnored || member.HasDefaultAttribute)
            {
                continue;
            }

            string name = _prefix + member.Column;
            if (_table.LostNames.Contains(Names.Normalize(name), StringComparer.Ordinal))
            {
                throw new KeyNotFoundException(
                    $"{_table} no longer has the column {name} of {Names.Of(_type.Type)}.{member.Name}. Deploy a "
                    + "version without that member, or give it a [DefaultValue].");
            }

            string? meant = Array.Find(unused, column => Names.IsTypo(name, column));
            if (meant is not null || !member.IsOptional)
            {
                string hint = meant is null ? "" : $" Did you mean {meant}?";
                throw new KeyNotFoundException(
                    $"{_table} has no column {name} for {Names.Of(_type.Type)}.{member.Name}.{hint} Name the column "
                    + "with [Column], exclude the member with [NotMapped], or run the migration that adds the column. "
                    + "If the row is older than the column, give the member a [DefaultValue].");
            }
        }
    }
}

/// <summary>Where a member gets its value.</summary>
/// <param name="Type">The row's type, or an owned one.</param>
/// <param name="Member">Of that type.</param>
/// <param name="Name">The column that it asks for.</param>
/// <param name="Column">The index of the column that it gets; -1 for none.</param>
internal sealed record MemberBinding(MappedType Type, MappedMember Member, string Name, int Column)
{
    public bool IsFilled => Column >= 0;

    public override string ToString() => $"{Names.Of(Type.Type)}.{Member.Name}";
}
