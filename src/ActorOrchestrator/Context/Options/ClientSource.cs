using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Channels;
using ActorOrchestrator.Etcd.Channels.Network;
using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Context.Options;

/// <summary>Where the etcd client of an orchestrator connects, and how.</summary>
/// <param name="Options">New for each client.</param>
/// <param name="Transport">Makes the transport; null takes the client's own.</param>
internal sealed record ClientSource(
    EtcdClientOptions Options, Func<EtcdClientOptions, IEtcdTransport>? Transport = null)
{
    public static ClientSource At(EtcdAddress address) => new(ConnectionString.Parse(address.ToString()));

    public static ClientSource Embedded(IServiceProvider? services)
    {
        EtcdAddress address = services?.GetService<EtcdAddress>() ?? throw new InvalidOperationException(
            "The container has no embedded etcd. Call services.AddEmbeddedEtcd(\"data\") before the orchestrator.");
        return Local(address, services.GetService<EmbeddedAccess>());
    }

    public static ClientSource Configured(IServiceProvider? services)
    {
        IConfiguration? configuration = services?.GetService<IConfiguration>();
        foreach (string setting in EmbeddedAccess.ConnectionSettings)
        {
            if (configuration?[setting] is { } text)
            {
                return new ClientSource(Parse(setting, text));
            }
        }

        return services?.GetService<EmbeddedAccess>() is { Address: { } address } access
            ? Local(address, access)
            : throw new InvalidOperationException(
                $"AO-CFG-0008  No etcd is configured. Set {EmbeddedAccess.ConnectionSettings[0]}, or call "
                + "services.AddConfiguredEtcd(\"data\") before the orchestrator.");
    }

    // The server shares the application's thread pool, so a starved pool would cost the session if it renewed leases.
    private static ClientSource Local(EtcdAddress address, EmbeddedAccess? access) =>
        access is { Open: { } open } && address.Equals(access.Address)
            ? At(address) with { Transport = options => Split(open, options) }
            : At(address);

    private static SplitTransport Split(Func<bool, IEtcdTransport> open, EtcdClientOptions options)
    {
        EtcdClientOptionsValidator.ThrowIfWrong(options);
        return new SplitTransport(keepAlives: open(true), others: open(false));
    }

    private static EtcdClientOptions Parse(string setting, string text)
    {
        try
        {
            return ConnectionString.Parse(text);
        }
        catch (FormatException invalid)
        {
            throw new FormatException($"The setting {setting} is invalid. {invalid.Message}", invalid);
        }
    }
}
