using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>The signature of RFC 8032 with a secret of any length, which MariaDB needs and .NET lacks.</summary>
/// <remarks>BigInteger does not compute in constant time. Scalars are therefore blinded with a random multiple of
/// the group's order, and every bit costs the same two additions.</remarks>
internal static class Ed25519
{
    private const int BlindedBits = 512;

    private static readonly BigInteger Prime = (BigInteger.One << 255) - 19;
    private static readonly BigInteger Order =
        (BigInteger.One << 252) + Parse("27742317777372353535851937790883648493");

    private static readonly BigInteger CurveD = Reduce(-121665 * Inverse(121666));
    private static readonly BigInteger BaseY = Reduce(4 * Inverse(5));
    private static readonly BigInteger BaseX =
        Parse("15112221349535400772501151409588531511454012693041857206046113283949847762202");

    public static byte[] Sign(byte[] secret, byte[] message)
    {
        byte[] expanded = SHA512.HashData(secret);
        BigInteger scalar = ScalarOf(expanded);
        BigInteger nonce = Hash([.. expanded.AsSpan(32), .. message]);
        byte[] commitment = TimesBase(nonce);
        BigInteger challenge = Hash([.. commitment, .. TimesBase(scalar), .. message]);
        return [.. commitment, .. Encode((nonce + (challenge * Blind(scalar))) % Order)];
    }

    public static byte[] PublicKey(byte[] secret) => TimesBase(ScalarOf(SHA512.HashData(secret)));

    private static BigInteger ScalarOf(byte[] expanded)
    {
        byte[] clamped = expanded[..32];
        clamped[0] &= 248;
        clamped[31] = (byte)((clamped[31] & 63) | 64);
        return new BigInteger(clamped, isUnsigned: true);
    }

    private static byte[] TimesBase(BigInteger scalar)
    {
        BigInteger blinded = Blind(scalar);
        Point[] ladder = [new(0, 1, 1, 0), new(BaseX, BaseY, 1, Reduce(BaseX * BaseY))];
        for (int place = BlindedBits - 1; place >= 0; place--)
        {
            int bit = (int)((blinded >> place) & 1);
            ladder[1 - bit] = Add(ladder[0], ladder[1]);
            ladder[bit] = Add(ladder[bit], ladder[bit]);
        }

        BigInteger scale = Inverse(ladder[0].Z);
        return Encode(Reduce(ladder[0].Y * scale) | ((Reduce(ladder[0].X * scale) & 1) << 255));
    }

    // The letters are those of RFC 8032, section 5.1.4.
    private static Point Add(Point left, Point right)
    {
        BigInteger a = Reduce((left.Y - left.X) * (right.Y - right.X));
        BigInteger b = Reduce((left.Y + left.X) * (right.Y + right.X));
        BigInteger c = Reduce(2 * CurveD * left.T * right.T);
        BigInteger d = Reduce(2 * left.Z * right.Z);
        (BigInteger e, BigInteger f, BigInteger g, BigInteger h) = (b - a, d - c, d + c, b + a);
        return new(Reduce(e * f), Reduce(g * h), Reduce(f * g), Reduce(e * h));
    }

    private static BigInteger Blind(BigInteger scalar) =>
        scalar + (Order * new BigInteger(RandomNumberGenerator.GetBytes(32), isUnsigned: true));

    private static BigInteger Hash(byte[] bytes) => new BigInteger(SHA512.HashData(bytes), isUnsigned: true) % Order;

    private static BigInteger Reduce(BigInteger value) => ((value % Prime) + Prime) % Prime;

    private static BigInteger Inverse(BigInteger value) => BigInteger.ModPow(value, Prime - 2, Prime);

    private static BigInteger Parse(string digits) => BigInteger.Parse(digits, CultureInfo.InvariantCulture);

    private static byte[] Encode(BigInteger value)
    {
        byte[] bytes = new byte[32];
        value.ToByteArray(isUnsigned: true).CopyTo(bytes, 0);
        return bytes;
    }

    private sealed record Point(BigInteger X, BigInteger Y, BigInteger Z, BigInteger T);
}
