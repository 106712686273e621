using Actors.Api.Pdf;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Renders badges as a PDF or as a preview. It checks no scope.</summary>
public sealed class BadgeRenderer(
    IGrainFactory grains,
    TicketStore ticketStore,
    EntryRulesLookup entryRules,
    FontLibrary fonts,
    OrganisationProvider organisation
)
{
    private const int PreviewPictures = 4;
    private const int MaxWarningExamples = 10;

    /// <summary>Lets only one sheet be drawn at a time, which leaves the other CPU cores free for scans.</summary>
    private readonly FairQueue _sheets = new(capacity: 1, maxQueued: 100);

    /// <summary>
    /// Renders one badge as a PDF with one page of the badge's own size. Returns null if the certificate is unknown,
    /// revoked, blocked or erased.
    /// </summary>
    /// <param name="format">One of <see cref="LabelFormat.SingleFormats"/>.</param>
    public async Task<byte[]?> RenderOneAsync(
        string slug,
        Guid uuid,
        string format,
        CancellationToken cancellationToken
    )
    {
        var label = LabelFormat.GetByName(format).ToSingleLabel();
        if (
            await ticketStore.FindPrintableAsync(slug, uuid, cancellationToken)
                is not { Certificate.CanBeIssued: true } ticket
            || await FindEventAsync(slug) is not { } badges
        )
        {
            return null;
        }

        using var pdf = new BadgePdf(fonts, badges.Header, label, badges.Language.Code);
        pdf.AddSheet([badges.Describe(ticket)]);
        return pdf.Save();
    }

    /// <summary>Returns what a campaign's badges have in common, or null if the campaign does not exist.</summary>
    public async Task<EventBadges?> FindEventAsync(string slug)
    {
        if (!TextRules.IsSlug(slug) || await grains.GetCampaignGrain(slug).GetAsync() is not { } campaign)
        {
            return null;
        }

        var rules = await entryRules.GetCurrentAsync(slug);
        return new EventBadges(campaign.Name, rules, organisation, organisation.Current.DefaultLanguage);
    }

    /// <summary>Renders sheets of badges as a PDF.</summary>
    /// <param name="labels">The attendee on each label, in order. A null element leaves that label blank.</param>
    /// <exception cref="ProblemException">Too many of the caller's sheets are waiting.</exception>
    public async Task<byte[]> RenderSheetsAsync(
        Caller caller,
        EventBadges badges,
        LabelFormat format,
        PrintableTicket?[] labels,
        CancellationToken cancellationToken
    )
    {
        using var pdf = new BadgePdf(fonts, badges.Header, format, badges.Language.Code);
        var contents = labels.Select(ticket => ticket is null ? null : badges.Describe(ticket));
        foreach (var sheet in contents.Chunk(format.LabelsPerSheet))
        {
            using var lease = await _sheets.TryAcquireAsync(QueueCaller.ForAccount(caller.Id), cancellationToken)
                ?? throw new ProblemException(Problem.Busy);
            await Task.Run(() => pdf.AddSheet(sheet), cancellationToken);
        }

        return pdf.Save();
    }

    /// <summary>Lays out every badge to find the problems, and draws the first ones.</summary>
    public BadgePreview Preview(
        EventBadges badges,
        LabelFormat format,
        PrintableTicket[] attendees,
        CancellationToken cancellationToken
    )
    {
        using var shaper = new TextShaper(fonts, badges.Language.Code);
        var pictures = new List<BadgePicture>();
        var withoutFont = new List<PrintableTicket>();
        var cut = new List<PrintableTicket>();
        foreach (var ticket in attendees)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var drawing = BadgeLayout.Arrange(shaper, badges.Header, badges.Describe(ticket), format.LabelSize);
            if (pictures.Count < PreviewPictures)
            {
                pictures.Add(
                    new BadgePicture(ticket.Certificate.Name, drawing.Size, BadgeOutlines.Trace(drawing, shaper))
                );
            }

            if (drawing.LacksFont)
            {
                withoutFont.Add(ticket);
            }

            if (drawing.IsCut)
            {
                cut.Add(ticket);
            }
        }

        return new BadgePreview(attendees.Length, pictures, ToWarning(withoutFont), ToWarning(cut));
    }

    private static BadgeWarning ToWarning(List<PrintableTicket> affected) =>
        new(
            affected.Count,
            [.. affected.Take(MaxWarningExamples).Select(ticket => (ticket.Certificate.Id, ticket.Certificate.Name))]
        );
}
