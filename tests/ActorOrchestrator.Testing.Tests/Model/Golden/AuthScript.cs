using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.EtcdMethods;

namespace ActorOrchestrator.Testing.Tests.Model.Golden;

/// <summary>The commands about users and roles.</summary>
internal sealed class AuthScript(WireScript wire)
{
    public IEnumerable<string> Answer(string command, ScriptWords words) => command switch
    {
        "auth-enable" => Ok(wire.Call(AuthEnable, new())),
        "auth-disable" => Ok(wire.Call(AuthDisable, new())),
        "user-add" => Ok(wire.Call(UserAdd, NewUser(words.NextText(), words.Next()))),
        "user-get" => [List("roles", wire.Call(UserGet, new() { Name = words.Next() }).Roles)],
        "user-list" => [List("users", wire.Call(UserList, new()).Users)],
        "user-delete" => Ok(wire.Call(UserDelete, new() { Name = words.Next() })),
        "user-password" => Ok(wire.Call(UserChangePassword, new() { Name = words.Next(), Password = words.Next() })),
        "user-grant" => Ok(wire.Call(UserGrantRole, new() { User = words.Next(), Role = words.Next() })),
        "user-revoke" => Ok(wire.Call(UserRevokeRole, new() { Name = words.Next(), Role = words.Next() })),
        "role-add" => Ok(wire.Call(RoleAdd, new() { Name = words.NextText() })),
        "role-get" => wire.Call(RoleGet, new() { Role = words.Next() }).Perm
            .Select(ScriptAnswers.Of).Prepend("permissions"),
        "role-list" => [List("roles", wire.Call(RoleList, new()).Roles)],
        "role-delete" => Ok(wire.Call(RoleDelete, new() { Role = words.Next() })),
        "role-grant" => Ok(wire.Call(RoleGrantPermission, Grant(words))),
        "role-revoke" => Ok(wire.Call(
            RoleRevokePermission,
            new() { Role = words.Next(), Key = words.NextBytes(), RangeEnd = words.NextRangeEnd() })),
        _ => throw new FormatException($"Unknown command {command}"),
    };

    private static IEnumerable<string> Ok(IMessage answer) => [answer is null ? "nothing" : "ok"];

    private static string List(string head, IEnumerable<string> names) => string.Join(' ', names.Prepend(head));

    private static AuthUserAddRequest NewUser(string name, string password) => password is "no-password"
        ? new() { Name = name, Options = new UserAddOptions { NoPassword = true } }
        : new() { Name = name, Password = password };

    private static AuthRoleGrantPermissionRequest Grant(ScriptWords words) => new()
    {
        Name = words.Next(),
        Perm = new Permission
        {
            PermType = Enum.Parse<Permission.Types.Type>(words.Next(), ignoreCase: true),
            Key = words.NextBytes(),
            RangeEnd = words.NextRangeEnd(),
        },
    };
}
