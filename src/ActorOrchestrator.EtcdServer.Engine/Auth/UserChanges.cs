using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Changes of users (A2, A4): from one revision to the next.</summary>
internal static class UserChanges
{
    /// <summary>Adds a user; one without <c>hashedPassword</c> has none.</summary>
    public static AuthView Apply(this AuthView view, AuthUserAddRequest request)
    {
        Refusal.If(request.Name.Length == 0, EtcdErrorTexts.UserNameEmpty);
        Refusal.If(view.Users.ContainsKey(request.Name), EtcdErrorTexts.UserExists);
        return view.With(view.Users.Add(request.Name, new User
        {
            Name = ByteString.CopyFromUtf8(request.Name),
            Password = ByteString.CopyFromUtf8(request.HashedPassword),
        }));
    }

    /// <summary>Deletes a user.</summary>
    public static AuthView Apply(this AuthView view, AuthUserDeleteRequest request)
    {
        Refusal.If(view.IsEnabled && request.Name is AuthView.Root, EtcdErrorTexts.InvalidAuthManagement);
        view.FindUser(request.Name);
        return view.With(view.Users.Remove(request.Name));
    }

    /// <summary>Changes a password. A user without one stays without.</summary>
    public static AuthView Apply(this AuthView view, AuthUserChangePasswordRequest request)
    {
        User user = view.FindUser(request.Name).Clone();
        user.Password = user.Password.IsEmpty ? user.Password : ByteString.CopyFromUtf8(request.HashedPassword);
        return view.With(view.Users.SetItem(request.Name, user));
    }

    /// <summary>Gives a user a role; the role root need not exist. Giving it again is no change.</summary>
    public static AuthView Apply(this AuthView view, AuthUserGrantRoleRequest request)
    {
        User user = view.FindUser(request.User);
        if (request.Role is not AuthView.Root)
        {
            view.FindRole(request.Role);
        }

        return user.Roles.Contains(request.Role)
            ? view
            : view.With(view.Users.SetItem(request.User, user.WithRoles(user.Roles.Append(request.Role))));
    }

    /// <summary>Takes a role from a user.</summary>
    public static AuthView Apply(this AuthView view, AuthUserRevokeRoleRequest request)
    {
        Refusal.If(
            view.IsEnabled && request is { Name: AuthView.Root, Role: AuthView.Root },
            EtcdErrorTexts.InvalidAuthManagement);
        User user = view.FindUser(request.Name);
        Refusal.If(!user.Roles.Contains(request.Role), EtcdErrorTexts.RoleNotGranted);
        return view.With(view.Users.SetItem(request.Name, user.WithoutRole(request.Role)));
    }

    /// <summary>The same user without a role.</summary>
    public static User WithoutRole(this User user, string role) =>
        user.WithRoles(user.Roles.Where(other => !string.Equals(other, role, StringComparison.Ordinal)));

    private static User WithRoles(this User user, IEnumerable<string> roles) => new()
    {
        Name = user.Name,
        Password = user.Password,
        Roles = { roles.Order(StringComparer.Ordinal) },
    };
}
