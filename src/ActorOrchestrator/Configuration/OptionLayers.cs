using System.Collections;
using ActorOrchestrator.Context.Options;
using Akka.Configuration;
using Microsoft.Extensions.Configuration;

namespace ActorOrchestrator.Configuration;

/// <summary>Puts into options what stands outside the code. Code outweighs the environment, that the configuration of
/// the host, that the HOCON of the actor system, and that files, of which the later one counts.</summary>
internal static class OptionLayers
{
    private static readonly OptionSource SystemSource = new("HOCON of the actor system");

    /// <summary>Called once, after all code has had its say.</summary>
    /// <param name="name">Of the orchestrator.</param>
    /// <param name="options">Changed where code has set nothing.</param>
    /// <param name="variables">Of the process.</param>
    /// <param name="host">What the host is configured by; null if there is none.</param>
    /// <param name="system">The HOCON of the actor system; null if there is none.</param>
    public static void Apply(
        string name, OrchestratorOptions options, IDictionary variables, IConfiguration? host = null,
        Config? system = null)
    {
        string[] reactors = [.. options.Reactors.Select(reactor => reactor.Name)];
        Apply(EnvironmentLines.Read(variables, name, reactors), options);
        Apply(OptionNode.Lines(HostConfiguration.Read(host, variables), name, reactors), options);
        Apply(OptionNode.Lines(HoconFile.Nodes(system, SystemSource), name, reactors), options);
        foreach (string file in Enumerable.Reverse(options.Files))
        {
            Apply(HoconFile.Read(file, name, reactors, options.Faults), options);
        }
    }

    private static void Apply(IEnumerable<OptionLine> lines, OrchestratorOptions options)
    {
        HashSet<OptionFault> known = [.. options.Faults];
        foreach (OptionLine line in lines)
        {
            // ASP.NET Core adds the command line twice.
            if (FaultOf(line, options) is { } fault && known.Add(fault with { Source = line.Source }))
            {
                options.Faults.Add(fault with { Source = line.Source });
            }
        }
    }

    private static OptionFault? FaultOf(OptionLine line, OrchestratorOptions options)
    {
        if (line.Path is not [OptionTable.Reactors, .. var below])
        {
            return Set(line, line.Path, options, options.Sources, OptionTable.OfOrchestrator);
        }

        if (below is not [var name, .. var path])
        {
            return null; // The section itself.
        }

        ReactorOptions? reactor = options.Reactors
            .Find(one => one.Name.Equals(name, StringComparison.Ordinal))?.Options;
        return reactor is null ? Unknown(line, name, "reactor", options.Reactors.Select(one => one.Name))
            : path.IsEmpty ? null
            : Set(line, path, reactor, reactor.Sources, OptionTable.OfReactor);
    }

    private static OptionFault? Set(
        OptionLine line, ImmutableArray<string> path, object options, OptionSources sources, ImmutableArray<Option> all)
    {
        Option? option = all.FirstOrDefault(one => one.Key.Equals(path[0], StringComparison.Ordinal));
        if (option is null || path.Length > 1)
        {
            return Unknown(line, path[0], "key", all.Select(one => one.Key));
        }

        string shown = string.Join('.', line.Path);
        if (line.Text is null || line.Misfit is not null)
        {
            string misfit = line.Misfit ?? "has no value. Set one, or remove the key.";
            return new OptionFault("AO-CFG-0001", $"{shown} ({line.Source}) {misfit}");
        }

        shown += $" = {line.Text}";

        if (option.Read(line.Text, out object value) is { } fault)
        {
            string code = option.Kind is OptionKind.Prefix ? "AO-CFG-0003" : "AO-CFG-0001";
            return new OptionFault(code, $"{shown} ({line.Source}) {fault}");
        }

        if (sources.Of(option.Name) is null)
        {
            option.Set(options, value);
            sources.Set(option.Name, line.Source);
        }

        return null;
    }

    private static OptionFault Unknown(OptionLine line, string typed, string what, IEnumerable<string> known)
    {
        string[] all = [.. known];
        string help = Spelling.Nearest(typed, all) is { } nearest ? $"Did you mean {nearest}?"
            : all.Length <= 8 ? $"There are: {string.Join(", ", all)}."
            : "All keys are listed in hocon/reference.conf.";
        return new OptionFault("AO-CFG-0002", $"{typed} ({line.Source}) is not a {what}. {help}");
    }
}
