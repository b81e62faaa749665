using System.Net;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes.Api;
using ActorOrchestrator.Testing.Model;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: beyond its own machine a member serves only who knows the cluster's token; on it, no page of a stranger.
/// Method: the rules alone, with the token in an etcd in memory and in virtual time.
/// </summary>
public sealed class CallersTests
{
    private static readonly KeyPrefix Root = KeyPrefix.Of("/dm/default/");

    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions { Members = 1 });

    [Theory]
    [InlineData("127.0.0.1:7000", null)]
    [InlineData("[::1]:7000", null)]
    [InlineData("localhost:7000", null)]
    [InlineData("rebind.example:7000", StatusCodes.Status401Unauthorized)]
    public void On_its_own_machine_it_serves_everybody_but_who_calls_it_by_a_bought_name(string host, int? refusal) =>
        Assert.Equal(refusal, On(IPAddress.Loopback, async (callers, _) => await AskAsync(callers, host: host)));

    [Theory]
    [InlineData("X-Forwarded-For", false)]
    [InlineData("X-Forwarded-Proto", false)]
    [InlineData("Forwarded", false)]
    [InlineData("Accept", true)]
    public void Through_a_proxy_or_when_it_is_required_its_own_machine_needs_the_token(string header, bool required) =>
        On(IPAddress.Loopback, async (_, token) =>
        {
            var callers = new Callers(token, IPAddress.Loopback, _etcd.Time) { RequiresToken = required };
            var http = new DefaultHttpContext { Request = { Host = new("127.0.0.1"), Headers = { [header] = "x" } } };
            var refusal = await callers.RefuseAsync(http, default) as IStatusCodeHttpResult;
            Assert.Equal((401, "Bearer"), (refusal?.StatusCode, $"{http.Response.Headers.WWWAuthenticate}"));
            http.Request.Headers.Authorization = $"Bearer {await token.ReadAsync(default)}";
            Assert.Null(await callers.RefuseAsync(http, default));
            return 0;
        });

    [Fact]
    public void Beyond_its_own_machine_it_serves_who_shows_the_token() => On(IPAddress.Any, async (callers, token) =>
    {
        Assert.Equal(StatusCodes.Status401Unauthorized, await AskAsync(callers));
        Assert.Equal(StatusCodes.Status401Unauthorized, await AskAsync(callers, "Bearer x"));
        string right = await token.ReadAsync(default);
        Assert.Equal(StatusCodes.Status401Unauthorized, await AskAsync(callers, right));
        Assert.Null(await AskAsync(callers, $"Bearer {right}"));
        Assert.Null(await AskAsync(callers, $"bearer {right}", "n1.example"));
        return 0;
    });

    [Fact]
    public void A_new_token_counts_at_once_and_the_old_one_a_moment_longer() => On(
        IPAddress.Any,
        async (callers, token) =>
        {
            string old = await token.ReadAsync(default);
            Assert.Null(await AskAsync(callers, $"Bearer {old}"));
            string renewed = await token.RenewAsync(default);
            await Task.Delay(Limits.TokenPause, _etcd.Time);
            Assert.Null(await AskAsync(callers, $"Bearer {renewed}"));
            Assert.Equal(StatusCodes.Status401Unauthorized, await AskAsync(callers, $"Bearer {old}"));
            return 0;
        });

    [Fact]
    public void An_old_token_is_refused_also_when_nobody_shows_the_new_one() => On(
        IPAddress.Any,
        async (callers, token) =>
        {
            string old = await token.ReadAsync(default);
            Assert.Null(await AskAsync(callers, $"Bearer {old}"));
            _ = await token.RenewAsync(default);
            await Task.Delay(Limits.TokenKept, _etcd.Time);
            Assert.Equal(StatusCodes.Status401Unauthorized, await AskAsync(callers, $"Bearer {old}"));
            return 0;
        });

    [Fact]
    public void While_etcd_is_away_the_last_token_holds_and_without_one_nobody_is_served() => On(
        IPAddress.Any,
        async (callers, token) =>
        {
            string right = await token.ReadAsync(default);
            _etcd.Stop(_etcd.Members[0].Name);
            Assert.Equal(StatusCodes.Status503ServiceUnavailable, await AskAsync(callers, $"Bearer {right}"));
            _etcd.Start(_etcd.Members[0].Name);
            Assert.Null(await AskAsync(callers, $"Bearer {right}"));
            _etcd.Stop(_etcd.Members[0].Name);
            await Task.Delay(2 * Limits.TokenKept, _etcd.Time);
            Assert.Null(await AskAsync(callers, $"Bearer {right}"));
            Assert.Equal(StatusCodes.Status401Unauthorized, await AskAsync(callers, "Bearer x"));
            return 0;
        });

    [Fact]
    public void Members_that_make_a_token_at_the_same_time_agree() => _etcd.Time.Run(async () =>
    {
        await using IEtcdClient one = _etcd.CreateClient("one");
        await using IEtcdClient other = _etcd.CreateClient("other");
        string[] tokens = await Task.WhenAll(
            new ApiToken(one, Root).ReadAsync(default), new ApiToken(other, Root).ReadAsync(default));
        Assert.Equal(tokens[0], tokens[1]);
        Assert.Matches("^[0-9a-f]{64}$", tokens[0]);
    });

    private static async Task<int?> AskAsync(Callers callers, string? authorization = null, string host = "n1:7000")
    {
        var http = new DefaultHttpContext { Request = { Host = new HostString(host) } };
        if (authorization is not null)
        {
            http.Request.Headers.Authorization = authorization;
        }

        IResult? refusal = await callers.RefuseAsync(http, default);
        Assert.True(refusal is null or IStatusCodeHttpResult);
        return (refusal as IStatusCodeHttpResult)?.StatusCode;
    }

    private T On<T>(IPAddress listen, Func<Callers, ApiToken, Task<T>> test) => _etcd.Time.Run(async () =>
    {
        await using IEtcdClient etcd = _etcd.CreateClient("n1");
        var token = new ApiToken(etcd, Root);
        return await test(new Callers(token, listen, _etcd.Time), token);
    });
}
