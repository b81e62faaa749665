using System.Xml.Linq;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: what a reader copies from a README compiles and runs.
/// Method: each program gets a project outside of the checkout, with central package versions; all are built at once,
/// and run beside an etcd that <c>ao</c> started and a MariaDB.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class ReadmeTests(PackedFeed feed)
{
    [Fact]
    public async Task Programs_of_READMEs_compile_and_run()
    {
        await using LocalServer database = await TestServers.StartAsync("--binlog-row-metadata=FULL");
        await database.ExecuteAsync(
            "CREATE DATABASE shop; CREATE TABLE shop.orders (item TEXT); INSERT INTO shop.orders VALUES ('teapot')");

        feed.Open("store").RunUntil(
            "ready to serve client requests on",
            line => BuildAndRun(line.TrimEnd('.').Split(' ')[^1], database),
            feed.Ao, "etcd", "--listen-client-urls", "http://127.0.0.1:0");
    }

    private void BuildAndRun(string etcd, LocalServer database)
    {
        Example[] examples = [.. Example.All, BesideAkkaCluster()];
        string folder = Path.Combine(feed.Users, "examples");
        foreach (Example example in examples)
        {
            example.WriteTo(Path.Combine(folder, example.Name), etcd);
        }

        new XElement("Solution", examples.Select(example =>
            new XElement("Project", new XAttribute("Path", $"{example.Name}/{example.Name}.csproj"))))
            .Save(Path.Combine(folder, "Examples.slnx"));
        feed.Open("examples").Run("dotnet", "build", "--nologo");

        (string, string)[] login =
        [
            ("MYSQL_HOST", database.Host), ("MYSQL_TCP_PORT", $"{database.Port}"), ("MYSQL_USER", database.User),
            ("MYSQL_PWD", database.Password), ("ASPNETCORE_URLS", "http://127.0.0.1:0"),
            ("ConnectionStrings__shop", $"Server={database.Host};Port={database.Port};Database=shop;"
                + $"User={database.User};Password='{database.Password}'"),
        ];
        string Run(string name, string? until = "Application started") => feed.Open($"examples/{name}", login).RunUntil(
            until, _ => { }, Path.Combine(folder, name, "bin", "Debug", "net11.0", name));
        Assert.Contains("Ann has 500 cents.", Run("Readme", until: null), StringComparison.Ordinal);
        Assert.Contains("Ann has 1000 cents.", Run("Readme", until: null), StringComparison.Ordinal);
        Assert.Contains(
            "Snapshot: teapot", Run("ActorOrchestrator.ChangeCapture.Example", "teapot"), StringComparison.Ordinal);
        Assert.All(examples.Where(one => one.Name is not "Readme"), example => Assert.NotEmpty(Run(example.Name)));
        Assert.Contains("teapot", Run("ActorOrchestrator.MySql.Example"), StringComparison.Ordinal);
    }

    // An application that has Akka.Cluster already adds these packages.
    private static Example BesideAkkaCluster() => new(
        "BesideAkkaCluster",
        """
        using ActorOrchestrator;
        using ActorOrchestrator.EtcdServer;
        using Akka.Cluster.Hosting;
        using Akka.Hosting;
        using Akka.Remote.Hosting;
        using Microsoft.Extensions.DependencyInjection;
        using Microsoft.Extensions.Hosting;

        HostApplicationBuilder builder = Host.CreateApplicationBuilder(args);
        builder.Services.AddAkka("shop", akka => akka.WithRemoting("127.0.0.1", 0).WithClustering());
        builder.Services.AddInMemoryEtcd();
        builder.Services.AddActorOrchestrator(
            "shop", o => o.UseEmbeddedEtcd().AddReactor<Idle>(KeyPrefix.Of("/shop/")));
        builder.Build().Run();

        sealed class Idle : IReactor
        {
            public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Commit();
        }
        """,
        ["ActorOrchestrator", "ActorOrchestrator.EtcdServer", "Akka.Cluster.Hosting"]);
}
