using System.Net;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: each template makes a service that runs, and whose tests pass, under any name.
/// Method: generated from the package with a private list of templates; the name is no name of a namespace.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class TemplateTests(PackedFeed feed)
{
    private const string Listening = "Now listening on: ";

    [Fact]
    public void A_new_service_has_at_most_50_lines_passes_its_tests_and_runs()
    {
        (UserShell terminal, string folder) = Generate("actororchestrator-jobs");
        string[] code =
        [
            .. Directory.GetFiles(Path.Combine(folder, "My-Shop"), "*.cs").SelectMany(File.ReadAllLines)
                .Where(line => line.Trim() is not ("" or ['/', '/', ..])),
        ];

        string tests = terminal.Run("dotnet", "test");
        string order = "";
        terminal.RunUntil(
            Listening, line => order = Order(line.Split(Listening)[1]), ProgramIn(folder),
            "--urls", "http://127.0.0.1:0", "--environment", "Development");

        Assert.InRange(code.Length, 1, 50);
        Assert.All(code, line => Assert.InRange(line.Length, 1, 120));
        Assert.Matches("Passed: +2,", tests);
        Assert.Equal("1", order);

        // The service has the dashboard, but nothing of migration or change capture.
        terminal.Run("dotnet", "publish", "My-Shop", "-c", "Debug", "--no-build", "-o", "published");
        string[] published = [.. new DirectoryInfo($"{folder}/published").GetFiles().Select(file => file.Name)];
        Assert.Contains("ActorOrchestrator.Web.dll", published, StringComparer.Ordinal);
        Assert.All(published, name => Assert.DoesNotMatch("MySql|DataMigration|ChangeCapture|YamlDotNet", name));

        // The guide's test with Akka.Hosting.TestKit is about this service.
        string kit = Directory.CreateDirectory(Path.Combine(folder, "HostingKit")).FullName;
        foreach (string file in Directory.GetFiles(
            Checkout.PathOf("tests/ActorOrchestrator.Packages.Tests/content/HostingKit")))
        {
            File.Copy(file, Path.Combine(kit, Path.GetFileName(file)));
        }

        Assert.Matches("Total: 2, Errors: 0, Failed: 0", terminal.Run("dotnet", "run", "--project", kit));
    }

    [Fact]
    public void A_new_service_with_entities_passes_its_tests_and_is_healthy()
    {
        (UserShell terminal, string folder) = Generate("actororchestrator-entities");

        string tests = terminal.Run("dotnet", "test");
        string[] health = [];
        terminal.RunUntil(
            Listening, line => health = Health(line.Split(Listening)[1]), ProgramIn(folder),
            "--urls", "http://127.0.0.1:0", "--environment", "Development");

        Assert.Matches("Passed: +3,", tests);
        Assert.Equal(["Healthy", "Healthy"], health);
    }

    [Fact]
    public void A_new_service_with_a_reactor_passes_its_tests_and_runs()
    {
        (UserShell terminal, string folder) = Generate("actororchestrator");

        string tests = terminal.Run("dotnet", "test");

        // Production comes first, because it would open the store that Development creates.
        var inProduction = Assert.Throws<InvalidOperationException>(
            () => terminal.RunUntil("Application started", _ => { }, ProgramIn(folder)));
        string output = terminal.RunUntil("shard 5 → ", _ => { }, ProgramIn(folder), "--environment", "Development");

        Assert.Matches("Passed: +2,", tests);
        Assert.Contains("shard 5 → ", output, StringComparison.Ordinal);
        Assert.Contains("No etcd is configured", inProduction.Message, StringComparison.Ordinal);
    }

    private static string ProgramIn(string folder) =>
        Path.Combine(folder, "My-Shop", "bin", "Debug", "net11.0", "My-Shop");

    // The first question may be in the actor's mailbox before its own message that puts the tenants; the second is not.
    private static string Order(string address)
    {
        Send(address, HttpMethod.Get, "/singleton");
        Send(address, HttpMethod.Get, "/singleton");
        return Send(address, HttpMethod.Post, "/tenants/t200/orders");
    }

    // A process that has handled a call has its session, and so is ready.
    private static string[] Health(string address)
    {
        const string Item = """{"product": "tea"}""";
        Send(address, HttpMethod.Put, "/carts/ann/items/1", Item);
        var longId = Assert.Throws<HttpRequestException>(
            () => Send(address, HttpMethod.Put, $"/carts/{new string('a', 300)}/items/1", Item));
        Assert.Equal(HttpStatusCode.BadRequest, longId.StatusCode);
        HttpRequestException noProduct =
            Assert.Throws<HttpRequestException>(() => Send(address, HttpMethod.Put, "/carts/ann/items/2", "{}"));
        Assert.Equal(HttpStatusCode.BadRequest, noProduct.StatusCode);
        return [Send(address, HttpMethod.Get, "/livez"), Send(address, HttpMethod.Get, "/readyz")];
    }

    private static string Send(string address, HttpMethod method, string path, string? json = null)
    {
        using var http = new HttpClient { BaseAddress = new Uri(address) };
        using var request = new HttpRequestMessage(method, path);
        request.Content = json is null ? null : new StringContent(json, encoding: null, "application/json");
        using HttpResponseMessage response = http.Send(request).EnsureSuccessStatusCode();
        using var reader = new StreamReader(response.Content.ReadAsStream());
        return reader.ReadToEnd();
    }

    private (UserShell Terminal, string Folder) Generate(string template)
    {
        UserShell terminal = feed.Open(template);
        string folder = Path.Combine(feed.Users, template, "My-Shop");
        string package = Path.Combine(feed.Packages, $"ActorOrchestrator.Templates.{feed.Version}.nupkg");
        string[] hive = ["--debug:custom-hive", Path.Combine(feed.Users, template, "hive")];
        terminal.Run("dotnet", ["new", "install", package, .. hive]);
        terminal.Run("dotnet", ["new", template, "--name", "My-Shop", .. hive]);
        Assert.All(
            Directory.GetFiles(folder, "*.*", SearchOption.AllDirectories).Select(File.ReadAllText),
            source => Assert.DoesNotMatch("(Cart|Shard|Tenant)[-_]Service", source));
        return (feed.Open($"{template}/My-Shop"), folder);
    }
}
