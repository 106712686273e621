using Actors.ApiKit.Simulation;

namespace Actors.Permits.Tests.Simulation;

/// <summary>A QR code that a holder was given.</summary>
/// <param name="HasEnded">
/// Whether its permit has been withdrawn, refused or deleted since, which ends it for good.
/// </param>
internal sealed record IssuedCode(string Id, string PermitId, bool HasEnded = false, bool IsReplacement = false);

/// <summary>A link to the public check, as it is printed on a holder's sheet.</summary>
internal sealed record Sheet(string Url, string PermitId, string Person, string BirthDate);

/// <summary>Three applicants, a clerk, a warden, and a scanner for the permits' QR codes.</summary>
internal sealed class OfficeWorld(PermitOffice setup) : World(At(setup.FirstDay, hour: 8))
{
    public const string DossierId = "123-456789";
    public const string RemovedDecisions = "permits.removed";
    public const string Campaign = "/api/campaigns/permits";

    public PermitOffice Setup => setup;

    /// <summary>The list that staff saw after the last step.</summary>
    public List<JsonNode> Permits { get; set; } = [];

    /// <summary>
    /// The IDs of all permits so far. Their order names them, because assigned numbers differ in a replay.
    /// </summary>
    public List<string> PermitIds { get; } = [];

    /// <summary>The open alerts that staff saw after the last step.</summary>
    public List<JsonNode> Alerts { get; set; } = [];

    /// <summary>All alerts of the dossier after the last step, including the handled and the closed ones.</summary>
    public List<JsonNode> OwnAlerts { get; set; } = [];

    public List<IssuedCode> Codes { get; } = [];

    public HashSet<Sheet> Sheets { get; } = [];

    /// <summary>The sheets that staff have replaced. They stay ended after a restore.</summary>
    public HashSet<Sheet> LostSheets { get; } = [];

    /// <summary>The permits that staff have withdrawn, and not reinstated or deleted.</summary>
    public HashSet<string> Withdrawn { get; } = [];

    public HashSet<string> Erased { get; } = [];

    /// <summary>The bodies that were sent for the dossier, oldest first.</summary>
    public List<string> DossierVersions { get; } = [];

    /// <summary>When the dossier's state last changed, or null if the product may not know the dossier.</summary>
    public DateTimeOffset? DossierSentAt { get; set; }

    /// <summary>The figures of the first month after the last step, or null while that month runs.</summary>
    public string? FinishedMonth { get; set; }

    /// <summary>How many emails have been checked.</summary>
    public int ReadEmails { get; set; }

    public string Reader { get; private set; } = "";

    /// <remarks>Permits change at midnight, alerts are emailed at 6:30, and reminders at 9:00.</remarks>
    public override IEnumerable<DateTimeOffset> Boundaries =>
        [
            At(Today, hour: 9),
            At(Today.AddDays(1)),
            At(Today.AddDays(1), hour: 9),
            At(Today.AddDays(2)),
            At(Today.AddDays(3)),
        ];

    /// <remarks>It stands in for the rows of removed dossiers in a monthly report.</remarks>
    public override IEnumerable<string> BookkeepingMeasures => [RemovedDecisions];

    /// <summary>The days on which a permit can have been issued or renewed.</summary>
    public DateOnly[] DaysOfPermits => ListDaysSince(setup.FirstDay);

    /// <summary>The days on which the dossier has been in the backlog, from the date of the sample's submission.</summary>
    public DateOnly[] DaysOfDossier => ListDaysSince(new(2026, 1, 1));

    public static Applicant GetApplicant(JsonNode permit) =>
        Enum.GetValues<Applicant>()
            .Single(applicant =>
                permit.Text("email").StartsWith($"{applicant}", StringComparison.OrdinalIgnoreCase)
                || permit.Text("firstName") == $"{applicant}"
            );

    public static List<PermitTerm> GetTerms(JsonNode permit) =>
        permit["terms"].Deserialize<List<PermitTerm>>(JsonSerializerOptions.Web)!;

    /// <summary>Returns an applicant's newest permit.</summary>
    public JsonNode? FindPermit(Applicant applicant) =>
        Permits
            .Where(permit => GetApplicant(permit) == applicant)
            .MaxBy(permit => PermitIds.IndexOf(permit.Text("id")));

    public string GetId(Applicant applicant) => FindPermit(applicant)!.Text("id");

    public string GetName(string permitId) => $"permit {PermitIds.IndexOf(permitId) + 1}";

    public Task<Reply> SwitchRemindersAsync(bool isEnabled) =>
        Staff.PutAsync("/api/permits/reminders", new { isEnabled });

    /// <summary>Expects one of an applicant's permits to have a term that the product has acknowledged.</summary>
    public void ExpectTerm(Applicant applicant, PermitTerm term) =>
        Expect(() =>
            Invariant.Holds(
                "views: an acknowledged term is listed",
                Permits.Exists(permit => GetApplicant(permit) == applicant && GetTerms(permit).HaveDaysOf(term)),
                $"{applicant} lacks {term}"
            )
        );

    /// <summary>Allows a term that covers several stored ones to take their renewals out of the totals.</summary>
    public void MayReplaceRenewal(Applicant applicant, PermitTerm term)
    {
        if (Permits.Exists(permit => GetApplicant(permit) == applicant && GetTerms(permit).Count(term.Overlaps) > 1))
        {
            Past.MayCorrect(DaysOfPermits);
        }
    }

    /// <remarks>
    /// Failed public checks are answered ever more slowly, so reading the views takes time. It must not span midnight.
    /// </remarks>
    public override async Task SettleAsync()
    {
        await base.SettleAsync();
        var soon = Now.AddSeconds(30);
        if (GetNextBoundaries().Any(boundary => boundary < soon))
        {
            await Clock.AdvanceToAsync(soon);
        }
    }

    public override Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome) =>
        new OfficeInvariants(this).CheckAsync(step);

    /// <remarks>A restore loses the codes that were issued after the backup, and the emails that were sent.</remarks>
    public override void OnRestored()
    {
        Codes.RemoveAll(code => !code.HasEnded);
        Sheets.Clear();
        DossierVersions.Clear();
        DossierSentAt = null;

        // The withdrawals and erasures that it repeats change today's backlog, and what is due for renewal.
        Past.MayCorrect(Now);
        var earlier = Permits.Where(permit => permit.Text("id") != DossierId).ToList();
        Expect(() => earlier.ForEach(CheckThatNoDayWasAdded));
    }

    protected override Task<string[]> StartPartnersAsync() =>
        Task.FromResult<string[]>([
            "--Permits:MaxReceivedDays=1",
            "--Permits:MONTHLY_REPORT_EMAIL_RECIPIENT=director@example.org",
        ]);

    protected override async Task PopulateAsync()
    {
        (await Staff.PutAsync("/api/permits/details/plate", new { name = "Plate", audience = "staff" })).Required();
        (await Staff.PutAsync(Campaign, new { name = "Permits" })).Required();
        var reader = await Staff.PostAsync($"{Campaign}/readers", new { name = "Patrol" });
        Reader = reader.Required().Json.Text("url").Split('/')[^1];
        (await SwitchRemindersAsync(setup.SendsReminders)).Required();
        foreach (var applicant in new[] { Applicant.Ada, Applicant.Bob }.Where(_ => setup.HasPermits))
        {
            await new Enter(applicant, Term.Current, ConfirmsDuplicate: false).RunAsync(this);
        }
    }

    private DateOnly[] ListDaysSince(DateOnly first) =>
        [.. Enumerable.Range(0, Today.DayNumber - first.DayNumber + 1).Select(first.AddDays)];

    private void CheckThatNoDayWasAdded(JsonNode earlier)
    {
        if (Permits.Find(permit => permit.Text("id") == earlier.Text("id")) is { } restored)
        {
            Invariant.Holds(
                "withdrawals: a restore gives a permit no day back",
                restored["withdrawnAt"] is not null || !ListDays(restored).Except(ListDays(earlier)).Any(),
                $"{earlier["terms"]!.ToJsonString()} became {restored["terms"]!.ToJsonString()}"
            );
        }

        static IEnumerable<int> ListDays(JsonNode permit) =>
            GetTerms(permit)
                .SelectMany(term =>
                    Enumerable.Range(term.Starts.DayNumber, term.Ends.DayNumber - term.Starts.DayNumber + 1)
                );
    }
}
