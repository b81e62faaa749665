namespace ActorOrchestrator.Dashboard;

/// <summary>What the API refuses, and why.</summary>
internal static class Errors
{
    /// <summary>The lines of the catalogue. The first two have the codes that <c>ao node</c> has always answered with.
    /// </summary>
    public static ImmutableArray<AoError> All { get; } =
    [
        new(
            "AO-CLI-9202",
            "There is no leader.",
            "No member is campaigning, or the next one is just about to win.",
            "Retry in a moment; `ao explain` says what each member waits for."),
        new(
            "AO-CLI-9203",
            "Cross-origin requests may not change anything.",
            "The browser says that the request comes from another origin than the dashboard's.",
            "Use the dashboard's own page, ao, or a program that is not a browser."),
        new(
            "AO-API-9500",
            "The dashboard's options are invalid.",
            "A value is out of bounds, or there is no single orchestrator to show.",
            "Follow the message; it lists all problems."),
        new(
            "AO-API-9501",
            "Changes are turned off.",
            "The dashboard only reads unless commands are allowed.",
            "Set the dashboard's option AllowCommands, or start ao with --allow-commands."),
        new(
            "AO-API-9502",
            "The request needs the cluster's token.",
            "It has no token, or one of another cluster secret. A login of the application does not replace the token.",
            "Send the header `Authorization: Bearer TOKEN` with the output of `ao member token`, which needs the "
                + "server's secret. In an application, you can instead add .RequireAuthorization(\"operators\") to "
                + "the dashboard itself, with a policy that requires more than a login, such as a role."),
        new(
            "AO-API-9503",
            "Resource not found.",
            "The name is misspelled, or the resource has been removed.",
            "Read the list again, and use a name from it."),
        new(
            "AO-API-9504",
            "The request is invalid.",
            "A parameter is missing or has an invalid value.",
            "See openapi/v1.json for the parameters of each route."),
        new(
            "AO-API-9505",
            "A member does not answer.",
            "It has just been killed or is hanging, it publishes no address, or it refuses the request.",
            "Wait for its lease to expire. In your own application, set options.Advanced.Address to the URL of each "
                + "process."),
        new(
            "AO-API-9506",
            "The dashboard may not access this key.",
            "It is not below a prefix that the dashboard shows, or it is one of an orchestrator's own keys, which are "
                + "never changed by hand.",
            "Add the prefix to the dashboard's option KeyPrefixes or to `ao dashboard --keys`, or use `ao kv`."),
        new(
            "AO-API-9507",
            "The key has changed.",
            "It was written or deleted after the revision that the request names.",
            "Read it again, and repeat the change if it still applies."),
        new(
            "AO-API-9508",
            "Too many event streams are open.",
            "256 pages or programs are following the events of this process.",
            "Close some, or use the dashboard of another member."),
        new(
            "AO-API-9509",
            "The dashboard cannot read a part of the cluster.",
            "A stored value has an unexpected format, or there are too many keys to read in 30 s.",
            "See the log of the process for the exception. The rest of the dashboard keeps working."),
        new(
            "AO-API-9510",
            "The web page is not part of this build.",
            "Building it needs Node.js 26 or later and npm. The API works without it.",
            "Install Node.js from nodejs.org, then build again."),
        new(
            "AO-API-9511",
            "You have read-only access.",
            "The caller does not meet the policy that the dashboard's option CommandPolicy names.",
            "Sign in as a user who meets it."),
        new(
            "AO-API-9512",
            "The request has reached another member than it was meant for.",
            "Two members publish one address, such as 127.0.0.1 on two machines; or the member has just restarted.",
            "Nothing was done. Give each member an address of its own, with --listen and --advertise, or with "
                + "options.Advanced.Address."),
        new(
            "AO-API-9513",
            "A member stopped unexpectedly.",
            "It has crashed, was killed, or cannot reach etcd. The others have taken its work as far as they can.",
            "Start it again. If it is not to return, run `ao member forget NAME`; a day later it is forgotten."),
    ];
}
