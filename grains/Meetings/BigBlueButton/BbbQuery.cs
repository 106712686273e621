namespace Actors.Meetings;

/// <summary>Builds and signs request URLs (BigBlueButton API, "API Security Model").</summary>
public static class BbbQuery
{
    /// <summary>Encodes parameters as a query string. The checksum must be computed over this exact string.</summary>
    public static string Encode(ImmutableArray<MeetingParameter> parameters) =>
        string.Join(
            '&',
            parameters.Select(parameter =>
                $"{Uri.EscapeDataString(parameter.Name)}={Uri.EscapeDataString(parameter.Value)}"
            )
        );

    /// <summary>Computes the checksum of a call as lowercase hexadecimal.</summary>
    /// <param name="query">The query exactly as it is sent, without the checksum.</param>
    public static string ComputeChecksum(BbbAlgorithm algorithm, string call, string query, string secret)
    {
        var text = Encoding.UTF8.GetBytes(call + query + secret);
#pragma warning disable CA5350 // Old BigBlueButton servers support only SHA-1 checksums.
        return Convert.ToHexStringLower(
            algorithm switch
            {
                BbbAlgorithm.Sha1 => SHA1.HashData(text),
                BbbAlgorithm.Sha384 => SHA384.HashData(text),
                BbbAlgorithm.Sha512 => SHA512.HashData(text),
                _ => SHA256.HashData(text),
            }
        );
#pragma warning restore CA5350
    }

    /// <summary>Returns the part of a call's URL that follows <c>/api</c>.</summary>
    internal static string BuildCall(string call, string query, string checksum) =>
        query.Length == 0 ? $"/{call}?checksum={checksum}" : $"/{call}?{query}&checksum={checksum}";
}
