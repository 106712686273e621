namespace Actors.Api.Tallying;

/// <summary>The errors that the tallying API returns.</summary>
internal static class TallyProblems
{
    public static readonly Problem CampaignUnknown = new(
        "campaign_unknown",
        404,
        "There is no such campaign.",
        "Cette campagne n’existe pas. Revenez à la liste."
    );
    public static readonly Problem CampaignExists = new(
        "campaign_exists",
        409,
        "A campaign has or had this name already. Choose another, for example with the year.",
        "Une campagne porte ou a déjà porté ce nom. Choisissez-en un autre, par exemple avec l’année."
    );
    public static readonly Problem ScanUnknown = new("scan_unknown", 404, "This person has no such scan.");
    public static readonly Problem ScanNotLast = new(
        "scan_not_last",
        409,
        "Only a person's last entry or exit can be undone. Undo the later ones first.",
        "Seule la dernière entrée ou sortie d’une personne peut être retirée. Retirez d’abord les suivantes."
    );
    public static readonly Problem CertificateUnknown = new(
        "certificate_unknown",
        404,
        "There is no such certificate.",
        "Cette personne ne figure pas dans la campagne. Cherchez-la sous « Personnes »."
    );
    public static readonly Problem AttendeeListUpdating = new(
        "attendee_list_updating",
        503,
        "The attendee list is being updated. It will be available shortly.",
        "La liste des participants est en cours de mise à jour. Elle sera disponible dans un instant."
    );
    public static readonly Problem CodeUnknown = new("code_unknown", 404, "No certificate has this code.");
    public static readonly Problem ConflictUnknown = new("conflict_unknown", 404, "There is no such conflict.");
    public static readonly Problem ReaderUnknown = new("reader_unknown", 404, "There is no such reader.");
    public static readonly Problem ReaderNotTallying = new(
        "reader_not_tallying",
        403,
        "Tallying is not enabled for this reader."
    );
    public static readonly Problem ReaderExpired = new("reader_expired", 403, "This reader has expired.");
    public static readonly Problem ReaderEarly = new("reader_early", 403, "This reader is not valid yet.");
    public static readonly Problem TooManyReads = new(
        "too_many_reads",
        429,
        "This reader has read the metadata of too many certificates in the last minute."
    );
    public static readonly Problem OtherCampaign = new("other_campaign", 409, "The UUID belongs to another campaign.");
    public static readonly Problem CertificateRevoked = new(
        "certificate_revoked",
        409,
        "The certificate is revoked and cannot be changed any more.",
        "Ce code est révoqué. Remplacez-le avant de modifier la personne."
    );
    public static readonly Problem CertificateChanged = new(
        "certificate_changed",
        409,
        "This attendee was edited in the meantime. Close the form and open it again.",
        "Ce participant a été modifié entre-temps. Fermez le formulaire et rouvrez-le."
    );
    public static readonly Problem CertificateTooLarge = new(
        "certificate_too_large",
        400,
        "The certificate has more data than a QR code holds, too much metadata, or a name twice.",
        "Ces informations sont trop longues, ou un champ figure deux fois. Raccourcissez-les."
    );
    public static readonly Problem TooManyKeys = new(
        "too_many_keys",
        409,
        "A campaign can have at most 16 signing keys. Old keys are kept to verify existing certificates."
    );

    public static Problem? FromStatus(ReaderStatus status) =>
        status switch
        {
            ReaderStatus.Unknown => ReaderUnknown,
            ReaderStatus.NotTallying => ReaderNotTallying,
            ReaderStatus.Expired => ReaderExpired,
            ReaderStatus.Early => ReaderEarly,
            _ => null,
        };

    public static Problem? FromStatus(SaveCertificateStatus status) =>
        status switch
        {
            SaveCertificateStatus.UnknownCampaign => CampaignUnknown,
            SaveCertificateStatus.OtherCampaign => OtherCampaign,
            SaveCertificateStatus.Revoked => CertificateRevoked,
            SaveCertificateStatus.TooLarge => CertificateTooLarge,
            SaveCertificateStatus.Changed => CertificateChanged,
            _ => null,
        };

    public static Problem? FromStatus(SaveReaderStatus status) =>
        status switch
        {
            SaveReaderStatus.UnknownCampaign => CampaignUnknown,
            SaveReaderStatus.OtherCampaign => OtherCampaign,
            _ => null,
        };
}
