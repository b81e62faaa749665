using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Dashboard.Tests.Hosting;

/// <summary>
/// Goal: the dashboard finds its cluster however the application has added it, and wrong options say what to type.
/// Method: real hosts.
/// </summary>
public sealed class OptionsTests : IAsyncLifetime
{
    private Store _store = null!;

    public async Task InitializeAsync() => _store = await Store.StartAsync();

    public async Task DisposeAsync() => await _store.DisposeAsync();

    [Fact]
    public async Task Options_come_from_the_configuration_and_one_of_several_orchestrators_is_named()
    {
        await _store.Etcd.Kv.PutAsync("/more/a", "");
        await using App app = await App.StartAsync((builder, address) =>
        {
            builder.Configuration.AddInMemoryCollection(
            [
                new("ActorOrchestratorDashboard:allowCommands", "True"),
                new("ActorOrchestratorDashboard:Orchestrator", "bank"),
                new("ActorOrchestratorDashboard:KeyPrefixes:0", "/more/"),
                new("ActorOrchestratorDashboard:Migration:Cluster", "eu"),
            ]);
            _store.Join(builder.Services, "a", address);
            builder.Services.AddActorOrchestrator("bank", o =>
            {
                (o.MemberId, o.Election, o.Advanced.Members) = ("b", "/elections/bank", "/members/bank");
                o.UseEtcd(_store.Address).AddReactor<Store.Idler>(KeyPrefix.Of("/bank/"));
            });
        });

        await app.UntilAsync(
            "cluster",
            all =>
                $"{all["root"]} {all["leader"]?["member"]} {all["members"].Rows("member", "place")}",
            "/bank/ b b 0");
        Assert.True((bool)(await app.GetAsync("cluster"))["allowsCommands"]!);
        Assert.Equal("/bank/, /dm/eu/, /more/", (await app.GetAsync("keys"))["folders"].Rows("prefix"));
    }

    [Fact]
    public async Task An_orchestrator_that_Akka_Hosting_adds_is_found()
    {
        await using App app = await App.StartAsync((builder, _) => builder.Services.AddAkka("system", akka =>
            akka.WithOrchestrator<Store.Idler>(
                "shop", KeyPrefix.Of("/shop/"), o => o.UseEtcd(_store.Address).MemberId = "a")));

        await app.UntilAsync("cluster", all => $"{all["servedBy"]} {all["members"].Rows("place", "silence")}", "a 0 -");
    }

    [Fact]
    public async Task All_wrong_options_are_told_at_once()
    {
        OptionsValidationException wrong = await Assert.ThrowsAsync<OptionsValidationException>(() => App.StartAsync(
            (builder, _) => builder.Services.AddActorOrchestratorDashboard(o =>
                (o.Interval, o.MemberPath, o.FeedCluster, o.Migration, o.CommandPolicy) =
                (TimeSpan.Zero, "ao", "A B", new() { Cluster = "" }, "operators"))));

        Assert.Equal(
            ["Interval", "MemberPath", "There", "Migration:", "FeedCluster:", "CommandPolicy"],
            wrong.Failures.Select(failure => failure.Split(' ')[2]));
    }

    [Fact]
    public async Task A_misspelled_option_and_a_missing_line_are_named()
    {
        InvalidOperationException misspelled = await Assert.ThrowsAsync<InvalidOperationException>(() => App.StartAsync(
            (builder, _) =>
                builder.Configuration.AddInMemoryCollection([new("ActorOrchestratorDashboard:AllowComands", "true")])));
        await using WebApplication bare = WebApplication.CreateSlimBuilder().Build();

        Assert.Contains("AllowComands", misspelled.Message, StringComparison.Ordinal);
        Assert.Contains(
            "AddActorOrchestratorDashboard()",
            Assert.Throws<InvalidOperationException>(() => bare.MapActorOrchestratorDashboard()).Message,
            StringComparison.Ordinal);
    }
}
