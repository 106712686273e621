namespace Actors.Tallying;

/// <summary>Indicates whether a signing key was created, or why not.</summary>
[GenerateSerializer, Alias("actors.tallying.rotate-key-status")]
public enum RotateKeyStatus
{
    Rotated,
    UnknownCampaign,

    /// <summary>The campaign already has 16 keys. Dropping one would invalidate the certificates it signed.</summary>
    TooManyKeys,
}
