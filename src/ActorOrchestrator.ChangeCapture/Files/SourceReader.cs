using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads <c>source:</c>. Pure.</summary>
internal static class SourceReader
{
    /// <summary>The value of <c>connection</c> in a feed whose source is a <see cref="SourceConnection"/>.</summary>
    public const string DeclaredConnection = "application";

    private const int UsualPort = 3306;

    public static SourceSpec? Read(Fields? fields, string feed)
    {
        if (fields is null)
        {
            return null;
        }

        SourceSpec? source = fields.Require("type", "mysql").Choice("type", "mysql", "mariadb", "etcd") switch
        {
            "etcd" => ReadEtcd(fields),
            _ when fields.Has("connection") => ReadDeclared(fields, feed),
            _ => ReadMySql(fields),
        };
        fields.End();
        return source;
    }

    public static (string Host, int Port) HostOf(string text, int defaultPort = UsualPort) =>
        Uri.TryCreate($"tcp://{text}", UriKind.Absolute, out Uri? uri)
        && uri is { PathAndQuery: "/", UserInfo: "", Host: not "", Port: not 0 }
            ? (uri.IdnHost, uri.Port < 0 ? defaultPort : uri.Port)
            : throw new FormatException("Each server must be a host with an optional port, such as db1:3306.");

    private static MySqlSpec? ReadDeclared(Fields fields, string feed)
    {
        if (fields.Word("connection") is not DeclaredConnection)
        {
            // The value is not quoted, since it is probably a connection string.
            fields.Wrong("connection", "Only a feed that is declared in code has this field. Write hosts and user.");
            return null;
        }

        if (fields.References is null)
        {
            // Commands read a feed without connecting to its source.
            return new MySqlSpec { Hosts = [], User = "", Password = "", Tls = null, ServerId = 0 };
        }

        MySqlSpec? source = fields.References.ConnectionOf(feed);
        if (source is null)
        {
            fields.Wrong("connection", $"Only the application that declares {feed} has its connection string.");
        }

        return source;
    }

    private static EtcdSpec ReadEtcd(Fields fields)
    {
        string prefix = fields.Require("prefix", "/shop/").Word("prefix");
        if (prefix is not "" && (prefix.StartsWith(FeedKeys.Above, StringComparison.Ordinal)
            || FeedKeys.Above.StartsWith(prefix, StringComparison.Ordinal)))
        {
            fields.Wrong("prefix", $"It overlaps {FeedKeys.Above}, so the feed would capture its own status.");
        }

        return new EtcdSpec { Prefix = prefix, IsBinary = fields.Choice("encoding", "text", "bytes") is "bytes" };
    }

    private static MySqlSpec ReadMySql(Fields fields)
    {
        ImmutableArray<(string Host, int Port)> hosts = fields.Require("hosts", "db1:3306").ParsedList(
            "hosts", [],
            text => text.Split(',', StringSplitOptions.TrimEntries).Select(host => HostOf(host)).ToImmutableArray());
        return new MySqlSpec
        {
            Hosts = hosts,
            User = fields.Require("user", "feed").Text("user"),
            Password = fields.TakeNamedSecret("password").Secret("password").Text("password"),
            Tls = TlsOf(fields),
            ServerId = (uint)fields.Number("server-id", 0, 1, uint.MaxValue),
            Conventions = new ValueConventions
            {
                GuidFormat = Enum.Parse<GuidFormat>(fields.Choice("guid-format", Enum.GetNames<GuidFormat>())),
            },
        };
    }

    private static BinlogTlsOptions? TlsOf(Fields fields)
    {
        var certificates = new BinlogTlsOptions
        {
            CaFile = PathOf("ca"),
            CertificateFile = PathOf("certificate"),
            KeyFile = PathOf("key"),
        };
        if (fields.Has("certificate") != fields.Has("key"))
        {
            fields.Wrong("certificate", "It must be given together with key.");
        }

        // Whoever writes ca expects TLS, also on loopback, and also if the value is empty.
        string mode = fields.Word("tls");
        try
        {
            return TlsPolicy.Read(mode is "" && fields.Has("ca") ? TlsPolicy.Verify : mode, certificates);
        }
        catch (BinlogException invalid)
        {
            fields.Wrong("tls", invalid.Detail);
            return null;
        }

        // In a reading that resolves no references, a reference stands for its file.
        string PathOf(string name) => fields.FilePath(name) ?? fields.Peek(name);
    }
}
