using Actors.ApiKit.Simulation;

namespace Actors.Permits.Tests.Simulation;

/// <summary>How far Cleo's application has got.</summary>
internal enum Stage
{
    Accepted,
    AcceptedWithoutEnd,
    UnderReview,
    Refused,
}

/// <summary>What staff do with an alert.</summary>
internal enum AlertAction
{
    Handle,
    Snooze,
    Comment,
}

/// <summary>Another program sends a new version of Cleo's dossier, alone or as a file.</summary>
[Step("dossier", "PUT /api/dossiers/{id}", "POST /api/dossiers/import", Weight = 30)]
internal sealed record SendDossier(Stage Stage, Term Term, bool AsFile) : Step<OfficeWorld>
{
    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        var term = world.Setup.GetDates(Term);
        var state = Stage switch
        {
            Stage.UnderReview => "received",
            Stage.Refused => "refused",
            _ => "closed",
        };
        var dossier = new SampleDossier()
            .WithState(state, world.Now)
            .WithDates(term.Starts, Stage is Stage.AcceptedWithoutEnd ? null : term.Ends);
        var data = dossier.Json["ds_data"]!;
        data["champs"]![0]!["value"] = $"{Applicant.Cleo}";
        data["champs"]![1]!["value"] = PermitForm.GetLastName(Applicant.Cleo);
        data["email"] = "cleo@example.org";
        var reply = AsFile
            ? await world.Staff.PostAsync(
                "/api/dossiers/import",
                new StringContent($"{dossier}", null, "application/x-ndjson")
            )
            : await world.Staff.PutAsync($"/api/dossiers/{OfficeWorld.DossierId}", dossier.Json);
        if (world.Erased.Contains(OfficeWorld.DossierId))
        {
            return Outcome.Refused;
        }

        // The first version is late news of its submission. A later one takes the last decision back.
        world.Past.MayCorrect(world.DossierSentAt is { } sentAt ? [world.GetDay(sentAt)] : world.DaysOfDossier);
        world.DossierSentAt = world.Now;
        world.DossierVersions.Add($"{dossier}");
        world.Decisions.About(Applicant.Cleo);
        if (Stage is Stage.Accepted)
        {
            world.ExpectTerm(Applicant.Cleo, term);
        }
        else
        {
            world.Expect(() =>
                Invariant.Holds(
                    "permits: only a complete, accepted dossier is a permit",
                    world.FindPermit(Applicant.Cleo) is null,
                    $"{world.FindPermit(Applicant.Cleo)}"
                )
            );
        }

        return reply.Required().Outcome;
    }
}

/// <summary>An earlier version of the dossier arrives late.</summary>
[Step("dossier", "PUT /api/dossiers/{id}", Weight = 5)]
internal sealed record SendOldDossier : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        world.DossierVersions.Count > 1 && world.FindPermit(Applicant.Cleo) is not null;

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        await world.Staff.PutAsync($"/api/dossiers/{OfficeWorld.DossierId}", JsonNode.Parse(world.DossierVersions[^2]));
        return Outcome.NoEffect;
    }
}

/// <summary>Cleo writes to the office, and the other program sends her dossier with that message.</summary>
[Step("dossier", "PUT /api/dossiers/{id}")]
internal sealed record WriteMessage : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        world.DossierVersions.Count > 0 && world.OwnAlerts.Count > 0;

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        var dossier = JsonNode.Parse(world.DossierVersions[^1])!;
        var now = world.Now.ToUnixTimeMilliseconds();
        JsonNode message = new JsonObject { ["email"] = "cleo@example.org", ["created_at"] = now };
        dossier["ds_data"]!["commentaires"]!.AsArray().Add(message);
        dossier["metadata"]!["updated_at"] = now;
        world.DossierVersions.Add(dossier.ToJsonString());
        var reply = await world.Staff.PutAsync($"/api/dossiers/{OfficeWorld.DossierId}", dossier);
        foreach (var alert in world.OwnAlerts.Where(alert => alert["closedAt"] is null))
        {
            world.Expect(() =>
                Invariant.Holds(
                    "alerts: after the applicant writes again, an alert is to do and has its comment",
                    world.Alerts.Exists(toDo =>
                        toDo.Text("code") == alert.Text("code") && $"{toDo["comment"]}" == $"{alert["comment"]}"
                    ),
                    alert.ToJsonString()
                )
            );
        }

        return reply.Required().Outcome;
    }
}

/// <summary>The other program sends the dossier again, as it is.</summary>
[Step("dossier", "PUT /api/dossiers/{id}", Weight = 5)]
internal sealed record SendSameDossier : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) =>
        world.DossierVersions.Count > 0 && world.OwnAlerts.Count > 0;

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        var before = CountHandled();
        await world.Staff.PutAsync($"/api/dossiers/{OfficeWorld.DossierId}", JsonNode.Parse(world.DossierVersions[^1]));
        world.Expect(() =>
            Invariant.Agree(
                "alerts: an unchanged dossier reopens nothing",
                "handled alerts",
                ("before", before),
                ("after", CountHandled())
            )
        );
        return Outcome.NoEffect;

        int CountHandled() => world.OwnAlerts.Count(alert => alert["handledAt"] is not null);
    }
}

/// <summary>An instructor deals with the first open alert.</summary>
[Step("dossier", "PATCH /api/alerts/{dossierId}/{code:int}")]
internal sealed record ChangeAlert(AlertAction Action) : Step<OfficeWorld>
{
    protected override bool IsPossibleIn(OfficeWorld world) => world.Alerts.Count > 0;

    protected override async Task<Outcome> RunInAsync(OfficeWorld world)
    {
        object change = Action switch
        {
            AlertAction.Handle => new { handled = true },
            AlertAction.Snooze => new { snoozedUntil = world.Now.AddHours(12) },
            _ => new { comment = "Called her" },
        };
        return (await world.Staff.PatchAsync($"/api/alerts/{OfficeWorld.DossierId}/{world.Alerts[0]["code"]}", change))
            .Required()
            .Outcome;
    }
}

/// <summary>The jobs that staff may run at any time.</summary>
internal enum Job
{
    Reminders,
    Alerts,
    AlertMails,
    ValidityCleaning,
    MonthlyReports,
    ReportCorrections,
}

/// <summary>An administrator runs a scheduled job now.</summary>
[Step("reminders", "POST /api/schedules/{id}/run")]
internal sealed record RunJob(Job Job) : Step<OfficeWorld>
{
    protected override async Task<Outcome> RunInAsync(OfficeWorld world) =>
        (await world.Staff.PostAsync($"/api/schedules/{JsonNamingPolicy.KebabCaseLower.ConvertName($"{Job}")}/run"))
            .Required()
            .Outcome;
}
