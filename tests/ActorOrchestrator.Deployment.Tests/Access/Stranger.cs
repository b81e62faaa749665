using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;

namespace ActorOrchestrator.Deployment.Tests.Access;

/// <summary>Someone without any credential, who asks each port of the test's own processes for data.</summary>
internal static class Stranger
{
    private const string Listening = "0A";

    private static readonly ImmutableArray<(string Name, string Request)> Questions =
    [
        ("health", Get("/livez")),
        ("metrics", Get("/metrics")),
        ("API", Get("/api/v1/status")),
        ("dashboard", Get("/api/v1/cluster")),
        ("dashboard", Get("/ao/api/v1/cluster")),
        ("keys", "POST /v3/kv/range HTTP/1.0\r\nHost: localhost\r\nContent-Length: 14\r\n\r\n{\"key\":\"AA==\"}"),
        ("members", "AOPEER\r\n\u0001" + new string('\0', 23)),
    ];

    /// <summary>What the ports of a process give away, one entry for each port, sorted.</summary>
    public static async Task<string[]> SurveyAsync(int process)
    {
        string[] found = await Task.WhenAll(ListenersOf(process).Select(async address =>
        {
            List<string> answered = [];
            foreach ((string name, string request) in Questions)
            {
                if (await IsAnsweredAsync(address, request, withTls: false)
                    || await IsAnsweredAsync(address, request, withTls: true))
                {
                    answered.Add(name);
                }
            }

            return answered is [] ? "nothing" : string.Join(' ', answered);
        }));
        return [.. found.Order(StringComparer.Ordinal)];
    }

    private static string Get(string path) => $"GET {path} HTTP/1.0\r\nHost: localhost\r\n\r\n";

    private static IEnumerable<IPEndPoint> ListenersOf(int process)
    {
        HashSet<string?> open =
            [.. new DirectoryInfo($"/proc/{process}/fd").GetFileSystemInfos().Select(file => file.LinkTarget)];
        return from table in (string[])["tcp", "tcp6"]
               where File.Exists($"/proc/{process}/net/{table}")
               from line in File.ReadAllLines($"/proc/{process}/net/{table}")
               let fields = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
               where fields[3] is Listening && open.Contains($"socket:[{fields[9]}]")
               let address = fields[1].Split(':')
               select new IPEndPoint(
                   new IPAddress([.. Convert.FromHexString(address[0]).Chunk(4).SelectMany(Enumerable.Reverse)]),
                   int.Parse(address[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture));
    }

    private static async Task<bool> IsAnsweredAsync(IPEndPoint address, string request, bool withTls)
    {
        Assert.True(IPAddress.IsLoopback(address.Address), $"A process of the test listens on {address}.");
        using var patience = new CancellationTokenSource(RealTime.Patience, RealTime.Clock);
        using var socket = new TcpClient(address.AddressFamily);
        await socket.ConnectAsync(address, patience.Token);
#pragma warning disable CA5359 // A stranger does not care who the server is.
        await using var tls = new SslStream(socket.GetStream(), false, (_, _, _, _) => true);
#pragma warning restore CA5359
        try
        {
            if (withTls)
            {
                await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions(), patience.Token);
            }

            Stream stream = withTls ? tls : socket.GetStream();
            await stream.WriteAsync(Encoding.ASCII.GetBytes(request), patience.Token);
            byte[] start = new byte[12];
            await stream.ReadExactlyAsync(start, patience.Token);
            string answer = Encoding.ASCII.GetString(start);
            return answer is "HTTP/1.1 200" || answer.StartsWith("AOPEER", StringComparison.Ordinal);
        }
        catch (Exception refused) when (refused is IOException or AuthenticationException)
        {
            return false;
        }
    }
}
