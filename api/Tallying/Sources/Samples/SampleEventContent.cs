namespace Actors.Api.Tallying.Sources;

/// <summary>Creates the campaign, rules, readers and tickets of the sample event. Every step is idempotent.</summary>
internal sealed class SampleEventContent(
    Tickets tickets,
    CampaignService tally,
    EntryRulesService rules,
    ReaderService readers,
    PublicOptions publicOptions,
    TimeProvider time
)
{
    private const string VisitorType = "visitor";
    private const string SpeakerType = "speaker";
    private const string PressType = "press";

    // The lengths of these lists have no common divisor, so no full name is repeated.
    private static readonly string[] s_givenNames = (
        "Amara Louis Inès Noah Mei Hugo Leïla Jonas Camille Yusuf Elena Malik Chloé Oscar Priya Théo Hanna Mateo "
        + "Awa Felix Sofia Ravi Manon"
    ).Split(' ');

    private static readonly string[] s_surnames = (
        "Okafor Martin Haddad Lindqvist Chen Moreau Rossi Diallo Novak Garcia Dubois Kaya Schmidt Nguyen Silva "
        + "Laurent Kowalski Patel Fontaine"
    ).Split(' ');

    public async Task CreateAsync(Caller caller, SampleEvent sample, Language language)
    {
        // The event is dated by its first arrival. After midnight, those would otherwise precede it.
        var date = publicOptions
            .Zone.ToLocalTime(time.GetUtcNow() - SampleArrivals.Duration)
            .ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var campaign = new SaveCampaign(
            language.L("Sample conference"),
            Capacity: SampleEvent.TicketCount,
            OfflineRoster: true,
            TimeZone: publicOptions.Zone.Id,
            StartDate: date,
            EndDate: date,
            Place: language.L("Town hall")
        );
        await tally.SaveCampaignAsync(caller, sample.Slug, campaign);
        await rules.SaveTicketTypeAsync(caller, sample.Slug, VisitorType, new(language.P("ticket type", "Visitor")));
        await rules.SaveTicketTypeAsync(caller, sample.Slug, SpeakerType, new(language.P("ticket type", "Speaker")));
        await rules.SaveTicketTypeAsync(caller, sample.Slug, PressType, new(language.P("ticket type", "Press")));

        await AddReaderAsync(sample.GetEntrance(0), new(language.L("North entrance")));
        await AddReaderAsync(sample.GetEntrance(1), new(language.L("South entrance")));
        await AddReaderAsync(sample.GetExit(), new(language.L("Main exit"), Direction: "exit"));
        await AddReaderAsync(sample.GetOwnScanner(), new(language.L("Your scanner"), Direction: "both", WalkIns: true));
        await AddReaderAsync(sample.GetSecondScanner(), new(language.L("Your second scanner")));

        var attendees = Enumerable.Range(0, SampleEvent.TicketCount).Select(index => CreateTicket(sample, index));
        foreach (var outcome in await tickets.IssueAsync(sample.Slug, [.. attendees], CancellationToken.None))
        {
            TallyProblems.ThrowIfRejected(outcome);
        }

        Task AddReaderAsync(Guid uuid, CreateReaderRequest request) =>
            readers.AddReaderAsync(caller, sample.Slug, request with { Secret = uuid.ToString() });
    }

    private static string GetTicketType(int index) =>
        (index % 20) switch
        {
            < 3 => SpeakerType,
            3 => PressType,
            _ => VisitorType,
        };

    /// <remarks>The attendees have no email address, so that trying the console sends no email.</remarks>
    private static NewTicket CreateTicket(SampleEvent sample, int index)
    {
        var name = $"{s_givenNames[index % s_givenNames.Length]} {s_surnames[index % s_surnames.Length]}";
        return new(sample.GetTicket(index), new TicketEdit(GetTicketType(index), Name: name));
    }
}
