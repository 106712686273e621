using System.Security.Cryptography;

namespace Actors;

/// <summary>The IDs of sample records. Any process can tell them from real ones without a query.</summary>
/// <remarks>An ID ends with a checksum, so a name that a person chooses, such as <c>sample-2027</c>, is real.</remarks>
public static class SampleIds
{
    private const string Prefix = "sample-";
    private const int PartBytes = 3;
    private const int PartLength = 2 * PartBytes;

    public static string Create(Guid random) => Format(Convert.ToHexStringLower(random.ToByteArray(), 0, PartBytes));

    /// <summary>Returns whether an ID, in upper or lower case, belongs to sample data.</summary>
    public static bool IsSample(string? id) =>
        id is not null
        && id.Length == Prefix.Length + (2 * PartLength)
        && id.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase)
        && id.Equals(
            Format(id.Substring(Prefix.Length, PartLength).ToLowerInvariant()),
            StringComparison.OrdinalIgnoreCase
        );

    private static string Format(string random) =>
        Prefix + random + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(random)), 0, PartBytes);
}
