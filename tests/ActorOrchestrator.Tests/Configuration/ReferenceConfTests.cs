using System.Collections;
using System.Globalization;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: A11: <c>hocon/reference.conf</c>, the option classes and their documentation say the same.
/// Method: the file is printed from the classes, read as users' files are, and compared value by value.
/// </summary>
public sealed class ReferenceConfTests
{
    private const string Reference = "hocon/reference.conf";

    [Fact]
    public void The_reference_is_what_the_option_classes_say() => Checkout.Is(Reference, OptionDocument.Print());

    [Fact]
    public void The_reference_read_as_a_file_changes_nothing()
    {
        OrchestratorOptions options = new OrchestratorOptions()
            .AddReactor(OptionDocument.Reactor, KeyPrefix.Of("/orders/"), () => null!)
            .WithHocon(Checkout.PathOf(Reference));

        OptionLayers.Apply(OptionDocument.Orchestrator, options, new Hashtable());

        Assert.Empty(options.Faults);
        AssertAsDefault(options, options.Sources, OptionTable.OfOrchestrator);
        AssertAsDefault(options.Reactors[0].Options, options.Reactors[0].Options.Sources, OptionTable.OfReactor);
    }

    [Fact]
    public void The_documentation_names_defaults_and_bounds()
    {
        (Type Type, Option Option)[] bounded =
        [
            .. OptionTable.OfOrchestrator.Select(option => (typeof(OrchestratorOptions), option)),
            .. OptionTable.OfReactor.Select(option => (typeof(ReactorOptions), option)),
        ];

        Assert.All(bounded.Where(one => one.Option.Allowed is not null), one =>
        {
            string text = OptionDocument.ValueOf(one.Type, one.Option);
            AllowedAttribute allowed = one.Option.Allowed!;
            string start = one.Option.Default is { } usual ? $"The default is {Words(one.Option, usual)}" : "Default: ";
            Assert.StartsWith(start, text, StringComparison.Ordinal);
            Assert.All(
                new[] { allowed.From, allowed.To }.Where(bound => bound.Length > 0),
                bound => Assert.Contains(
                    one.Option.Read(bound, out object value) is null ? Words(one.Option, value) : bound.Split(' ')[0],
                    text,
                    StringComparison.Ordinal));
        });
    }

    private static void AssertAsDefault(object options, OptionSources sources, ImmutableArray<Option> all)
    {
        Assert.NotEmpty(all);
        Assert.All(all, option =>
        {
            Assert.Equal(option.Default, option.Get(options));
            Assert.Equal(option.Default is not null, sources.Of(option.Name) is not null);
        });
    }

    private static string Words(Option option, object value)
    {
        if (value is not TimeSpan span)
        {
            return option.Kind is OptionKind.Size
                ? OptionText.WriteSize(value)
                : string.Create(CultureInfo.InvariantCulture, $"{value:#,0.##}");
        }

        (double number, string unit) = span switch
        {
            { Ticks: 0 } => (0, ""),
            { TotalMilliseconds: < 100 } => (span.TotalMilliseconds, "millisecond"),
            { TotalMinutes: < 1 } => (span.TotalSeconds, "second"),
            { TotalHours: < 1 } => (span.TotalMinutes, "minute"),
            _ => (span.TotalHours, "hour"),
        };
        return string.Create(CultureInfo.InvariantCulture, $"{number} {unit}").Trim() + (number is 1 or 0 ? "" : "s");
    }
}
