namespace Actors.Tallying;

/// <summary>Indicates whether a certificate was saved, or why it was rejected.</summary>
[GenerateSerializer, Alias("actors.tallying.save-certificate-status")]
public enum SaveCertificateStatus
{
    Saved,
    UnknownCampaign,

    /// <summary>The UUID belongs to a certificate of another campaign.</summary>
    OtherCampaign,

    /// <summary>The certificate is revoked or erased, and can no longer be changed.</summary>
    Revoked,

    /// <summary>The data, the metadata or the barcodes exceed a limit, or a key is used twice.</summary>
    TooLarge,

    /// <summary>The edit was rejected because the certificate changed after the caller read it.</summary>
    Changed,

    /// <summary>One of the barcodes belongs to another certificate of the campaign.</summary>
    BarcodeTaken,

    /// <summary>The campaign is being anonymised or deleted, or has been.</summary>
    CampaignClosed,

    /// <summary>The campaign has no session with this ID.</summary>
    UnknownSession,

    /// <summary>The session, or the whole event, has been called off.</summary>
    SessionCalledOff,

    /// <summary>The ticket stands for a permit, which decides its validity and its holder.</summary>
    FollowsPermit,
}
