namespace Actors.Tallying.Ticketing;

/// <summary>The rules for changing a certificate. All methods are pure functions.</summary>
internal static class CertificateEdits
{
    private const int MaxPastTerms = 32;

    /// <summary>Returns the ticket that a new certificate starts from. It has no holder and is always valid.</summary>
    public static CertificateInfo CreateBlank(Guid id, string campaign, int openingEntries = 0) =>
        new(
            id,
            campaign,
            Data: [],
            Metadata: [],
            ValidityStart: null,
            ValidityEnd: null,
            Version: 0,
            Revoked: false,
            QrText: "",
            Pass: openingEntries == 0 ? null : new Pass([], openingEntries)
        );

    /// <summary>Completes the edit of a save, which empties the content that it does not state.</summary>
    public static TicketEdit AsOverwrite(TicketEdit details) =>
        details with
        {
            Fields = details.Fields ?? new([], []),
            Validity = details.Validity ?? new(Start: null, End: null),
        };

    /// <summary>Completes the edit of a change with the whole content that it is based on.</summary>
    public static TicketEdit AsChange(TicketEdit edit, CertificateInfo current)
    {
        var expected = edit.Expected ?? current.GetContent();
        if (edit.ExpectedValidity is { } validity)
        {
            expected = expected with { ValidityStart = validity.Start, ValidityEnd = validity.End };
        }

        // Starting from the expected content lets a retry arrive at the stored result, which is then no conflict.
        return edit with
        {
            Fields = edit.Fields ?? new(expected.Data, expected.Metadata),
            Validity = edit.MergeValidity(current, new(expected.ValidityStart, expected.ValidityEnd)),
            Expected = expected,
        };
    }

    /// <summary>Returns the certificate after an edit, or why the edit is rejected.</summary>
    /// <param name="current">The stored certificate, or the result of <see cref="CreateBlank"/>.</param>
    /// <param name="session">The session of <see cref="TicketEdit.MergeSession"/>, or null if there is none.</param>
    /// <param name="ignoresCallOff">Whether a called-off event gets the new ticket anyway.</param>
    /// <returns>If the certificate has a new version, it has yet to be signed.</returns>
    public static SaveCertificateOutcome Decide(
        CertificateInfo current,
        TicketEdit edit,
        EventSession? session,
        EntryRules rules,
        DateTimeOffset now,
        bool ignoresCallOff = false
    )
    {
        var next = Apply(current, edit);
        if (!CertificateLimits.AreSatisfiedBy(next))
        {
            return Reject(SaveCertificateStatus.TooLarge);
        }

        if (current.Revoked || current.Erased)
        {
            return new(SaveCertificateStatus.Revoked, Certificate: null, current.Erased);
        }

        if (SessionTickets.Validate(current, edit, session) is { } refusal)
        {
            return Reject(refusal);
        }

        var isNew = current.Version == 0;
        if (isNew && rules.Event.IsCalledOff && !ignoresCallOff)
        {
            return Reject(SaveCertificateStatus.SessionCalledOff);
        }

        var isFromPermit = edit.Origin is EditOrigin.Permit;
        next = isFromPermit
            ? PermitTickets.WithoutPeriod(next)
            : PassPeriods.ApplyTo(SessionTickets.ApplyTo(next, session), current, edit, rules, now);
        var keepsContent = !isNew && current.HasContent(next.GetContent());
        if (!keepsContent && edit.Expected is { } expected && (isNew || !current.HasContent(expected)))
        {
            return Reject(SaveCertificateStatus.Changed);
        }

        // PassRules has decided an edit that states the pass. It still lets staff take an earlier renewal back.
        if (!isFromPermit && edit.Pass is null && PermitTickets.OverridesPermit(current, next))
        {
            return Reject(SaveCertificateStatus.FollowsPermit);
        }

        // With the same arrays, an edit that changes nothing returns an equal certificate.
        return keepsContent
            ? new(SaveCertificateStatus.Saved, next with { Data = current.Data, Metadata = current.Metadata })
            : new(SaveCertificateStatus.Saved, next with { Version = GetNextVersion(current, now) });
    }

    /// <summary>Sets the values that an edit states, without any check.</summary>
    /// <remarks>The validity is truncated to seconds, as in the QR code, so that offline readers agree on it.</remarks>
    public static CertificateInfo Apply(CertificateInfo current, TicketEdit edit)
    {
        var next = edit.ApplyTo(current);
        var (data, metadata) = (next.Data, next.Metadata);
        if ((edit.Name ?? edit.Email) is not null)
        {
            var name = edit.Name is null ? null : PersonName.FromFull(edit.Name);
            (data, metadata) = TicketHolder.Write(data, metadata, name, edit.Email);
        }

        return next with
        {
            Data = data,
            Metadata = metadata,
            ValidityStart = TruncateToSeconds(next.ValidityStart),
            ValidityEnd = TruncateToSeconds(next.ValidityEnd),
        };
    }

    public static SaveCertificateOutcome Reject(SaveCertificateStatus status) => new(status, Certificate: null);

    public static long GetNextVersion(CertificateInfo current, DateTimeOffset now) =>
        Math.Max(now.ToUnixTimeSeconds(), current.Version + 1);

    /// <summary>Returns the certificate after a withdrawal, which is a decision that no undo takes back.</summary>
    public static CertificateInfo Revoke(CertificateInfo certificate) =>
        certificate with
        {
            Revoked = true,
            IsAsImported = false,
        };

    /// <summary>Numbers a change, and keeps the previous terms for scans that were made before it.</summary>
    public static CertificateInfo CreateRevision(CertificateInfo previous, CertificateInfo next, DateTimeOffset now)
    {
        var pastTerms = previous.AsOf(now).PastTerms;
        if (next.GetCurrentTerms() != previous.GetCurrentTerms())
        {
            var replaced = new PastTicketTerms(previous.GetCurrentTerms(), now);
            pastTerms = [.. (pastTerms ?? []).TakeLast(MaxPastTerms - 1), replaced];
        }

        var isSignedAgain = previous.Version > 0 && next.Version != previous.Version;
        return next with
        {
            FirstVersion = previous.FirstVersion ?? (isSignedAgain ? previous.Version : next.FirstVersion),
            Revision = previous.Revision + 1,
            PastTerms = pastTerms,
        };
    }

    /// <summary>Returns whether a change affects what a door does, so that readers must fetch it at once.</summary>
    public static bool ConcernsReaders(CertificateInfo previous, CertificateInfo next)
    {
        return GetDoorState(next) != GetDoorState(previous) || !Barcodes.AreSame(next.Barcodes, previous.Barcodes);

        static ReaderCertificate GetDoorState(CertificateInfo certificate) =>
            certificate.ToChangeWithoutData() with
            {
                Version = 0,
                Revision = 0,
                Erased = false,
                BookingId = null,
            };
    }

    /// <summary>Returns which of the caller's conditions prevents a revocation, or null if none does.</summary>
    public static RevokeStatus? FindObstacleToRevocation(
        CertificateInfo certificate,
        AdmissionState state,
        RevokeUnless unless
    )
    {
        if (unless.HasFlag(RevokeUnless.Purchased) && certificate.Barcodes is not null)
        {
            return RevokeStatus.Purchased;
        }

        var isInUse = !certificate.Revoked && state.Zones.Any(visit => visit.Entries > 0);
        return unless.HasFlag(RevokeUnless.CheckedIn) && isInUse ? RevokeStatus.CheckedIn : null;
    }

    /// <summary>A holder can leave a session with a ticket that the holder could also cancel.</summary>
    public static bool MayChangeDate(CertificateInfo certificate, AdmissionState state) =>
        certificate is { Revoked: false, Blocked: false, Erased: false }
        && FindObstacleToRevocation(certificate, state, RevokeUnless.CheckedIn) is null;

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
            IsAsImported = false,
        };
    }

    public static CertificateInfo Delete(CertificateInfo certificate, DateTimeOffset now) =>
        Erase(certificate, revoke: true, now) with
        {
            Barcodes = null,
            Deleted = true,
        };

    /// <summary>Returns the former values. A new version has yet to be signed.</summary>
    public static CertificateInfo Restore(CertificateInfo current, CertificateInfo former, DateTimeOffset now)
    {
        var keepsCode = current.HasContent(
            new(former.Data, current.Metadata, former.ValidityStart, former.ValidityEnd)
        );
        return former with
        {
            Version = keepsCode ? current.Version : GetNextVersion(current, now),
            QrText = current.QrText,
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
                    FirstVersion = null,
                    QrText = "",
                    Revision = 0,
                    PastTerms = null,
                    IsAsImported = false,
                    BlockedBy = BlockOrigin.Unknown,
                    Lineage = null,
                }
            );
    }

    private static DateTimeOffset? TruncateToSeconds(DateTimeOffset? time) =>
        time is { } value ? DateTimeOffset.FromUnixTimeSeconds(Math.Max(0, value.ToUnixTimeSeconds())) : null;
}
