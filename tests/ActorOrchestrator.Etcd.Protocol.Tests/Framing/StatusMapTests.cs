using System.Globalization;
using System.Text;

namespace ActorOrchestrator.Etcd.Protocol.Tests.Framing;

/// <summary>
/// Goal: every end of a call has a status, also where the peer gave none (etcd.md 2, G4, G8, G9).
/// Method: the tables of the specification, and values around them.
/// </summary>
public sealed class StatusMapTests
{
    [Fact]
    public void Statuses_have_the_numbers_and_names_of_gRPC()
    {
        string[] names =
        [
            "OK", "Cancelled", "Unknown", "InvalidArgument", "DeadlineExceeded", "NotFound", "AlreadyExists",
            "PermissionDenied", "ResourceExhausted", "FailedPrecondition", "Aborted", "OutOfRange", "Unimplemented",
            "Internal", "Unavailable", "DataLoss", "Unauthenticated",
        ];

        Assert.Equal(names.Index(), Enum.GetValues<GrpcStatusCode>().Select(code => ((int)code, code.ToString())));
    }

    [Fact]
    public void A_status_is_a_decimal_number_and_back() => Assert.All(Enum.GetValues<GrpcStatusCode>(), status =>
    {
        string value = GrpcStatus.Format(status);

        Assert.Equal(((int)status).ToString(CultureInfo.InvariantCulture), value);
        Assert.Equal(status, GrpcStatus.Parse(value));
        Assert.Equal(status, GrpcStatus.Parse(Encoding.ASCII.GetBytes(value)));
    });

    [Theory]
    [InlineData("")]
    [InlineData("17")]
    [InlineData("-1")]
    [InlineData("+1")]
    [InlineData(" 5")]
    [InlineData("5 ")]
    [InlineData("5x")]
    [InlineData("5.0")]
    [InlineData("0x5")]
    [InlineData("NotFound")]
    [InlineData("4294967301")]
    [InlineData("99999999999999999999999")]
    [InlineData("５")]
    public void A_status_that_is_none_is_unknown(string value)
    {
        Assert.Equal(GrpcStatusCode.Unknown, GrpcStatus.Parse(value));
        Assert.Equal(GrpcStatusCode.Unknown, GrpcStatus.Parse(Encoding.UTF8.GetBytes(value)));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(17)]
    public void What_is_no_status_is_not_written(int status) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => GrpcStatus.Format((GrpcStatusCode)status));
}
