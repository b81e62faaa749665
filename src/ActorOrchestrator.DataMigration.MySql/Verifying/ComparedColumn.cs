using System.Text;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>A column on all sides of a comparison, and the one form in which each server gives its values: equal
/// values have equal bytes, and different ones never. Pure.</summary>
/// <remarks>A side is a place in the list of the shards and the target, which comes last.</remarks>
internal sealed class ComparedColumn
{
    /// <summary>Stands for NULL where a value is given in hexadecimal digits.</summary>
    public const string NoValue = "N";

    private readonly ImmutableArray<ShownColumn?> _sides;
    private readonly ImmutableArray<string> _constants;
    private readonly ColumnType[] _types;
    private readonly ImmutableArray<ServerTraits> _servers;

    /// <summary>Whether a latin1 column holds UTF-8 on some side, so that neither bytes nor order agree.</summary>
    private readonly bool _hasLatin1AsUtf8;

    /// <param name="sides">Null for a shard, if its route adds the column.</param>
    /// <param name="servers">The server of each side.</param>
    /// <param name="constants">The values that routes give it, for each shard; none for a column of the source.</param>
    /// <param name="printsAlike">Whether all servers write a document of their own JSON as the same text.</param>
    public ComparedColumn(
        ImmutableArray<ShownColumn?> sides, ImmutableArray<ServerTraits> servers, ImmutableArray<string> constants,
        bool printsAlike)
    {
        (_sides, _servers, _constants) = (sides, servers, constants);
        _hasLatin1AsUtf8 =
            sides.Zip(servers).Any(side => side is ({ Charset: "latin1" }, { StoresLatin1AsUtf8: true }));
        _types = [.. sides.OfType<ShownColumn>().Select(column => column.Type)];
        Kind = IsOfRoute ? ValueForm.Text : KindOf(_types, printsAlike);
        KeepsBytes = !IsOfRoute && !_hasLatin1AsUtf8 && Kind is ValueForm.Text
            && _types.All(type => type.IsText && type.Charset.Name.Is(_types[0].Charset.Name));
    }

    public string Name => Target.Name;

    public ShownColumn Target => _sides[^1]!;

    public ValueForm Kind { get; }

    public bool IsOfRoute => !_constants.IsEmpty;

    /// <summary>Whether a text is compared in its own charset, which all sides have; otherwise in UTF-8.</summary>
    public bool KeepsBytes { get; }

    public bool IsNullable => _sides.Any(column => column is { IsNullable: true });

    /// <summary>Whether its <see cref="Form"/> is more than the column itself on some side.</summary>
    public bool IsConverted => _sides.Index().Any(side => side.Item?.Sql.Is(Form(side.Index)) is not true);

    /// <summary>Whether the log spells each value as <see cref="Hex"/> does; fractions may have other zeros.</summary>
    public bool HasOneSpelling => Kind is ValueForm.Text or ValueForm.Bytes || _types.All(type => type.IsInteger);

    /// <summary>Whether an ENUM or SET has the element '': a server does not find the other values that look like it.
    /// </summary>
    public bool HasTwoEmpties => _types.Any(type => type.Family is ColumnFamily.Enum or ColumnFamily.Set
        && type.Elements.Contains("", StringComparer.Ordinal));

    /// <summary>Of the longest value, roughly.</summary>
    public long Bytes => _types.Max(type => Kind is ValueForm.Text or ValueForm.Bytes ? type.Length * 4 : 0);

    /// <summary>Whether all sides sort it alike, and a comparison with a value follows that order.</summary>
    public bool IsOrdered => !IsNullable && !_hasLatin1AsUtf8 && Kind switch
    {
        ValueForm.Number => _types.All(type => type.Family is not ColumnFamily.Bit),
        ValueForm.Text => _types.All(type => type.Family is ColumnFamily.Text or ColumnFamily.Address
            && type.Charset.Word.Is(_types[0].Charset.Word)),
        _ => Kind is ValueForm.Moment or ValueForm.Bytes && _types.All(type => type.Family is not
            (ColumnFamily.Point or ColumnFamily.Geometry or ColumnFamily.Other)),
    };

    /// <summary>Null for a shard that gets it from its route.</summary>
    public ShownColumn? At(int side) => _sides[side];

    /// <summary>What the route of a shard gives it, as <see cref="Hex"/> shows that.</summary>
    public string ConstantAt(int side) => Convert.ToHexString(Encoding.UTF8.GetBytes(_constants[side]));

    /// <summary>The SQL for its form. Numbers and times become ASCII wherever they are used as text.</summary>
    public string Form(int side)
    {
        if (_sides[side] is not { Sql: var column, Type: var type })
        {
            return $"x'{ConstantAt(side)}'";
        }

        int decimals = _types.Max(one => one.Decimals);
        bool isAlike = _types.All(one => one.Family == type.Family && one.Decimals == decimals);
        return Kind switch
        {
            ValueForm.Number when type.Family is ColumnFamily.Bit => $"CAST({column} AS UNSIGNED)",
            ValueForm.Number when type.Decimals != decimals => $"CAST({column} AS DECIMAL(65,{decimals}))",
            ValueForm.Number => type.IsZerofill || type.Family is ColumnFamily.Year ? $"{column}+0" : column,

            // FLOAT itself shows six digits. A DOUBLE that holds FLOATs has their shortest digits, not their bits.
            ValueForm.Real when type.Name is "DOUBLE" && _types.Any(one => one.Name is "FLOAT") =>
                _servers[side].Digits($"CAST({column} AS FLOAT)"),
            ValueForm.Real => _servers[side].Digits(column),
            ValueForm.Moment when isAlike => column,
            ValueForm.Moment => $"CAST({column} AS {(type.Name is "TIME" ? "TIME" : "DATETIME")}(6))",
            ValueForm.Bytes => column,
            _ => KeepsBytes ? column : $"CONVERT({column} USING utf8mb4)",
        };
    }

    /// <summary>The SQL for the bytes of its form.</summary>
    public string Binary(int side) => $"CAST({Form(side)} AS BINARY)";

    /// <summary>The SQL for the same in hexadecimal digits, or <see cref="NoValue"/>.</summary>
    public string Hex(int side) => $"IFNULL(HEX({Binary(side)}),'{NoValue}')";

    /// <summary>A condition that an index can serve.</summary>
    /// <param name="side">Where.</param>
    /// <param name="sign">Such as <c>=</c>.</param>
    /// <param name="hex">A value as <see cref="Hex"/> shows it.</param>
    public string Compare(int side, string sign, string hex) => hex switch
    {
        NoValue => $"{_sides[side]?.Sql ?? "0"} IS NULL",
        _ when HasTwoEmpties => $"{Binary(side)}{sign}x'{hex}'",
        _ => $"{_sides[side]?.Sql ?? RouteValue(ConstantAt(side))}{sign}{Literal(side, hex)}",
    };

    /// <summary>A value to compare the column with.</summary>
    public string Literal(int side, string hex)
    {
        string Ascii() => Encoding.ASCII.GetString(Convert.FromHexString(hex));
        return (Kind, _sides[side]) switch
        {
            (_, null) => RouteValue(hex),
            (ValueForm.Number or ValueForm.Real, _) when SqlNumber.TryParse(Ascii(), out _) =>
                Kind is ValueForm.Real && !Ascii().Contains('e', StringComparison.Ordinal) ? $"{Ascii()}e0" : Ascii(),
            (ValueForm.Bytes, _) => $"x'{hex}'",
            (ValueForm.Text, { Collation: not "" } text) => $"CONVERT({(KeepsBytes ? "" : "_utf8mb4 ")}x'{hex}' "
                + $"USING {Quoted.Write(text.Charset)}) COLLATE {Quoted.Write(text.Collation)}",
            _ => Quoted.Text(Ascii()),
        };
    }

    /// <summary>A value for the target's column.</summary>
    /// <param name="form">As <see cref="Binary"/> gives it; null for NULL.</param>
    public string Value(byte[]? form) => form switch
    {
        null => "NULL",
        _ when Target.Type.Family is ColumnFamily.Json =>
            JsonLiteral.Of(JsonText.Of(Encoding.UTF8.GetString(form)), _servers[^1].HasJsonDecimals)
            ?? Quoted.Text(Encoding.UTF8.GetString(form)),
        _ when Kind is ValueForm.Bytes || KeepsBytes => $"x'{Convert.ToHexString(form)}'",
        _ when Target.Type.IsText => $"_utf8mb4 x'{Convert.ToHexString(form)}'",
        _ => Literal(_sides.Length - 1, Convert.ToHexString(form)),
    };

    /// <summary>A value for people.</summary>
    public string Show(string hex)
    {
        if (hex is NoValue)
        {
            return "NULL";
        }

        byte[] bytes = Convert.FromHexString(hex);
        return Kind switch
        {
            ValueForm.Number or ValueForm.Real => Encoding.ASCII.GetString(bytes),
            not ValueForm.Bytes when System.Text.Unicode.Utf8.IsValid(bytes) =>
                Quoted.Text(Encoding.UTF8.GetString(bytes)),
            _ => $"x'{hex}'",
        };
    }

    private static ValueForm KindOf(ColumnType[] types, bool printsAlike)
    {
        bool All(params ColumnFamily[] families) => types.All(type => families.Contains(type.Family));
        return types switch
        {
            _ when All(ColumnFamily.Integer, ColumnFamily.Decimal, ColumnFamily.Bit, ColumnFamily.Year) =>
                ValueForm.Number,
            _ when All(ColumnFamily.Float, ColumnFamily.Double) => ValueForm.Real,
            _ when All(ColumnFamily.Date, ColumnFamily.DateTime, ColumnFamily.Timestamp) || All(ColumnFamily.Time) =>
                ValueForm.Moment,
            _ when types.Any(type => type.Family is ColumnFamily.Json) && !(All(ColumnFamily.Json) && printsAlike) =>
                ValueForm.Document,
            _ when types.Any(type => type.Family is ColumnFamily.Bytes or ColumnFamily.PaddedBytes
                or ColumnFamily.Point or ColumnFamily.Geometry or ColumnFamily.Other) => ValueForm.Bytes,
            _ => ValueForm.Text,
        };
    }

    /// <summary>Two constants compare as in the column that a task creates, or as numbers if a person has made it so.
    /// </summary>
    private string RouteValue(string hex) => Target.Type.IsNumber ? $"(_utf8mb4 x'{hex}'+0)" : $"x'{hex}'";
}

/// <summary>How the values of a column are compared.</summary>
internal enum ValueForm
{
    /// <summary>By their digits, with as many behind the point on all sides.</summary>
    Number,

    /// <summary>By the shortest digits that give their bits.</summary>
    Real,

    /// <summary>In UTC.</summary>
    Moment,
    Text,
    Bytes,

    /// <summary>JSON that the servers write differently, so that only the client can compare it.</summary>
    Document,
}
