namespace Actors.Api.Tallying.Attendees;

/// <summary>Gives staff the QR code and the PDF of a ticket.</summary>
internal sealed class TicketFileService(
    TicketLookup tickets,
    HolderLanguageStore languages,
    OrganisationProvider organisations,
    TicketPdf pdf,
    TicketFileLimiter limiter,
    CampaignActions actions
)
{
    /// <exception cref="ProblemException">The ticket does not exist, or is blocked, revoked or erased.</exception>
    public async Task<IssuedTicket> GetValidTicketAsync(
        Caller caller,
        string slug,
        string uuid,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var context = await tickets.FindContextAsync(slug) ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var id = RouteValues.ParseUuid(uuid, TallyProblems.CertificateUnknown);
        var ticket = await tickets.FindAsync(context, id, caller.BaseUrl, cancellationToken)
            ?? throw new ProblemException(TallyProblems.CertificateUnknown);
        if (FindProblem(ticket.Status) is { } problem)
        {
            throw new ProblemException(problem);
        }

        await access.RecordReadAsync(TallyAudit.ViewAttendee, $"{id}");
        return ticket;
    }

    /// <summary>Returns the language of a ticket's holder, or null if it is unknown or not offered.</summary>
    public async Task<Language?> FindHolderLanguageAsync(
        Caller caller,
        string slug,
        Guid certificate,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.AnyState);
        return organisations.Current.FindLanguage(await languages.FindAsync(slug, certificate, cancellationToken));
    }

    public Task<byte[]> WritePdfAsync(
        Caller caller,
        IssuedTicket ticket,
        Language language,
        CancellationToken cancellationToken
    ) =>
        limiter.RunAsync(
            QueueCaller.ForAccount(caller.Id),
            ticket.Links.Certificate,
            () => pdf.Write(ticket, language),
            cancellationToken
        );

    private static Problem? FindProblem(TicketStatus status) =>
        status switch
        {
            TicketStatus.Valid => null,
            TicketStatus.Blocked => TallyProblems.CertificateBlocked,
            TicketStatus.Transferred => TallyProblems.CertificateTransferred,
            TicketStatus.Erased => TallyProblems.CertificateErased,
            _ => TallyProblems.CertificateRevoked,
        };
}
