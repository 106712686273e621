namespace Actors.Tallying.Ticketing;

/// <summary>The rules for changing a certificate.</summary>
internal static class CertificateEdits
{
    private const int MaxPastTerms = 32;

    /// <summary>Returns why the command cannot be applied, or null if it can.</summary>
    public static SaveCertificateStatus? Validate(CertificateInfo? current, SaveCertificate command) =>
        current switch
        {
            _ when !CertificateLimits.AreSatisfiedBy(command.Data, command.Metadata) => SaveCertificateStatus.TooLarge,
            { } stored when stored.Campaign != command.Campaign => SaveCertificateStatus.OtherCampaign,
            { Revoked: true } or { Erased: true } => SaveCertificateStatus.Revoked,
            _ => null,
        };

    public static long GetNextVersion(CertificateInfo? current, DateTimeOffset now) =>
        Math.Max(now.ToUnixTimeSeconds(), (current?.Version ?? 0) + 1);

    /// <summary>Returns a certificate's next version, with the command's content. It has yet to be signed.</summary>
    public static CertificateInfo SetContent(
        Guid id,
        CertificateInfo? current,
        SaveCertificate command,
        DateTimeOffset now
    )
    {
        current ??= new(
            id,
            command.Campaign,
            [],
            [],
            ValidityStart: null,
            ValidityEnd: null,
            Version: 0,
            Revoked: false,
            QrText: "",
            Lineage: command.Ticket?.Lineage
        );
        return current with
        {
            Data = command.Data,
            Metadata = command.Metadata,
            ValidityStart = command.ValidityStart,
            ValidityEnd = command.ValidityEnd,
            Version = GetNextVersion(current, now),
        };
    }

    /// <summary>Numbers a change, and keeps the previous terms for scans that were made before it.</summary>
    public static CertificateInfo CreateRevision(CertificateInfo previous, CertificateInfo next, DateTimeOffset now)
    {
        var pastTerms = previous.AsOf(now).PastTerms;
        if (next.GetCurrentTerms() != previous.GetCurrentTerms())
        {
            var replaced = new PastTicketTerms(previous.GetCurrentTerms(), now);
            pastTerms = [.. (pastTerms ?? []).TakeLast(MaxPastTerms - 1), replaced];
        }

        return next with
        {
            Revision = previous.Revision + 1,
            PastTerms = pastTerms,
        };
    }

    /// <summary>Returns whether a change affects what a door does, so that readers must fetch it at once.</summary>
    public static bool ConcernsReaders(CertificateInfo previous, CertificateInfo next)
    {
        return GetDoorState(next) != GetDoorState(previous) || !Barcodes.AreSame(next.Barcodes, previous.Barcodes);

        static CertificateChange GetDoorState(CertificateInfo certificate) =>
            certificate.ToChangeWithoutData() with
            {
                Version = 0,
                Revision = 0,
                Erased = false,
                BookingId = null,
            };
    }

    public static CertificateInfo Erase(CertificateInfo certificate, bool revoke, DateTimeOffset now)
    {
        // A ticket that merely lapsed releases its barcodes, so that its holder can renew with the same card.
        var isRevoked = certificate.Revoked || revoke;

        // With a new version, a reader prefers the empty data to that of the old QR code.
        return certificate.WithoutPersonalData() with
        {
            Version = GetNextVersion(certificate, now),
            Barcodes = isRevoked ? certificate.Barcodes : null,
            Revoked = isRevoked,
            Erased = true,
        };
    }

    public static CertificateInfo Delete(CertificateInfo certificate, DateTimeOffset now) =>
        Erase(certificate, revoke: true, now) with
        {
            Barcodes = null,
            Deleted = true,
        };

    /// <summary>Returns the former values, except for the barcodes. A new version has yet to be signed.</summary>
    public static CertificateInfo Restore(CertificateInfo current, CertificateInfo former, DateTimeOffset now)
    {
        var keepsCode = current.HasContent(
            new(former.Data, current.Metadata, former.ValidityStart, former.ValidityEnd)
        );
        return former with
        {
            Version = keepsCode ? current.Version : GetNextVersion(current, now),
            QrText = current.QrText,
            Barcodes = current.Barcodes,
            Lineage = current.Lineage,
        };
    }

    /// <summary>Compares two revisions of a certificate, ignoring their signatures and their history.</summary>
    public static bool HaveSameValues(CertificateInfo first, CertificateInfo second)
    {
        return Serialize(first) == Serialize(second);

        static string Serialize(CertificateInfo certificate) =>
            ColumnTypes.ToJson(
                certificate with
                {
                    Version = 0,
                    QrText = "",
                    Revision = 0,
                    PastTerms = null,
                    Lineage = null,
                }
            );
    }

    /// <summary>Truncates the validity to seconds, as in the QR code, so that offline readers agree on it.</summary>
    public static SaveCertificate TruncateValidity(SaveCertificate command) =>
        command with
        {
            ValidityStart = TruncateToSeconds(command.ValidityStart),
            ValidityEnd = TruncateToSeconds(command.ValidityEnd),
        };

    private static DateTimeOffset? TruncateToSeconds(DateTimeOffset? time) =>
        time is { } value ? DateTimeOffset.FromUnixTimeSeconds(Math.Max(0, value.ToUnixTimeSeconds())) : null;
}
