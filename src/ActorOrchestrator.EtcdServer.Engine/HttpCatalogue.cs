namespace ActorOrchestrator.EtcdServer;

/// <summary>What can be wrong with the addresses and certificates of clients and members.</summary>
internal static class HttpCatalogue
{
    /// <summary>The lines, in the order of their codes.</summary>
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-SRV-7201",
            "A call failed in the server.",
            "The server hit an unexpected error. The client received the status Unknown with the error's first "
            + "sentence.",
            "Check the exception in the log, and report it."),
        new(
            "AO-SRV-7202",
            "The server cannot listen on an address for clients or metrics.",
            "Another process is using the port, the machine does not have the address, or it is a host name.",
            "Give an IP address of this machine, or localhost, and a port that is free."),
        new(
            "AO-SRV-7203",
            "The certificate for clients cannot be used.",
            "A file is missing, is not in PEM form, or has no certificate; or certificate and key do not match.",
            "Give a certificate and its unencrypted key as PEM files. A running server keeps the last good ones."),
        new(
            "AO-SRV-7204",
            "Connections cannot be accepted.",
            "The process or the machine has run out of file descriptors or ports.",
            "Raise the limit of open files. The server tries again by itself."),
        new(
            "AO-SRV-7205",
            "A client was rejected.",
            "It has no certificate that the server trusts, speaks http where https is served or the other way round, "
            + "or is a web page that may not call the server. The log line says which.",
            "Give the client the cluster secret or a certificate, or the right scheme; allow a page with --cors and a "
            + "name with --host-whitelist."),
        new(
            "AO-SRV-7206",
            "An address serves clients without a certificate.",
            "It uses http, although other machines can reach it, or the https addresses require a certificate.",
            "Change it to https in --listen-client-urls, or make sure that only trusted programs reach it."),
        new(
            "AO-SRV-7208",
            "The server's certificate is not valid now.",
            "It has expired or is not valid yet, or the clock of this machine is wrong.",
            "Replace the files with new ones. The server does not need a restart."),
        new(
            "AO-SRV-7209",
            "The cluster secret is missing or cannot be used.",
            "An address beyond loopback uses http or has no shared secret, or the secret's file is not valid, or "
            + "every user can read it.",
            "Give every process the same valid file in AO_SECRET_KEY_FILE, with the mode 600. Create a secret only if "
            + "the cluster has none yet."),
        new(
            "AO-SRV-7210",
            "The server cannot listen on a peer address.",
            "Another process is using the port, the machine does not have the address, it is a host name, or it is "
            + "https without a peer certificate.",
            "Give --listen-peer-urls an IP address of this machine, or localhost, and a port that is free."),
        new(
            "AO-SRV-7211",
            "Another member cannot be reached.",
            "It is down, its peer URL is wrong, a firewall is in the way, or it has another cluster or CA. The log "
            + "line says which.",
            "Start that member, or correct its address with member update. The server tries again by itself."),
        new(
            "AO-SRV-7214",
            "The member is not ready yet.",
            "No majority of the cluster runs and can be reached, or a large snapshot is still on its way.",
            "Start the other members, and look for AO-SRV-7211 in the log. The server keeps waiting."),
    ];
}
