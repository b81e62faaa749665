using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.MySql.Files;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>
/// Goal: a reference never resolves to a secret of the node, or to anything outside of the operator's limits.
/// Method: files and links in a temporary folder.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class ReferencePolicyTests : IDisposable
{
    private const string OwnSecret = "a secret of the node itself";
    private const string PrivateKey = "the private key of the node";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-references-");

    public ReferencePolicyTests()
    {
        Write("node.key", PrivateKey);
        Write("store/member/wal", "token");
        Write("feeds/db", "allowed");
        Write("feeds/copy", $"certificate\n{PrivateKey}\n");
        Write("feeds-old/db", "outside");
    }

    private ReferencePolicy Protected => ReferencePolicy.Unconfined.Protect(At("node.key"), At("store"));

    private ReferencePolicy Confined => ReferencePolicy.Unconfined.Confine(At("feeds"), "FEED_");

    [Theory]
    [InlineData("node.key")]
    [InlineData("feeds/copy")]
    [InlineData("store/member/wal")]
    [InlineData("feeds/../store/member/wal")]
    public void A_file_of_the_node_is_refused_under_any_name(string path) =>
        Assert.Contains(OwnSecret, RefusalOf(FileAt(path), Protected), StringComparison.Ordinal);

    [Theory]
    [InlineData("AO_PASSWORD")]
    [InlineData("AO_SECRET_KEY")]
    [InlineData("ConnectionStrings__etcd")]
    [InlineData("OTEL_EXPORTER_OTLP_HEADERS")]
    public void A_variable_of_the_node_is_refused(string name) =>
        Assert.Contains(OwnSecret, RefusalOf($"${{env:{name}}}", ReferencePolicy.Unconfined), StringComparison.Ordinal);

    [Theory]
    [InlineData("AO_PASSWORD\0")]
    [InlineData("AO_PASSWORD=a")]
    public void A_name_that_the_system_would_shorten_is_refused(string name) => Assert.Throws<FormatException>(
        () => new ReferenceResolver(_ => "value", ReferencePolicy.Unconfined).ValueOf(SecretKind.Variable, name));

    [Fact]
    public async Task The_secret_key_is_refused_wherever_it_is_and_a_database_may_share_the_password_of_etcd()
    {
        string digits = RandomNumberGenerator.GetHexString(64, lowercase: true);
        var options = new EtcdClientOptions
        {
            Endpoints = { EtcdEndpoint.Parse("http://127.0.0.1:1") },
            User = "node",
            Password = "the password for etcd",
        };
        await using var etcd = new EtcdClient(options);
        await using ServiceProvider services = new ServiceCollection()
            .AddActorOrchestrator("dm", o => o.UseEtcd(etcd)
                .AddMigrationMaster(new MigrationOptions { SecretKey = SecretKey.Parse(digits) }))
            .BuildServiceProvider();
        ReferencePolicy policy = ReferencePolicy.Unconfined.ProtectHost(etcd, services);
        Write("feeds/key", digits);
        Write("feeds/login", options.Password);

        Assert.Contains(OwnSecret, RefusalOf(FileAt("feeds/key"), policy), StringComparison.Ordinal);
        Assert.Equal(options.Password, UserOf(FileAt("feeds/login"), policy));
        Assert.Equal("allowed", UserOf(FileAt("feeds/db"), policy));
    }

    [UnixFact]
    public void The_environment_and_the_command_line_of_a_process_are_refused()
    {
        File.CreateSymbolicLink(At("feeds/self"), "/proc/self");
        string[] paths = ["/proc/self/environ", $"/proc/{Environment.ProcessId}/cmdline", At("feeds/self/environ")];

        Assert.All(paths, path => Assert.Contains(
            OwnSecret, RefusalOf($"${{file:{path}}}", ReferencePolicy.Unconfined), StringComparison.Ordinal));
    }

    [UnixFact]
    public void A_symbolic_link_is_judged_by_its_target()
    {
        File.CreateSymbolicLink(At("feeds/member"), "../store/member");
        File.CreateSymbolicLink(At("feeds/current"), "db");
        File.CreateSymbolicLink(At("feeds/loop"), "loop");

        Assert.Contains(OwnSecret, RefusalOf(FileAt("feeds/member/wal"), Protected), StringComparison.Ordinal);
        Assert.Contains("only files in", RefusalOf(FileAt("feeds/member/wal"), Confined), StringComparison.Ordinal);
        Assert.Contains("only files in", RefusalOf(FileAt("feeds/member/../db"), Confined), StringComparison.Ordinal);
        Assert.Contains("too many levels", RefusalOf(FileAt("feeds/loop"), Confined), StringComparison.Ordinal);
        Assert.Equal("allowed", UserOf(FileAt("feeds/current"), Confined));
    }

    [Theory]
    [InlineData("feeds-old/db")]
    [InlineData("feeds/../feeds-old/db")]
    [InlineData("missing")]
    public void A_file_outside_of_the_folder_is_refused_with_the_reference_and_the_setting(string path) => Assert.Equal(
        $"source.user: {FileAt(path)} is refused: --reference-folder or ConfineReferences allows only files in "
        + $"{At("feeds")}.",
        RefusalOf(FileAt(path), Confined));

    [Fact]
    public void A_variable_without_the_prefix_is_refused_with_the_reference_and_the_setting() => Assert.Equal(
        "source.user: ${env:DB} is refused: --reference-prefix or ConfineReferences allows only variables that begin "
        + "with FEED_.",
        RefusalOf("${env:DB}", Confined));

    [Fact]
    public void What_no_rule_forbids_is_resolved()
    {
        Assert.Equal("allowed of FEED_DB", UserOf($"{FileAt("feeds/db")} ${{env:FEED_DB}}", Confined));
        Assert.Equal("outside of DB", UserOf($"{FileAt("feeds-old/db")} ${{env:DB}}", Protected));
    }

    [Fact]
    public void A_file_that_the_client_of_Kafka_would_send_counts_as_a_reference()
    {
        var feed = FeedDefinition.Parse(
            "name: f\nsource: { type: etcd, prefix: /a/ }\n"
            + $"sink: {{ type: kafka, brokers: k, sasl.oauthbearer.assertion.file: '{At("node.key")}' }}");

        Assert.Contains(
            OwnSecret, Assert.Throws<FeedException>(() => feed.Resolve(_ => null, Protected)).Message,
            StringComparison.Ordinal);
        Assert.Equal(At("node.key"), feed.Resolve(_ => null).Sink.Options["sasl.oauthbearer.assertion.file"]);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    // As the API reads it, which leaves paths as they are written.
    private static string UserOf(string reference, ReferencePolicy policy)
    {
        string text = $"name: f\nsource: {{ type: mysql, hosts: db, user: '{reference}' }}\ntables: [s.t]\n"
            + "sink: { type: memory }";
        var feed = FeedDefinition.Read(Encoding.UTF8.GetBytes(text), "The body", folder: null);
        return ((MySqlSpec)feed.Resolve(name => $"of {name}", policy).Source).User;
    }

    private static string RefusalOf(string reference, ReferencePolicy policy) =>
        Assert.Single(Assert.Throws<FeedException>(() => UserOf(reference, policy)).Details);

    private string At(string path) => Path.Combine(_folder.FullName, path);

    private string FileAt(string path) => $"${{file:{At(path)}}}";

    private void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(At(path))!);
        File.WriteAllText(At(path), text);
    }
}
