namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Users and roles in a snapshot. Tokens are not in it.</summary>
/// <param name="IsEnabled">Whether requests need a token.</param>
/// <param name="Revision">That of users and roles.</param>
/// <param name="Users">By name.</param>
/// <param name="Roles">By name.</param>
internal sealed record AuthImage(
    bool IsEnabled, long Revision, ImmutableArray<User> Users, ImmutableArray<Role> Roles);
