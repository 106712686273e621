using System.Buffers.Text;
using System.Security.Cryptography;

namespace Actors.Notifications.Tests.Rules;

/// <summary>Uses the example of RFC 8291, section 5.</summary>
public sealed class PushEncryptionTests
{
    private static readonly PushMessage s_message = new(
        new Uri("https://push.example.net/push"),
        Decode("BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"),
        Decode("BTBZMqHH6r4Tts7J_aSIgg"),
        Encoding.UTF8.GetBytes("When I grow up, I want to be a watermelon"),
        TtlSeconds: 10,
        Urgency: null,
        Topic: null
    );

    [Fact]
    public void Encrypt_KeyAndSaltOfTheRfc_GivesItsBody()
    {
        using var sender = ECDiffieHellman.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                D = Decode("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"),
            }
        );

        var body = PushEncryption.Encrypt(s_message, sender, Decode("DGv6ra1nlYgDCS1FRnbzlw"));

        Assert.Equal(
            "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6Tlz"
                + "AC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN",
            Base64Url.EncodeToString(body)
        );
    }

    [Fact]
    public void Encrypt_SameMessageTwice_UsesAnotherSaltAndKey()
    {
        var first = PushEncryption.Encrypt(s_message);
        var second = PushEncryption.Encrypt(s_message);

        Assert.NotEqual(first[..16], second[..16]);
        Assert.NotEqual(first[21..86], second[21..86]);
    }

    [Fact]
    public void Encrypt_PointOffTheCurve_Throws()
    {
        byte[] point = [.. s_message.P256dh];
        point[^1] ^= 1;

        Assert.ThrowsAny<CryptographicException>(() => PushEncryption.Encrypt(s_message with { P256dh = point }));
    }

    private static byte[] Decode(string text) => Base64Url.DecodeFromChars(text);
}
