using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace Actors.TestKit;

/// <summary>A VAPID Authorization header, parsed and validated as by a push service (RFC 8292, section 4).</summary>
/// <param name="Problem">The reason why the header is invalid, or null if it is valid.</param>
/// <param name="Key">The public key as base64url.</param>
/// <param name="Audience">The <c>aud</c> claim: the origin of the push service.</param>
/// <param name="Expires">The <c>exp</c> claim.</param>
/// <param name="Subject">The <c>sub</c> claim: the sender's contact address.</param>
public sealed partial record VapidHeader(
    string? Problem,
    string Key,
    string? Audience,
    DateTimeOffset? Expires,
    string? Subject
)
{
    private const int PublicKeyBytes = 65;
    private const int CoordinateBytes = 32;
    private static readonly TimeSpan s_maxLifetime = TimeSpan.FromHours(24);

    /// <summary>Parses and validates a header.</summary>
    /// <param name="authorization">The header, or null.</param>
    /// <param name="origin">The push service's own origin.</param>
    /// <param name="now">The current time at the push service.</param>
    public static VapidHeader ParseAndValidate(string? authorization, string origin, DateTimeOffset now)
    {
        var parts = HeaderPattern().Match(authorization ?? "");
        var token = parts.Groups["t"].Value;
        var key = parts.Groups["k"].Value;
        if (!parts.Success || token.Split('.') is not [var head, var body, var signature])
        {
            return new("no vapid credentials", key, Audience: null, Expires: null, Subject: null);
        }

        var claims = DecodeJson(body);
        var expires = DateTimeOffset.FromUnixTimeSeconds((long)claims["exp"]!);
        var proof = new VapidHeader(Problem: null, key, (string?)claims["aud"], expires, (string?)claims["sub"]);
        var header = DecodeJson(head);
        if ((string?)header["typ"] != "JWT" || (string?)header["alg"] != "ES256")
        {
            return proof with { Problem = "not a token of ES256" };
        }

        if (!HasValidSignature($"{head}.{body}", signature, key))
        {
            return proof with { Problem = "the signature is wrong" };
        }

        if (proof.Audience != origin)
        {
            return proof with { Problem = $"it is for {proof.Audience}, not for {origin}" };
        }

        if (expires <= now)
        {
            return proof with { Problem = "it has ended" };
        }

        return expires > now + s_maxLifetime ? proof with { Problem = "it lasts longer than 24 hours" } : proof;
    }

    private static JsonNode DecodeJson(string part) => JsonNode.Parse(Base64Url.DecodeFromChars(part))!;

    private static bool HasValidSignature(string text, string signature, string key)
    {
        var point = Base64Url.DecodeFromChars(key);
        if (point.Length != PublicKeyBytes)
        {
            return false;
        }

        using var verifier = ECDsa.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = point[1..(1 + CoordinateBytes)], Y = point[(1 + CoordinateBytes)..] },
            }
        );
        return verifier.VerifyData(
            Encoding.ASCII.GetBytes(text),
            Base64Url.DecodeFromChars(signature),
            HashAlgorithmName.SHA256,
            DSASignatureFormat.IeeeP1363FixedFieldConcatenation
        );
    }

    [GeneratedRegex(
        "^vapid t=(?<t>[A-Za-z0-9_.-]+), k=(?<k>[A-Za-z0-9_-]+)$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex HeaderPattern();
}
