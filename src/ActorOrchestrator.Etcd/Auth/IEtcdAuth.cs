namespace ActorOrchestrator.Etcd;

/// <summary>Users, roles and permissions.</summary>
public interface IEtcdAuth
{
    /// <summary>Turns authentication on; needs the user root with the role root.</summary>
    ValueTask<AuthEnableResponse> EnableAsync(
        AuthEnableRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Turns authentication off.</summary>
    ValueTask<AuthDisableResponse> DisableAsync(
        AuthDisableRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Returns whether authentication is enabled; not supported by etcd 3.4.</summary>
    ValueTask<AuthStatusResponse> StatusAsync(
        AuthStatusRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>
    /// Exchanges a user name and password for a token. The client does this automatically for its own user.
    /// </summary>
    ValueTask<AuthenticateResponse> AuthenticateAsync(
        AuthenticateRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Adds a user.</summary>
    ValueTask<AuthUserAddResponse> UserAddAsync(
        AuthUserAddRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>The roles of a user.</summary>
    ValueTask<AuthUserGetResponse> UserGetAsync(
        AuthUserGetRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>All users.</summary>
    ValueTask<AuthUserListResponse> UserListAsync(
        AuthUserListRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Deletes a user and invalidates its tokens.</summary>
    ValueTask<AuthUserDeleteResponse> UserDeleteAsync(
        AuthUserDeleteRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Changes a user's password and invalidates the user's tokens.</summary>
    ValueTask<AuthUserChangePasswordResponse> UserChangePasswordAsync(
        AuthUserChangePasswordRequest request,
        CallOptions options = default,
        CancellationToken cancellationToken = default);

    /// <summary>Grants a role to a user.</summary>
    ValueTask<AuthUserGrantRoleResponse> UserGrantRoleAsync(
        AuthUserGrantRoleRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Revokes a role from a user.</summary>
    ValueTask<AuthUserRevokeRoleResponse> UserRevokeRoleAsync(
        AuthUserRevokeRoleRequest request,
        CallOptions options = default,
        CancellationToken cancellationToken = default);

    /// <summary>Adds a role.</summary>
    ValueTask<AuthRoleAddResponse> RoleAddAsync(
        AuthRoleAddRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>The permissions of a role.</summary>
    ValueTask<AuthRoleGetResponse> RoleGetAsync(
        AuthRoleGetRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>All roles.</summary>
    ValueTask<AuthRoleListResponse> RoleListAsync(
        AuthRoleListRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Deletes a role, and revokes it from all users.</summary>
    ValueTask<AuthRoleDeleteResponse> RoleDeleteAsync(
        AuthRoleDeleteRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Grants a permission to a role.</summary>
    ValueTask<AuthRoleGrantPermissionResponse> RoleGrantPermissionAsync(
        AuthRoleGrantPermissionRequest request,
        CallOptions options = default,
        CancellationToken cancellationToken = default);

    /// <summary>Revokes a permission from a role.</summary>
    ValueTask<AuthRoleRevokePermissionResponse> RoleRevokePermissionAsync(
        AuthRoleRevokePermissionRequest request,
        CallOptions options = default,
        CancellationToken cancellationToken = default);
}
