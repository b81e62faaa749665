using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Makes entries of requests of the Auth service: passwords are hashed or checked before, since nobody may
/// read them in the log.</summary>
/// <remarks><para>Thread-safe.</para></remarks>
internal sealed class AuthProposals(AuthOptions options, Func<AuthStore> store)
{
    private const int TokenLetters = 16;
    private const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private readonly Passwords _passwords = new(options);

    /// <summary>The entry without its header. The caller was checked before, since this is work.</summary>
    /// <param name="request">AuthEnable, AuthDisable, Authenticate, or a change of users or roles. For Authenticate,
    /// the store must be as new as the log was when the request came in.</param>
    /// <param name="cancelled">Ends the waiting for a turn.</param>
    /// <exception cref="RefusedException">The user or the password is wrong, or too many wait.</exception>
    public async ValueTask<InternalRaftRequest> MakeAsync(IMessage request, CancellationToken cancelled)
    {
        switch (request)
        {
            case AuthenticateRequest login:
                request = await ProveAsync(login, cancelled).ConfigureAwait(false);
                break;
            case AuthUserAddRequest add:
                add.HashedPassword = add.Options is { NoPassword: true }
                    ? ""
                    : await _passwords.HashAsync(add.Password, cancelled).ConfigureAwait(false);
                add.Password = "";
                break;
            case AuthUserChangePasswordRequest change:
                change.HashedPassword = await _passwords.HashAsync(change.Password, cancelled).ConfigureAwait(false);
                change.Password = "";
                break;
        }

        return AuthEntry.Close(request);
    }

    // The hash goes along: it says which password was right, should it be changed meanwhile.
    private async ValueTask<InternalAuthenticateRequest> ProveAsync(
        AuthenticateRequest login, CancellationToken cancelled)
    {
        AuthView view = store().View;
        Refusal.If(!view.IsEnabled, EtcdErrorTexts.AuthNotEnabled);
        User? user = view.Users.GetValueOrDefault(login.Name);
        Refusal.If(user is { Password.IsEmpty: true }, EtcdErrorTexts.NoPasswordUser);
        string hash = user?.Password.ToStringUtf8() ?? "";
        bool isRight = await _passwords.MatchAsync(login.Password, hash, cancelled).ConfigureAwait(false);
        Refusal.If(!isRight, EtcdErrorTexts.AuthenticationFailed);
        return new InternalAuthenticateRequest { Name = login.Name, Password = hash, SimpleToken = NewToken() };
    }

    private string NewToken()
    {
        Span<byte> secret = stackalloc byte[2 * TokenLetters];
        options.Secrets(secret);
        Span<char> token = stackalloc char[TokenLetters];
        for (int i = 0; i < TokenLetters; i++)
        {
            token[i] = Letters[((secret[2 * i] << 8) | secret[(2 * i) + 1]) % Letters.Length];
        }

        return new string(token);
    }
}
