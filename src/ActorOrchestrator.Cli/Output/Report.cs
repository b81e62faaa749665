using System.Text.Json.Nodes;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Output;

/// <summary>What a verb answers, before it is known how it is written.</summary>
/// <param name="Columns">The most important ones first: a narrow screen drops the last ones.</param>
/// <param name="Rows">A value for each column.</param>
internal sealed record Report(ImmutableArray<Column> Columns, IReadOnlyList<Row> Rows)
{
    /// <summary>What JSON and YAML show, where etcdctl has a form for it; else they show the rows by the columns'
    /// names.</summary>
    public JsonNode? Document { get; init; }

    /// <summary>Instead of <see cref="Document"/>: an answer of etcd. It is converted only for JSON and YAML, while it
    /// is written.</summary>
    public IMessage? Message { get; init; }

    /// <summary>Whether it tells of one thing: people see a line for each value, JSON is an object.</summary>
    public bool IsOne { get; init; }

    /// <summary>What people read instead of a table.</summary>
    public string? Sentence { get; init; }

    /// <summary>What people are told besides, on standard error.</summary>
    public string? Note { get; init; }

    /// <summary>What people read below the table.</summary>
    public ImmutableArray<string> Lines { get; init; } = [];

    /// <summary>Adds a list to one thing: lines for people, an array of that name for programs.</summary>
    public Report With(string name, ImmutableArray<string> lines)
    {
        JsonNode document = JsonText.Document(this);
        document[name] = new JsonArray([.. lines.Select(line => (JsonNode)line)]);
        return this with { Lines = lines, Document = document };
    }

    /// <summary>One thing and its values.</summary>
    public static Report One(params ImmutableArray<(Column Column, object? Value)> facts) =>
        new([.. facts.Select(fact => fact.Column)], [new Row([.. facts.Select(fact => fact.Value)])]) { IsOne = true };
}

/// <summary>A column of a report.</summary>
/// <param name="Name">As in JSON, such as <c>dbSize</c>; people read <c>DB SIZE</c>.</param>
/// <param name="Unit">Shown in the header.</param>
/// <param name="IsLong">Whether its values may be cut to fit a screen, and be shown whole elsewhere.</param>
internal sealed record Column(string Name, string? Unit = null, bool IsLong = false)
{
    /// <summary>What stands above it.</summary>
    public string Title
    {
        get
        {
            IEnumerable<string> letters = Name.Select(letter =>
                char.IsUpper(letter) ? $" {letter}" : char.ToUpperInvariant(letter).ToString());
            return string.Concat(letters) + (Unit is null ? "" : $" ({Unit})");
        }
    }

    /// <summary>For the usual case.</summary>
    public static implicit operator Column(string name) => new(name);
}

/// <summary>A row of a report.</summary>
/// <param name="Values">Text, lists of it, numbers, <see cref="bool"/>, <see cref="TimeSpan"/>,
/// <see cref="DateTimeOffset"/>, or null for none.</param>
internal sealed record Row(params ImmutableArray<object?> Values);
