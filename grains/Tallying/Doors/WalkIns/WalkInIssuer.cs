namespace Actors.Tallying.Doors;

/// <summary>
/// Issues the certificate of a walk-in: claims the UUID, creates the certificate and requests the email.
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
    private static readonly TimeSpan s_validityWithoutSession = TimeSpan.FromHours(12);

    /// <param name="isReplacement">Whether to issue the ticket even in an event that is called off.</param>
    public delegate Task<SaveCertificateOutcome> SaveTicket(TicketEdit edit, bool isReplacement);

    /// <param name="certificate">The stored certificate with this UUID, or null.</param>
    /// <param name="save">Saves the certificate within the current turn of its grain.</param>
    public async Task<IssueWalkInStatus> IssueAsync(
        Guid id,
        CertificateInfo? certificate,
        IssueWalkIn command,
        SaveTicket save
    )
    {
        var walkIn = await walkIns.FindAsync(id, CancellationToken.None);
        var readerId = ReaderRules.GetPublicId(command.Reader);
        if (walkIn?.ReaderId != readerId)
        {
            var reader = await grains.GetReaderGrain(command.Reader).GetAsync();
            if (CheckCanAddWalkIns(reader) is { } refusal)
            {
                return refusal;
            }

            if (certificate is not null)
            {
                return IssueWalkInStatus.UuidInUse;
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
            return IssueWalkInStatus.TooMany;
        }

        var isInOtherCampaign = certificate is not null && certificate.Campaign != command.Campaign;
        if (walkIn.ReaderId != readerId || isInOtherCampaign)
        {
            return IssueWalkInStatus.UuidInUse;
        }

        if (
            command.IsCancelled
            && CheckCanAddWalkIns(await grains.GetReaderGrain(command.Reader).GetAsync()) is { } lostRight
        )
        {
            return lostRight;
        }

        return await CompleteAsync(id, certificate, walkIn, command, save);
    }

    private async Task<IssueWalkInStatus> CompleteAsync(
        Guid id,
        CertificateInfo? certificate,
        WalkIn walkIn,
        IssueWalkIn command,
        SaveTicket save
    )
    {
        if (certificate is null)
        {
            if (walkIn.State != WalkInState.Claimed)
            {
                return IssueWalkInStatus.Voided;
            }

            // Check the reader again after the claim. If staff end and void it concurrently, either the void finds the
            // claim, or this check finds that the reader has ended.
            if (CheckCanAddWalkIns(await grains.GetReaderGrain(command.Reader).GetAsync()) is { } refusal)
            {
                return refusal;
            }

            certificate = await CreateCertificateAsync(command, save);
        }

        if (walkIn.State == WalkInState.Claimed)
        {
            // If staff have changed the certificate since an interrupted attempt, its address may not be the reader's.
            if (walkIn.HasMail && certificate is { Revision: 1 })
            {
                await mails.RequestForNewTicketsAsync(
                    command.Campaign,
                    [id],
                    attendeeLanguage: null,
                    CancellationToken.None
                );
            }

            await walkIns.AdvanceAsync(id, WalkInState.Issued, CancellationToken.None);
        }

        return command.SendsMail && !walkIn.HasMail ? IssueWalkInStatus.IssuedWithoutMail : IssueWalkInStatus.Issued;
    }

    private async Task<CertificateInfo> CreateCertificateAsync(IssueWalkIn command, SaveTicket save)
    {
        var edit = new TicketEdit(command.Type, Name: command.Name, Email: command.Email);
        var end = (command.VisitedAt ?? time.GetUtcNow()) + s_validityWithoutSession;
        var forTheVisit = edit with { Validity = new(Start: null, end) };
        var saved = await save(
            command is { NeedsSession: true, SessionId: null }
                ? forTheVisit
                : edit with
                {
                    SessionId = command.SessionId,
                },
            isReplacement: false
        );
        if (saved.Status is SaveCertificateStatus.UnknownSession or SaveCertificateStatus.SessionCalledOff)
        {
            // The visitor has already come in. The certificate replaces the phone's provisional ticket, even if the
            // whole event is called off, but it must not be valid for all later sessions.
            saved = await save(forTheVisit, isReplacement: true);
        }

        if (saved.Status != SaveCertificateStatus.Saved)
        {
            throw new InvalidOperationException($"The walk-in's certificate was rejected: {saved.Status}.");
        }

        return saved.Certificate!;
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
