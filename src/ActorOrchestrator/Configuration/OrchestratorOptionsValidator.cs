using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>Tells everything that is wrong with a configuration at once, before the first actor starts.</summary>
/// <param name="services">Says whether the container has an etcd client; null if there is no container.</param>
internal sealed class OrchestratorOptionsValidator(IServiceProviderIsService? services = null)
    : IValidateOptions<OrchestratorOptions>
{
    /// <summary>Errors that are listed: whoever has more has taken the wrong file.</summary>
    private const int Listed = 100;

    public ValidateOptionsResult Validate(string? name, OrchestratorOptions options)
    {
        bool hasClient = services?.IsService(typeof(IEtcdClient)) is true;
        OptionFault[] faults =
        [
            .. options.Faults.Concat(OptionRules.FaultsOf(options, hasClient))
                .Concat(JobRules.FaultsOf(options, name ?? ""))
                .Concat(OptionBounds.FaultsOf(options, options.Sources, OptionTable.OfOrchestrator))
                .Concat(options.Reactors.SelectMany(reactor => OptionBounds.FaultsOf(
                    reactor.Options, reactor.Options.Sources, OptionTable.OfReactor, $"reactors.{reactor.Name}.")))
                .OrderBy(fault => fault.Source?.Name, StringComparer.Ordinal),
        ];
        return faults.Length == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(
            $"Configuration of orchestrator \"{name}\" is not usable ({Count(faults.Length)}):"
            + string.Concat(faults.Take(Listed).Select(fault => $"\n  {fault.Code}  {fault.Text}"))
            + (faults.Length > Listed ? $"\n  … and {faults.Length - Listed} more" : ""));
    }

    /// <exception cref="OptionsValidationException">Something is wrong; the message tells everything.</exception>
    public static void Require(string name, OrchestratorOptions options, IServiceProvider? services)
    {
        var validator = new OrchestratorOptionsValidator(services?.GetService<IServiceProviderIsService>());
        if (validator.Validate(name, options) is { Failed: true } result)
        {
            throw new OptionsValidationException(name, typeof(OrchestratorOptions), result.Failures);
        }
    }

    private static string Count(int errors) => errors == 1 ? "1 error" : $"{errors} errors";
}
