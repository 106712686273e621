namespace Actors.Tallying;

/// <summary>Indicates whether a signing key was created, or why not.</summary>
[GenerateSerializer, Alias("actors.tallying.rotate-key-status")]
public enum RotateKeyStatus
{
    Rotated,
    UnknownCampaign,

    /// <summary>
    /// The campaign already has the maximum of 16 keys. Old keys are never removed, because the certificates that they
    /// signed would become invalid.
    /// </summary>
    TooManyKeys,
}
