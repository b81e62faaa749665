namespace ActorOrchestrator.Etcd.Protocol;

/// <content>Users, roles, permissions and tokens.</content>
public static partial class EtcdErrorCatalogue
{
    private static class OfAuth
    {
        public static readonly ImmutableArray<AoError> All =
        [
            new(
                "AO-ETC-0560",
                "There is no user named root.",
                "Authentication can only be enabled when a user root exists.",
                "Run etcdctl user add root, then etcdctl user grant-role root root."),
            new(
                "AO-ETC-0561",
                "The user root does not have the role root.",
                "Authentication can only be enabled when root has full access.",
                "Run etcdctl user grant-role root root."),
            new(
                "AO-ETC-0562",
                "The user already exists.",
                "A user with this name was added before.",
                "Change its password or roles instead, or choose another name."),
            new(
                "AO-ETC-0563",
                "The user does not exist.",
                "No user with this name was added, or it was deleted.",
                "Check etcdctl user list for the name."),
            new(
                "AO-ETC-0564",
                "The role already exists.",
                "A role with this name was added before.",
                "Grant permissions to it instead, or choose another name."),
            new(
                "AO-ETC-0565",
                "The role does not exist.",
                "No role with this name was added, or it was deleted.",
                "Check etcdctl role list for the name."),
            new(
                "AO-ETC-0566",
                "The user has no name, or the request came without a token.",
                "A user's name is empty; or authentication is on and the client has no user and password.",
                "Give the client a user name and password, or a certificate whose common name is a user."),
            new(
                "AO-ETC-0567",
                "The role has no name.",
                "The name of a role to be added is empty.",
                "Give a name."),
            new(
                "AO-ETC-0568",
                "The grant has no permission.",
                "The request has no permission in it.",
                "Specify read, write or both, and the keys."),
            new(
                "AO-ETC-0569",
                "The change would break authentication.",
                "The user root or its role root would be taken away while authentication is on.",
                "Disable authentication first, or leave root as it is."),
            new(
                "AO-ETC-0570",
                "The user name or the password is wrong.",
                "etcd does not say which.",
                "Check both; look at etcdctl user list. The client does not try again by itself."),
            new(
                "AO-ETC-0571",
                "Permission denied.",
                "None of the user's roles permits the request, or it needs the role root; all branches of a "
                + "transaction are checked.",
                "Grant a role that permits these keys: etcdctl role grant-permission, etcdctl user grant-role."),
            new(
                "AO-ETC-0572",
                "The user does not have the role.",
                "The request revokes a role that the user does not have.",
                "Check etcdctl user get for the roles of the user."),
            new(
                "AO-ETC-0573",
                "The role does not have the permission.",
                "The request revokes a permission that the role does not have for exactly these keys.",
                "Check etcdctl role get for the ranges as they were granted."),
            new(
                "AO-ETC-0574",
                "Authentication is off.",
                "A user and password are sent to a cluster that does not authenticate.",
                "No action is needed: the client continues without a token. Leave user and password out, or enable "
                    + "authentication."),
            new(
                "AO-ETC-0575",
                "The token is not valid.",
                "It has expired, or the member was restarted and forgot it; authenticating again did not help.",
                "Check that all endpoints belong to the same cluster, and that their clocks and token settings agree."),
            new(
                "AO-ETC-0576",
                "The token predates a permission change.",
                "Users or roles were changed after the token was issued; authenticating again did not help.",
                "Try again when the changes are complete."),
            new(
                "AO-ETC-0613",
                "The user has no password.",
                "A password was given for a user that was added to authenticate by certificate only.",
                "Use a certificate whose common name is the user, or add the user with a password."),
        ];
    }
}
