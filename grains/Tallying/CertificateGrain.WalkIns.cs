namespace Actors.Tallying;

// This part issues the certificate of a walk-in: it claims the UUID, creates the certificate and requests the email.
// The reader repeats its request until it is confirmed, which resumes the steps after a crash. They run in one turn of
// this grain, so a concurrent save or revocation takes effect either before or after all of them.
internal sealed partial class CertificateGrain
{
    public async Task<IssueWalkInStatus> IssueWalkInAsync(IssueWalkIn command)
    {
        // Another activation may have created the certificate, which must not be overwritten.
        _cached = await store.FindAsync(Id);
        var walkIn = await walkIns.FindAsync(Id, CancellationToken.None);
        var readerId = ReaderRules.GetPublicId(command.Reader);
        if (walkIn?.ReaderId != readerId)
        {
            var reader = await GrainFactory.GetReaderGrain(command.Reader).GetAsync();
            if (CheckCanAddWalkIns(reader) is { } refusal)
            {
                return refusal;
            }

            if (_cached.Content is not null)
            {
                return IssueWalkInStatus.UuidInUse;
            }

            walkIn = await walkIns.ClaimAsync(Id, reader!, command.SendsMail, services.Options, CancellationToken.None);
        }

        if (walkIn is null)
        {
            return IssueWalkInStatus.TooMany;
        }

        var isInOtherCampaign = _cached.Content is { } existing && existing.Campaign != command.Campaign;
        if (walkIn.ReaderId != readerId || isInOtherCampaign)
        {
            return IssueWalkInStatus.UuidInUse;
        }

        return await CompleteWalkInAsync(walkIn, command);
    }

    private async Task<IssueWalkInStatus> CompleteWalkInAsync(WalkIn walkIn, IssueWalkIn command)
    {
        if (_cached.Content is null)
        {
            if (walkIn.State != WalkInState.Claimed)
            {
                return IssueWalkInStatus.Voided;
            }

            // Check the reader again after the claim. If staff end and void it concurrently, either the void finds the
            // claim, or this check finds that the reader has ended.
            if (CheckCanAddWalkIns(await GrainFactory.GetReaderGrain(command.Reader).GetAsync()) is { } refusal)
            {
                return refusal;
            }

            await CreateWalkInCertificateAsync(command);
        }

        if (walkIn.State == WalkInState.Claimed)
        {
            // If staff have changed the certificate since an interrupted attempt, its address may not be the reader's.
            if (walkIn.HasMail && _cached.Content is { Revision: 1 })
            {
                await walkInMailer.RequestAsync(command.Campaign, Id, CancellationToken.None);
            }

            await walkIns.AdvanceAsync(Id, WalkInState.Issued, CancellationToken.None);
        }

        return command.SendsMail && !walkIn.HasMail ? IssueWalkInStatus.IssuedWithoutMail : IssueWalkInStatus.Issued;
    }

    private async Task CreateWalkInCertificateAsync(IssueWalkIn command)
    {
        var saved = await SaveAsync(
            new SaveCertificate(
                command.Campaign,
                [new TextPair(Attendee.NameField, command.Name)],
                Holder.SetField([], Attendee.EmailField, command.Email ?? ""),
                ValidityStart: null,
                ValidityEnd: null,
                Ticket: new TicketChange(command.Type)
            )
        );
        if (saved.Status != SaveCertificateStatus.Saved)
        {
            throw new InvalidOperationException($"The walk-in's certificate was rejected: {saved.Status}.");
        }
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
