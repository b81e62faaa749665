using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>Turns keys, values or headers into bytes. For one thread at a time.</summary>
internal abstract class Converter
{
    /// <param name="datum">What to write.</param>
    /// <param name="change">Where it comes from, for an error.</param>
    /// <exception cref="FeedException">AO-CAP-8205: the converter does not take such a schema.</exception>
    public abstract Converted Convert(Datum datum, Change change);
}

/// <summary>The output of a converter.</summary>
/// <param name="Tail">The bytes after the head; the default for a null.</param>
/// <param name="Is">Null for JSON.</param>
/// <param name="Head">The first bytes, which all values of a schema share.</param>
internal readonly record struct Converted(ArraySegment<byte> Tail, Encoded? Is, byte[]? Head = null)
{
    public byte[]? Join() => Message.Join(Head, Tail);
}

/// <summary>The settings of a converter.</summary>
internal abstract class ConverterSpec
{
    /// <summary>Whether Kafka Connect's would write a default in place of null. Ours never does for a column.
    /// </summary>
    public bool FillsDefaults { get; init; } = true;

    public abstract Converter Create(OutputBuffer buffer);
}

/// <summary>StringConverter, and the converters that take bytes as they are.</summary>
internal sealed class RawSpec : ConverterSpec
{
    /// <summary>Takes all that is not bytes; null for none.</summary>
    public ConverterSpec? Delegate { get; init; }

    public override Converter Create(OutputBuffer buffer) => new RawConverter(Delegate?.Create(buffer));
}

internal sealed class RawConverter(Converter? others = null) : Converter
{
    public override Converted Convert(Datum datum, Change change) => datum.Value.Kind switch
    {
        _ when others is not null && datum.Schema is { Type: not ConnectType.Bytes } => others.Convert(datum, change),
        CellKind.Null => default,
        CellKind.Text or CellKind.Bytes when datum.Schema!.Name is not ConnectSchema.DecimalName =>
            new(datum.Value.Span.ToArray(), Encoded.Raw),
        _ => new(Encoding.UTF8.GetBytes(TextOf(datum, change)), Encoded.Raw),
    };

    /// <summary>As Java prints it, such as <c>Struct{id=1}</c>.</summary>
    private static string TextOf(Datum datum, Change change) => datum.Schema!.Type switch
    {
        ConnectType.Struct => "Struct{" + string.Join(
            ',',
            datum.Schema.Fields.Index().Where(one => !datum[one.Index].Value.IsNull)
                .Select(one => $"{one.Item.Name}={TextOf(datum[one.Index], change)}")) + "}",
        ConnectType.Array =>
            $"[{string.Join(", ", datum.Value.Items.Select(item => TextOf(new(datum.Schema.Items, item), change)))}]",
        ConnectType.Boolean => datum.Value.Number is 0 ? "false" : "true",
        ConnectType.Float or ConnectType.Double => JavaText.Real(datum.Value),
        ConnectType.Bytes when datum.Schema.Name is ConnectSchema.DecimalName => JavaText.Decimal(datum),
        ConnectType.Bytes => throw new FeedException(
            "AO-CAP-8205",
            $"StringConverter cannot convert binary values in a struct of {change.Table}. "
            + "Set binary.handling.mode: hex, or choose another converter."),
        _ => JavaText.Date(datum) ?? $"{datum.Value}",
    };
}

/// <summary>What Kafka Connect writes into headers by default: a text or a number as it is, and a struct as JSON.
/// </summary>
internal sealed class HeaderConverter(OutputBuffer buffer) : Converter
{
    private readonly RawConverter _plain = new();
    private readonly JsonConverter _json = new(new JsonSpec { HasSchemas = false }, buffer);

    public override Converted Convert(Datum datum, Change change) => datum.Value.Kind switch
    {
        CellKind.List or CellKind.Integer => _json.Convert(datum, change),
        CellKind.Bytes when datum.Schema!.Name is not ConnectSchema.DecimalName =>
            _plain.Convert(new(ConnectSchema.String, Cell.Of(System.Convert.ToBase64String(datum.Value.Span))), change),
        _ => _plain.Convert(datum, change),
    };
}
