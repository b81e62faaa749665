using System.Globalization;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Leases;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Users, roles and tokens, and who may do what.</summary>
/// <remarks><para>What the log says is applied by one thread at a time; everything else may be asked by any thread.
/// </para></remarks>
internal sealed class AuthStore(AuthOptions options, LeaseTable leases, TimeProvider time)
{
    private readonly SimpleTokens _tokens = new(options.TokenTtl, time);
    private AuthView _view = AuthView.Empty;

    /// <summary>Users and roles now.</summary>
    public AuthView View
    {
        get => Volatile.Read(ref _view);
        private set => Volatile.Write(ref _view, value);
    }

    /// <summary>Who calls, by the token (A5), or without one by the certificate.</summary>
    /// <param name="call">The call.</param>
    /// <param name="request">Some are refused in other words.</param>
    /// <exception cref="RefusedException">The token is unknown, or over.</exception>
    public AuthCaller CallerOf(ServerCall call, IMessage request)
    {
        AuthView view = View;
        if (call.IsInternal)
        {
            return AuthCaller.Server;
        }

        if (!view.IsEnabled || request is AuthenticateRequest or AuthStatusRequest)
        {
            return AuthCaller.Nobody;
        }

        if (call.Token is null)
        {
            return options.ClientCertAuth && call.CertifiedName is { } name
                ? new AuthCaller(name, view.Revision)
                : AuthCaller.Nobody;
        }

        return _tokens.UserOf(call.Token) is { } user
            ? new AuthCaller(user, view.Revision)
            : throw new RefusedException(AccessRules.InWordsFor(request, EtcdErrorTexts.InvalidAuthToken));
    }

    /// <summary>Whether a caller may do what a request of any service asks for: to be asked when the request comes in,
    /// and again when it is applied. Anybody may while auth is off.</summary>
    /// <exception cref="RefusedException">It may not, or users and roles have changed since the request came in.
    /// </exception>
    public void Check(AuthCaller caller, IMessage request)
    {
        AuthView view = View;
        if (view.IsEnabled)
        {
            new AccessRules(view, leases, caller).Check(request);
        }
    }

    /// <summary>Applies a change of users and roles, or issues a token. The caller is checked here.</summary>
    /// <param name="request">Made by <see cref="AuthProposals"/>.</param>
    /// <param name="index">Of the entry.</param>
    /// <returns>The response without its header.</returns>
    /// <exception cref="RefusedException">The caller may not, or it cannot be done.</exception>
    public IMessage Apply(InternalRaftRequest request, long index)
    {
        IMessage change = AuthEntry.Open(request);
        Check(AuthCaller.Of(request.Header), change);
        AuthView view = View;
        return change switch
        {
            InternalAuthenticateRequest login => Issue(login, index),
            AuthEnableRequest => Become(view.Enable(), new AuthEnableResponse()),
            AuthDisableRequest => Become(view.Disable(), new AuthDisableResponse()),
            AuthUserAddRequest add => Become(view.Apply(add), new AuthUserAddResponse()),
            AuthUserDeleteRequest delete => Become(view.Apply(delete), new AuthUserDeleteResponse(), delete.Name),
            AuthUserChangePasswordRequest password =>
                Become(view.Apply(password), new AuthUserChangePasswordResponse(), password.Name),
            AuthUserGrantRoleRequest grant => Become(view.Apply(grant), new AuthUserGrantRoleResponse()),
            AuthUserRevokeRoleRequest revoke => Become(view.Apply(revoke), new AuthUserRevokeRoleResponse()),
            AuthRoleAddRequest add => Become(view.Apply(add), new AuthRoleAddResponse()),
            AuthRoleDeleteRequest delete => Become(view.Apply(delete), new AuthRoleDeleteResponse()),
            AuthRoleGrantPermissionRequest grant =>
                Become(view.Apply(grant), new AuthRoleGrantPermissionResponse()),
            AuthRoleRevokePermissionRequest revoke =>
                Become(view.Apply(revoke), new AuthRoleRevokePermissionResponse()),
            _ => throw new ArgumentException($"{change.Descriptor.Name} changes no users or roles.", nameof(request)),
        };
    }

    /// <summary>Answers a request that changes nothing: AuthStatus, UserGet, UserList, RoleGet, RoleList.</summary>
    /// <returns>The response without its header.</returns>
    /// <exception cref="RefusedException">There is no such user or role.</exception>
    public IMessage Answer(IMessage request)
    {
        AuthView view = View;
        return request switch
        {
            AuthStatusRequest =>
                new AuthStatusResponse { Enabled = view.IsEnabled, AuthRevision = (ulong)view.Revision },
            AuthUserGetRequest get => new AuthUserGetResponse { Roles = { view.FindUser(get.Name).Roles } },
            AuthUserListRequest => new AuthUserListResponse { Users = { view.Users.Keys } },
            AuthRoleGetRequest get => new AuthRoleGetResponse { Perm = { view.PermissionsOfRole(get.Role) } },
            AuthRoleListRequest => new AuthRoleListResponse { Roles = { view.Roles.Keys } },
            _ => throw new ArgumentException($"{request.Descriptor.Name} does not ask for users.", nameof(request)),
        };
    }

    /// <summary>Ends all tokens. To be called when everything is applied that the log held at the start of the process:
    /// that may have issued tokens again that were over long ago.</summary>
    public void ForgetTokens() => _tokens.Clear();

    /// <summary>Users and roles for a snapshot.</summary>
    public AuthImage ToImage()
    {
        AuthView view = View;
        return new AuthImage(view.IsEnabled, view.Revision, [.. view.Users.Values], [.. view.Roles.Values]);
    }

    /// <summary>Replaces everything by a snapshot. All tokens end.</summary>
    public void Restore(AuthImage image)
    {
        View = new AuthView(
            image.IsEnabled,
            image.Revision,
            image.Users.ToImmutableSortedDictionary(
                user => user.Name.ToStringUtf8(), user => user, StringComparer.Ordinal),
            image.Roles.ToImmutableSortedDictionary(
                role => role.Name.ToStringUtf8(), role => role, StringComparer.Ordinal));
        _tokens.Clear();
    }

    private IMessage Become(AuthView next, IMessage response, string? userWhoseTokensEnd = null)
    {
        View = next;
        if (userWhoseTokensEnd is not null)
        {
            _tokens.EndAllOf(userWhoseTokensEnd);
        }

        if (!next.IsEnabled)
        {
            _tokens.Clear();
        }

        return response;
    }

    // The password was checked before; it may have been changed since.
    private AuthenticateResponse Issue(InternalAuthenticateRequest login, long index)
    {
        AuthView view = View;
        Refusal.If(!view.IsEnabled, EtcdErrorTexts.AuthNotEnabled);
        string? hash = view.Users.GetValueOrDefault(login.Name)?.Password.ToStringUtf8();
        Refusal.If(
            !string.Equals(hash, login.Password, StringComparison.Ordinal), EtcdErrorTexts.AuthenticationFailed);
        string token = string.Create(CultureInfo.InvariantCulture, $"{login.SimpleToken}.{index}");
        _tokens.Add(token, login.Name);
        return new AuthenticateResponse { Token = token };
    }
}
