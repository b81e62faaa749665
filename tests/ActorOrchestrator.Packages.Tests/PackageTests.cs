using System.IO.Compression;
using System.Text;
using System.Xml.Linq;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: packages say what they are, fit together, and keep the secrets of the machine that made them.
/// Method: the packages are unzipped; a small one is packed again where the origin of the clone is another.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class PackageTests(PackedFeed feed)
{
    private const string Small = "ActorOrchestrator.Raft";

    [Fact]
    public void Each_project_that_is_packable_has_a_package_without_a_warning()
    {
        Assert.Contains("ActorOrchestrator.Cli", Published.Packages);
        Assert.All(Published.Packages, id => Assert.True(File.Exists(PathOf(id)), $"{id} was not packed."));
        Assert.DoesNotContain("warning", feed.Output, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void Each_package_has_a_licence_an_icon_a_description_and_a_README_that_says_how_to_install_it() =>
        Assert.All(Published.Packages, id =>
        {
            using ZipArchive package = ZipFile.OpenRead(PathOf(id));
            XElement about = AboutOf(package);
            string readme = TextOf(package.GetEntry("README.md")!);

            Assert.Equal("Apache-2.0", about.Element(about.Name.Namespace + "license")?.Value);
            Assert.All(["description", "tags", "icon", "readme"], name =>
                Assert.NotEmpty(about.Element(about.Name.Namespace + name)?.Value ?? ""));
            Assert.NotNull(package.GetEntry("icon.png"));
            Assert.Matches($@"dotnet (add package|tool install --global|new install) {id}\n", readme);
            Assert.DoesNotContain("](..", readme, StringComparison.Ordinal);
        });

    [Fact]
    public void Packages_want_the_exact_version_of_each_other_and_a_minimum_of_all_else()
    {
        XElement[] wanted = [.. Published.Packages.SelectMany(DependenciesOf)];

        Assert.Contains(wanted, package => IdOf(package) is "Akka");
        Assert.Contains(wanted, package => IdOf(package) is "ActorOrchestrator.Etcd");
        Assert.All(wanted, package =>
        {
            string version = (string)package.Attribute("version")!;
            bool isOwn = IdOf(package).StartsWith("ActorOrchestrator", StringComparison.Ordinal);
            Assert.True(
                isOwn
                    ? version.Equals($"[{feed.Version}]", StringComparison.Ordinal)
                    : char.IsDigit(version[0]) || version is ['[', .., ')'],
                $"{IdOf(package)} {version}");
        });
    }

    // A program that names one of these itself no longer restores (NU1605) once its minimum rises, or a new one comes.
    [Fact]
    public void Dependencies_keep_their_released_minimum_versions_and_their_upper_bounds() => Assert.Equal(
        [
            "Akka [1.5.75, 1.6.0)", "Akka.Cluster.Hosting [1.5.75, 1.6.0)", "Akka.Hosting [1.5.75, 1.6.0)",
            "Apache.Avro 1.12.2", "Aspire.Hosting 17.0.0", "BCrypt.Net-Next 4.2.0",
            "Confluent.Kafka [2.16.0, 2.17.0)", "Confluent.SchemaRegistry [2.16.0, 2.17.0)",
            "Cronos [0.13.0, 0.14.0)", "Google.Protobuf 3.37.1", "Grpc.Net.Client [2.85.0, 3.0.0)",
            "Microsoft.Extensions.Diagnostics.HealthChecks 11.0.1", "Microsoft.Extensions.Hosting 11.0.0",
            "MySqlConnector [3.1.1, 4.0.0)", "System.IO.Hashing 11.0.1", "YamlDotNet [18.1.2, 19.0.0)",
            "dotnet-etcd [11.0.0, 12.0.0)",
        ],
        Published.Packages.SelectMany(DependenciesOf)
            .Select(package => $"{IdOf(package)} {(string?)package.Attribute("version")}")
            .Where(wanted => !wanted.StartsWith("ActorOrchestrator", StringComparison.Ordinal))
            .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal),
        StringComparer.Ordinal);

    [Fact]
    public void The_replication_client_stands_alone_and_only_migration_and_capture_bring_a_database_driver()
    {
        Assert.DoesNotContain(DependenciesOf("ActorOrchestrator.MySql").Select(IdOf), id =>
            id is "Akka" || id.StartsWith("ActorOrchestrator", StringComparison.Ordinal));
        Assert.Equal(
            ["ActorOrchestrator.ChangeCapture", "ActorOrchestrator.DataMigration.MySql"],
            Published.Packages.Where(id => DependenciesOf(id).Any(package => IdOf(package) is "MySqlConnector")));
    }

    [Fact]
    public void No_package_has_a_path_of_the_machine_that_made_it()
    {
        string[] packages = Directory.GetFiles(feed.Packages);
        byte[][] paths = [.. new[] { feed.Clone, Checkout.Root }.Select(Encoding.UTF8.GetBytes)];

        Assert.Contains(packages, path => path.EndsWith(".snupkg", StringComparison.Ordinal));
        Assert.All(packages, path =>
        {
            using ZipArchive package = ZipFile.OpenRead(path);
            Assert.All(package.Entries, entry => Assert.All(paths, machine =>
                Assert.True(BytesOf(entry).AsSpan().IndexOf(machine) < 0, $"{path}: {entry} has a path.")));
        });
    }

    [Theory]
    [InlineData("https://user:secret@example.org/group/ao.git", null, "https://example.org/group/ao")]
    [InlineData("https://example.org/group/ao", "https://example.com/ao", "https://example.com/ao")]
    [InlineData("git@example.org:group/ao.git", null, null)]
    [InlineData("/srv/ao", null, null)]
    public void The_address_is_that_of_an_origin_on_the_web_or_the_given_one(
        string origin, string? given, string? published)
    {
        new UserShell(feed.Clone).Run("git", "remote", "set-url", "origin", origin);

        using ZipArchive package = ZipFile.OpenRead(Repack(given is null ? [] : [$"-p:RepositoryUrl={given}"]));

        XElement about = AboutOf(package);
        Assert.Equal(published, (string?)about.Element(about.Name.Namespace + "repository")?.Attribute("url"));
        Assert.Equal(published is not null, TextOf(package.GetEntry("README.md")!).Contains(
            $"]({published}/blob/HEAD/docs/", StringComparison.Ordinal));
    }

    [Fact]
    public void A_package_without_a_README_or_a_description_is_an_error()
    {
        string readme = Path.Combine(feed.Clone, "src", Small, "README.md");
        File.Move(readme, readme + ".away");
        Exception missing = Assert.ThrowsAny<Exception>(() => Repack("-p:Description="));
        File.Move(readme + ".away", readme);

        Assert.Contains($"{Small} has no Description and no README.md:", missing.Message, StringComparison.Ordinal);
    }

    private string Repack(params string[] properties)
    {
        string folder = Path.Combine(feed.Clone, "artifacts", "again");
        new UserShell(feed.Clone).Run("dotnet",
            ["pack", $"src/{Small}", "-c", "Release", "--nologo", "--no-build", "-o", folder, .. properties]);
        return Path.Combine(folder, $"{Small}.{Published.Version}.nupkg");
    }

    private string PathOf(string id) => Path.Combine(feed.Packages, $"{id}.{feed.Version}.nupkg");

    private IEnumerable<XElement> DependenciesOf(string id)
    {
        using ZipArchive package = ZipFile.OpenRead(PathOf(id));
        return [.. AboutOf(package).Descendants().Where(element => element.Name.LocalName is "dependency")];
    }

    private static string IdOf(XElement dependency) => (string)dependency.Attribute("id")!;

    private static XElement AboutOf(ZipArchive package) => (XElement)XDocument.Parse(TextOf(package.Entries.Single(
        entry => entry.Name.EndsWith(".nuspec", StringComparison.Ordinal)))).Root!.FirstNode!;

    private static string TextOf(ZipArchiveEntry entry)
    {
        using var reader = new StreamReader(entry.Open());
        return reader.ReadToEnd();
    }

    private static byte[] BytesOf(ZipArchiveEntry entry)
    {
        using Stream stream = entry.Open();
        using var bytes = new MemoryStream();
        stream.CopyTo(bytes);
        return bytes.ToArray();
    }
}
