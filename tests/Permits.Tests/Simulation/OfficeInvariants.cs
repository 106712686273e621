using Actors.Api.Permits;
using Actors.ApiKit.Simulation;

namespace Actors.Permits.Tests.Simulation;

/// <summary>Reads every view of the permits once, and compares them.</summary>
internal sealed class OfficeInvariants(OfficeWorld world)
{
    private const string OneAnswer = "permits: every view gives one answer for the day";

    private static readonly string[] s_storedFields =
    [
        "firstName",
        "lastName",
        "birthDate",
        "email",
        "purpose",
        "terms",
        "details",
        "withdrawnAt",
    ];

    private static readonly string[] s_keptFigures =
    [
        "accepted",
        "refused",
        "backlog",
        "medianDays",
        "issued",
        "renewed",
    ];

    private readonly Dictionary<string, string> _facts = [];

    public async Task<Dictionary<string, string>> CheckAsync(Step? step)
    {
        var earlier = world.Permits;
        world.Permits = await world.Staff.ListAsync("/api/permits");
        EndCodesOfFormerHolders(earlier);
        world.PermitIds.AddRange(
            world
                .Permits.OrderBy(OfficeWorld.GetApplicant)
                .Select(permit => permit.Text("id"))
                .Except(world.PermitIds)
                .ToList()
        );
        CheckWithdrawals();
        CheckStoredValues();
        await CheckStaffViewsAsync();
        await CheckSheetsAsync();
        await CheckLostSheetsAsync(step);
        await CheckCodesAsync();
        await CheckAlertsAsync();
        await CheckFiguresAsync(step);
        await CheckEmailsAsync(step);
        return _facts;
    }

    private static bool IsValid(JsonNode? permit) => permit?.Text("status") is "valid";

    /// <summary>Returns the permit that the public check shows, which is valid or upcoming.</summary>
    private static JsonNode? FindShown(JsonNode answer) => answer.Items("data").FirstOrDefault() ?? answer["upcoming"];

    private static string GetPerson(JsonNode permit) => $"{permit["firstName"]} {permit["lastName"]}";

    private JsonNode? Find(string id) => world.Permits.Find(permit => permit.Text("id") == id);

    private void EndCodesOfFormerHolders(List<JsonNode> earlier)
    {
        var transferred = earlier
            .Where(permit => Find(permit.Text("id")) is { } current && GetPerson(current) != GetPerson(permit))
            .Select(permit => permit.Text("id"))
            .ToHashSet();
        foreach (var (index, code) in world.Codes.ToList().Index())
        {
            world.Codes[index] = code with { HasEnded = code.HasEnded || transferred.Contains(code.PermitId) };
        }
    }

    private void CheckWithdrawals()
    {
        // A restore loses a permit that is newer than the backup. If staff enter it again, it is a new one.
        world.Withdrawn.RemoveWhere(id => world.Installation.WasRestored && Find(id) is null);
        foreach (var permit in world.Permits)
        {
            var id = permit.Text("id");
            Invariant.Holds(
                "withdrawals: an erased permit stays away",
                !world.Erased.Contains(id),
                permit.ToJsonString()
            );
            Invariant.Holds(
                "withdrawals: a withdrawn permit stays withdrawn",
                !world.Withdrawn.Contains(id) || permit.Text("status") is "withdrawn",
                permit.ToJsonString()
            );
        }
    }

    private void CheckStoredValues()
    {
        var values = world
            .Permits.SelectMany(permit =>
                s_storedFields.Select(field =>
                    KeyValuePair.Create(
                        new ValueKey(
                            $"{OfficeWorld.GetApplicant(permit)}",
                            $"{field} of {world.GetName(permit.Text("id"))}"
                        ),
                        permit[field]?.ToJsonString() ?? "null"
                    )
                )
            )
            .ToDictionary();
        world.Decisions.Check(values);
        foreach (var (key, value) in values)
        {
            _facts[$"{key}"] = value;
        }
    }

    private async Task CheckStaffViewsAsync()
    {
        var valid = await world.Staff.ListAsync("/api/permits?status=valid");
        var exported = await ReadExportAsync();
        Invariant.Agree(OneAnswer, "permits", ("the list", world.Permits.Count), ("the export", exported.Count));
        foreach (var permit in world.Permits)
        {
            var id = permit.Text("id");
            var status = permit.Text("status");
            var page = await world.Staff.GetJsonAsync($"/api/permits/{id}");
            var filtered = await world.Staff.ListAsync($"/api/permits?status={status}");
            var warden = await world
                .Get<WardenService>()
                .LookUpPermitAsync(world.Clerk, permit.Text("number"), kind: null, World.Cancellation);
            var isInTerm = OfficeWorld
                .GetTerms(permit)
                .Exists(term => term.Starts <= world.Today && world.Today <= term.Ends);
            Invariant.Agree(OneAnswer, id, ("the list", permit.ToJsonString()), ("its page", page.ToJsonString()));
            Invariant.Holds(
                OneAnswer,
                filtered.Exists(other => other.Text("id") == id),
                $"The filter {status} lacks {id}."
            );
            Invariant.Agree(
                OneAnswer,
                $"{id} is valid",
                ("the list", IsValid(permit)),
                ("its terms", isInTerm && permit["withdrawnAt"] is null),
                ("the filter", valid.Exists(other => other.Text("id") == id)),
                ("the export", exported.GetValueOrDefault(permit.Text("number")) is "Valid"),
                ("the warden", warden.Any(found => found.Status is PermitStatus.Valid))
            );
            _facts[$"{world.GetName(id)}: reminder"] = permit["reminder"]?.ToJsonString() ?? "none";
        }

        await CheckReferenceAsync();
    }

    /// <summary>Returns the status of each permit number.</summary>
    private async Task<Dictionary<string, string>> ReadExportAsync()
    {
        var file = (await world.Staff.GetAsync("/api/permits.xlsx?language=en")).Required();
        var rows = Workbooks.ReadRows(file.Body);
        var status = rows[0].IndexOf("Status");
        return rows.Skip(1).ToDictionary(row => row[0], row => row[status]);
    }

    /// <summary>The public check also accepts the office's reference, which several permits can share.</summary>
    private async Task CheckReferenceAsync()
    {
        foreach (var permit in world.Permits.Where(permit => permit["reference"] is not null))
        {
            var answer = await CheckPubliclyAsync($"ref-{permit["reference"]}/{permit["checkCode"]}");
            Invariant.Agree(
                OneAnswer,
                permit.Text("id"),
                ("the list", IsValid(permit)),
                ("the check by reference", IsValid(answer))
            );
        }
    }

    private Task<JsonNode> CheckPubliclyAsync(string numberAndSecret) =>
        world.NewVisitor().GetJsonAsync($"/api/v1/apt_validity_check/{numberAndSecret}");

    private async Task CheckSheetsAsync()
    {
        world.Sheets.UnionWith(
            world.Permits.Select(permit => new Sheet(
                permit.Text("checkUrl"),
                permit.Text("id"),
                GetPerson(permit),
                permit.Text("birthDate")
            ))
        );
        foreach (var sheet in world.Sheets.ToList())
        {
            var permit = Find(sheet.PermitId);
            var answer = await CheckPubliclyAsync(sheet.Url.Split('#')[1]);

            // A check code lasts as long as its holder, also once a new sheet would have the date of birth instead.
            var hasCode = permit?.Text("checkCode") == sheet.Url.Split('/')[^1] && GetPerson(permit) == sheet.Person;
            if (permit is null || (permit.Text("checkUrl") != sheet.Url && !hasCode))
            {
                Invariant.Holds(
                    "messages: a sheet ends only with its permit, its holder or its date of birth",
                    permit is null || permit.Text("birthDate") != sheet.BirthDate || GetPerson(permit) != sheet.Person,
                    $"{sheet}"
                );

                // Each failed check counts as a guess, so an outdated sheet is tried once.
                Invariant.Holds(
                    "messages: an outdated sheet is not valid",
                    FindShown(answer) is null,
                    $"{sheet}: {answer.ToJsonString()}"
                );
                world.Sheets.Remove(sheet);
                continue;
            }

            var shown = FindShown(answer);
            var isUpcoming = permit.Text("status") is "upcoming";
            Invariant.Agree(
                OneAnswer,
                sheet.PermitId,
                ("the list", IsValid(permit) || (isUpcoming && !permit.Flag("isManual"))),
                ("the public check", IsValid(answer))
            );
            Invariant.Agree(
                OneAnswer,
                $"{sheet.PermitId} starts later",
                ("the list", isUpcoming),
                ("the public check", shown?["has_not_begun"] is not null)
            );
            if (shown is not null)
            {
                Invariant.Agree(
                    OneAnswer,
                    "the last day",
                    ("the list", permit.Text("ends")),
                    ("the public check", shown.Text("date_de_fin_apt"))
                );
                Invariant.Agree(
                    "withdrawals: a sheet is valid only for the person who got it",
                    sheet.PermitId,
                    ("the sheet", sheet.Person),
                    ("the list", GetPerson(permit))
                );
            }
        }
    }

    private async Task CheckLostSheetsAsync(Step? step)
    {
        // A permit that is entered again is a new one. Each failed check counts as a guess, so few are made.
        world.LostSheets.RemoveWhere(sheet => Find(sheet.PermitId) is null);
        foreach (var sheet in world.LostSheets.Where(_ => step is ReplaceSheet or Restore))
        {
            var answer = await CheckPubliclyAsync(sheet.Url.Split('#')[1]);
            Invariant.Holds("withdrawals: a replaced sheet shows nothing", FindShown(answer) is null, $"{sheet}");
        }
    }

    private async Task CheckCodesAsync()
    {
        foreach (var (index, issued) in world.Codes.ToList().Index())
        {
            var permit = Find(issued.PermitId);
            var code = issued with
            {
                HasEnded = issued.HasEnded || permit is null || permit["withdrawnAt"] is not null,
            };
            world.Codes[index] = code;
            var reply = await world.Staff.GetAsync($"{OfficeWorld.Campaign}/certificates/{code.Id}");
            var isValid =
                reply.IsSuccess
                && !reply.Json.Flag("revoked")
                && reply.Json.Time("validityStart") <= world.Now
                && world.Now < reply.Json.Time("validityEnd");
            Invariant.Holds(
                "withdrawals: the code of an ended permit stays revoked",
                !code.HasEnded || !isValid,
                reply.ToString()
            );
            Invariant.Holds(
                "permits: a replaced QR code follows its permit",
                !code.IsReplacement || code.HasEnded || !reply.Json.Flag("revoked"),
                reply.ToString()
            );
            Invariant.Holds(
                "permits: a QR code is valid when its permit is",
                code.HasEnded || isValid == IsValid(permit),
                $"The permit is {permit?["status"]}. {reply}"
            );
            Invariant.Holds(
                "undo: an expiry, which can be reversed, revokes nothing",
                code.HasEnded || !reply.Json.Flag("revoked"),
                reply.ToString()
            );
            _facts[$"code {index + 1}"] = $"{isValid}";
        }
    }

    private async Task CheckAlertsAsync()
    {
        world.Alerts = await world.Staff.ListAsync("/api/alerts?open=true&handled=false&snoozed=false");
        var dossier = await world.Staff.GetAsync($"/api/dossiers/{OfficeWorld.DossierId}");
        var own = dossier.IsSuccess ? dossier.Json.Items("alerts") : [];
        var shown = own.Where(alert =>
            alert["closedAt"] is null && alert["handledAt"] is null && !(alert.Time("snoozedUntil") > world.Now)
        );
        Invariant.Agree(
            "views: the list has the open alerts of each dossier",
            "alerts",
            ("the list", Describe(world.Alerts)),
            ("the dossier", Describe(shown))
        );
        _facts["alerts"] = Describe(own);
        world.OwnAlerts = [.. own];

        var record = dossier.IsSuccess ? dossier.Json["record"] : null;
        Invariant.Agree(
            "views: an accepted dossier without its last day is to correct",
            "dossiers",
            ("the list", (await world.Staff.ListAsync("/api/dossiers?toCorrect=true")).Count),
            ("the dossier", record?.Text("state") is "closed" && record["ends"] is null ? 1 : 0)
        );

        static string Describe(IEnumerable<JsonNode> alerts) =>
            string.Join(
                ", ",
                alerts
                    .Select(alert =>
                        $"{alert["code"]} {alert["comment"]} {(alert["closedAt"] is null ? "open" : "closed")}"
                    )
                    .Order(StringComparer.Ordinal)
            );
    }

    /// <summary>Checks the month in which the history began, once it is over.</summary>
    private async Task CheckFiguresAsync(Step? step)
    {
        var month = FigurePeriod.OfMonth(world.Setup.FirstDay);
        if (world.Today <= month.To)
        {
            return;
        }

        var figures = (await world.Staff.GetJsonAsync($"/api/permits/overview?period={month}"))["current"]!;
        var described = string.Join(", ", s_keptFigures.Select(name => $"{name} {figures[name]}"));
        if (step is Erase or Wait or RunJob && world.FinishedMonth is { } earlier)
        {
            Invariant.Agree(
                "figures: a finished month survives time and erasures",
                $"{month}",
                ("before", earlier),
                ("after", described)
            );
        }

        world.FinishedMonth = described;
        var dailyRun = World.At(world.Today, hour: 8).AddMinutes(30);
        if (world.StepBeganAt < dailyRun && dailyRun.AddMinutes(1) < world.Now)
        {
            foreach (
                var report in await world.Staff.ListAsync($"/api/permits/reports?from={month}&to={month}&group=75")
            )
            {
                Invariant.Agree(
                    "figures: a report is corrected within a day",
                    "accepted and refused",
                    (
                        "the report",
                        ((int)report["acceptedLong"]! + (int)report["acceptedShort"]!, (int)report["refused"]!)
                    ),
                    ("the overview", ((int)figures["accepted"]!, (int)figures["refused"]!))
                );
            }
        }
    }

    private async Task CheckEmailsAsync(Step? step)
    {
        var areEnabled = (await world.Staff.GetJsonAsync("/api/permits/reminders")).Flag("isEnabled");
        var occasion = step is StartMailServer ? " after an outage" : "";
        foreach (var email in world.Mail.All.Skip(world.ReadEmails))
        {
            if (email.Subject.StartsWith("Your permit expires", StringComparison.Ordinal))
            {
                var isTrue = world.Permits.Exists(permit =>
                    permit.Text("email") == email.To && permit["withdrawnAt"] is null && Announces(email, permit)
                );
                Invariant.Holds("messages: a reminder is true when it is sent", areEnabled && isTrue, $"{email}");
                var copies = world.Mail.To(email.To).Count(other => other.Text == email.Text);
                Invariant.Holds(
                    "messages: a reminder is sent once",
                    copies <= world.Permits.Count(permit => permit.Text("email") == email.To)
                        || world.Installation.WasRestored,
                    $"{email}"
                );
            }
            else if (email.To is "cleo@example.org")
            {
                world.CheckSeparately(() =>
                    Invariant.Holds(
                        $"messages: an alert is true when it is emailed{occasion}",
                        _facts["alerts"].Contains("open", StringComparison.Ordinal),
                        $"{email}"
                    )
                );
            }
        }

        world.ReadEmails = world.Mail.All.Count;
        var dailyRun = World.At(world.Today, hour: 9);
        var hasJobRun = world.StepBeganAt < dailyRun && dailyRun.AddMinutes(1) < world.Now;
        foreach (var permit in world.Permits.Where(permit => permit["reminder"] is not null))
        {
            var state = permit["reminder"]!.Text("state");
            var day = DateOnly.Parse(permit["reminder"]!.Text("day"), CultureInfo.InvariantCulture);
            var isOverdue = state is "planned" && day <= world.Today && hasJobRun;
            var isQueued = state is "queued" && !world.Mail.IsDown;
            Invariant.Holds("messages: a due reminder is sent", !isOverdue && !isQueued, permit.ToJsonString());
        }

        static bool Announces(Email email, JsonNode permit) =>
            email.Subject.EndsWith(
                Language.English.FormatLongDate(OfficeWorld.GetTerms(permit)[^1].Ends),
                StringComparison.Ordinal
            );
    }
}
