using System.Globalization;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Grpc;

namespace ActorOrchestrator.EtcdServer.Tests.Auth;

/// <summary>
/// Goal: who calls is known by a token, which ends; passwords stand nowhere in clear (A2, A4, A5).
/// Method: root and two users; virtual time; what would stand in the log is read as text.
/// </summary>
public sealed class AuthTokenTests
{
    private static readonly RangeRequest Get = new() { Key = AuthWorld.Key("a") };

    private readonly AuthWorld _world = AuthWorld.Enabled()
        .With("u", (Permission.Types.Type.Read, "a", ""))
        .With("v", (Permission.Types.Type.Read, "a", ""));

    [Fact]
    public void A5_a_token_is_sixteen_letters_and_the_index_of_its_entry()
    {
        string one = _world.Login("u");
        string other = _world.Login("u");

        Assert.Matches("^[a-zA-Z]{16}\\.[0-9]+$", one);
        Assert.NotEqual(one[..16], other[..16]);
        Assert.Equal(Index(one) + 1, Index(other));
        Assert.Equal(new AuthCaller("u", _world.Store.View.Revision), _world.Enter(one, Get));
    }

    [Fact]
    public void A5_a_token_lives_for_300_seconds_from_its_last_use()
    {
        for (int use = 0; use < 3; use++)
        {
            _world.Time.Advance(TimeSpan.FromSeconds(300));
            Assert.Null(_world.Asked("u", Get));
        }

        _world.Time.Advance(TimeSpan.FromSeconds(300.1));

        Assert.Equal(EtcdErrorTexts.InvalidAuthToken, _world.Asked("u", Get));
        Assert.Equal(EtcdErrorTexts.InvalidAuthToken, _world.Asked("v", Get));
        _world.Login("u");
        Assert.Null(_world.Asked("u", Get));
        Assert.Equal(EtcdErrorTexts.InvalidAuthToken, _world.Asked("v", Get));
    }

    [Fact]
    public void A5_tokens_are_not_looked_at_by_who_logs_in_nor_while_auth_is_off()
    {
        Assert.Equal(AuthCaller.Nobody, _world.Enter("stranger", new AuthenticateRequest()));
        _world.Do(new AuthDisableRequest());

        Assert.Equal(AuthCaller.Nobody, _world.Enter("stranger", Get));
        Assert.Null(_world.Asked("stranger", new AuthEnableRequest()));
    }

    [Fact]
    public void A_certificate_names_the_user_only_without_a_token_and_if_it_is_asked_for()
    {
        AuthWorld asked = AuthWorld.Enabled(clientCertAuth: true).With("u").With("v");
        var certified = new ServerCall { CertifiedName = "u" };

        Assert.Equal("u", asked.Store.CallerOf(certified, Get).Name);
        Assert.Equal(
            "v", asked.Store.CallerOf(new ServerCall { CertifiedName = "u", Token = asked.Login("v") }, Get).Name);
        Assert.Equal(AuthCaller.Nobody, _world.Store.CallerOf(certified, Get));
        asked.Do(new AuthDisableRequest());
        Assert.Equal(AuthCaller.Nobody, asked.Store.CallerOf(certified, Get));
    }

    [Fact]
    public void A5_the_server_itself_needs_no_token_and_is_never_too_old()
    {
        AuthCaller server = _world.Store.CallerOf(ServerCall.Internal, Get);
        _world.Do(new AuthRoleAddRequest { Name = "new" });
        var header = new RequestHeader();
        server.WriteTo(header);

        _world.Store.Check(AuthCaller.Of(header), Get);
        _world.Store.Check(AuthCaller.Of(header), new CompactionRequest());
    }

    [Fact]
    public void A4_a_new_password_or_the_end_of_a_user_ends_its_tokens_and_new_roles_do_not()
    {
        string second = _world.Login("u");
        _world.Do(new AuthUserGrantRoleRequest { User = "u", Role = "v" });
        _world.Do(new AuthUserRevokeRoleRequest { Name = "u", Role = "u" });
        _world.Do(new AuthRoleDeleteRequest { Role = "u" });
        Assert.Null(_world.Asked("u", Get));

        _world.Do(new AuthUserChangePasswordRequest { Name = "u", Password = "new" });

        Assert.Equal(EtcdErrorTexts.InvalidAuthToken, _world.Asked(second, Get));
        Assert.Equal(EtcdErrorTexts.AuthenticationFailed, AuthWorld.Refusal(() => _world.Login("u")));
        Assert.Null(_world.Asked("v", Get));
        _world.Do(new AuthUserDeleteRequest { Name = "v" });
        Assert.Equal(EtcdErrorTexts.InvalidAuthToken, _world.Asked("v", Get));
        Assert.Null(_world.Asked("root", Get));
    }

    [Fact]
    public void A5_a_password_that_was_changed_after_it_was_checked_gives_no_token()
    {
        InternalRaftRequest login = _world.Propose(new AuthenticateRequest { Name = "u", Password = "u" });
        _world.Do(new AuthRoleAddRequest { Name = "new" });
        Assert.IsType<AuthenticateResponse>(_world.Apply(login, AuthCaller.Nobody));

        _world.Do(new AuthUserChangePasswordRequest { Name = "u", Password = "u" });

        Assert.Equal(
            EtcdErrorTexts.AuthenticationFailed, AuthWorld.Refusal(() => _world.Apply(login, AuthCaller.Nobody)));
    }

    [Fact]
    public void A5_tokens_that_the_log_issues_again_after_a_start_are_forgotten()
    {
        _world.Store.ForgetTokens();

        Assert.Equal(EtcdErrorTexts.InvalidAuthToken, _world.Asked("u", Get));
    }

    [Fact]
    public void A2_no_password_stands_in_the_log_and_equal_ones_look_different()
    {
        const string Secret = "correct horse";
        InternalRaftRequest[] entries =
        [
            _world.Propose(new AuthUserAddRequest { Name = "x", Password = Secret }),
            _world.Propose(new AuthUserAddRequest { Name = "y", Password = Secret }),
            _world.Propose(new AuthUserAddRequest { Password = Secret, Options = new() { NoPassword = true } }),
            _world.Propose(new AuthUserChangePasswordRequest { Name = "u", Password = Secret }),
        ];
        _world.Apply(entries[0], AuthCaller.Server);
        InternalRaftRequest login = _world.Propose(new AuthenticateRequest { Name = "x", Password = Secret });

        Assert.All(entries.Append(login), entry => Assert.DoesNotContain(Secret, entry.ToString()));
        Assert.NotEqual(entries[0].AuthUserAdd.HashedPassword, entries[1].AuthUserAdd.HashedPassword);
        Assert.Empty(entries[2].AuthUserAdd.HashedPassword);
    }

    [Fact]
    public async Task A2_a_hash_says_how_it_was_made_so_that_options_may_change()
    {
        var slow = new Passwords(new AuthOptions { Secrets = new Random(2).NextBytes, BcryptCost = 5 });
        var fast = new Passwords(_world.Options);
        string hash = await slow.HashAsync("größer", CancellationToken.None);

        Assert.StartsWith("$2a$05$", hash, StringComparison.Ordinal);
        Assert.True(await fast.MatchAsync("größer", hash, CancellationToken.None));
        Assert.False(await fast.MatchAsync("grösser", hash, CancellationToken.None));
        Assert.False(await fast.MatchAsync("", "", CancellationToken.None));
    }

    [Fact]
    public async Task A_password_that_is_too_long_for_bcrypt_counts_to_its_end()
    {
        var passwords = new Passwords(_world.Options);
        string start = new('ä', 36);
        string hash = await passwords.HashAsync(start + "1", CancellationToken.None);

        Assert.True(await passwords.MatchAsync(start + "1", hash, CancellationToken.None));
        Assert.False(await passwords.MatchAsync(start + "2", hash, CancellationToken.None));
    }

    [Fact]
    public async Task A_thousand_log_in_at_once_and_no_wrong_password_gets_in_with_them()
    {
        var passwords = new Passwords(_world.Options with { BcryptCost = 8, HashesOnOwnThreads = true });
        string hash = await passwords.HashAsync("right", CancellationToken.None);
        string other = await passwords.HashAsync("other", CancellationToken.None);
        (string Password, string Hash)[] logins =
            [.. Enumerable.Repeat(("right", hash), 1_000), ("wrong", hash), ("right", other), ("right", "")];

        bool[] answers = await Task.WhenAll(
            logins.Select(login => passwords.MatchAsync(login.Password, login.Hash, CancellationToken.None).AsTask()));

        Assert.Equal([.. Enumerable.Repeat(true, 1_000), false, false, false], answers);
    }

    [Fact]
    public async Task A2_at_most_4096_wait_for_their_turn()
    {
        var passwords = new Passwords(_world.Options with { PasswordsAtOnce = 0 });
        using var leave = new CancellationTokenSource();
        Task[] waiting = [.. Enumerable.Range(0, 4096).Select(_ => passwords.HashAsync("p", leave.Token).AsTask())];

        Task late = passwords.HashAsync("p", leave.Token).AsTask();

        Assert.Equal(
            EtcdErrorTexts.TooManyRequests, Assert.IsType<RefusedException>(late.Exception?.InnerException).Error);
        Assert.All(waiting, one => Assert.False(one.IsCompleted));
        await leave.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(waiting));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            async () => await passwords.HashAsync("p", leave.Token));
    }

    private static long Index(string token) =>
        long.Parse(token.Split('.')[1], CultureInfo.InvariantCulture);
}
