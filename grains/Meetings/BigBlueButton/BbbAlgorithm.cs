namespace Actors.Meetings;

/// <summary>The hash algorithm for request checksums. The numeric values are stored, so do not reorder them.</summary>
public enum BbbAlgorithm
{
    Sha1,
    Sha256,
    Sha384,
    Sha512,
}
