using System.Text.Json.Nodes;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: a service gets the dashboard without migration, change capture and their libraries.
/// Method: the sample's dependency manifest, which lists what <c>dotnet publish</c> copies, and the sources as text.
/// </summary>
public sealed class WebPackageTests
{
    [Fact]
    public void A_service_with_the_dashboard_depends_on_no_migration_feed_or_MySQL_library()
    {
        string output = Path.GetRelativePath(
            Checkout.PathOf("tests/ActorOrchestrator.Architecture.Tests"), AppContext.BaseDirectory);
        JsonNode manifest = JsonNode.Parse(
            Repository.Read(Path.Combine("samples", "Dashboard", output, "Dashboard.deps.json")))!;

        string[] libraries = [.. manifest["libraries"]!.AsObject().Select(library => library.Key.Split('/')[0])];

        Assert.Contains("ActorOrchestrator.Web", libraries, StringComparer.Ordinal);
        Assert.All(libraries, name => Assert.DoesNotMatch("MySql|DataMigration|ChangeCapture|YamlDotNet", name));
    }

    [Fact]
    public void The_Web_package_names_no_key_prefix_of_a_product()
    {
        ImmutableArray<SourceFile> sources = Repository.Sources("src/ActorOrchestrator.Web/");

        Assert.NotEmpty(sources);
        Verdict.Holds(sources.Where(source => source.Says("/dm/") || source.Says("/cdc/"))
            .Select(source => $"{source.Path}: only a module knows where the keys of its product are."));
    }
}
