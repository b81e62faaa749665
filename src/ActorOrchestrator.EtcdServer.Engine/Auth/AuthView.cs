using System.Collections.Concurrent;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>All users and roles at one revision. Immutable, for all threads: nobody changes a message that is in it.
/// </summary>
internal sealed class AuthView(
    bool isEnabled,
    long revision,
    ImmutableSortedDictionary<string, User> users,
    ImmutableSortedDictionary<string, Role> roles)
{
    /// <summary>The name of the user and of the role that may do everything.</summary>
    public const string Root = "root";

    // A3: united once for each user, on its first request at this revision.
    private readonly ConcurrentDictionary<string, PermissionSet> _permissions = new(StringComparer.Ordinal);

    /// <summary>That of a new cluster.</summary>
    public static AuthView Empty { get; } = new(
        isEnabled: false,
        revision: 1,
        ImmutableSortedDictionary.Create<string, User>(StringComparer.Ordinal),
        ImmutableSortedDictionary.Create<string, Role>(StringComparer.Ordinal));

    /// <summary>Whether requests need a token.</summary>
    public bool IsEnabled => isEnabled;

    /// <summary>Raised by each change of users and roles, also while auth is off; 1 at first.</summary>
    public long Revision => revision;

    /// <summary>By name. Their roles are in order.</summary>
    public ImmutableSortedDictionary<string, User> Users => users;

    /// <summary>By name. Their permissions are in the order of keys, then of range ends.</summary>
    public ImmutableSortedDictionary<string, Role> Roles => roles;

    /// <summary>The next revision.</summary>
    public AuthView With(
        ImmutableSortedDictionary<string, User>? newUsers = null,
        ImmutableSortedDictionary<string, Role>? newRoles = null) =>
        new(isEnabled, revision + 1, newUsers ?? users, newRoles ?? roles);

    /// <summary>Requests need a token from now on.</summary>
    /// <exception cref="RefusedException">There is no user root with the role root.</exception>
    public AuthView Enable()
    {
        if (!users.ContainsKey(Root))
        {
            throw new RefusedException(EtcdErrorTexts.RootUserNotFound);
        }

        return HasRole(Root, Root)
            ? new AuthView(isEnabled: true, revision, users, roles)
            : throw new RefusedException(EtcdErrorTexts.RootRoleNotGranted);
    }

    /// <summary>Requests need no token any more. No change if they need none.</summary>
    public AuthView Disable() => isEnabled ? new AuthView(isEnabled: false, revision + 1, users, roles) : this;

    /// <summary>A user that must be there.</summary>
    public User FindUser(string name) =>
        users.GetValueOrDefault(name) ?? throw new RefusedException(EtcdErrorTexts.UserNotFound);

    /// <summary>A role that must be there.</summary>
    public Role FindRole(string name) =>
        roles.GetValueOrDefault(name) ?? throw new RefusedException(EtcdErrorTexts.RoleNotFound);

    /// <summary>Whether a user has a role; one that is gone has none.</summary>
    public bool HasRole(string user, string role) => users.GetValueOrDefault(user)?.Roles.Contains(role) == true;

    /// <summary>What a user may read and write; one that is gone may nothing.</summary>
    public PermissionSet PermissionsOf(string user) =>
        _permissions.GetOrAdd(user, static (user, view) => view.Unite(user), this);

    /// <summary>The permissions of a role that must be there; those of root are everything.</summary>
    public IEnumerable<Permission> PermissionsOfRole(string role)
    {
        Role found = FindRole(role);
        return role is Root ? [PermissionSet.Everything] : found.KeyPermission;
    }

    private PermissionSet Unite(string user) => new(HasRole(user, Root)
        ? [PermissionSet.Everything]
        : [.. users.GetValueOrDefault(user)?.Roles.SelectMany(PermissionsOfRole) ?? []]);
}
