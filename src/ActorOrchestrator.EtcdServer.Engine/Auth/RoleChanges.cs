using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Changes of roles and their permissions (A3, A4): from one revision to the next.</summary>
internal static class RoleChanges
{
    /// <summary>Adds a role without permissions.</summary>
    public static AuthView Apply(this AuthView view, AuthRoleAddRequest request)
    {
        Refusal.If(request.Name.Length == 0, EtcdErrorTexts.RoleNameEmpty);
        Refusal.If(view.Roles.ContainsKey(request.Name), EtcdErrorTexts.RoleExists);
        return view.With(newRoles: view.Roles.Add(
            request.Name, new Role { Name = ByteString.CopyFromUtf8(request.Name) }));
    }

    /// <summary>Deletes a role and takes it from all users.</summary>
    public static AuthView Apply(this AuthView view, AuthRoleDeleteRequest request)
    {
        Refusal.If(view.IsEnabled && request.Role is AuthView.Root, EtcdErrorTexts.InvalidAuthManagement);
        view.FindRole(request.Role);
        IEnumerable<KeyValuePair<string, User>> users = view.Users
            .Where(user => user.Value.Roles.Contains(request.Role))
            .Select(user => KeyValuePair.Create(user.Key, user.Value.WithoutRole(request.Role)));
        return view.With(view.Users.SetItems(users), view.Roles.Remove(request.Role));
    }

    /// <summary>Gives a role a permission, in the place of one with the same key and end.</summary>
    public static AuthView Apply(this AuthView view, AuthRoleGrantPermissionRequest request)
    {
        Refusal.If(request.Perm is null, EtcdErrorTexts.PermissionNotGiven);
        Permission given = request.Perm!;
        Refusal.If(given.Key.IsEmpty || HasNoKeys(given), EtcdErrorTexts.InvalidAuthManagement);
        IEnumerable<Permission> others = view.FindRole(request.Name).KeyPermission
            .Where(permission => !IsOf(permission, given.Key, given.RangeEnd));
        return view.WithPermissions(request.Name, others.Append(given));
    }

    /// <summary>Takes a permission from a role, by its exact key and end.</summary>
    public static AuthView Apply(this AuthView view, AuthRoleRevokePermissionRequest request)
    {
        Role role = view.FindRole(request.Role);
        Permission? taken = role.KeyPermission
            .FirstOrDefault(permission => IsOf(permission, request.Key, request.RangeEnd));
        Refusal.If(taken is null, EtcdErrorTexts.PermissionNotGranted);
        return view.WithPermissions(request.Role, role.KeyPermission.Where(permission => !permission.Equals(taken)));
    }

    private static AuthView WithPermissions(this AuthView view, string role, IEnumerable<Permission> permissions) =>
        view.With(newRoles: view.Roles.SetItem(role, new Role
        {
            Name = ByteString.CopyFromUtf8(role),
            KeyPermission =
            {
                permissions.Order(Comparer<Permission>.Create(static (one, other) =>
                    one.Key.Span.SequenceCompareTo(other.Key.Span) is not 0 and var byKey
                        ? byKey
                        : one.RangeEnd.Span.SequenceCompareTo(other.RangeEnd.Span))),
            },
        }));

    private static bool IsOf(Permission permission, ByteString key, ByteString end) =>
        permission.Key.Equals(key) && permission.RangeEnd.Equals(end);

    private static bool HasNoKeys(Permission permission) => permission.RangeEnd.Span is not ([] or [0])
        && permission.RangeEnd.Span.SequenceCompareTo(permission.Key.Span) <= 0;
}
