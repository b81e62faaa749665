using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.EtcdServer.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>What the web servers of <c>ao node</c> and <c>ao dashboard</c> have in common.</summary>
internal static class WebHosts
{
    /// <summary>Takes the port, and begins a host on it. Its container still needs an <see cref="IEtcdClient"/>.
    /// </summary>
    /// <param name="listen">Port 0 takes a free one.</param>
    /// <param name="security">Token and TLS.</param>
    /// <param name="advertised">The URL at which others reach it; null for the one that it listens on.</param>
    /// <param name="level">What is logged.</param>
    /// <param name="logsJson">Whether each event is a line of JSON.</param>
    /// <param name="time">The clock.</param>
    /// <returns>The host, and the address at which others reach it.</returns>
    /// <exception cref="SocketException">The port is taken.</exception>
    public static (WebApplicationBuilder Builder, string Address) Begin(
        IPEndPoint listen, WebSecurity security, string? advertised, LogLevel level, bool logsJson, TimeProvider time)
    {
        SecretCertificates? derived =
            security.DerivesCertificate(listen) ? Derive(listen, security, advertised, time) : null;

        // Others read the address in the member key, which is written before the server of the host is started. So the
        // port is taken here, and who calls too early waits instead of being refused.
        var socket = new Socket(listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(listen);
        socket.Listen();
        var bound = (IPEndPoint)socket.LocalEndPoint!;
        bool isEverywhere = bound.Address.Equals(IPAddress.Any) || bound.Address.Equals(IPAddress.IPv6Any);

        // The other builders read appsettings.json, and watch all folders below the working folder for it.
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(
            new WebApplicationOptions { EnvironmentName = Environments.Production });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(bound, port =>
            Secure(port, security.Tls, derived, time)));
        builder.Services.AddRoutingCore();
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.CreateBoundListenSocket = _ => socket);
        AddLogging(builder.Logging, level, logsJson);
        builder.Services.AddSingleton(time).AddSingleton<IHostLifetime, NoLifetime>();
        builder.Services.AddSingleton(
            provider => security.Secret.WithLog(provider.GetRequiredService<ILogger<ClusterSecret>>()));
        builder.Services.Configure<DashboardOptions>(
            options => (options.Web.CaFile, options.Web.Insecure) = (security.CaFile, security.Insecure));
        string scheme = security.Tls is null && derived is null ? "http" : "https";
        return (builder, $"{scheme}://{(isEverywhere ? $"{Environment.MachineName}:{bound.Port}" : bound)}");
    }

    /// <summary>The link that opens a dashboard with the token. Browsers do not send its fragment to any server.
    /// </summary>
    public static string SignInLink(string address, SecretRing secret) =>
        $"{address.TrimEnd('/')}/#token={secret.Token}";

    /// <summary>Reads the value of <c>--listen</c>.</summary>
    /// <exception cref="FormatException">It is no address.</exception>
    public static IPEndPoint ParseListen(string text) => IPEndPoint.TryParse(text, out IPEndPoint? endpoint)
        ? endpoint
        : throw new FormatException($"'{text}' is not an address with a port.");

    /// <summary>Reads the value of <c>--advertise</c>.</summary>
    /// <exception cref="FormatException">It is no URL.</exception>
    public static string ParseAdvertise(string text) => Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
        && url is { Scheme: "http" or "https", UserInfo: "", Query: "", Fragment: "", Host: not ("0.0.0.0" or "[::]") }
            ? url.AbsoluteUri.TrimEnd('/')
            : throw new FormatException("--advertise needs a URL that others can reach, such as https://n1:7000.");

    private static SecretCertificates Derive(
        IPEndPoint listen, WebSecurity security, string? advertised, TimeProvider time)
    {
        Uri? url = advertised is null ? null : new Uri(advertised);
        if (url is { Scheme: "http" })
        {
            throw CliException.Usage(
                "AO-CLI-9003", $"--listen {listen} serves https, but --advertise is {advertised}.",
                "Advertise an https URL, or add --insecure.");
        }

        // A browser and a script have no client certificate. They show the token.
        string[] hosts = [$"{listen.Address}", url?.IdnHost ?? ""];
        return new SecretCertificates(security.Secret, ring => ring.Clients, hosts, time)
        {
            RequiresClientCertificate = false,
        };
    }

    private static void Secure(
        ListenOptions port, ServerTlsFiles? files, IServerCertificates? derived, TimeProvider time)
    {
        IServerCertificates? certificates = files is null ? derived : new ServerCertificates(
            files, time, port.ApplicationServices.GetRequiredService<ILogger<ServerCertificates>>());
        if (certificates is not null)
        {
            port.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => new(certificates.Current()) });
        }
    }

    private static void AddLogging(ILoggingBuilder logging, LogLevel level, bool isJson)
    {
        logging.SetMinimumLevel(level);
        logging.AddFilter("Microsoft", level > LogLevel.Warning ? level : LogLevel.Warning);
        logging.AddConsole(console => (console.FormatterName, console.LogToStandardErrorThreshold) =
            (isJson ? ConsoleFormatterNames.Json : LineFormatter.Key, LogLevel.Trace));
        logging.Services.Configure<JsonConsoleFormatterOptions>(json =>
            (json.TimestampFormat, json.UseUtcTimestamp) = ("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", true));
        logging.AddConsoleFormatter<LineFormatter, ConsoleFormatterOptions>();
    }

    /// <summary>Signals are the tool's: it drains first, and stops the host afterwards.</summary>
    private sealed class NoLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
