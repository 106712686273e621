using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Api.Auth;

/// <summary>
/// A query string as Publik signs it: any parameters, then <c>orig</c>, <c>algo</c>, <c>timestamp</c> and <c>nonce</c>,
/// and finally <c>signature</c>, which is the HMAC of everything before it.
/// </summary>
internal sealed class SignedUrl
{
    private const string SignatureSeparator = "&signature=";
    private const int MaxOrigLength = 253;
    private const int MaxNonceLength = 128;

    private SignedUrl() { }

    /// <summary>The host name of the site that signed the URL, in lower case.</summary>
    public required string Orig { get; init; }

    public required DateTimeOffset Timestamp { get; init; }

    public required string Nonce { get; init; }

    public required HashAlgorithmName Algorithm { get; init; }

    /// <summary>The part of the query string that the signature covers, exactly as it was sent.</summary>
    public required string SignedText { get; init; }

    /// <summary>The signature in Base64.</summary>
    public required string Signature { get; init; }

    /// <summary>Returns whether the text is a host name in ASCII, without a scheme, port or path.</summary>
    public static bool IsValidOrig(string orig) =>
        orig.Length <= MaxOrigLength && Ascii.IsValid(orig) && Uri.CheckHostName(orig) is not UriHostNameType.Unknown;

    /// <summary>Parses a raw query string. Returns null if it is incomplete or has an unsigned part.</summary>
    public static SignedUrl? Parse(QueryString query)
    {
        var text = query.Value is ['?', .. var rest] ? rest : "";
        if (
            text.Split(SignatureSeparator) is not [var signedText, var signature]
            || signature.Contains('&', StringComparison.Ordinal)
        )
        {
            return null;
        }

        var parameters = QueryHelpers.ParseQuery(signedText);
        var orig = GetValue("orig");
        var nonce = GetValue("nonce");
        var isValidNonce = nonce.Length is > 0 and <= MaxNonceLength && nonce.All(char.IsAsciiLetterOrDigit);
        if (
            !IsValidOrig(orig)
            || !isValidNonce
            || ParseAlgorithm(GetValue("algo")) is not { } algorithm
            || ParseTimestamp(GetValue("timestamp")) is not { } timestamp
        )
        {
            return null;
        }

        return new SignedUrl
        {
            Orig = orig.ToLowerInvariant(),
            Timestamp = timestamp,
            Nonce = nonce,
            Algorithm = algorithm,
            SignedText = signedText,
            Signature = Uri.UnescapeDataString(signature),
        };

        // A form's answers can end up in the URL before it is signed, so they must not supply a second value.
        string GetValue(string name) =>
            parameters.GetValueOrDefault(name).Distinct(StringComparer.Ordinal).ToList() is [{ } value] ? value : "";
    }

    /// <summary>Compares the signature in constant time.</summary>
    public bool IsSignedWith(string secret)
    {
        var expected = CryptographicOperations.HmacData(
            Algorithm,
            Encoding.UTF8.GetBytes(secret),
            Encoding.UTF8.GetBytes(SignedText)
        );
        return SecretText.AreEqual(Convert.ToBase64String(expected), Signature);
    }

    /// <remarks>Old versions of Publik use SHA-1, whose collisions do not weaken an HMAC.</remarks>
    private static HashAlgorithmName? ParseAlgorithm(string name) =>
        name switch
        {
            "sha1" => HashAlgorithmName.SHA1,
            "sha256" => HashAlgorithmName.SHA256,
            "sha512" => HashAlgorithmName.SHA512,
            _ => null,
        };

    private static DateTimeOffset? ParseTimestamp(string text) =>
        DateTimeOffset.TryParseExact(
            text,
            "yyyy-MM-dd'T'HH:mm:ss'Z'",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var timestamp
        )
            ? timestamp
            : null;
}
