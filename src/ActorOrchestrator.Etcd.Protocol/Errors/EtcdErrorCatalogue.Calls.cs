namespace ActorOrchestrator.Etcd.Protocol;

/// <content>What a client says of its own: etcd did not answer, or not in words of its own.</content>
public static partial class EtcdErrorCatalogue
{
    private static class OfCalls
    {
        public static readonly ImmutableArray<AoError> All =
        [
            new(
                "AO-ETC-0620",
                "No endpoint was reached.",
                "The connection was refused, timed out, or failed in DNS or TLS; or the server refused the "
                + "stream. It did not process the request.",
                "Is etcd running there? Check endpoints, port, scheme and certificates; the message says what "
                + "each endpoint answered."),
            new(
                "AO-ETC-0621",
                "The answer was lost.",
                "The connection broke or the deadline passed after the request had been sent: it may or may not have "
                + "been applied.",
                "Read before repeating a write. If it happens often, check the network and the deadline."),
            new(
                "AO-ETC-0624",
                "The client has too many calls in progress.",
                "10,000 calls are waiting for their answers; this one was refused at once, and not sent.",
                "Limit the number of concurrent calls."),
            new(
                "AO-ETC-0630",
                "The server does not have this method.",
                "It is an older version, or does not offer it, or is not etcd.",
                "Check etcdctl endpoint status for versions; the reference lists what the embedded server leaves out."),
            new(
                "AO-ETC-0631",
                "The answer is not gRPC.",
                "A proxy answered instead of etcd, or the port belongs to another service; the message begins with the "
                + "response.",
                "Check that the endpoint is etcd's client port, and that proxies in between pass HTTP/2 and "
                + "trailers on."),
            new(
                "AO-ETC-0632",
                "The answer is too large for the client.",
                "A message is above the client's MaxReceiveBytes. A write may have been applied.",
                "Read in pages, ask for keys only, or raise MaxReceiveBytes."),
            new(
                "AO-ETC-0633",
                "The request is too large for the client.",
                "It is above the client's MaxSendBytes, 2 MiB by default; nothing was sent.",
                "Split it. Raise MaxSendBytes only together with the servers' --max-request-bytes."),
            new(
                "AO-ETC-0699",
                "etcd returned an unknown error.",
                "A newer version or a proxy returned an error that is not in the client's table; its status decides "
                + "the class.",
                "Read the text. Report it if it should be in the table."),
        ];
    }
}
