namespace Actors.Tallying.Doors;

/// <summary>
/// The steps around the creation of a walk-in's certificate: claiming its UUID before, and requesting the email after.
/// </summary>
/// <remarks>
/// The reader repeats its request until it is confirmed, which resumes the steps after a crash. They run in one turn of
/// the certificate grain, so a concurrent save or revocation takes effect either before or after all of them.
/// </remarks>
internal sealed class WalkInIssuer(
    WalkInStore walkIns,
    TicketMailStore mails,
    IGrainFactory grains,
    IOptions<TallyingOptions> options,
    TimeProvider time
)
{
    /// <summary>Returns the walk-in's ticket. If it lacks a needed session, it is valid only for the visit.</summary>
    public static TicketEdit Describe(IssueWalkIn command, Guid? sessionId, bool needsSession, DateTimeOffset now)
    {
        var edit = new TicketEdit(
            command.Type,
            Name: command.Name,
            Email: command.Email,
            SessionId: sessionId,
            IssuedAt: command.VisitedAt
        );
        var end = (command.VisitedAt ?? now).AddHours(IssueWalkIn.HoursWithoutSession);
        return needsSession && sessionId is null ? edit with { Validity = new(Start: null, end) } : edit;
    }

    /// <summary>Claims the UUID for the reader, or finds its earlier claim.</summary>
    /// <param name="certificate">The stored certificate with this UUID, or null.</param>
    /// <returns>The claim, or else null and the reason.</returns>
    public async Task<(WalkIn? Claim, IssueWalkInStatus Status)> ClaimAsync(
        Guid id,
        CertificateInfo? certificate,
        IssueWalkIn command
    )
    {
        var walkIn = await walkIns.FindAsync(id, CancellationToken.None);
        var readerId = ReaderRules.GetPublicId(command.Reader);
        if (walkIn?.ReaderId != readerId)
        {
            var reader = await grains.GetReaderGrain(command.Reader).GetAsync();
            if (CheckCanAddWalkIns(reader) is { } refusal)
            {
                return (null, refusal);
            }

            if (certificate is not null)
            {
                return (null, IssueWalkInStatus.UuidInUse);
            }

            walkIn = await walkIns.ClaimAsync(
                id,
                reader!,
                ReaderRules.GetPublicId(reader!.Id),
                command.SendsMail,
                options.Value,
                CancellationToken.None
            );
        }

        if (walkIn is null)
        {
            return (null, IssueWalkInStatus.TooMany);
        }

        var isInOtherCampaign = certificate is not null && certificate.Campaign != command.Campaign;
        if (walkIn.ReaderId != readerId || isInOtherCampaign)
        {
            return (null, IssueWalkInStatus.UuidInUse);
        }

        if (
            command.IsCancelled
            && CheckCanAddWalkIns(await grains.GetReaderGrain(command.Reader).GetAsync()) is { } lostRight
        )
        {
            return (null, lostRight);
        }

        if (certificate is null)
        {
            if (walkIn.State != WalkInState.Claimed)
            {
                return (null, IssueWalkInStatus.Voided);
            }

            // Check the reader again after the claim. If staff end and void it concurrently, either the void finds the
            // claim, or this check finds that the reader has ended.
            if (CheckCanAddWalkIns(await grains.GetReaderGrain(command.Reader).GetAsync()) is { } refusal)
            {
                return (null, refusal);
            }
        }

        return (walkIn, IssueWalkInStatus.Issued);
    }

    /// <summary>Requests the email of a claimed walk-in whose certificate exists, and marks it as issued.</summary>
    public async Task<IssueWalkInStatus> CompleteAsync(WalkIn walkIn, CertificateInfo certificate, IssueWalkIn command)
    {
        if (walkIn.State == WalkInState.Claimed)
        {
            // If staff have changed the certificate since an interrupted attempt, its address may not be the reader's.
            if (walkIn.HasMail && certificate is { Revision: 1 })
            {
                await mails.RequestForNewTicketsAsync(
                    command.Campaign,
                    [certificate.Id],
                    attendeeLanguage: null,
                    CancellationToken.None
                );
            }

            await walkIns.AdvanceAsync(certificate.Id, WalkInState.Issued, CancellationToken.None);
        }

        return command.SendsMail && !walkIn.HasMail ? IssueWalkInStatus.IssuedWithoutMail : IssueWalkInStatus.Issued;
    }

    /// <summary>Returns why the reader may not add a walk-in now, or null if it may.</summary>
    private IssueWalkInStatus? CheckCanAddWalkIns(ReaderInfo? reader)
    {
        if (ReaderRules.GetValidityStatus(reader, time.GetUtcNow()) != ReaderStatus.Usable)
        {
            return IssueWalkInStatus.ReaderNotValid;
        }

        return reader is { WalkIns: true } ? null : IssueWalkInStatus.NotAllowed;
    }
}
